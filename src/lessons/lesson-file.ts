// Downloads the text of a built-in lesson. It uses `fetch`, because browsers cache a failed `import()`.

/** What `src/tools/lesson-files-plugin.ts` exports for `LESSON.md?entry`. */
export interface LessonEntry {
  readonly title: string
  readonly stepCount: number
  /** The URL of the Markdown, as a JSON string. */
  readonly url: string
}

export interface LessonFile extends Omit<LessonEntry, 'url'> {
  /**
   * Returns the Markdown, for `parseLesson`. All calls share one download. If that fails, they reject
   * with a `LessonDownloadError`, and the next call retries.
   */
  loadText(): Promise<string>
}

/** Its message is for the user. */
export class LessonDownloadError extends Error {}

const downloadTimeoutMs = 30_000

export function toLessonFile({ title, stepCount, url }: LessonEntry): LessonFile {
  let text: Promise<string> | undefined
  const loadText = () => {
    text ??= download(url).catch((error) => {
      text = undefined
      throw error
    })
    return text
  }
  return { title, stepCount, loadText }
}

async function download(url: string): Promise<string> {
  const fail = (advice: string): never => {
    throw new LessonDownloadError(`The lesson couldn't be downloaded. ${advice}`)
  }
  const failToConnect = () => fail('Check the connection.')
  const signal = AbortSignal.timeout(downloadTimeoutMs)
  const response = await fetch(url, { signal }).catch(failToConnect)
  if (response.status === 404) fail('The site may have been updated. Reload the page.')
  if (!response.ok) fail(`The server responded with status ${response.status}. Wait a moment.`)
  const text: unknown = await response.json().catch(failToConnect)
  return typeof text === 'string' ? text : failToConnect()
}

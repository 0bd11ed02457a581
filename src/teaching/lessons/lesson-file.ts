// Downloads the text of a built-in lesson.
import { fetchSiteFile } from '#page-loader/site-files'

/** What `src/tools/plugins/lesson-files-plugin.ts` exports for `LESSON.md?entry`. */
export interface LessonEntry {
  readonly title: string
  readonly stepCount: number
  /** The URL of the Markdown, as a JSON string. */
  readonly url: string
}

export interface LoadedLessonFile extends Omit<LessonEntry, 'url'> {
  /** Returns the Markdown, for `parseLesson`. All calls share one download, which outlasts an outage. */
  loadText(): Promise<string>
}

export function toLessonFile({ title, stepCount, url }: LessonEntry): LoadedLessonFile {
  let text: Promise<string> | undefined
  const loadText = () => {
    text ??= fetchSiteFile(url).then((json) => JSON.parse(json) as string)
    return text
  }
  return { title, stepCount, loadText }
}

// Downloads a file of the site itself, and retries until it has arrived.
import { type DownloadOutage, reportOutage } from './outage'

/** The pauses after the first failed attempts. The last one repeats. */
const retryDelaysMs = [200, 1000, 2000]
/** A download that receives nothing for this long counts as an outage, but continues. */
const stallMs = 8000
/** After this long without a byte, the download starts again on a new connection. */
const timeoutMs = 30_000
const goneStatuses = [401, 403, 404, 410]

/** Resolves to the text of one of the site's files. Never rejects. */
export async function fetchSiteFile(url: string): Promise<string> {
  const download = {}
  for (let attempt = 0; ; attempt++) {
    // The browser may have cached the failure, or a login page.
    const cache = attempt === 0 ? 'default' : 'reload'
    const result = await fetchOnce(url, cache, () => reportOutage(download, 'network'))
    if ('text' in result) {
      reportOutage(download, undefined)
      return result.text
    }
    // A single lost request isn't worth a notice.
    if (attempt > 0) reportOutage(download, result.outage)
    await pauseAfter(attempt)
  }
}

/** Resolves when the next attempt is due, after the one with this index has failed. */
export function pauseAfter(attempt: number): Promise<void> {
  const delayMs = retryDelaysMs[Math.min(attempt, retryDelaysMs.length - 1)]
  return new Promise((resolve) => setTimeout(resolve, delayMs))
}

async function fetchOnce(
  url: string,
  cache: RequestCache,
  onStall: () => void,
): Promise<{ readonly text: string } | { readonly outage: DownloadOutage }> {
  const controller = new AbortController()
  let timers: ReturnType<typeof setTimeout>[] = []
  const clearTimers = () => timers.forEach(clearTimeout)
  const restartTimers = () => {
    clearTimers()
    timers = [setTimeout(onStall, stallMs), setTimeout(() => controller.abort(), timeoutMs)]
  }
  try {
    restartTimers()
    const response = await fetch(url, { cache, signal: controller.signal })
    const outage = outageOf(response)
    return outage ? { outage } : { text: await readText(response, restartTimers) }
  } catch {
    return { outage: 'network' }
  } finally {
    clearTimers()
  }
}

/** Undefined if the response is the requested file, which is never a page. */
function outageOf({ ok, status, redirected, headers }: Response): DownloadOutage | undefined {
  if (!ok) return goneStatuses.includes(status) ? 'gone' : 'network'
  if (!headers.get('content-type')?.startsWith('text/html')) return undefined
  // A network's login page comes by a redirect. Some hosts send index.html for a missing file.
  return redirected ? 'network' : 'gone'
}

async function readText({ body }: Response, onProgress: () => void): Promise<string> {
  const reader = body?.getReader()
  const decoder = new TextDecoder()
  let text = ''
  for (;;) {
    const { value } = (await reader?.read()) ?? {}
    if (!value) return text + decoder.decode()
    text += decoder.decode(value, { stream: true })
    onProgress()
  }
}

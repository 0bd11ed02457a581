import {
  type DownloadResponse,
  type DownloadResult,
  formatMebibytes,
  isChartIndex,
  notModified,
  runDownloadBytesMax,
  runDownloadsMax,
} from '../../lab/host/download'
import { recordComponentGap } from '../../sim/notices'
import type { ProcessEnv } from '../../sim/process'
import { Future } from '../../sim/task'
import { refusedGap } from '../../std/gap'

const limitMessage =
  `A run can download at most ${runDownloadsMax} files and ` +
  `${formatMebibytes(runDownloadBytesMax)}. Start a new cluster to download more.`

/**
 * The downloads that programs on the user's computer wait for. The host fetches each pending URL, and
 * the result enters the run as the lab command `finishDownload`.
 */
export class Downloads {
  readonly #waiters = new Map<string, Set<Future<DownloadResult>>>()
  /** The last response with each Helm repository's index, by URL. */
  readonly indexes = new Map<string, DownloadResponse>()
  #count = 0
  #bytes = 0

  get pendingUrls(): readonly string[] {
    return [...this.#waiters.keys()]
  }

  /** Adds a pending download, which is dropped if the requesting process has `exited` first. */
  request(url: string, exited: Future<unknown>): Future<DownloadResult> {
    const result = new Future<DownloadResult>()
    if (this.#count >= runDownloadsMax || this.#bytes >= runDownloadBytesMax) {
      result.resolve({ reason: 'denied', message: limitMessage })
      return result
    }
    const waiters = this.#waiters.get(url) ?? new Set()
    this.#waiters.set(url, waiters.add(result))
    exited.onDone(() => {
      if (waiters.delete(result) && waiters.size === 0) this.#waiters.delete(url)
    })
    return result
  }

  /** Passes a result to the programs that wait for it. Returns an error message if there are none. */
  finish(url: string, result: DownloadResult): string | undefined {
    const waiters = this.#waiters.get(url)
    if (!waiters) return `no program waits for "${url}"`
    const futures = [...waiters]
    waiters.clear()
    this.#waiters.delete(url)
    this.#count++
    if ('body' in result) this.#bytes += result.body.length
    const status = 'status' in result ? result.status : undefined
    if ('body' in result && status === 200 && isChartIndex(url)) this.indexes.set(url, result)
    const previous = status === notModified.status ? this.indexes.get(url) : undefined
    for (const future of futures) future.resolve(previous ?? result)
    return undefined
  }
}

/** Records a gap for the running line if the download fails, unless its host doesn't exist. */
export function recordFailure(
  env: ProcessEnv,
  url: string,
  download: Future<DownloadResult>,
): Future<DownloadResult> {
  const cause = env.causes.current
  download.onDone((result) => {
    if (!('reason' in result) || result.reason === 'unresolved') return
    const gap = refusedGap('download', url, result.message)
    env.causes.within(cause, () => recordComponentGap(env, gap))
  })
  return download
}

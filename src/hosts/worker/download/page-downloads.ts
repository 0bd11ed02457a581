import type { DownloadResult } from '#engine/lab/host/download'
import type { FromEngine } from '../protocol'
import { shortenIfIndex } from './chart-indexes'
import { type Downloader, interrupted, refuseDownload } from './downloader'

/** The worker's downloader: it asks its page, which has the user's consent, to fetch each URL. */
export class PageDownloads {
  readonly #post: (message: FromEngine) => void
  readonly #pending = new Map<number, (result: DownloadResult | undefined) => void>()
  #lastId = 0

  constructor(post: (message: FromEngine) => void) {
    this.#post = post
  }

  readonly download: Downloader = (url, signal) =>
    new Promise((resolve) => {
      const id = ++this.#lastId
      this.#pending.set(id, (result) => resolve(shortenIfIndex(url, result ?? refuseDownload(url))))
      signal.addEventListener('abort', () => {
        this.finish(id, interrupted)
        this.#post({ type: 'abortDownload', id })
      })
      this.#post({ type: 'download', id, url })
    })

  /** `result` is undefined if the page doesn't download for this engine. */
  finish(id: number, result: DownloadResult | undefined): void {
    this.#pending.get(id)?.(result)
    this.#pending.delete(id)
  }

  close(): void {
    for (const id of [...this.#pending.keys()]) this.finish(id, interrupted)
  }
}

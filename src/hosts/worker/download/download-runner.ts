import type { LabCommand } from '#engine/lab/commands/commands'
import { type DownloadResponse, notModified } from '#engine/lab/host/download'
import type { Micros } from '#engine/sim/time'
import { type Downloader, interrupted } from './downloader'

/** The part of a `Cluster` that the runner reads. */
interface DownloadingCluster {
  readonly pendingDownloads: readonly string[]
  readonly downloadedIndexes: ReadonlyMap<string, DownloadResponse>
  readonly sim: { readonly now: Micros }
}

/** Fetches the URLs that the simulation waits for, and submits each result as an input. */
export class DownloadRunner {
  readonly #cluster: DownloadingCluster
  readonly #submit: (command: LabCommand) => void
  readonly #inFlight = new Map<string, AbortController>()
  #downloader: Downloader | undefined
  /** The downloads that were pending when a replay ended, and that time. */
  #leftOver: { readonly urls: readonly string[]; readonly at: Micros } = { urls: [], at: 0 }

  constructor(cluster: DownloadingCluster, submit: (command: LabCommand) => void) {
    this.#cluster = cluster
    this.#submit = submit
  }

  /** Whether a program waits for a result that is being fetched, or is about to be. */
  get isBusy(): boolean {
    return this.#downloader !== undefined && this.#liveUrls().length > 0
  }

  /**
   * Replaces the downloader. Undefined during an exact replay, whose journal has the results. Downloads
   * that are already pending are never fetched, because a stored run began them. They fail once the
   * clock advances, so that the replay itself keeps its trace hash. Returns the previous downloader.
   */
  use(downloader: Downloader | undefined): Downloader | undefined {
    const previous = this.#downloader
    for (const controller of this.#inFlight.values()) controller.abort()
    this.#inFlight.clear()
    this.#downloader = downloader
    this.#leftOver = { urls: this.#cluster.pendingDownloads, at: this.#cluster.sim.now }
    return previous
  }

  /** Starts the new downloads, and aborts those whose programs have exited. */
  sync(): void {
    const downloader = this.#downloader
    if (!downloader) return
    this.#failLeftOver()
    const urls = this.#liveUrls()
    for (const [url, controller] of this.#inFlight) {
      if (urls.includes(url)) continue
      this.#inFlight.delete(url)
      controller.abort()
    }
    for (const url of urls) if (!this.#inFlight.has(url)) void this.#download(url, downloader)
  }

  #liveUrls(): readonly string[] {
    return this.#cluster.pendingDownloads.filter((url) => !this.#leftOver.urls.includes(url))
  }

  #failLeftOver(): void {
    const { urls, at } = this.#leftOver
    if (urls.length === 0 || this.#cluster.sim.now === at) return
    this.#leftOver = { urls: [], at }
    for (const url of urls) this.#submit({ type: 'finishDownload', url, result: interrupted })
  }

  async #download(url: string, downloader: Downloader): Promise<void> {
    const controller = new AbortController()
    this.#inFlight.set(url, controller)
    const result = await downloader(url, controller.signal)
    if (controller.signal.aborted) return
    this.#inFlight.delete(url)
    const previous = this.#cluster.downloadedIndexes.get(url)
    const isUnchanged = 'body' in result && result.body === previous?.body
    this.#submit({ type: 'finishDownload', url, result: isUnchanged ? notModified : result })
  }
}

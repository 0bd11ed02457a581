import type { Transport } from '#engine/client/transport'
import type { LabChannel } from '#engine/lab/lab'
import type { RunHistory } from '#engine/lab/runs/run'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { Downloader } from './download/downloader'
import { type EngineCallbacks, openEnginePort } from './engine-port'
import { EngineLink, type EnginePort, labOver, type OnFailure, transportOver } from './link'
import type { FromEngine } from './protocol'

/** The page's handle on an engine that runs in a worker. */
export interface EngineClient {
  readonly transport: Transport
  readonly lab: LabChannel
  /**
   * Registers a listener for a worker that threw or failed to load. No message follows a failure.
   */
  onFailure(listener: OnFailure): void
  /** Lets the engine download files. Until this is called, it refuses every download. */
  serveDownloads?(downloader: Downloader): void
  close(): void
}

export interface StartOptions {
  /** The speed of virtual time once the cluster has booted. Defaults to 1. */
  readonly speed?: number | 'max'
  /** A stored run to replay first. Undefined for a new cluster. */
  readonly past?: RunHistory | undefined
  /**
   * The name of a shared worker, by which the page finds the same engine after a reload. Undefined
   * for a dedicated worker, which ends with the page.
   */
  readonly name?: string | undefined
}

export type StartEngine = (spec: ClusterSpec, options?: StartOptions) => EngineClient

/** Starts a cluster in a Web Worker. The cluster boots immediately. */
export function startEngine(spec: ClusterSpec, options: StartOptions = {}): EngineClient {
  return createClient((callbacks) => startWorker(spec, options, callbacks))
}

/** Like `startEngine`, but no worker starts until `isNeeded` resolves. Requests wait for it. */
export function startEngineLater(
  spec: ClusterSpec,
  options: () => StartOptions,
  isNeeded: Promise<void>,
): EngineClient {
  return createClient((callbacks) => {
    let isClosed = false
    const port = isNeeded.then(() =>
      isClosed ? undefined : startWorker(spec, options(), callbacks),
    )
    return {
      post: (message) => void port.then((started) => started?.post(message)),
      close() {
        isClosed = true
        void port.then((started) => started?.close())
      },
    }
  })
}

function startWorker(spec: ClusterSpec, options: StartOptions, callbacks: EngineCallbacks) {
  const { name, past, speed = 1 } = options
  return openEnginePort({ type: 'start', spec, speed, past }, name, callbacks)
}

function createClient(openPort: (callbacks: EngineCallbacks) => EnginePort): EngineClient {
  const downloads = new Map<number, AbortController>()
  let downloader: Downloader | undefined
  const download = async (id: number, url: string) => {
    const controller = new AbortController()
    downloads.set(id, controller)
    const result = await downloader?.(url, controller.signal)
    downloads.delete(id)
    link.post({ type: 'downloaded', id, result })
  }
  const callbacks = {
    onMessage: (message: FromEngine) => {
      if (message.type === 'download') void download(message.id, message.url)
      else if (message.type === 'abortDownload') downloads.get(message.id)?.abort()
      else link.receive(message)
    },
    onError: (reason: string) => link.fail(reason),
  }
  const link = new EngineLink(openPort(callbacks))
  return {
    transport: transportOver(link),
    lab: labOver(link),
    onFailure: (listener) => link.onFailure(listener),
    serveDownloads: (next) => {
      downloader = next
    },
    close: () => link.close('the cluster was closed'),
  }
}

import { downloadWorker } from '#page-loader/workers'
import workerUrl from './engine.worker?worker&url'
import type { EnginePort } from './link'
import type { FromEngine, ToEngine } from './protocol'

type StartMessage = Extract<ToEngine, { readonly type: 'start' }>

export interface EngineCallbacks {
  readonly onMessage: (message: FromEngine) => void
  readonly onError: (reason: string) => void
}

/**
 * A worker that sends no message for this long has failed to load, or is still downloading. If it
 * stays silent for as long again after the download, it is taken to be hung.
 */
const firstResponseTimeoutMs = 10_000

/**
 * Starts an engine in a worker. With a `name`, and if the browser can, that is a shared worker which
 * outlives its page for a while, so that a reloaded page finds its cluster.
 *
 * If the worker doesn't start, this waits until its scripts can be downloaded, and then sends all
 * messages again to a dedicated worker.
 */
export function openEnginePort(
  start: StartMessage,
  name: string | undefined,
  callbacks: EngineCallbacks,
): EnginePort {
  /** Undefined once a worker has responded, has been replaced, or was closed. */
  let unacknowledged: ToEngine[] | undefined = [start]
  const acknowledge = () => {
    clearTimeout(timer)
    unacknowledged = undefined
  }
  const replaceWorker = async () => {
    await downloadWorker(workerUrl)
    if (!unacknowledged) return
    port.close()
    port = startDedicatedWorker(callbacks)
    for (const message of unacknowledged) port.post(message)
    acknowledge()
  }
  let timer = setTimeout(async () => {
    await downloadWorker(workerUrl)
    if (unacknowledged) timer = setTimeout(replaceWorker, firstResponseTimeoutMs)
  }, firstResponseTimeoutMs)
  const firstCallbacks: EngineCallbacks = {
    onMessage(message) {
      acknowledge()
      callbacks.onMessage(message)
    },
    onError: (reason) => (unacknowledged ? void replaceWorker() : callbacks.onError(reason)),
  }
  let port =
    name !== undefined && supportsExtendedLifetime()
      ? startSharedWorker(name, firstCallbacks)
      : startDedicatedWorker(firstCallbacks)
  port.post(start)
  return {
    post(message) {
      unacknowledged?.push(message)
      port.post(message)
    },
    close() {
      acknowledge()
      port.close()
    },
  }
}

function startDedicatedWorker({ onMessage, onError }: EngineCallbacks): EnginePort {
  const worker = new Worker(workerUrl, { type: 'module' })
  worker.onmessage = ({ data }: MessageEvent<FromEngine>) => onMessage(data)
  worker.onerror = (event) => onError(event.message || 'the engine could not be loaded')
  worker.onmessageerror = () => onError('the engine sent something unreadable')
  return {
    post: (message) => worker.postMessage(message),
    close: () => worker.terminate(),
  }
}

function startSharedWorker(name: string, { onMessage, onError }: EngineCallbacks): EnginePort {
  const lifetime = { extendedLifetime: true } as WorkerOptions
  const worker = new SharedWorker(workerUrl, { ...lifetime, name, type: 'module' })
  const { port } = worker
  worker.onerror = () => onError('the engine could not be loaded')
  port.onmessage = ({ data }: MessageEvent<FromEngine>) => onMessage(data)
  // The worker detects by this Web Lock that the page is still open.
  const lock = crypto.randomUUID()
  let releaseLock = () => {}
  const closed = new Promise<void>((resolve) => {
    releaseLock = resolve
  })
  navigator.locks.request(lock, () => {
    port.postMessage({ type: 'present', lock })
    return closed
  })
  return {
    post: (message) => port.postMessage(message),
    close() {
      worker.onerror = null
      port.onmessage = null
      port.postMessage({ type: 'end' })
      releaseLock()
    },
  }
}

/**
 * Whether the browser supports `extendedLifetime`, with which a shared worker outlives its last
 * page.
 */
function supportsExtendedLifetime(): boolean {
  let isSupported = false
  const options = {
    get extendedLifetime() {
      isSupported = true
      return true
    },
  }
  try {
    // The URL is invalid, so no worker starts. The browser still reads the options that it supports
    // first, which calls the getter.
    new SharedWorker('http://[', options as WorkerOptions)
  } catch {}
  return isSupported && 'locks' in navigator
}

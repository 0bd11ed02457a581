import type { EnginePort } from './link'
import type { FromEngine, ToEngine } from './protocol'

type StartMessage = Extract<ToEngine, { readonly type: 'start' }>

export interface EngineCallbacks {
  readonly onMessage: (message: FromEngine) => void
  readonly onError: (reason: string) => void
}

/** Starts an engine in a dedicated worker, which ends with the page. */
export function startDedicatedWorker(
  start: StartMessage,
  { onMessage, onError }: EngineCallbacks,
): EnginePort {
  const worker = new Worker(new URL('./engine.worker.ts', import.meta.url), { type: 'module' })
  worker.onmessage = ({ data }: MessageEvent<FromEngine>) => onMessage(data)
  worker.onerror = (event) => onError(event.message || 'the engine could not be loaded')
  worker.onmessageerror = () => onError('the engine sent something unreadable')
  worker.postMessage(start)
  return {
    post: (message) => worker.postMessage(message),
    close: () => worker.terminate(),
  }
}

/**
 * Starts an engine in a shared worker that outlives its page for a while, so that a reloaded page
 * finds its cluster by `name`. Falls back to a dedicated worker in browsers that can't do this.
 */
export function startSharedWorker(
  name: string,
  start: StartMessage,
  callbacks: EngineCallbacks,
): EnginePort {
  return supportsExtendedLifetime()
    ? new SharedWorkerPort(name, start, callbacks)
    : startDedicatedWorker(start, callbacks)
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

/**
 * A shared worker that sends no message for this long is taken to be hung, or to have failed to
 * load.
 */
const firstResponseTimeoutMs = 10_000

class SharedWorkerPort implements EnginePort {
  readonly #worker: SharedWorker
  readonly #start: StartMessage
  readonly #callbacks: EngineCallbacks
  readonly #firstResponseTimer = setTimeout(() => this.#fallBack(), firstResponseTimeoutMs)
  /**
   * The messages to resend to the fallback worker. Undefined once the shared worker has responded.
   */
  #unacknowledged: ToEngine[] | undefined = []
  /** The dedicated worker that took over because the shared worker never responded. */
  #fallback: EnginePort | undefined
  /** Releases the Web Lock by which the shared worker detects that the page is still open. */
  #releaseLock: (() => void) | undefined

  constructor(name: string, start: StartMessage, callbacks: EngineCallbacks) {
    this.#start = start
    this.#callbacks = callbacks
    const lifetime = { extendedLifetime: true } as WorkerOptions
    this.#worker = new SharedWorker(new URL('./engine.worker.ts', import.meta.url), {
      ...lifetime,
      name,
      type: 'module',
    })
    this.#worker.onerror = () => this.#fallBack()
    this.#worker.port.onmessage = ({ data }: MessageEvent<FromEngine>) => {
      clearTimeout(this.#firstResponseTimer)
      this.#unacknowledged = undefined
      callbacks.onMessage(data)
    }
    this.#worker.port.postMessage(start)
    const lock = crypto.randomUUID()
    navigator.locks.request(lock, () => this.#holdLock(lock))
  }

  post(message: ToEngine): void {
    if (this.#fallback) this.#fallback.post(message)
    else {
      this.#unacknowledged?.push(message)
      this.#worker.port.postMessage(message)
    }
  }

  close(): void {
    if (this.#fallback) this.#fallback.close()
    else this.#end()
  }

  #holdLock(lock: string): Promise<void> {
    this.#worker.port.postMessage({ type: 'present', lock })
    return new Promise((resolve) => {
      this.#releaseLock = resolve
    })
  }

  #end(): void {
    clearTimeout(this.#firstResponseTimer)
    this.#worker.port.onmessage = null
    this.#worker.port.postMessage({ type: 'end' })
    this.#releaseLock?.()
  }

  #fallBack(): void {
    if (!this.#unacknowledged || this.#fallback) return
    this.#end()
    this.#fallback = startDedicatedWorker(this.#start, this.#callbacks)
    for (const message of this.#unacknowledged) this.#fallback.post(message)
  }
}

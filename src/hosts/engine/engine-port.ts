import type { EnginePort } from './link'
import type { FromEngine, ToEngine } from './protocol'

type Start = Extract<ToEngine, { readonly type: 'start' }>

interface Ears {
  readonly hear: (message: FromEngine) => void
  readonly fail: (reason: string) => void
}

/** Starts an engine in a dedicated worker, which ends with the page. */
export function ownEngine(start: Start, { hear, fail }: Ears): EnginePort {
  const worker = new Worker(new URL('./engine.worker.ts', import.meta.url), { type: 'module' })
  worker.onmessage = ({ data }: MessageEvent<FromEngine>) => hear(data)
  worker.onerror = (event) => fail(event.message || 'the engine could not be loaded')
  worker.onmessageerror = () => fail('the engine sent something unreadable')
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
export function lastingEngine(name: string, start: Start, ears: Ears): EnginePort {
  return canOutlive() ? new LastingEngine(name, start, ears) : ownEngine(start, ears)
}

/**
 * Whether the browser supports `extendedLifetime`, with which a shared worker outlives its last
 * page.
 */
function canOutlive(): boolean {
  let isKnown = false
  const options = {
    get extendedLifetime() {
      isKnown = true
      return true
    },
  }
  try {
    // Browsers read the options that they support before they reject the invalid URL.
    new SharedWorker('http://[', options as WorkerOptions)
  } catch {}
  return isKnown && 'locks' in navigator
}

/**
 * A shared worker that sends no message for this long is taken to be hung, or to have failed to
 * load.
 */
const silenceMs = 10_000

class LastingEngine implements EnginePort {
  readonly #worker: SharedWorker
  readonly #start: Start
  readonly #ears: Ears
  readonly #patience = setTimeout(() => this.#replace(), silenceMs)
  /**
   * The messages to resend to the fallback worker. Undefined once the shared worker has responded.
   */
  #unheard: ToEngine[] | undefined = []
  /** The dedicated worker that took over because the shared worker never responded. */
  #successor: EnginePort | undefined
  /** Releases the Web Lock by which the shared worker detects that the page is still open. */
  #leave: (() => void) | undefined

  constructor(name: string, start: Start, ears: Ears) {
    this.#start = start
    this.#ears = ears
    const lasting = { extendedLifetime: true } as WorkerOptions
    this.#worker = new SharedWorker(new URL('./engine.worker.ts', import.meta.url), {
      ...lasting,
      name,
      type: 'module',
    })
    this.#worker.onerror = () => this.#replace()
    this.#worker.port.onmessage = ({ data }: MessageEvent<FromEngine>) => {
      clearTimeout(this.#patience)
      this.#unheard = undefined
      ears.hear(data)
    }
    this.#worker.port.postMessage(start)
    const lock = crypto.randomUUID()
    navigator.locks.request(lock, () => this.#stay(lock))
  }

  post(message: ToEngine): void {
    if (this.#successor) this.#successor.post(message)
    else {
      this.#unheard?.push(message)
      this.#worker.port.postMessage(message)
    }
  }

  close(): void {
    if (this.#successor) this.#successor.close()
    else this.#end()
  }

  #stay(lock: string): Promise<void> {
    this.#worker.port.postMessage({ type: 'present', lock })
    return new Promise((resolve) => {
      this.#leave = resolve
    })
  }

  #end(): void {
    clearTimeout(this.#patience)
    this.#worker.port.onmessage = null
    this.#worker.port.postMessage({ type: 'end' })
    this.#leave?.()
  }

  #replace(): void {
    if (!this.#unheard || this.#successor) return
    this.#end()
    this.#successor = ownEngine(this.#start, this.#ears)
    for (const message of this.#unheard) this.#successor.post(message)
  }
}

import type { EnginePort } from './link'
import type { FromEngine, ToEngine } from './protocol'

type Start = Extract<ToEngine, { readonly type: 'start' }>

interface Ears {
  readonly hear: (message: FromEngine) => void
  readonly fail: (reason: string) => void
}

/** An engine in a worker that ends with the page. */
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
 * An engine that stays for a while when its page goes: by `name` the page finds it again when it is loaded
 * anew, with the cluster as it was. Browsers that cannot do that give it one of its own.
 */
export function lastingEngine(name: string, start: Start, ears: Ears): EnginePort {
  return canOutlive() ? new LastingEngine(name, start, ears) : ownEngine(start, ears)
}

/** Whether a shared worker may outlive the last page that uses it. */
function canOutlive(): boolean {
  let isKnown = false
  const options = {
    get extendedLifetime() {
      isKnown = true
      return true
    },
  }
  try {
    // Browsers read the options that they know before the address, which is none.
    new SharedWorker('http://[', options as WorkerOptions)
  } catch {}
  return isKnown && 'locks' in navigator
}

/** One that says nothing for this long hangs, or was never loaded. */
const silenceMs = 10_000

class LastingEngine implements EnginePort {
  readonly #worker: SharedWorker
  readonly #start: Start
  readonly #ears: Ears
  readonly #patience = setTimeout(() => this.#replace(), silenceMs)
  /** What was said before the engine answered; undefined from then on. */
  #unheard: ToEngine[] | undefined = []
  /** The engine of the page's own that took over, because this one never answered. */
  #successor: EnginePort | undefined
  /** Lets go of the lock by which the engine knows that the page is there. */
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

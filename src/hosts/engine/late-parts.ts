import type { ClusterSpec } from '../../lab/spec'

/** What a page needs to show a cluster that has just come up. */
const drawingMs = 400

type Load = () => Promise<unknown>

/** Code that a page's engine begins without. A host that names no way to load it has all. */
export class LateParts {
  #load: Load | undefined
  #isAsked = false
  #isWantedSoon = false
  #isHeld = false
  #timer: ReturnType<typeof setTimeout> | undefined
  #done = () => {}
  readonly #loaded = new Promise<void>((resolve) => {
    this.#done = resolve
  })
  readonly #onFailure: (message: string) => void

  constructor(load: Load | undefined, onFailure: (message: string) => void) {
    this.#load = load
    this.#onFailure = onFailure
  }

  get areMissing(): boolean {
    return this.#load !== undefined
  }

  /** Resolves once all is there, or will never be; undefined if nothing is missing. */
  need(): Promise<void> | undefined {
    if (!this.#load) return undefined
    if (!this.#isAsked) void this.#complete(this.#load)
    return this.#loaded
  }

  /** The same, but first lets the page draw, which has the same processors, unless somebody hurries. */
  needSoon(): Promise<void> | undefined {
    if (!this.#load) return undefined
    this.#isWantedSoon = true
    this.#plan()
    return this.#loaded
  }

  /** While nobody is there, nobody needs them. */
  hold(isHeld: boolean): void {
    this.#isHeld = isHeld
    this.#plan()
  }

  #plan(): void {
    clearTimeout(this.#timer)
    if (!this.#load || !this.#isWantedSoon || this.#isHeld) return
    this.#timer = setTimeout(() => this.need(), drawingMs)
  }

  async #complete(load: Load): Promise<void> {
    this.#isAsked = true
    try {
      await load()
    } catch (error) {
      this.#onFailure(`a part of the engine could not be loaded: ${error}`)
    }
    this.#load = undefined
    this.#done()
  }
}

/** Whether a cluster gets up without them: other runtimes and addresses take more than the usual ones. */
export function startsPlain({ runtimes, dualStack }: ClusterSpec): boolean {
  return !dualStack && runtimes.every((runtime) => runtime === 'containerd')
}

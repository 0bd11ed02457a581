import type { Diagnosis } from '../../lab/diagnosis/diagnosis'

/** The most of the engine's time that periodic updates spend on the diagnosis. */
const timeShareMax = 0.02

/** Supplies the diagnosis for the lab's state. A large cluster's is renewed less often. */
export class DiagnosisFeed {
  readonly #diagnose: () => Diagnosis
  readonly #wallMs: () => number
  #latest: Diagnosis | undefined
  #dueAtMs = 0

  constructor(diagnose: () => Diagnosis, wallMs = () => performance.now()) {
    this.#wallMs = wallMs
    this.#diagnose = diagnose
  }

  /** `mayLag` is true for an update that another follows, as while the clock runs. */
  read(mayLag: boolean): Diagnosis {
    const startMs = this.#wallMs()
    if (mayLag && this.#latest && startMs < this.#dueAtMs) return this.#latest
    this.#latest = this.#diagnose()
    this.#dueAtMs = startMs + (this.#wallMs() - startMs) / timeShareMax
    return this.#latest
  }
}

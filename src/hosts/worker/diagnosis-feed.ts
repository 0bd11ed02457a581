import type { Diagnosis } from '#engine/lab/diagnosis/diagnosis'

/** The most of the engine's time that periodic updates spend on the diagnosis. */
const timeShareMax = 0.015
/** The unused share of this much time is saved, so that one slow update delays no other. */
const savedMsMax = 5_000

/** Supplies the diagnosis for the lab's state and for Auto. A large cluster's is renewed less often. */
export class DiagnosisFeed {
  readonly #diagnose: () => Diagnosis
  readonly #wallMs: () => number
  #latest: Diagnosis | undefined
  #dueAtMs = Number.NEGATIVE_INFINITY

  constructor(diagnose: () => Diagnosis, wallMs = () => performance.now()) {
    this.#wallMs = wallMs
    this.#diagnose = diagnose
  }

  /** `mayLag` is true for an update that another follows, as while the clock runs. */
  read(mayLag: boolean): Diagnosis {
    const startMs = this.#wallMs()
    if (mayLag && this.#latest && startMs < this.#dueAtMs) return this.#latest
    this.#latest = this.#diagnose()
    const pauseMs = (this.#wallMs() - startMs) / timeShareMax
    this.#dueAtMs = Math.min(startMs, Math.max(this.#dueAtMs, startMs - savedMsMax)) + pauseMs
    return this.#latest
  }
}

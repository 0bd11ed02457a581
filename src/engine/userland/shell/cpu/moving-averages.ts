// Linux's `calc_load_n`, which computes both the load average and the averages of `cpu.pressure`.
import { type Micros, seconds } from '../../../sim/time'

interface Decay {
  /** The time between two samples. */
  readonly interval: Micros
  /** For each average, the part that remains of it after one sample, in 2048ths. */
  readonly factors: readonly number[]
}

/** The load averages over 1, 5 and 15 minutes. */
export const loadDecay: Decay = { interval: seconds(5), factors: [1884, 2014, 2037] }
/** The pressure averages over 10, 60 and 300 seconds. */
export const pressureDecay: Decay = { interval: seconds(2), factors: [1677, 1981, 2034] }

/** Exponential moving averages of a value. They need no timer, and reading changes nothing. */
export class MovingAverages {
  readonly #decay: Decay
  #averages: readonly number[]
  /** The number of the sampling interval in which the value last changed. */
  #sample = 0
  #value = 0

  constructor(decay: Decay) {
    this.#decay = decay
    this.#averages = decay.factors.map(() => 0)
  }

  read(now: Micros): readonly number[] {
    const { interval, factors } = this.#decay
    const samples = Math.floor(now / interval) - this.#sample
    if (samples === 0) return this.#averages
    return this.#averages.map((average, index) => {
      const remaining = power((factors[index] as number) / 2048, samples)
      return average * remaining + this.#value * (1 - remaining)
    })
  }

  set(now: Micros, value: number): void {
    if (value === this.#value) return
    this.#averages = this.read(now)
    this.#sample = Math.floor(now / this.#decay.interval)
    this.#value = value
  }
}

/** Raises to an integer power by squaring. Unlike `**`, it rounds alike in every browser. */
function power(base: number, exponent: number): number {
  if (exponent === 0) return 1
  return power(base * base, Math.floor(exponent / 2)) * (exponent % 2 === 1 ? base : 1)
}

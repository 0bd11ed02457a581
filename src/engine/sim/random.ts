import { xoroshiro128plusFromState } from 'pure-rand/generator/xoroshiro128plus'

/**
 * A deterministic stream of random integers that depends only on the seed and the stream's name.
 */
export interface Random {
  /** Returns a uniform random integer from 0 to 2³²−1. */
  next32(): number
  /** Returns a uniform random integer from 0 to `bound` − 1. `bound` must be at least 1. */
  below(bound: number): number
  /** Returns a uniform random integer from `low` to `high`, inclusive. */
  between(low: number, high: number): number
  /** Returns true with a probability of `permille` / 1000. */
  chance(permille: number): boolean
}

/** Hashes a string with 32-bit FNV-1a, which gives the same result on every host. */
export function hash32(text: string, basis = 0x811c9dc5): number {
  let hash = basis
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
  return hash >>> 0
}

export function randomStream(seed: number, name: string): Random {
  const a = hash32(name, seed ^ 0x811c9dc5)
  const b = hash32(name, a ^ 0x9e3779b9)
  const c = hash32(name, b ^ Math.floor(seed / 0x1_0000_0000))
  const source = xoroshiro128plusFromState([a | 0, b | 0, c | 0, (a ^ (c << 1)) | 1])
  for (let i = 0; i < 8; i++) source.next()
  const next32 = () => source.next() >>> 0
  const below = (bound: number) => Math.floor((next32() / 0x1_0000_0000) * bound)
  return {
    next32,
    below,
    between: (low, high) => low + below(high - low + 1),
    chance: (permille) => permille > 0 && below(1000) < permille,
  }
}

/**
 * The limit on shared random streams, chosen to exceed the number of workloads that a cluster has
 * at one time. A CronJob adds a stream with each Job.
 */
const sharedStreamsMax = 20_000

/**
 * Named random streams that outlive processes. The nth number of a stream depends only on the seed,
 * the name and n, not on which process draws it or when.
 */
export class SharedStreams {
  readonly #seed: number
  readonly #streams = new Map<string, Random>()
  /**
   * How many times the map of shared random streams has been cleared. It is part of each stream's
   * seed, so that a recreated stream doesn't repeat its numbers.
   */
  #generation = 0

  constructor(seed: number) {
    this.#seed = seed
  }

  get(name: string): Random {
    let stream = this.#streams.get(name)
    if (stream) return stream
    if (this.#streams.size >= sharedStreamsMax) {
      this.#streams.clear()
      this.#generation++
    }
    stream = randomStream(this.#seed, `shared/${this.#generation}/${name}`)
    this.#streams.set(name, stream)
    return stream
  }
}

// Ranks an index's entries by the cosine of TF-IDF vectors. What the search knows is in `phrasings`, not here.
import { stemmer } from 'stemmer'
import type { IndexEntry, SearchItem } from './search-index'

/** A score is this share of the likeness to all phrasings together, and the rest of that to the nearest one. */
const ALL_PHRASINGS_SHARE = 0.7
const FACTORS: { readonly [kind in SearchItem['kind']]: number } = {
  example: 1.15,
  step: 1,
  manual: 1,
  addition: 1,
  unanswered: 0.9,
}

/** Each stem's weight. Its length is 1. */
type Vector = ReadonlyMap<string, number>

interface Document {
  readonly subject: SearchItem
  readonly all: Vector
  readonly each: readonly Vector[]
}

export interface SearchMatch {
  readonly subject: SearchItem
  /** From 0 to about 1. */
  readonly score: number
}

export class Ranker {
  readonly #documents: readonly Document[]
  /** The stems of all entries but the unanswered questions. */
  readonly #answered = new Set<string>()
  /** Each stem's inverse document frequency. */
  readonly #rarities = new Map<string, number>()

  constructor(entries: readonly IndexEntry[]) {
    const stemCache = new Map<string, string>()
    const stemOf = (word: string) =>
      stemCache.get(word) ?? stemCache.set(word, stemmer(word)).get(word)!
    const counts = new Map<string, number>()
    const split = entries.map(({ subject, phrasings }) => ({
      subject,
      phrasings: phrasings.map((phrasing) => phrasing.split(' ').map(stemOf)),
    }))
    for (const { subject, phrasings } of split) {
      for (const stem of new Set(phrasings.flat())) {
        counts.set(stem, (counts.get(stem) ?? 0) + 1)
        if (subject.kind !== 'unanswered') this.#answered.add(stem)
      }
    }
    for (const [stem, count] of counts)
      this.#rarities.set(stem, Math.log(1 + entries.length / count))
    this.#documents = split.map(({ subject, phrasings }) => ({
      subject,
      all: this.#vectorOf(phrasings.flat()),
      each: phrasings.map((stems) => this.#vectorOf(stems)),
    }))
  }

  /** Whether an entry has this word, in any of its forms. */
  has(word: string): boolean {
    return this.#rarities.has(stemmer(word))
  }

  /** Returns the entries that share a stem with the query, the best first. */
  rank(words: readonly string[]): readonly SearchMatch[] {
    const stems = [...new Set(words.map(stemmer))]
    const whole = this.#vectorOf(stems)
    // A word that no answer has, such as an app's name, must not hide the answer to the rest.
    const answerable = this.#vectorOf(stems.filter((stem) => this.#answered.has(stem)))
    const matches = this.#documents.flatMap(({ subject, all, each }) => {
      const isUnanswered = subject.kind === 'unanswered'
      const query = isUnanswered ? whole : answerable
      const shared = [...query.keys()].filter((stem) => all.has(stem)).length
      if (shared === 0 || (isUnanswered && shared < Math.min(2, query.size))) return []
      const nearest = Math.max(...each.map((phrasing) => cosine(query, phrasing)))
      const likeness =
        ALL_PHRASINGS_SHARE * cosine(query, all) + (1 - ALL_PHRASINGS_SHARE) * nearest
      return { subject, score: likeness * FACTORS[subject.kind] }
    })
    return matches.sort((a, b) => b.score - a.score)
  }

  #vectorOf(stems: readonly string[]): Vector {
    const weights = new Map<string, number>()
    for (const stem of stems) weights.set(stem, (weights.get(stem) ?? 0) + 1)
    let squares = 0
    for (const [stem, count] of weights) {
      const weight = (1 + Math.log(count)) * (this.#rarities.get(stem) ?? 0)
      weights.set(stem, weight)
      squares += weight ** 2
    }
    const length = Math.sqrt(squares) || 1
    for (const [stem, weight] of weights) weights.set(stem, weight / length)
    return weights
  }
}

function cosine(query: Vector, other: Vector): number {
  let sum = 0
  for (const [stem, weight] of query) sum += weight * (other.get(stem) ?? 0)
  return sum
}

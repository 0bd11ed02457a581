// The words of an index, for completing and correcting those of a query.
import SearchableMap from 'minisearch/SearchableMap'
import type { IndexEntry } from './search-index'

/** A word may have one wrong letter for each of this many. */
const LETTERS_PER_TYPO = 4.5
const TYPOS_MAX = 2

export class Vocabulary {
  /** How often each word occurs. */
  readonly #counts: SearchableMap<number>

  constructor(entries: readonly IndexEntry[]) {
    const counts = new Map<string, number>()
    for (const { phrasings } of entries) {
      for (const word of phrasings.join(' ').split(' '))
        counts.set(word, (counts.get(word) ?? 0) + 1)
    }
    this.#counts = SearchableMap.from(counts)
  }

  /** Returns the most common word that begins like this. Undefined if none does. */
  complete(beginning: string): string | undefined {
    return [...this.#counts.atPrefix(beginning)].sort(([, a], [, b]) => b - a)[0]?.[0]
  }

  /** Returns the nearest word, and of equally near ones the most common. Undefined if none is near. */
  correct(word: string): string | undefined {
    const typos = Math.min(TYPOS_MAX, Math.floor(word.length / LETTERS_PER_TYPO))
    const near = [...this.#counts.fuzzyGet(word, typos)].map(([other, [count, distance]]) => ({
      other,
      count,
      distance,
    }))
    return near.sort((a, b) => a.distance - b.distance || b.count - a.count)[0]?.other
  }
}

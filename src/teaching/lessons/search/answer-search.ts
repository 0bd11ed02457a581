// Finds what answers a question: a definition, examples and steps, additions, or sections of the manual.

import type { Term } from '../terms/term'
import { termFinder } from './asked-term'
import { Ranker, type SearchMatch } from './ranker'
import { type Answer, keywordsIn, type SearchIndexFile } from './search-index'
import { Vocabulary } from './vocabulary'

/** How much of a query is read, in characters. A pasted error is shorter. */
const QUERY_LENGTH_MAX = 500
/** If the best answer's score is lower, all are doubtful. */
const CERTAIN_SCORE_MIN = 0.38
/** The share of the best answer's score that a further one needs. */
const FURTHER_SHARE_MIN = 0.5
/** An addition's phrasings are short, so it would also match most other questions on its subject. */
const ASKS_TO_WRITE = /\b(write|add|create|yaml|manifest|template)\b/i

export interface Found {
  /** The best first, with one step at most of each lesson. */
  readonly answers: readonly Answer[]
  /** Whether the answers are only the closest, and probably on something else. */
  readonly isDoubtful: boolean
  /** Undefined unless the query asks what a term means. Its example, if it has one, is then the first answer. */
  readonly term?: Term | undefined
  /** The id of the entry of Add that writes what the query asks for. Undefined if there is none. */
  readonly addition?: string | undefined
}

export class AnswerSearch {
  readonly #ranker: Ranker
  readonly #vocabulary: Vocabulary
  readonly #shortNames: ReadonlyMap<string, string>
  readonly #findTerm: (query: string) => Term | undefined
  readonly #examples: ReadonlyMap<string, Answer>

  constructor({ entries, terms = [], shortNames = {} }: SearchIndexFile) {
    this.#ranker = new Ranker(entries)
    this.#vocabulary = new Vocabulary(entries)
    this.#shortNames = new Map(Object.entries(shortNames))
    this.#findTerm = termFinder(terms)
    this.#examples = new Map(
      entries.flatMap(({ subject }) => (subject.kind === 'example' ? [[subject.id, subject]] : [])),
    )
  }

  find(text: string): Found {
    const query = text.slice(0, QUERY_LENGTH_MAX)
    const words = this.#wordsOf(query)
    const matches = this.#ranker.rank(words)
    const best = matches.find(({ subject }) => 'title' in subject)?.score ?? 0
    const near = matches.filter(({ score }) => score >= best * FURTHER_SHARE_MIN)
    const term = this.#findTerm(query)
    const introduction = this.#examples.get(term?.example ?? '')
    const first = matches[0]?.subject
    const isMostlyUnknown =
      words.filter((word) => !this.#ranker.has(word)).length > words.length / 2
    return {
      answers: onePerLesson([...(introduction ? [introduction] : []), ...answersOf(near)]),
      isDoubtful:
        !introduction &&
        (first?.kind === 'unanswered' || isMostlyUnknown || best < CERTAIN_SCORE_MIN),
      term,
      addition:
        first?.kind === 'addition' && ASKS_TO_WRITE.test(query) && !term ? first.id : undefined,
    }
  }

  /** Also joins words such as “config map”, spells out short names, and mends typos and an incomplete last word. */
  #wordsOf(query: string): readonly string[] {
    const words = keywordsIn(query)
    return words.flatMap((word, index) => {
      const next = words[index + 1]
      const kind = this.#shortNames.get(word)?.toLowerCase()
      if (kind) return [word, kind]
      if (next && this.#ranker.has(word + next)) return [word, word + next]
      if (this.#ranker.has(word)) return word
      const completed = next ? undefined : this.#vocabulary.complete(word)
      return completed ?? this.#vocabulary.correct(word) ?? word
    })
  }
}

const answersOf = (matches: readonly SearchMatch[]): readonly Answer[] =>
  matches.flatMap(({ subject }) => ('title' in subject ? subject : []))

function onePerLesson(answers: readonly Answer[]): readonly Answer[] {
  const seen = new Set<string>()
  return answers.filter(({ kind, id }) => {
    const key = `${kind} ${id.split('&')[0]}`
    return !seen.has(key) && seen.add(key)
  })
}

// Selects what the narrator's result line shows, by the ranks of the statements' kinds.
import type { Rank } from './kind'
import { rankOf, type Statement, wordsOf } from './statement'

/** The ranks that can be a headline, the highest first. */
const headlineRanks: readonly Rank[] = [
  'loss',
  'point',
  'removal',
  'progress',
  'effect',
  'note',
  'state',
  'count',
  'contrast',
  'input',
  'opening',
  'warning',
]

/** The ranks that can follow a headline, the highest first. `own` is the headline statement's second sentence. */
const detailRanks: readonly (Rank | 'own')[] = [
  'loss',
  'warning',
  'contrast',
  'aside',
  'note',
  'own',
  'point',
  'reason',
  'wait',
  'removal',
  'placement',
  'progress',
  'count',
  'effect',
  'failures',
  'state',
  'detail',
  'nothing',
  'background',
]

/** One sentence of a statement. */
export interface Sentence {
  readonly statement: Statement
  readonly index: number
}

export interface ResultSentences {
  readonly headline: Sentence
  /** The sentence after the headline. Undefined if there is none, or if it would make the line too long. */
  readonly detail: Sentence | undefined
}

/** The most words of a result line with two sentences. If it had more, the second is shown only under "More". */
const wordsMax = 32

const textOf = ({ statement, index }: Sentence): string => wordsOf(statement)[index] ?? ''

export const canBeHeadline = (statement: Statement): boolean =>
  headlineRanks.includes(rankOf(statement))

/** Ties in rank go to the earlier statement. At least one statement must satisfy `canBeHeadline`. */
export function selectResultLine(statements: readonly Statement[]): ResultSentences {
  const ranked = (rank: Rank) => statements.filter((one) => rankOf(one) === rank)
  const [first] = headlineRanks.flatMap(ranked) as [Statement]
  const headline = { statement: first, index: 0 }
  const [detail] = detailRanks.flatMap((rank): Sentence[] => {
    if (rank === 'own') return wordsOf(first)[1] ? [{ statement: first, index: 1 }] : []
    return ranked(rank).flatMap((statement) => (statement === first ? [] : { statement, index: 0 }))
  })
  const fits = detail && `${textOf(headline)} ${textOf(detail)}`.split(' ').length <= wordsMax
  return { headline, detail: fits ? detail : undefined }
}

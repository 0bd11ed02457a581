// The votes on a question: a show of hands that the teacher types in, or those of a live class.
import { homeStore } from '../../session/owners/stores'
import type { OpenLesson } from '../../session/teaching/open-lesson'

/** The number of votes for each choice. Undefined for a choice whose field is empty. */
export type VoteCounts = readonly (number | undefined)[]

export interface Votes {
  readonly counts: VoteCounts
  /** The counts before the class discussed the question. Undefined if it has voted only once. */
  readonly earlier?: VoteCounts | undefined
  /** How many students of a live class can vote. Undefined for a show of hands. */
  readonly voters?: number | undefined
  /** Whether the class sees its live votes before the result. */
  readonly isShown?: boolean | undefined
  /** Whether the teacher has closed a live vote before the step ran. */
  readonly isClosed?: boolean | undefined
}

export const COUNT_DIGITS_MAX = 3

/** A class whose leading choice has more than this share of the votes largely agrees. */
const SPLIT_PERCENT_MAX = 70

export const NO_VOTES: Votes = { counts: [] }

export const questionOf = ({ source, status }: OpenLesson): string => `${source.id} ${status.step}`

/** The votes of each question, by `questionOf`. */
export const votesStore = homeStore<{ readonly [question: string]: Votes }>(() => ({}))

/** Reads a typed count, ignoring everything but digits. Undefined if there are none. */
export function parseCount(text: string): number | undefined {
  const digits = text.replace(/\D/g, '').slice(0, COUNT_DIGITS_MAX)
  return digits === '' ? undefined : Number(digits)
}

export function totalOf(counts: VoteCounts): number {
  return counts.reduce<number>((sum, count) => sum + (count ?? 0), 0)
}

/** A choice's share of the votes. Undefined if there are no votes. */
export function percentOf(counts: VoteCounts, choice: number): number | undefined {
  const total = totalOf(counts)
  return total === 0 ? undefined : Math.round((100 * (counts[choice] ?? 0)) / total)
}

/**
 * Whether the class should discuss and vote again. Peer instruction does that when about 35 to 70
 * percent are right, but the right choice is unknown until the cluster has run. A class in that
 * range always has a split vote, so this test includes it.
 */
export function isSplit(counts: VoteCounts): boolean {
  const total = totalOf(counts)
  return total > 0 && counts.every((count) => 100 * (count ?? 0) <= SPLIT_PERCENT_MAX * total)
}

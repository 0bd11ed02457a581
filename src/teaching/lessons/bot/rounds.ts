import type { Lesson } from '../format/lesson'
import { firstVariant, variantOf } from '../format/variant-number'

/** What the bot plays with one seed and one variant. */
export interface Round {
  readonly seed: number
  readonly variant: number
  /** The positions of the `Solution` sections to play. */
  readonly solutions: readonly number[]
  /** Whether the mistakes and the idle minutes are played too. */
  readonly isFull: boolean
}

/** The round for a seed that the author names. Its variant defaults to the seed. */
export function fullRound({ steps }: Lesson, seed: number, variant = variantOf(seed)): Round {
  const length = Math.max(1, ...steps.map(({ solutions }) => solutions.length))
  const solutions = Array.from({ length }, (_, index) => index)
  return { seed, variant: variant ?? firstVariant, solutions, isFull: true }
}

export function withFirstSolutionsOnly(round: Round): Round {
  return { ...round, solutions: [0], isFull: false }
}

/**
 * Covers each solution and each value of `Vary` at least once. The seeds take turns with the values,
 * and each value that remains costs one play of the first solutions.
 */
export function coveringRounds(lesson: Lesson, seeds: readonly number[]): readonly Round[] {
  const valueCounts = lesson.variant?.lists.map(({ values }) => values.length) ?? []
  return Array.from({ length: Math.max(seeds.length, ...valueCounts) }, (_, index) => {
    const round = fullRound(lesson, seeds[index % seeds.length]!, firstVariant + index)
    return index === 0 ? round : { ...round, solutions: [0], isFull: index < seeds.length }
  })
}

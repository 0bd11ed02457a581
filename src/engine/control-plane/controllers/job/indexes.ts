import type { Job } from '../../../api/generated/batch-v1'
import type { Pod } from '../../../api/generated/core-v1'

export const indexAnnotation = 'batch.kubernetes.io/job-completion-index'

export const isIndexed = (job: Job): boolean => job.spec.completionMode === 'Indexed'

export function indexOf(pod: Pod): number | undefined {
  const text = pod.metadata.annotations?.[indexAnnotation]
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : undefined
}

/**
 * Returns the pod's completion index. Undefined if it has none, or if the index is not below the
 * Job's `completions`.
 */
export function validIndexOf(pod: Pod, job: Job): number | undefined {
  const index = indexOf(pod)
  return index !== undefined && index < (job.spec.completions ?? 0) ? index : undefined
}

interface Range {
  readonly first: number
  readonly last: number
}

/**
 * A set of completion indexes, as sorted ranges that neither overlap nor touch. Upstream's
 * `orderedIntervals`.
 */
export type Indexes = readonly Range[]

/** Parses a list of indexes such as `1,3-5,7`, dropping those that are not below `completions`. */
export function parseIndexes(text: string | undefined, completions: number): Indexes {
  const ranges: Range[] = []
  for (const part of (text ?? '').split(',')) {
    const [first = '', last = first] = part.split('-')
    if (!/^\d+$/.test(first) || !/^\d+$/.test(last)) continue
    if (Number(first) >= completions) break
    ranges.push({ first: Number(first), last: Math.min(Number(last), completions - 1) })
  }
  return mergeRanges(ranges)
}

export function indexesOf(pods: readonly Pod[]): Indexes {
  const found: Range[] = []
  for (const pod of pods) {
    const index = indexOf(pod)
    if (index !== undefined) found.push({ first: index, last: index })
  }
  return mergeRanges(found)
}

export function joinIndexes(...sets: readonly Indexes[]): Indexes {
  return mergeRanges(sets.flat())
}

function mergeRanges(ranges: readonly Range[]): Indexes {
  const result: Range[] = []
  for (const range of [...ranges].sort((a, b) => a.first - b.first)) {
    const before = result.at(-1)
    if (!before || range.first > before.last + 1) result.push(range)
    else if (range.last > before.last) {
      result[result.length - 1] = { first: before.first, last: range.last }
    }
  }
  return result
}

export function countIndexes(indexes: Indexes): number {
  return indexes.reduce((count, { first, last }) => count + last - first + 1, 0)
}

/** Returns the number of completion indexes that are in both sets. */
export function countCommon(a: Indexes, b: Indexes): number {
  let count = 0
  for (let i = 0, j = 0; i < a.length && j < b.length;) {
    const [range, other] = [a[i] as Range, b[j] as Range]
    const overlap = Math.min(range.last, other.last) - Math.max(range.first, other.first) + 1
    if (overlap > 0) count += overlap
    if (range.last < other.last) i++
    else j++
  }
  return count
}

export function hasIndex(indexes: Indexes, index: number): boolean {
  return indexes.some(({ first, last }) => first <= index && index <= last)
}

export function formatIndexes(indexes: Indexes): string {
  const formatRange = ({ first, last }: Range) =>
    first === last ? `${first}` : `${first}${last === first + 1 ? ',' : '-'}${last}`
  return indexes.map(formatRange).join(',')
}

/** Returns the lowest `count` completion indexes below `completions` that are not in `taken`. */
export function freeIndexes(taken: Indexes, completions: number, count: number): readonly number[] {
  const free: number[] = []
  let next = 0
  for (const { first, last } of [...taken, { first: completions, last: completions }]) {
    for (; next < first && next < completions && free.length < count; next++) free.push(next)
    next = Math.max(next, last + 1)
  }
  return free
}

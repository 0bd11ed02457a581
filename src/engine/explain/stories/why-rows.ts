// Turns a chain of causes into the sentences with which Explain answers "What led to this?".

import { writeOf } from '../../client/causes'
import type { StoryRow } from '../../lab/explanations/story'
import type { CauseStep } from '../../sim/causes'
import { withOrderedMoments } from './followed-story'
import { writtenRevision } from './helm-steps'
import { StepRow } from './rows'
import { describeStep } from './step-clauses'
import type { Topology } from './topology'
import { UserWriteRow } from './user-write-rows'

/** The most sentences in an answer. */
export const whyRowsMax = 10
/** The number of sentences that a shortened answer keeps before the omitted ones. */
const headRows = 3

interface Candidate {
  readonly row: StoryRow
  readonly isMinor: boolean
}

/** Returns a row for each step of a chain that isn't bookkeeping, shortened to `whyRowsMax`. */
export function whyRows(chain: readonly CauseStep[], topology: Topology): readonly StoryRow[] {
  const candidates = chain.flatMap((step, index): Candidate[] => {
    if (step.actor === 'user' && writeOf(step) && !writtenRevision(step)) {
      return (['accepted', 'stored'] as const).map((phase) => ({
        row: new UserWriteRow(phase, step, topology).toStoryRow(),
        isMinor: phase === 'stored' && index < chain.length - 1,
      }))
    }
    const clause = describeStep(step, topology)
    const isEnd = index === 0 || index === chain.length - 1
    if (clause.weight === 'routine' && !isEnd) return []
    const row = new StepRow(step, clause, topology).toStoryRow()
    return [{ row, isMinor: clause.weight === 'minor' && !isEnd }]
  })
  let excess = candidates.length - whyRowsMax
  const rows = candidates.filter(({ isMinor }) => !isMinor || excess-- <= 0).map(({ row }) => row)
  return withOrderedMoments(omitMiddle(rows))
}

/** Replaces the middle of a long chain, such as the rounds of a crash loop, with a row that counts it. */
function omitMiddle(rows: readonly StoryRow[]): readonly StoryRow[] {
  if (rows.length <= whyRowsMax) return rows
  const tailStart = rows.length - (whyRowsMax - headRows - 1)
  const first = rows[headRows] as StoryRow
  const count = tailStart - headRows
  const text = `${first.text} The next ${count - 1} ${count > 2 ? 'steps are' : 'step is'} left out here.`
  return [...rows.slice(0, headRows), { ...first, text }, ...rows.slice(tailStart)]
}

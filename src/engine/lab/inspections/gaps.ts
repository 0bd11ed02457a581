// The run's gap record, as the lab channel and `lab gaps` give it.
import type { GapEntry, GapRecord } from '../../sim/gap-record'
import type { Gap } from '../../std/gap'

export interface GapsRequest {
  readonly kind: 'gaps'
  /** Selects the entries that were reached after an earlier inspection with this `reachedCount`. */
  readonly after: number
}

export interface GapsInspection {
  readonly kind: 'gaps'
  readonly reachedCount: number
  readonly entries: readonly GapEntry[]
}

export const inspectGaps = (record: GapRecord, { after }: GapsRequest): GapsInspection => ({
  kind: 'gaps',
  reachedCount: record.reachedCount,
  entries: record.since(after),
})

const handlingWords = { refused: 'Refused', ignored: 'Ignored', guessed: 'Guessed' } as const

/** Returns one line, such as `Ignored option -b: Kubarium doesn't simulate -b, so it has no effect`. */
export const describeGap = ({ handling, kind, name, notice }: Gap): string =>
  `${handlingWords[handling]} ${kind} ${name}: ${notice}`.replace(/\s+/g, ' ')

/** Returns each gap once, without the place, the action and the count of its entries. */
export function distinctGaps(gaps: readonly Gap[]): Gap[] {
  const byKey = new Map<string, Gap>()
  for (const { handling, kind, name, notice, isDisplayOnly } of gaps) {
    const key = `${handling} ${kind} ${name}`
    if (!byKey.has(key))
      byKey.set(key, { handling, kind, name, notice, ...(isDisplayOnly && { isDisplayOnly }) })
  }
  return [...byKey.values()]
}

import { describeGap } from '../../lab/inspections/gaps'
import type { GapRecord } from '../../sim/gap-record'
import { groupBy } from '../../std/group-by'

/** The output of `lab gaps`: a line for each gap, with its places and its repeats. */
export function formatGaps(record: GapRecord): string {
  const lines = [...groupBy(record.since(), describeGap)].map(([text, entries]) => {
    const places = new Set(entries.map(({ pod, machine }) => (pod ? `pod ${pod}` : machine)))
    const [place, ...others] = places
    const count = entries.reduce((sum, entry) => sum + entry.count, 0)
    const more = others.length > 0 ? ` and ${others.length} more` : ''
    return `${text} [${place}${more}${count > 1 ? `, ${count} times` : ''}]`
  })
  if (record.droppedCount > 0) lines.unshift(`${record.droppedCount} older entries were dropped.`)
  return `${lines.join('\n') || 'This run has recorded no gap.'}\n`
}

// Chooses the log indexes that fit a width, and lays them out as columns. Lengths are in em.
import type {
  RaftEntry,
  RaftInspection,
  RaftMember,
  RaftWrite,
} from '#engine/lab/inspections/store-inspection'

const WIDTHS = { entry: 1.6, write: 7, gap: 1.2 }
/** The part of the width that the user's writes leave for other entries. */
const ENTRIES_WIDTH_MIN = 6

export interface LogColumn {
  readonly key: string
  readonly x: number
  readonly width: number
  /** Undefined for a write that is in no log. */
  readonly index?: number
  readonly write?: RaftWrite
  /** Whether entries are left out before this column. */
  readonly followsGap: boolean
  readonly isFirst: boolean
}

/** `conflicting` means that another entry is committed at its index, so a leader will replace it. */
export type EntryState = 'writing' | 'uncommitted' | 'committed' | 'conflicting'

export function entryState(
  { members, writes }: RaftInspection,
  member: RaftMember,
  { index, term }: RaftEntry,
): EntryState {
  if (index > member.syncedIndex) return 'writing'
  // A power cut can lose a member's latest commit index, but a confirmed write stays committed.
  const committed = [
    ...members.flatMap((other) => (other.commitIndex >= index ? other.entries : [])),
    ...writes.flatMap(({ request, entry }) => (request.outcome === 'succeeded' && entry) || []),
  ].find((entry) => entry.index === index)
  if (!committed) return 'uncommitted'
  return committed.term === term ? 'committed' : 'conflicting'
}

/** Chooses the log entries to show: the user's writes, then each log's end and the term's start, then the newest. */
export function logColumns(
  { members, indexes, writes }: RaftInspection,
  width: number,
  since: number,
): LogColumn[] {
  const writesMax = Math.max(
    1,
    Math.floor((width - ENTRIES_WIDTH_MIN) / (WIDTHS.write + WIDTHS.gap)),
  )
  const isRetried = (write: RaftWrite, position: number) =>
    !write.entry &&
    writes.slice(position + 1).some(({ request }) => request.text === write.request.text)
  const named = writes
    .filter((write, position) => write.request.startedAt >= since && !isRetried(write, position))
    .slice(-writesMax)
  const ends = members.flatMap(({ entries }) => entries.at(-1)?.index ?? [])
  const termStarts = members.flatMap(({ entries }) =>
    entries.filter(({ key }) => key === '').map(({ index }) => index),
  )
  const last = indexes.at(-1) ?? 0
  const tail = indexes.filter((index, position) => last - index === indexes.length - 1 - position)
  const chosen = new Set(named.flatMap(({ entry }) => entry?.index ?? []))
  const notable = [
    ...ends.sort((a, b) => b - a),
    ...members.map(({ commitIndex }) => commitIndex).filter((index) => indexes.includes(index)),
    ...termStarts.filter((index) => index >= Math.min(...ends)),
  ]
  for (const index of [...notable, ...tail.reverse()]) {
    const end = layOut(new Set([...chosen, index]), named).at(-1) as LogColumn
    if (end.x + end.width > width) break
    chosen.add(index)
  }
  return layOut(chosen, named)
}

function layOut(indexes: ReadonlySet<number>, writes: readonly RaftWrite[]): LogColumn[] {
  const slots: Pick<LogColumn, 'index' | 'write'>[] = [...indexes]
    .sort((a, b) => a - b)
    .map((index) => ({ index, write: writes.findLast(({ entry }) => entry?.index === index) }))
  for (const write of writes.filter(({ entry }) => !entry)) {
    const next = slots.findIndex((slot) => slot.write && slot.write.request.id > write.request.id)
    slots.splice(next < 0 ? slots.length : next, 0, { write })
  }
  let end = 0
  return slots.map(({ index, write }) => {
    const followsGap = index !== undefined && index > 1 && !indexes.has(index - 1)
    const x = end + (followsGap ? WIDTHS.gap : 0)
    const width = write ? WIDTHS.write : WIDTHS.entry
    end = x + width
    return {
      key: `${index ?? `write-${write?.request.id}`}`,
      x,
      width,
      index,
      write,
      followsGap,
      isFirst: index === Math.min(...indexes),
    }
  })
}

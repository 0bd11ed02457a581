// Size limits for log entries: `limitSize` and `payloadsSize` in etcd-io/raft's `util.go`.
import type { EntrySize, RaftLogEntry } from '../types'

/** The default `EntrySize`. Every entry has size 1, so that size limits count entries. */
export const countEntries: EntrySize = () => 1

/**
 * Returns how many of the entries in [from, to) fit into `maxSize`. A non-empty range always yields
 * at least one.
 */
export function limitSize(
  entries: readonly RaftLogEntry[],
  from: number,
  to: number,
  maxSize: number,
  sizeOf: EntrySize,
): number {
  if (maxSize === Number.POSITIVE_INFINITY || to - from <= 1) return to - from
  let size = sizeOf(entries[from]!)
  for (let i = from + 1; i < to; i++) {
    size += sizeOf(entries[i]!)
    if (size > maxSize) return i - from
  }
  return to - from
}

export function totalSize(entries: readonly RaftLogEntry[], sizeOf: EntrySize): number {
  if (sizeOf === countEntries) return entries.length
  let size = 0
  for (const entry of entries) size += sizeOf(entry)
  return size
}

/**
 * Like {@link totalSize}, but empty entries have size 0, so that they are never dropped for their
 * size.
 */
export function payloadSize(entries: readonly RaftLogEntry[], sizeOf: EntrySize): number {
  let size = 0
  for (const entry of entries) if (entry.data !== undefined) size += sizeOf(entry)
  return size
}

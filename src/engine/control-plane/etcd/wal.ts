import type { Disk } from '../../sim/disk'
import type { Future } from '../../sim/task'
import { assert } from '../../std/assert'
import type { HardState, RaftLogEntry, Snapshot } from '../raft'

/** The number of records in a WAL segment after which a new segment is started. */
const segmentRecordsDefault = 4_096

/** A WAL record other than a log entry. Log entries are written without a wrapper. */
type WalMark =
  | ({ readonly mark: 'state' } & HardState)
  /**
   * A WAL record that invalidates all earlier log entries, because the log continues after a
   * snapshot.
   */
  | { readonly mark: 'restart' }

interface Segment {
  readonly file: string
  /** The index of the first entry that the segment may contain. */
  readonly first: number
}

/** The state that a member recovers from its disk at startup. */
export interface RecoveredState {
  readonly snapshot: Snapshot
  readonly hardState: HardState
  readonly entries: readonly RaftLogEntry[]
}

/**
 * A member's durable state: snapshot files, and a write-ahead log in segment files. The counterpart
 * of etcd's `wal.WAL` and `snap.Snapshotter`. A power cut leaves a prefix of the writes, so
 * recovery always yields a state that the member was once in.
 */
export class Wal {
  readonly #disk: Disk
  readonly #directory: string
  readonly #segmentRecordsMax: number
  #segments: Segment[] = []
  #nextSequence = 0
  #records = 0
  #hardState: HardState = { term: 0, vote: 0, commit: 0 }
  #lastIndex = 0
  /** Whether the entries in the segments continue the newest snapshot. */
  #continuesSnapshot = true

  constructor(disk: Disk, directory: string, segmentRecordsMax = segmentRecordsDefault) {
    this.#segmentRecordsMax = segmentRecordsMax
    this.#disk = disk
    this.#directory = directory
  }

  /** Starts an empty log after `snapshot`, in place of whatever the directory holds. */
  create(snapshot: Snapshot): void {
    for (const file of this.#disk.list(`${this.#directory}/`)) this.#disk.remove(file)
    const { index, term } = snapshot.metadata
    this.#hardState = { term, vote: 0, commit: index }
    this.#lastIndex = index
    this.#cut(index)
    this.saveSnapshot(snapshot, false)
  }

  /** Recovers the state from disk, and prepares the log for further writes. */
  open(): RecoveredState {
    const recovered = this.read()
    if (!this.#continuesSnapshot) this.#restartAfter(recovered.snapshot)
    return recovered
  }

  /** Recovers the state from disk without writing anything. */
  read(): RecoveredState {
    const snapshot = this.readSnapshot()
    const replay = new Replay()
    for (const file of this.#disk.list(`${this.#directory}/wal/`)) {
      const name = file.slice(file.lastIndexOf('/') + 1).split('.')[0] as string
      const [sequence, first] = name.split('-').map((hex) => Number.parseInt(hex, 16))
      this.#segments.push({ file, first: first as number })
      this.#nextSequence = (sequence as number) + 1
      const records = this.#disk.read(file) ?? []
      for (const record of records) replay.apply(record as RaftLogEntry | WalMark)
      this.#records = records.length
    }
    const recovered = replay.finish(snapshot)
    this.#hardState = recovered.hardState
    this.#lastIndex = snapshot.metadata.index + recovered.entries.length
    this.#continuesSnapshot = replay.matchesSnapshot
    return recovered
  }

  /** Writes the entries and hard state of one `Ready`. They are durable after the next `sync`. */
  save(entries: readonly RaftLogEntry[], hardState: HardState | undefined): void {
    const last = entries.at(-1)
    if (!last && !hardState) return
    if (this.#records >= this.#segmentRecordsMax) {
      this.#cut((entries[0]?.index ?? this.#lastIndex + 1) - 1)
    }
    const { file } = this.#segments.at(-1) as Segment
    for (let i = 0; i < entries.length; i++) this.#disk.append(file, entries[i])
    this.#records += entries.length
    if (last) this.#lastIndex = last.index
    if (hardState) {
      const { term, vote, commit } = hardState
      this.#mark({ mark: 'state', term, vote, commit }, hardState)
    }
  }

  /**
   * Writes a snapshot and removes the older ones. A snapshot that was `received` from the leader
   * also replaces the log.
   */
  saveSnapshot(snapshot: Snapshot, received: boolean): void {
    const { index, term } = snapshot.metadata
    const old = this.#disk.list(`${this.#directory}/snap/`)
    const file = `${this.#directory}/snap/${hex(term)}-${hex(index)}.snap`
    this.#disk.put(file, [snapshot.metadata, snapshot.data])
    for (const other of old) if (other !== file) this.#disk.remove(other)
    if (received) this.#restartAfter(snapshot)
    else this.#release(index)
  }

  sync(): Future<void> {
    return this.#disk.sync()
  }

  /** Starts a new log after a snapshot that the existing segments don't continue from. */
  #restartAfter({ metadata: { index } }: Snapshot): void {
    this.#lastIndex = index
    this.#cut(index)
    this.#mark({ mark: 'restart' })
    this.#release(index)
  }

  /** Removes the segments that contain no entries after `index`. */
  #release(index: number): void {
    while (this.#segments.length > 1 && (this.#segments[1] as Segment).first <= index + 1) {
      this.#disk.remove((this.#segments.shift() as Segment).file)
    }
  }

  readSnapshot(): Snapshot {
    const [file = ''] = this.#disk.list(`${this.#directory}/snap/`).slice(-1)
    const records = this.#disk.read(file)
    assert(records !== undefined, `${this.#directory} has no snapshot`)
    const [metadata, data] = records
    return { metadata: metadata as Snapshot['metadata'], data }
  }

  /**
   * Starts a new segment for the entries after `index`. It begins with the hard state, so that
   * older segments can be removed (D4).
   */
  #cut(index: number): void {
    const first = index + 1
    const file = `${this.#directory}/wal/${hex(this.#nextSequence++)}-${hex(first)}.wal`
    this.#segments.push({ file, first })
    this.#records = 0
    this.#mark({ mark: 'state', ...this.#hardState })
  }

  #mark(mark: WalMark, hardState?: HardState): void {
    this.#disk.append((this.#segments.at(-1) as Segment).file, mark)
    this.#records++
    if (hardState) this.#hardState = hardState
  }
}

/** Rebuilds the log and the hard state from WAL records, in the order they were written. */
class Replay {
  #state: HardState = { term: 0, vote: 0, commit: 0 }
  #entries: RaftLogEntry[] = []
  /** The log index of `#entries[0]`. */
  #first = 0
  /** Whether the replayed entries are consistent with the snapshot that was passed to `finish`. */
  matchesSnapshot = true

  apply(record: RaftLogEntry | WalMark): void {
    if (!('mark' in record)) this.#append(record)
    else if (record.mark === 'restart') this.#entries = []
    else this.#state = { term: record.term, vote: record.vote, commit: record.commit }
  }

  finish(snapshot: Snapshot): RecoveredState {
    const { index, term } = snapshot.metadata
    const position = index - this.#first
    if (position >= 0 && this.#entries.length > 0 && this.#entries[position]?.term !== term) {
      this.#entries = []
      this.matchesSnapshot = false
    }
    const entries = this.#entries.slice(Math.max(0, index + 1 - this.#first))
    const { vote, commit } = this.#state
    const hardState =
      this.#state.term < term
        ? { term, vote: 0, commit: index }
        : { term: this.#state.term, vote, commit: Math.max(commit, index) }
    assert(hardState.commit <= index + entries.length, 'the log ends before the commit index')
    return { snapshot, hardState, entries }
  }

  /** Appends an entry, discarding any earlier entries with the same or a higher index (D3). */
  #append(entry: RaftLogEntry): void {
    const at = entry.index - this.#first
    if (this.#entries.length === 0 || at < 0) {
      this.#entries = [entry]
      this.#first = entry.index
      return
    }
    assert(at <= this.#entries.length, `the log lacks the entries before ${entry.index}`)
    this.#entries.length = at
    this.#entries.push(entry)
  }
}

function hex(n: number): string {
  return n.toString(16).padStart(16, '0')
}

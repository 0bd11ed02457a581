// The size of a member's database file and its space quota: etcd's `backend.Size`, `SizeInUse` and
// `BackendQuota`. Values are stored by reference, so their sizes are measured only on demand.
import type { Disk } from '../../sim/disk'
import type { KvStore } from './mvcc/store'
import type { KeyValue, RequestOp } from './rpc'

/** The default of `--quota-backend-bytes`. */
export const defaultQuotaBytes = 2 * 2 ** 30
/** The default of `--max-request-bytes`. */
export const requestBytesMax = 1_572_864
export const pageBytes = 4_096
/** The pages of a database without keys. */
const emptyBytes = 4 * pageBytes
/** What a version takes in addition to its key and value: its revisions, and bbolt's entry. */
const versionBytes = 48
/** What the quota adds to the size of each put: etcd's `kvOverhead`. */
const putOverheadBytes = 256
/**
 * What a put of an object counts as, under the default quota or a larger one, until the database is
 * measured again. Under a smaller quota it counts as the largest request.
 */
const assumedObjectBytes = 16_384

/**
 * The size of each measured object, for as long as the object lives. All members and all later
 * measurements share it, which saves about 15 µs per pod.
 */
const sizeCache = new WeakMap<object, number>()

/** Returns the size of a value. An object counts with the length of its JSON. */
export function sizeOfValue(value: unknown): number {
  if (typeof value !== 'object' || value === null) return String(value ?? '').length
  let size = sizeCache.get(value)
  if (size === undefined) {
    size = JSON.stringify(value).length
    sizeCache.set(value, size)
  }
  return size
}

const sizeOfVersion = ({ key, value }: KeyValue) => versionBytes + key.length + sizeOfValue(value)

/** The size of the file after the log entry at `index`, which compaction doesn't reduce. */
export interface FileSize {
  readonly bytes: number
  readonly index: number
}

export class DatabaseSize {
  readonly quotaBytes: number
  readonly #store: KvStore
  readonly #disk: Disk
  readonly #file: string
  /** The size of all versions up to `revision`. Undefined if the store must be measured again. */
  #measured: { readonly revision: number; readonly bytes: number } | undefined
  /** The bytes that puts may still take before the quota needs another measurement. */
  #headroom = 0
  /** The file's size when the run last needed it. Unlike `bytes`, reading it measures nothing. */
  recentBytes: number

  /** `file` is where the size of the database file is kept on `disk`. */
  constructor(store: KvStore, options: { disk: Disk; file: string; quotaBytes: number }) {
    this.#store = store
    this.#disk = options.disk
    this.#file = options.file
    this.quotaBytes = options.quotaBytes
    this.recentBytes = this.#fileSize.bytes
  }

  get #fileSize(): FileSize {
    return (this.#disk.read(this.#file)?.[0] as FileSize | undefined) ?? { bytes: 0, index: 0 }
  }

  /** The size of the database file, including its free pages. */
  get bytes(): number {
    return Math.max(this.#fileSize.bytes, this.bytesInUse + pageBytes)
  }

  /** The size of the pages that hold the versions since the last compaction. */
  get bytesInUse(): number {
    const store = this.#store
    let bytes = this.#measured?.bytes ?? 0
    const add = (kv: KeyValue) => {
      bytes += sizeOfVersion(kv)
    }
    if (!this.#measured) store.forEachVersion(add)
    const from = (this.#measured?.revision ?? store.revision) + 1
    for (let revision = from; revision <= store.revision; revision++) {
      for (const { kv } of store.eventsAt(revision)) add(kv)
    }
    this.#measured = { revision: store.revision, bytes }
    return emptyBytes + Math.floor(bytes / pageBytes) * pageBytes
  }

  /** Whether the puts among `ops` fit in the quota. */
  admit(ops: readonly RequestOp[]): boolean {
    const assumed = this.quotaBytes < defaultQuotaBytes ? requestBytesMax : assumedObjectBytes
    const bound = costOf(ops, assumed)
    if (bound === 0) return true
    this.#headroom -= bound
    if (this.#headroom > 0) return true
    this.recentBytes = this.bytes
    this.#headroom = this.quotaBytes - this.recentBytes - costOf(ops, undefined)
    return this.#headroom > 0
  }

  /** Counts a write that another member admitted. */
  count(value: unknown): void {
    const isSmall = this.quotaBytes < defaultQuotaBytes
    if (typeof value === 'string') this.#headroom -= value.length
    else this.#headroom -= isSmall ? requestBytesMax : assumedObjectBytes
  }

  /**
   * Keeps the file's size across the compaction at a log index. A compaction that is replayed after
   * a restart doesn't grow the file again.
   */
  beforeCompaction(index: number): void {
    if (index > this.#fileSize.index) this.#setFileSize({ bytes: this.bytes, index })
    this.#measured = undefined
  }

  /** Shrinks the file to the pages that are in use at a log index. */
  defragment(index: number): void {
    this.#setFileSize({ bytes: this.bytesInUse + pageBytes, index })
  }

  /** Discards all measurements, after a snapshot has replaced the store. */
  reset(): void {
    this.#measured = undefined
    this.#headroom = 0
  }

  #setFileSize(size: FileSize): void {
    this.#disk.put(this.#file, [size])
    this.recentBytes = size.bytes
    this.#headroom = 0
  }
}

/**
 * Returns what the puts among `ops` count against the quota: etcd's `costTxn`. Objects count as
 * `objectBytes`, or are measured if that is undefined.
 */
export function costOf(ops: readonly RequestOp[], objectBytes: number | undefined): number {
  let cost = 0
  for (const op of ops) {
    if (op.type === 'put') {
      const { key, value } = op.request
      const size = (typeof value === 'object' ? objectBytes : undefined) ?? sizeOfValue(value)
      cost += putOverheadBytes + key.length + size
    } else if (op.type === 'txn') {
      const { success, failure } = op.request
      cost += Math.max(costOf(success, objectBytes), costOf(failure, objectBytes))
    }
  }
  return cost
}

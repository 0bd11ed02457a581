import { fromKeyRangeEnd, type KeyValue } from '../rpc'

const blockRecordsMax = 512

/** A key with all its versions that have survived compaction, like etcd's `keyIndex`. */
export interface KeyRecord {
  readonly key: string
  latest: KeyValue
  /** The key's versions before `latest`, oldest first. Undefined if there are none. */
  older: KeyValue[] | undefined
  /**
   * The block of the key index that contains this record. Undefined until the key is sorted into a
   * block.
   */
  block: Block | undefined
}

interface Block {
  records: KeyRecord[]
  /** The number of records in the block whose latest version is not a tombstone. */
  live: number
  /**
   * The block's live versions, cached so that snapshots can share them. Reset to undefined when the
   * block changes.
   */
  snapshotCache: readonly KeyValue[] | undefined
}

/** The live versions of all keys, as immutable blocks that later snapshots can share. */
export interface IndexSnapshot {
  /** The current version of each live key that has been sorted into a block, in key order. */
  readonly blocks: readonly (readonly KeyValue[])[]
  /** The live versions of the keys that have not been sorted into a block yet. */
  readonly unsorted: readonly KeyValue[]
}

export function isLive(kv: KeyValue): boolean {
  return kv.version > 0
}

/** Returns the exclusive upper bound of a key range. Undefined if the range is unbounded. */
export function rangeBound(key: string, rangeEnd: string | undefined): string | undefined {
  if (rangeEnd === undefined || rangeEnd === '') return `${key}\0`
  return rangeEnd === fromKeyRangeEnd ? undefined : rangeEnd
}

/**
 * The ordered index of keys, like etcd's `treeIndex`, as sorted blocks of a few hundred keys. A
 * seek is O(log n), an insert shifts at most one block, and counting a range at the current
 * revision takes one step per block. New keys are sorted in lazily by the next range read, which
 * for most keys never comes.
 */
export class KeyIndex {
  readonly #byKey = new Map<string, KeyRecord>()
  #blocks: Block[] = []
  #unsorted: KeyRecord[] = []
  #live = 0

  get liveKeys(): number {
    return this.#live
  }

  get(key: string): KeyRecord | undefined {
    return this.#byKey.get(key)
  }

  /** Returns all records, in no particular order. */
  records(): Iterable<KeyRecord> {
    return this.#byKey.values()
  }

  /**
   * Makes `kv` the latest version of its key. Returns the previous version, or undefined for a new
   * key.
   */
  put(kv: KeyValue): KeyValue | undefined {
    const record = this.#byKey.get(kv.key)
    if (!record) {
      this.#unsorted.push(this.#createRecord(kv, undefined))
      this.#live += Number(isLive(kv))
      return undefined
    }
    const previous = record.latest
    if (record.older) record.older.push(previous)
    else record.older = [previous]
    record.latest = kv
    const change = Number(isLive(kv)) - Number(isLive(previous))
    this.#live += change
    if (record.block) {
      record.block.snapshotCache = undefined
      record.block.live += change
    }
    return previous
  }

  /** Visits the records of a range in key order, until `visit` returns false. */
  scan(key: string, bound: string | undefined, visit: (record: KeyRecord) => boolean): void {
    this.#insertUnsorted()
    let b = this.#blockOf(key)
    let i = b < this.#blocks.length ? positionIn(this.#blocks[b] as Block, key) : 0
    for (; b < this.#blocks.length; b++, i = 0) {
      const { records } = this.#blocks[b] as Block
      for (; i < records.length; i++) {
        const record = records[i] as KeyRecord
        if (bound !== undefined && record.key >= bound) return
        if (!visit(record)) return
      }
    }
  }

  /** Counts the live keys in a range at the current revision. */
  countLive(key: string, bound: string | undefined): number {
    this.#insertUnsorted()
    let count = 0
    let b = this.#blockOf(key)
    let i = b < this.#blocks.length ? positionIn(this.#blocks[b] as Block, key) : 0
    for (; b < this.#blocks.length; b++, i = 0) {
      const block = this.#blocks[b] as Block
      const { records } = block
      if (i === 0 && (bound === undefined || (records.at(-1) as KeyRecord).key < bound)) {
        count += block.live
        continue
      }
      for (; i < records.length; i++) {
        const record = records[i] as KeyRecord
        if (bound !== undefined && record.key >= bound) return count
        if (isLive(record.latest)) count++
      }
    }
    return count
  }

  /**
   * Discards the versions of `key` that can't be read once `revision` is the oldest readable
   * revision.
   */
  compact(key: string, revision: number): void {
    const record = this.#byKey.get(key)
    if (!record) return
    if (record.latest.modRevision <= revision) {
      record.older = undefined
      if (!isLive(record.latest)) this.#remove(record)
      return
    }
    const { older } = record
    if (!older) return
    let keep = lastAtOrBefore(older, revision)
    if (keep >= 0 && !isLive(older[keep] as KeyValue)) keep++
    if (keep >= older.length) record.older = undefined
    else if (keep > 0) record.older = older.slice(keep)
  }

  snapshot(): IndexSnapshot {
    const blocks = this.#blocks.map((block) => {
      block.snapshotCache ??= liveVersions(block)
      return block.snapshotCache
    })
    return { blocks, unsorted: this.#unsorted.map(({ latest }) => latest).filter(isLive) }
  }

  /** Replaces the whole index with the live versions in a snapshot. */
  restore({ blocks, unsorted }: IndexSnapshot): void {
    this.#byKey.clear()
    this.#blocks = []
    this.#live = unsorted.length
    this.#unsorted = unsorted.map((kv) => this.#createRecord(kv, undefined))
    for (const kvs of blocks) {
      if (kvs.length === 0) continue
      const block: Block = { records: [], live: kvs.length, snapshotCache: kvs }
      block.records = kvs.map((kv) => this.#createRecord(kv, block))
      this.#blocks.push(block)
      this.#live += kvs.length
    }
  }

  #createRecord(kv: KeyValue, block: Block | undefined): KeyRecord {
    const record: KeyRecord = { key: kv.key, latest: kv, older: undefined, block }
    this.#byKey.set(kv.key, record)
    return record
  }

  #insertUnsorted(): void {
    if (this.#unsorted.length === 0) return
    const records = this.#unsorted
    this.#unsorted = []
    for (const record of records) this.#insert(record)
  }

  #insert(record: KeyRecord): void {
    const { key, latest } = record
    const b = Math.min(this.#blockOf(key), Math.max(0, this.#blocks.length - 1))
    let block = this.#blocks[b]
    if (!block) {
      block = { records: [], live: 0, snapshotCache: undefined }
      this.#blocks.push(block)
    }
    block.records.splice(positionIn(block, key), 0, record)
    block.snapshotCache = undefined
    block.live += Number(isLive(latest))
    record.block = block
    if (block.records.length > blockRecordsMax) this.#split(b)
  }

  #split(b: number): void {
    const left = this.#blocks[b] as Block
    const last = b === this.#blocks.length - 1
    const index = last ? blockRecordsMax - 16 : blockRecordsMax >> 1
    const right: Block = { records: left.records.splice(index), live: 0, snapshotCache: undefined }
    for (const record of right.records) {
      record.block = right
      right.live += Number(isLive(record.latest))
    }
    left.live -= right.live
    left.snapshotCache = undefined
    this.#blocks.splice(b + 1, 0, right)
  }

  #remove(record: KeyRecord): void {
    this.#insertUnsorted()
    const block = record.block as Block
    this.#byKey.delete(record.key)
    if (block.records.length === 1) this.#blocks.splice(this.#blockOf(record.key), 1)
    else block.records.splice(positionIn(block, record.key), 1)
    if (!isLive(record.latest)) return
    block.live--
    this.#live--
    block.snapshotCache = undefined
  }

  /**
   * Returns the index of the first block whose last key is at least `key`, or the number of blocks
   * if there is none.
   */
  #blockOf(key: string): number {
    let low = 0
    let high = this.#blocks.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (((this.#blocks[middle] as Block).records.at(-1) as KeyRecord).key < key) low = middle + 1
      else high = middle
    }
    return low
  }
}

/**
 * Returns a key's version at `revision`, which may be a tombstone. Undefined if no retained version
 * is that old.
 */
export function versionAt(record: KeyRecord, revision: number): KeyValue | undefined {
  if (record.latest.modRevision <= revision) return record.latest
  const { older } = record
  return older?.[lastAtOrBefore(older, revision)]
}

function liveVersions(block: Block): readonly KeyValue[] {
  const versions = new Array<KeyValue>(block.live)
  let count = 0
  for (const { latest } of block.records) if (isLive(latest)) versions[count++] = latest
  return versions
}

function lastAtOrBefore(versions: readonly KeyValue[], revision: number): number {
  let low = 0
  let high = versions.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((versions[middle] as KeyValue).modRevision <= revision) low = middle + 1
    else high = middle
  }
  return low - 1
}

function positionIn(block: Block, key: string): number {
  const { records } = block
  let low = 0
  let high = records.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((records[middle] as KeyRecord).key < key) low = middle + 1
    else high = middle
  }
  return low
}

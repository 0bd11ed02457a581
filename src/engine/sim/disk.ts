import type { Random } from './random'
import { Callback, type Runnable } from './runnable'
import { Future } from './task'
import { type Micros, micros } from './time'

type Undo =
  | { readonly type: 'append'; readonly file: string }
  | { readonly type: 'truncate'; readonly file: string; readonly tail: readonly unknown[] }
  | {
      readonly type: 'put'
      readonly file: string
      readonly previous: DiskFile | undefined
    }

interface DiskFile {
  readonly records: unknown[]
  /**
   * The record that lets a power cut revert an unsynced append. All appends to this file share one
   * object.
   */
  readonly appendUndo: Undo
}

/**
 * How many obsolete undo records, of writes that are already durable, may accumulate before they
 * are dropped.
 */
const undoSlackMax = 256

/** The base latency of an fsync on a virtual machine's disk. Random jitter adds up to a quarter. */
export const syncLatencyMicros: Micros = micros(2_000)

/**
 * A machine's disk, as its processes see it. A file is a list of records, which are frozen plain
 * data stored by reference.
 */
export interface Disk {
  /** Appends one record to a file, and creates the file if it doesn't exist. */
  append(file: string, record: unknown): void
  /** Truncates a file to its first `length` records. */
  truncate(file: string, length: number): void
  /** Replaces a whole file atomically, as `rename` does. */
  put(file: string, records: readonly unknown[]): void
  remove(file: string): void
  /**
   * Returns a file's records, or undefined if the file doesn't exist. The array is a live view, so
   * don't hold it across a wait.
   */
  read(file: string): readonly unknown[] | undefined
  list(prefix: string): string[]
  /** Resolves when everything written before the call would survive a power cut, like `fsync`. */
  sync(): Future<void>
  /**
   * Returns the mutable object that is stored under `name`, and creates it on first use. Its changes
   * bypass the write cache: they take no time, and a power cut loses none.
   */
  durableObject<T extends object>(name: string, create: () => T): T
}

/**
 * A disk with a write cache. Writes are visible immediately and survive the death of a process. A
 * power cut keeps the synced writes and a random prefix of the others.
 */
export class VirtualDisk implements Disk {
  readonly #files = new Map<string, DiskFile>()
  readonly #objects = new Map<string, object>()
  /** Undo records for the writes that are not yet durable, oldest first. */
  #undo: Undo[] = []
  /** Index in `#undo` of the first write that is not yet durable. */
  #undoFrom = 0
  #written = 0
  #durable = 0
  #busyUntil: Micros = 0
  #nextSync: DiskSync | undefined
  /** A multiplier for the latency of a sync. A healthy disk has 1. */
  slowness = 1
  readonly #random: Random
  readonly #after: (delay: Micros, action: Runnable) => void
  readonly #now: () => Micros

  constructor(env: {
    random: Random
    now: () => Micros
    after: (delay: Micros, action: Runnable) => void
  }) {
    this.#random = env.random
    this.#now = env.now
    this.#after = env.after
  }

  append(file: string, record: unknown): void {
    const found = this.#files.get(file)
    if (found) {
      found.records.push(record)
      this.#logUndo(found.appendUndo)
    } else this.put(file, [record])
  }

  truncate(file: string, length: number): void {
    const tail = this.#files.get(file)?.records.splice(length)
    if (tail && tail.length > 0) this.#logUndo({ type: 'truncate', file, tail })
  }

  put(file: string, records: readonly unknown[]): void {
    const previous = this.#files.get(file)
    this.#files.set(file, { records: [...records], appendUndo: { type: 'append', file } })
    this.#logUndo({ type: 'put', file, previous })
  }

  remove(file: string): void {
    const previous = this.#files.get(file)
    if (!previous) return
    this.#files.delete(file)
    this.#logUndo({ type: 'put', file, previous })
  }

  read(file: string): readonly unknown[] | undefined {
    return this.#files.get(file)?.records
  }

  list(prefix: string): string[] {
    return [...this.#files.keys()].filter((name) => name.startsWith(prefix)).sort()
  }

  durableObject<T extends object>(name: string, create: () => T): T {
    if (!this.#objects.has(name)) this.#objects.set(name, create())
    return this.#objects.get(name) as T
  }

  /** The number of writes that a power cut could lose. */
  get unsynced(): number {
    return this.#undo.length - this.#undoFrom
  }

  sync(): Future<void> {
    if (this.#nextSync) {
      this.#nextSync.upTo = this.#written
      return this.#nextSync
    }
    const diskSync = new DiskSync(this, this.#written)
    const base = syncLatencyMicros * this.slowness
    const latency = base + this.#random.below(Math.max(1, Math.floor(base / 4)))
    const start = Math.max(this.#now(), this.#busyUntil)
    this.#busyUntil = start + latency
    if (start > this.#now()) {
      this.#nextSync = diskSync
      const onStart = new Callback(() => {
        if (this.#nextSync === diskSync) this.#nextSync = undefined
      })
      this.#after(start - this.#now(), onStart)
    }
    this.#after(start + latency - this.#now(), diskSync)
    return diskSync
  }

  /** Makes all writes durable immediately, for a graceful power-off. */
  flush(): void {
    this.markDurable(this.#written)
  }

  /** Simulates a power cut: keeps a random prefix of the unsynced writes and undoes the rest. */
  losePower(): void {
    const keep = this.#undoFrom + this.#random.below(this.#undo.length - this.#undoFrom + 1)
    while (this.#undo.length > keep) this.#revert(this.#undo.pop() as Undo)
    this.#undo = []
    this.#undoFrom = 0
    this.#durable = this.#written
    this.#busyUntil = 0
    this.#nextSync = undefined
  }

  #logUndo(undo: Undo): void {
    this.#written++
    this.#undo.push(undo)
  }

  /** Marks the disk's first `upTo` writes as durable. */
  markDurable(upTo: number): void {
    if (upTo <= this.#durable) return
    this.#undoFrom += upTo - this.#durable
    this.#durable = upTo
    if (this.#undoFrom === this.#undo.length) this.#undo = []
    else if (this.#undoFrom > undoSlackMax) this.#undo.splice(0, this.#undoFrom)
    else return
    this.#undoFrom = 0
  }

  #revert(undo: Undo): void {
    const records = this.#files.get(undo.file)?.records
    if (undo.type === 'append') records?.pop()
    else if (undo.type === 'truncate') records?.push(...undo.tail)
    else if (undo.previous) this.#files.set(undo.file, undo.previous)
    else this.#files.delete(undo.file)
  }
}

/**
 * A sync in progress. It is both the caller's future and the action of the event that resolves it.
 */
class DiskSync extends Future<void> implements Runnable {
  readonly #disk: VirtualDisk
  upTo: number

  constructor(disk: VirtualDisk, upTo: number) {
    super()
    this.#disk = disk
    this.upTo = upTo
  }

  run(): void {
    this.#disk.markDurable(this.upTo)
    this.resolve(undefined)
  }
}

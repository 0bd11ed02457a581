import { memoize } from '../std/memoize'
import { hash32 } from './random'
import type { Micros } from './time'

/**
 * One event in the trace log. `cause` is the id of the event that led to it, or 0 if there is none.
 */
export interface TraceEntry {
  readonly id: number
  readonly cause: number
  readonly time: Micros
  readonly machine: string
  readonly process: string
  readonly kind: string
  readonly detail: string
}

/** A run has few kinds of event. The hash is signed, so that V8 can store it as a small integer. */
const hashKind = memoize((kind) => hash32(kind) | 0)

function mix(hash: number, word: number): number {
  const k = Math.imul(Math.imul(word, 0xcc9e2d51) ^ (hash >>> 15), 0x1b873593)
  return (Math.imul(hash ^ k ^ (k >>> 13), 5) + 0xe6546b64) | 0
}

/** A running 64-bit hash of a machine's events. Identical runs have identical digests. */
export class TraceDigest {
  #a = 0x243f6a88
  #b = 0x85a308d3

  fold(time: Micros, source: number, sequence: number, kind: string): void {
    this.#a = mix(mix(this.#a, time | 0), sequence)
    this.#b = mix(mix(this.#b, hashKind(kind)), (source << 20) ^ Math.floor(time / 0x1_0000_0000))
  }

  /** Mixes another digest into this one. */
  foldDigest(other: TraceDigest): void {
    this.#foldWord(other.#a >>> 0)
    this.#foldWord(other.#b >>> 0)
  }

  #foldWord(word: number): void {
    this.#a = mix(this.#a, word)
    this.#b = mix(this.#b, word ^ this.#a)
  }

  hex(): string {
    const part = (n: number) => (n >>> 0).toString(16).padStart(8, '0')
    return part(this.#a) + part(this.#b)
  }
}

interface TraceSource {
  readonly machine: string
  readonly process: string
}

const noSource: TraceSource = { machine: '', process: '' }

export const traceEntriesMax = 1 << 16
const blockBits = 12
const blockSize = 1 << blockBits
const slotMask = blockSize - 1
const blockMask = (traceEntriesMax >> blockBits) - 1

/**
 * A fixed-size block of trace entries. Blocks are allocated lazily, because a short run needs only
 * a few.
 */
class Block {
  readonly causes = new Float64Array(blockSize)
  readonly times = new Float64Array(blockSize)
  readonly sources: TraceSource[] = new Array(blockSize).fill(noSource)
  readonly kinds: string[] = new Array(blockSize).fill('')
  readonly details: string[] = new Array(blockSize).fill('')
}

/**
 * A ring buffer of the last `traceEntriesMax` events, in the order they happened. Ids count up from
 * 1.
 */
export class TraceLog {
  readonly #blocks: Block[] = [new Block()]
  /** The block that holds the newest entry. */
  #currentBlock = this.#blocks[0] as Block
  #lastId = 0

  get lastId(): number {
    return this.#lastId
  }

  add(cause: number, time: Micros, source: TraceSource, kind: string, detail: string): number {
    const id = ++this.#lastId
    const slot = id & slotMask
    if (slot === 0) this.#currentBlock = this.#blockFor(id)
    const block = this.#currentBlock
    block.causes[slot] = cause
    block.times[slot] = time
    block.sources[slot] = source
    block.kinds[slot] = kind
    block.details[slot] = detail
    return id
  }

  #blockFor(id: number): Block {
    const index = (id >>> blockBits) & blockMask
    this.#blocks[index] ??= new Block()
    return this.#blocks[index]
  }

  get(id: number): TraceEntry | undefined {
    if (id < 1 || id > this.#lastId || id <= this.#lastId - traceEntriesMax) return undefined
    const block = this.#blocks[(id >>> blockBits) & blockMask] as Block
    const slot = id & slotMask
    const { machine, process } = block.sources[slot] as TraceSource
    return {
      id,
      cause: block.causes[slot] as number,
      time: block.times[slot] as number,
      machine,
      process,
      kind: block.kinds[slot] as string,
      detail: block.details[slot] as string,
    }
  }

  /** Returns up to `limit` entries with an id greater than `from`, oldest first. */
  since(from: number, limit: number): TraceEntry[] {
    const found: TraceEntry[] = []
    const first = Math.max(from + 1, this.#lastId - traceEntriesMax + 1, 1)
    for (let id = first; id <= this.#lastId && found.length < limit; id++) {
      const entry = this.get(id)
      if (entry) found.push(entry)
    }
    return found
  }
}

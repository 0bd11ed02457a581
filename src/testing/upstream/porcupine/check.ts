// A linearizability checker that follows Porcupine's `checkSingle` (anishathalye/porcupine).
import type { HistoryOperation, Model } from './model'

export interface LinearizabilityVerdict {
  /** The result of the check. `unknown` means that the time budget ran out. */
  readonly result: 'linearizable' | 'not linearizable' | 'unknown'
  /**
   * The name of the partition that failed or timed out, and the first operation that no order could
   * linearize. Undefined if the history is linearizable.
   */
  readonly where?: string
}

/** A call or a return, as a node in the time-ordered linked list of all calls and returns. */
interface Entry<I, O> {
  readonly id: number
  readonly operation: HistoryOperation<I, O>
  /** For a call, the matching return. Undefined for a return. */
  match: Entry<I, O> | undefined
  previous: Entry<I, O>
  next: Entry<I, O> | undefined
}

const deadlineCheckInterval = 1 << 12

/** Unlike wall time, this doesn't pass while other processes use the CPU. */
function cpuTimeMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/**
 * Checks whether the operations have an order that is consistent with their times and legal for the
 * model. Runs Wing and Gong's search with Lowe's memoization ("Testing for linearizability", 2017)
 * on each partition separately. `budgetMs` is the CPU time allowed for the whole history.
 */
export function checkHistory<S, I, O>(
  model: Model<S, I, O>,
  history: readonly HistoryOperation<I, O>[],
  budgetMs: number,
): LinearizabilityVerdict {
  const deadline = cpuTimeMs() + budgetMs
  const parts = model.partition?.(history) ?? new Map([['', history]])
  let verdict: LinearizabilityVerdict = { result: 'linearizable' }
  for (const [name, part] of parts) {
    const search = new Search(model, part)
    const result = search.run(deadline)
    if (result === 'linearizable') continue
    verdict = { result, where: `${name} ${search.describeStuckOperation()}`.trim() }
    if (result === 'not linearizable') return verdict
  }
  return verdict
}

class Search<S, I, O> {
  readonly #model: Model<S, I, O>
  readonly #head: Entry<I, O>
  readonly #linearized: Uint32Array
  #hash = 0
  readonly #visited = new Map<string | number, Map<number, Uint32Array[]>>()
  #maxDepth = 0
  #stuckAt: HistoryOperation<I, O> | undefined

  constructor(model: Model<S, I, O>, history: readonly HistoryOperation<I, O>[]) {
    this.#model = model
    this.#head = buildEntryList(history)
    this.#linearized = new Uint32Array((history.length + 31) >> 5)
  }

  run(deadline: number): LinearizabilityVerdict['result'] {
    const stack: { entry: Entry<I, O>; state: S }[] = []
    let state = this.#model.initial
    let entry = this.#head.next
    for (let steps = 1; this.#head.next; steps++) {
      if (steps % deadlineCheckInterval === 0 && cpuTimeMs() > deadline) return 'unknown'
      if (entry?.match) {
        const { input, output } = entry.operation
        const next = this.#model.step(state, input, output)
        if (next !== undefined && this.#markVisited(entry.id, next)) {
          stack.push({ entry, state })
          state = next
          this.#toggle(entry.id)
          lift(entry)
          entry = this.#head.next
        } else entry = entry.next
        continue
      }
      if (stack.length >= this.#maxDepth) {
        this.#maxDepth = stack.length
        this.#stuckAt = entry?.operation
      }
      const last = stack.pop()
      if (!last) return 'not linearizable'
      state = last.state
      this.#toggle(last.entry.id)
      unlift(last.entry)
      entry = last.entry.next
    }
    return 'linearizable'
  }

  /** Describes the operation that could not be linearized at the end of the longest order found. */
  describeStuckOperation(): string {
    return this.#stuckAt ? JSON.stringify(this.#stuckAt) : ''
  }

  #toggle(id: number): void {
    const word = id >> 5
    this.#linearized[word] = (this.#linearized[word] as number) ^ (1 << (id & 31))
    this.#hash ^= Math.imul(id + 1, 0x9e3779b1) ^ (Math.imul(id + 7, 0x85ebca6b) << 3)
  }

  /**
   * Whether linearizing operation `id` leads to a new combination of linearized operations and
   * state. Marks that combination as visited.
   */
  #markVisited(id: number, state: S): boolean {
    this.#toggle(id)
    const key = this.#model.keyOf(state)
    let byHash = this.#visited.get(key)
    if (!byHash) {
      byHash = new Map()
      this.#visited.set(key, byHash)
    }
    const bucket = byHash.get(this.#hash)
    const isNew = !bucket?.some((bits) => sameBits(bits, this.#linearized))
    if (isNew) {
      const bits = this.#linearized.slice()
      if (bucket) bucket.push(bits)
      else byHash.set(this.#hash, [bits])
    }
    this.#toggle(id)
    return isNew
  }
}

function sameBits(a: Uint32Array, b: Uint32Array): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}

/**
 * Builds the linked list of all calls and returns in time order, and returns its sentinel head. At
 * equal times, calls come before returns.
 */
function buildEntryList<I, O>(history: readonly HistoryOperation<I, O>[]): Entry<I, O> {
  const events = history.flatMap((operation, id) => [
    { time: operation.call, isCall: true, id, operation },
    { time: operation.end, isCall: false, id, operation },
  ])
  events.sort((a, b) => compareTimes(a.time, b.time) || Number(b.isCall) - Number(a.isCall))
  const head = { id: -1, next: undefined } as unknown as Entry<I, O>
  const calls = new Map<number, Entry<I, O>>()
  let last = head
  for (const { id, operation, isCall } of events) {
    const entry: Entry<I, O> = { id, operation, match: undefined, previous: last, next: undefined }
    last.next = entry
    last = entry
    if (isCall) calls.set(id, entry)
    else (calls.get(id) as Entry<I, O>).match = entry
  }
  return head
}

function compareTimes(a: number, b: number): number {
  return a === b ? 0 : a < b ? -1 : 1
}

/** Unlinks a call and its return from the list. */
function lift<I, O>(call: Entry<I, O>): void {
  for (const entry of [call, call.match as Entry<I, O>]) {
    entry.previous.next = entry.next
    if (entry.next) entry.next.previous = entry.previous
  }
}

/** Relinks a call and its return, undoing `lift` in reverse order. */
function unlift<I, O>(call: Entry<I, O>): void {
  for (const entry of [call.match as Entry<I, O>, call]) {
    entry.previous.next = entry
    if (entry.next) entry.next.previous = entry
  }
}

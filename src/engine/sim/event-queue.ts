import type { KernelTime } from './time'

/**
 * A scheduled event. Events are ordered by time, then by source machine, then by that machine's
 * sequence number.
 */
export interface QueuedEvent {
  readonly time: KernelTime
  readonly source: number
  readonly sequence: number
  /** The event's index in the heap, or −1 if it isn't queued. Maintained by the queue. */
  position: number
}

/**
 * Whether event `a` runs before event `b` when both have the same time. Rarely called, because
 * times almost always differ.
 */
function winsTie(a: QueuedEvent, b: QueuedEvent): boolean {
  return a.source === b.source ? a.sequence < b.sequence : a.source < b.source
}

/**
 * The event queue, as a 4-ary min-heap. Each event stores its heap index, so that a cancelled event
 * can be removed immediately.
 */
export class EventQueue<E extends QueuedEvent> {
  readonly #heap: E[] = []

  get size(): number {
    return this.#heap.length
  }

  /** The events, in no particular order. */
  get all(): readonly E[] {
    return this.#heap
  }

  peek(): E | undefined {
    return this.#heap[0]
  }

  push(event: E): void {
    this.#heap.push(event)
    this.#siftUp(event, this.#heap.length - 1)
  }

  pop(): E | undefined {
    const top = this.#heap[0]
    if (top) this.remove(top)
    return top
  }

  remove(event: E): void {
    const at = event.position
    if (at < 0) return
    event.position = -1
    const last = this.#heap.pop() as E
    if (last === event) return
    // Skip the sift-up at the root: reading its parent would be an out-of-bounds access, which is
    // slow.
    if (at > 0 && this.#siftUp(last, at) < at) return
    this.#siftDown(last, at)
  }

  /** Moves an event towards the root until the heap order holds, and returns its new index. */
  #siftUp(event: E, from: number): number {
    const heap = this.#heap
    const { time } = event
    let index = from
    while (index > 0) {
      const parentIndex = (index - 1) >> 2
      const parent = heap[parentIndex] as E
      if (parent.time < time || (parent.time === time && winsTie(parent, event))) break
      heap[index] = parent
      parent.position = index
      index = parentIndex
    }
    heap[index] = event
    event.position = index
    return index
  }

  #siftDown(event: E, from: number): void {
    const heap = this.#heap
    const size = heap.length
    const { time } = event
    let index = from
    for (let next = index * 4 + 1; next < size; next = index * 4 + 1) {
      const end = Math.min(next + 4, size)
      let least = heap[next] as E
      let leastIndex = next
      while (++next < end) {
        const other = heap[next] as E
        if (other.time > least.time) continue
        if (other.time === least.time && winsTie(least, other)) continue
        least = other
        leastIndex = next
      }
      if (time < least.time || (time === least.time && winsTie(event, least))) break
      heap[index] = least
      least.position = index
      index = leastIndex
    }
    heap[index] = event
    event.position = index
  }
}

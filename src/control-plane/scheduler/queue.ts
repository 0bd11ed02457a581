import type { Pod } from '../../api/generated/core-v1'
import type { Clock, Timer } from '../../sim/process'
import { Future } from '../../sim/task'
import { type Micros, minutes, seconds } from '../../sim/time'
import { Heap } from './heap'
import { type PodInfo, podInfo, priorityOf, withUpdatedPod } from './node-info'

const backoffFirst: Micros = seconds(1)
const backoffMax: Micros = seconds(10)
/** Pods whose backoff expires within the same window of this length are ordered by priority. */
const backoffWindow: Micros = seconds(1)
/**
 * A pod that stays unschedulable for this long is retried without a cluster event, at the next
 * `flushPeriod`: upstream's `podMaxInUnschedulablePodsDuration`.
 */
const unschedulableMax: Micros = minutes(5)
const flushPeriod: Micros = seconds(30)

type Place = 'active' | 'backoff' | 'unschedulable' | 'gated' | 'in flight'

/** A pod's state in the scheduling queue. */
interface Entry {
  info: PodInfo
  place: Place
  /** Incremented whenever the pod leaves a queue, which marks its existing heap items as stale. */
  moves: number
  attempts: number
  failedAt: Micros
  /** The virtual time at which the pod's backoff expires. */
  until: Micros
  /** The virtual time at which the pod entered the activeQ, which orders pods of equal priority. */
  since: Micros
  readonly sequence: number
  rejectedBy: ReadonlySet<string>
  /**
   * `held` while the pod's preemption victims are being evicted. `woken` records a wake-up that is
   * deferred until `release`.
   */
  hold: 'none' | 'held' | 'woken'
  timer: Timer | undefined
}

/**
 * A reference to a queued pod in a heap. The item is stale once `version` differs from the pod's.
 */
interface Ticket {
  readonly entry: Entry
  readonly move: number
}

/**
 * kube-scheduler's `PriorityQueue`. The `activeQ` is ordered by priority, then age. The `backoffQ`
 * delays retries by 1 s, doubling up to 10 s. Pods stay in `unschedulablePods` until a change
 * concerns a plugin that rejected them. When the activeQ is empty, rejected pods are popped from
 * the backoffQ early; pods that hit an error wait for their full backoff.
 */
export class SchedulingQueue {
  readonly #clock: Clock
  readonly #entries = new Map<string, Entry>()
  readonly #unschedulable = new Set<Entry>()
  readonly #active = new Heap<Ticket>((a, b) => comesBefore(a.entry, b.entry))
  readonly #backoff = new Heap<Ticket>((a, b) => endsBefore(a.entry, b.entry))
  #waiting: Future<PodInfo> | undefined
  #sequence = 0
  readonly #began: Micros

  constructor(clock: Clock) {
    this.#clock = clock
    this.#began = clock.monotonic()
  }

  /**
   * Adds a pod to the queue or updates its object. A pod with scheduling gates is not activated
   * until they are removed.
   */
  set(pod: Pod): void {
    const uid = pod.metadata.uid ?? ''
    let entry = this.#entries.get(uid)
    if (!entry) {
      entry = newEntry(pod, this.#sequence++)
      this.#entries.set(uid, entry)
    }
    if (entry.info.pod !== pod) entry.info = renewed(entry.info, pod)
    if (entry.place !== 'gated' || isGated(pod)) return
    this.#activate(entry)
    this.#serve()
  }

  /** Removes a pod that is bound, deleted or no longer this scheduler's responsibility. */
  delete(uid: string): void {
    const entry = this.#entries.get(uid)
    if (!entry) return
    this.#leave(entry)
    this.#entries.delete(uid)
  }

  /** Resolves with the next pod to schedule. Only one caller may wait at a time. */
  take(): Future<PodInfo> {
    const future = new Future<PodInfo>()
    this.#waiting = future
    this.#serve()
    return future
  }

  /**
   * Moves a pod that fits on no node to the unschedulable set. `rejectedBy` names the plugins that
   * rejected it.
   */
  addUnschedulable(uid: string, rejectedBy: ReadonlySet<string>): void {
    const entry = this.#entries.get(uid)
    if (!entry) return
    entry.rejectedBy = rejectedBy
    entry.failedAt = this.#clock.monotonic()
    this.#move(entry, 'unschedulable')
    this.#unschedulable.add(entry)
    const flush = () => {
      this.#wake(entry)
      this.#serve()
    }
    entry.timer = this.#clock.after(this.#untilFlush(), flush, 'scheduler.flush')
  }

  /**
   * Returns the delay until the first periodic flush at which a pod added now has been
   * unschedulable for longer than `unschedulableMax`.
   */
  #untilFlush(): Micros {
    const looks = Math.floor(
      (this.#clock.monotonic() + unschedulableMax - this.#began) / flushPeriod,
    )
    return this.#began + (looks + 1) * flushPeriod - this.#clock.monotonic()
  }

  /** Defers a pod's wake-ups until `release`, while its preemption victims are being evicted. */
  hold(uid: string): void {
    const entry = this.#entries.get(uid)
    if (entry) entry.hold = 'held'
  }

  release(uid: string): void {
    const entry = this.#entries.get(uid)
    if (!entry) return
    const woken = entry.hold === 'woken'
    entry.hold = 'none'
    if (woken) this.wakeOne(uid)
  }

  /** Backs off a pod after an error that no plugin caused, such as a failed binding. */
  addFailed(uid: string): void {
    const entry = this.#entries.get(uid)
    if (!entry) return
    entry.failedAt = this.#clock.monotonic()
    this.#backOff(entry)
  }

  /**
   * Moves the unschedulable pods that a change may help to the activeQ or backoffQ, like upstream's
   * `MoveAllToActiveOrBackoffQueue`. Calls `queueingHint` for each plugin that rejected a pod,
   * until a call returns true.
   */
  wake(helps: (plugin: string, waiting: PodInfo) => boolean): void {
    if (this.#unschedulable.size === 0) return
    const woken: Entry[] = []
    for (const entry of this.#unschedulable) {
      const { rejectedBy, info } = entry
      let helped = rejectedBy.size === 0
      for (const plugin of rejectedBy) helped ||= helps(plugin, info)
      if (helped) woken.push(entry)
    }
    for (const entry of woken) this.#wake(entry)
    this.#serve()
  }

  /** Moves one pod to the activeQ or backoffQ, if it is unschedulable. */
  wakeOne(uid: string): void {
    const entry = this.#entries.get(uid)
    if (entry?.place !== 'unschedulable') return
    this.#wake(entry)
    this.#serve()
  }

  /** Returns the number of pods in each queue, for `inspect()`. */
  counts(): { readonly [place in Place]: number } {
    const counts = { active: 0, backoff: 0, unschedulable: 0, gated: 0, 'in flight': 0 }
    for (const { place } of this.#entries.values()) counts[place]++
    return counts
  }

  #wake(entry: Entry): void {
    if (entry.hold !== 'none') {
      entry.hold = 'woken'
      return
    }
    const now = this.#clock.monotonic()
    const until = entry.failedAt + backoffOf(entry)
    if (until <= now) {
      this.#activate(entry)
      return
    }
    this.#backOff(entry)
    this.#backoff.push({ entry, move: entry.moves })
  }

  #backOff(entry: Entry): void {
    this.#move(entry, 'backoff')
    entry.until = entry.failedAt + backoffOf(entry)
    const left = Math.max(0, entry.until - this.#clock.monotonic())
    const end = () => {
      this.#activate(entry)
      this.#serve()
    }
    entry.timer = this.#clock.after(left, end, 'scheduler.backoff')
  }

  #activate(entry: Entry): void {
    this.#move(entry, 'active')
    entry.since = this.#clock.monotonic()
    this.#active.push({ entry, move: entry.moves })
  }

  #move(entry: Entry, place: Place): void {
    this.#leave(entry)
    entry.place = place
  }

  #leave(entry: Entry): void {
    entry.timer?.cancel()
    entry.timer = undefined
    entry.moves++
    this.#unschedulable.delete(entry)
  }

  /** Resolves the waiting `pop` call, if there is one and a pod is available. */
  #serve(): void {
    const waiting = this.#waiting
    if (!waiting) return
    const next = this.#pop(this.#active) ?? this.#pop(this.#backoff)
    if (!next) return
    this.#waiting = undefined
    this.#move(next, 'in flight')
    next.attempts++
    waiting.resolve(next.info)
  }

  /** Pops a heap's next pod, and discards stale items whose pod has moved since the push. */
  #pop(heap: Heap<Ticket>): Entry | undefined {
    for (;;) {
      const top = heap.pop()
      if (!top) return undefined
      if (top.move === top.entry.moves) return top.entry
    }
  }
}

function newEntry(pod: Pod, sequence: number): Entry {
  return {
    info: podInfo(pod),
    place: 'gated',
    moves: 0,
    attempts: 0,
    failedAt: 0,
    until: 0,
    since: 0,
    sequence,
    rejectedBy: new Set(),
    hold: 'none',
    timer: undefined,
  }
}

/**
 * Updates a `PodInfo` for a newer version of its pod. The precomputed values are reused if the spec
 * and labels, on which they depend, are unchanged.
 */
function renewed(known: PodInfo, pod: Pod): PodInfo {
  const { spec, metadata } = known.pod
  const same = spec === pod.spec && metadata.labels === pod.metadata.labels
  return same ? withUpdatedPod(known, pod) : podInfo(pod)
}

function backoffOf({ attempts }: Entry): Micros {
  const doublings = Math.min(Math.max(attempts - 1, 0), 10)
  return Math.min(backoffFirst * 2 ** doublings, backoffMax)
}

function isGated(pod: Pod): boolean {
  return (pod.spec.schedulingGates?.length ?? 0) > 0
}

function comesBefore(a: Entry, b: Entry): boolean {
  const difference = priorityOf(a.info.pod) - priorityOf(b.info.pod)
  if (difference !== 0) return difference > 0
  if (a.since !== b.since) return a.since < b.since
  return a.sequence < b.sequence
}

function endsBefore(a: Entry, b: Entry): boolean {
  const first = Math.floor(a.until / backoffWindow)
  const second = Math.floor(b.until / backoffWindow)
  return first === second ? comesBefore(a, b) : first < second
}

import type { Pod } from '../../api/generated/core-v1'
import type { Clock, Timer } from '../../sim/process'
import { Future } from '../../sim/task'
import { type Micros, minutes, seconds } from '../../sim/time'
import { Heap } from './heap'
import { type PodInfo, podInfo, priorityOf, withUpdatedPod } from './node-info'

/** `podInitialBackoffSeconds` and `podMaxBackoffSeconds`. */
export type QueueBackoff = { readonly initial: Micros; readonly max: Micros }

const defaultBackoff: QueueBackoff = { initial: seconds(1), max: seconds(10) }
/** Pods whose backoff expires within the same window of this length are ordered by priority. */
const backoffWindow: Micros = seconds(1)
/**
 * A pod that stays unschedulable for this long is retried without a cluster event, at the next
 * `flushPeriod`: upstream's `podMaxInUnschedulablePodsDuration`.
 */
const unschedulableMax: Micros = minutes(5)
const flushPeriod: Micros = seconds(30)

type PodLocation = 'active' | 'backoff' | 'unschedulable' | 'gated' | 'in flight'

/** A pod's state in the scheduling queue. */
interface QueuedPodInfo {
  info: PodInfo
  location: PodLocation
  /** Incremented whenever the pod leaves a queue, which marks its existing heap items as stale. */
  version: number
  attempts: number
  failedAt: Micros
  /** The virtual time at which the pod's backoff expires. */
  backoffExpiresAt: Micros
  /** The virtual time at which the pod entered the activeQ, which orders pods of equal priority. */
  activatedAt: Micros
  readonly sequence: number
  rejectedBy: ReadonlySet<string>
  /**
   * Whether requeuing the pod is on hold. `held`: its preemption victims are being evicted.
   * `woken`: it is held, and a requeue has been deferred until `release` is called.
   */
  hold: 'none' | 'held' | 'woken'
  timer: Timer | undefined
}

/**
 * A reference to a queued pod in a heap. The item is stale once `version` differs from the pod's.
 */
interface HeapItem {
  readonly entry: QueuedPodInfo
  readonly version: number
}

/**
 * kube-scheduler's `PriorityQueue`. The `activeQ` is ordered by priority, then age. The `backoffQ`
 * delays retries by 1 s, doubling up to 10 s. Pods stay in `unschedulablePods` until a change
 * concerns a plugin that rejected them. When the activeQ is empty, rejected pods are popped from
 * the backoffQ early; pods that hit an error wait for their full backoff.
 */
export class SchedulingQueue {
  readonly #clock: Clock
  readonly #entries = new Map<string, QueuedPodInfo>()
  readonly #unschedulablePods = new Set<QueuedPodInfo>()
  readonly #activeQ = new Heap<HeapItem>((a, b) => comesBefore(a.entry, b.entry))
  readonly #backoffQ = new Heap<HeapItem>((a, b) => backoffExpiresBefore(a.entry, b.entry))
  #pendingPop: Future<PodInfo> | undefined
  #sequence = 0
  readonly #startedAt: Micros
  readonly #isGated: (pod: Pod) => boolean
  readonly #backoff: QueueBackoff

  /** `isGated` runs the PreEnqueue plugins. */
  constructor(clock: Clock, isGated = hasSchedulingGates, backoff = defaultBackoff) {
    this.#isGated = isGated
    this.#backoff = backoff
    this.#clock = clock
    this.#startedAt = clock.monotonic()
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
    if (entry.info.pod !== pod) entry.info = updatePodInfo(entry.info, pod)
    if (entry.location !== 'gated' || this.#isGated(pod)) return
    this.#activate(entry)
    this.#dispatch()
  }

  /** Returns the pods that a PreEnqueue plugin has rejected. `set` tests a pod again. */
  gatedPods(): Pod[] {
    return [...this.#entries.values()].flatMap((e) => (e.location === 'gated' ? e.info.pod : []))
  }

  /** Removes a pod that is bound, deleted or no longer this scheduler's responsibility. */
  delete(uid: string): void {
    const entry = this.#entries.get(uid)
    if (!entry) return
    this.#leaveLocation(entry)
    this.#entries.delete(uid)
  }

  /** Whether a pod is due for another attempt, and doesn't wait for a change. */
  isRequeued(uid: string): boolean {
    const location = this.#entries.get(uid)?.location
    return location === 'active' || location === 'backoff' || location === 'in flight'
  }

  /** Resolves with the next pod to schedule. Only one caller may wait at a time. */
  pop(): Future<PodInfo> {
    const future = new Future<PodInfo>()
    this.#pendingPop = future
    this.#dispatch()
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
    this.#unschedulablePods.add(entry)
    const flush = () => {
      this.#wake(entry)
      this.#dispatch()
    }
    entry.timer = this.#clock.after(this.#untilFlush(), flush, 'scheduler.flush')
  }

  /**
   * Returns the delay until the first periodic flush at which a pod added now has been
   * unschedulable for longer than `unschedulableMax`.
   */
  #untilFlush(): Micros {
    const flushes = Math.floor(
      (this.#clock.monotonic() + unschedulableMax - this.#startedAt) / flushPeriod,
    )
    return this.#startedAt + (flushes + 1) * flushPeriod - this.#clock.monotonic()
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
  wake(queueingHint: (plugin: string, waiting: PodInfo) => boolean): void {
    if (this.#unschedulablePods.size === 0) return
    const woken: QueuedPodInfo[] = []
    for (const entry of this.#unschedulablePods) {
      const { rejectedBy, info } = entry
      let shouldWake = rejectedBy.size === 0
      for (const plugin of rejectedBy) shouldWake ||= queueingHint(plugin, info)
      if (shouldWake) woken.push(entry)
    }
    for (const entry of woken) this.#wake(entry)
    this.#dispatch()
  }

  /** Moves one pod to the activeQ or backoffQ, if it is unschedulable. */
  wakeOne(uid: string): void {
    const entry = this.#entries.get(uid)
    if (entry?.location !== 'unschedulable') return
    this.#wake(entry)
    this.#dispatch()
  }

  /** Returns the number of pods in each queue, for `inspect()`. */
  counts(): { readonly [location in PodLocation]: number } {
    const counts = { active: 0, backoff: 0, unschedulable: 0, gated: 0, 'in flight': 0 }
    for (const { location } of this.#entries.values()) counts[location]++
    return counts
  }

  #wake(entry: QueuedPodInfo): void {
    if (entry.hold !== 'none') {
      entry.hold = 'woken'
      return
    }
    const now = this.#clock.monotonic()
    const backoffExpiresAt = entry.failedAt + backoffDuration(entry, this.#backoff)
    if (backoffExpiresAt <= now) {
      this.#activate(entry)
      return
    }
    this.#backOff(entry)
    this.#backoffQ.push({ entry, version: entry.version })
  }

  #backOff(entry: QueuedPodInfo): void {
    this.#move(entry, 'backoff')
    entry.backoffExpiresAt = entry.failedAt + backoffDuration(entry, this.#backoff)
    const remaining = Math.max(0, entry.backoffExpiresAt - this.#clock.monotonic())
    const end = () => {
      this.#activate(entry)
      this.#dispatch()
    }
    entry.timer = this.#clock.after(remaining, end, 'scheduler.backoff')
  }

  #activate(entry: QueuedPodInfo): void {
    this.#move(entry, 'active')
    entry.activatedAt = this.#clock.monotonic()
    this.#activeQ.push({ entry, version: entry.version })
  }

  #move(entry: QueuedPodInfo, location: PodLocation): void {
    this.#leaveLocation(entry)
    entry.location = location
  }

  #leaveLocation(entry: QueuedPodInfo): void {
    entry.timer?.cancel()
    entry.timer = undefined
    entry.version++
    this.#unschedulablePods.delete(entry)
  }

  /** Resolves the waiting `pop` call, if there is one and a pod is available. */
  #dispatch(): void {
    const pendingPop = this.#pendingPop
    if (!pendingPop) return
    const next = this.#popFrom(this.#activeQ) ?? this.#popFrom(this.#backoffQ)
    if (!next) return
    this.#pendingPop = undefined
    this.#move(next, 'in flight')
    next.attempts++
    pendingPop.resolve(next.info)
  }

  /** Pops a heap's next pod, and discards stale items whose pod has moved since the push. */
  #popFrom(heap: Heap<HeapItem>): QueuedPodInfo | undefined {
    for (;;) {
      const top = heap.pop()
      if (!top) return undefined
      if (top.version !== top.entry.version) continue
      if (!this.#isGated(top.entry.info.pod)) return top.entry
      this.#move(top.entry, 'gated')
    }
  }
}

function newEntry(pod: Pod, sequence: number): QueuedPodInfo {
  return {
    info: podInfo(pod),
    location: 'gated',
    version: 0,
    attempts: 0,
    failedAt: 0,
    backoffExpiresAt: 0,
    activatedAt: 0,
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
function updatePodInfo(info: PodInfo, pod: Pod): PodInfo {
  const { spec, metadata } = info.pod
  const same = spec === pod.spec && metadata.labels === pod.metadata.labels
  return same ? withUpdatedPod(info, pod) : podInfo(pod)
}

function backoffDuration({ attempts }: QueuedPodInfo, { initial, max }: QueueBackoff): Micros {
  const doublings = Math.min(Math.max(attempts - 1, 0), 10)
  return Math.min(initial * 2 ** doublings, max)
}

export function hasSchedulingGates(pod: Pod): boolean {
  return (pod.spec.schedulingGates?.length ?? 0) > 0
}

function comesBefore(a: QueuedPodInfo, b: QueuedPodInfo): boolean {
  const difference = priorityOf(a.info.pod) - priorityOf(b.info.pod)
  if (difference !== 0) return difference > 0
  if (a.activatedAt !== b.activatedAt) return a.activatedAt < b.activatedAt
  return a.sequence < b.sequence
}

function backoffExpiresBefore(a: QueuedPodInfo, b: QueuedPodInfo): boolean {
  const first = Math.floor(a.backoffExpiresAt / backoffWindow)
  const second = Math.floor(b.backoffExpiresAt / backoffWindow)
  return first === second ? comesBefore(a, b) : first < second
}

import type { StreamEnd } from '../../sim/network'
import { rangeBound } from './mvcc/key-index'
import { withoutPrevious } from './mvcc/shared-events'
import type { KvStore } from './mvcc/store'
import {
  type EtcdEvent,
  type WatchClosed,
  type WatchCommand,
  type WatchMessage,
  type WatchRequest,
  watchAckEvents,
} from './rpc'

/** The batch size, in events, for a watcher that is catching up from the history. */
const catchUpEventsMax = 1_000
/**
 * The limit on unacknowledged events per watcher. A watcher that reaches it becomes unsynced, and
 * catches up from the history after it has acknowledged enough.
 */
const inFlightEventsMax = 4 * watchAckEvents

interface Watcher {
  readonly stream: StreamEnd
  readonly group: Group
  readonly request: WatchRequest
  /** The next revision to send to the watcher. It can be in the future. */
  next: number
  /**
   * Whether the watcher has caught up with the store, so that new revisions are sent as they are
   * committed.
   */
  synced: boolean
  inFlight: number
  progressRequested: boolean
  /** Whether any events were sent since the last periodic progress notification. */
  busy: boolean
}

/** Watchers with the same range and options, which receive the same events. */
interface Group {
  readonly id: string
  readonly key: string
  readonly bound: string | undefined
  readonly request: WatchRequest
  readonly watchers: Set<Watcher>
  /** The events for this group of watchers since the last flush. Undefined if there are none. */
  pending: EtcdEvent[] | undefined
}

/**
 * Dispatches events to a member's watchers and tracks each watcher's position in the history. The
 * counterpart of etcd's `mvcc.watchableStore`.
 */
export class WatchHub {
  readonly #store: KvStore
  readonly #groups = new Map<string, Group>()
  /**
   * The watcher groups, sorted by the start of their key range. `#maxBounds[i]` is the greatest
   * range end among the groups up to index `i`. Both are rebuilt when a group is added or removed.
   */
  #sorted: Group[] = []
  #maxBounds: (string | undefined)[] = []
  #dirtyGroups: Group[] = []
  #watchers = 0

  constructor(store: KvStore) {
    this.#store = store
  }

  get size(): number {
    return this.#watchers
  }

  /**
   * Starts a watch on a new stream: sends `created`, followed by the past events from the start
   * revision on.
   */
  open(request: WatchRequest, stream: StreamEnd): void {
    const { revision, compactRevision } = this.#store
    const next = request.startRevision || revision + 1
    if (next < compactRevision) {
      cancel(stream, { reason: 'compacted', compactRevision })
      return
    }
    const group = this.#groupFor(request)
    const watcher: Watcher = {
      stream,
      group,
      request,
      next,
      synced: false,
      inFlight: 0,
      progressRequested: false,
      busy: true,
    }
    group.watchers.add(watcher)
    this.#watchers++
    stream.onMessage = (message) => this.#handleCommand(watcher, message as WatchCommand)
    stream.onClose = () => this.#remove(watcher)
    sendMessage(stream, { type: 'created', revision })
    this.#catchUp(watcher)
  }

  /** Queues the events of one committed revision. `flush` sends them. */
  add(events: readonly EtcdEvent[]): void {
    for (let i = 0; i < events.length; i++) this.#addEvent(events[i] as EtcdEvent)
  }

  /** Sends all queued events, in one message per watcher. */
  flush(): void {
    if (this.#dirtyGroups.length === 0) return
    const dirtyGroups = this.#dirtyGroups
    this.#dirtyGroups = []
    for (const group of dirtyGroups) {
      const events = group.pending
      group.pending = undefined
      if (!events) continue
      for (const watcher of group.watchers) if (watcher.synced) this.#deliver(watcher, events)
    }
  }

  /** Catches every watcher up from the history, after the store was restored from a snapshot. */
  resync(): void {
    for (const group of this.#groups.values()) {
      group.pending = undefined
      for (const watcher of group.watchers) this.#catchUp(watcher)
    }
    this.#dirtyGroups = []
  }

  /** Sends a progress notification to each idle watcher that set `progressNotify`. */
  sendPeriodicProgress(): void {
    for (const watcher of this.#all()) {
      if (watcher.synced && watcher.request.progressNotify && !watcher.busy)
        this.#sendProgress(watcher)
      watcher.busy = false
    }
  }

  /** Cancels the watchers that set `requireLeader`. */
  onLeaderLost(): void {
    for (const watcher of this.#all()) {
      if (watcher.request.requireLeader) this.#cancel(watcher, { reason: 'no leader' })
    }
  }

  #all(): Watcher[] {
    return [...this.#groups.values()].flatMap((group) => [...group.watchers])
  }

  #addEvent(event: EtcdEvent): void {
    const { key } = event.kv
    const sorted = this.#sorted
    let low = 0
    let high = sorted.length
    while (low < high) {
      const middle = (low + high) >> 1
      if ((sorted[middle] as Group).key <= key) low = middle + 1
      else high = middle
    }
    for (let i = low - 1; i >= 0; i--) {
      const max = this.#maxBounds[i]
      if (max !== undefined && max <= key) return
      const group = sorted[i] as Group
      if ((group.bound === undefined || key < group.bound) && passesFilters(group.request, event)) {
        const visibleEvent = applyPrevKvOption(group.request, event)
        if (group.pending) group.pending.push(visibleEvent)
        else {
          // Pushing onto an empty array would make V8 allocate 17 slots, and there is almost always
          // just one event.
          group.pending = [visibleEvent]
          this.#dirtyGroups.push(group)
        }
      }
    }
  }

  #deliver(watcher: Watcher, events: readonly EtcdEvent[]): void {
    const { revision } = this.#store
    let due = events
    if (watcher.next > (events[0] as EtcdEvent).kv.modRevision) {
      due = events.filter((event) => event.kv.modRevision >= watcher.next)
      if (due.length === 0) return
    }
    this.#send(watcher, due, revision)
    if (watcher.inFlight >= inFlightEventsMax) watcher.synced = false
  }

  /**
   * Sends events from the history until the watcher is synced or has reached its in-flight limit.
   */
  #catchUp(watcher: Watcher): void {
    const { revision, compactRevision } = this.#store
    const { request, group } = watcher
    watcher.synced = false
    if (watcher.next <= revision && watcher.next < compactRevision) {
      this.#cancel(watcher, { reason: 'compacted', compactRevision })
      return
    }
    let batch: EtcdEvent[] = []
    for (let at = watcher.next; at <= revision; at++) {
      for (const event of this.#store.eventsAt(at)) {
        const { key } = event.kv
        const inside = key >= group.key && (group.bound === undefined || key < group.bound)
        if (inside && passesFilters(request, event)) batch.push(applyPrevKvOption(request, event))
      }
      if (batch.length < catchUpEventsMax) continue
      this.#send(watcher, batch, at)
      batch = []
      if (watcher.inFlight >= inFlightEventsMax) return
    }
    if (batch.length > 0) this.#send(watcher, batch, revision)
    watcher.next = Math.max(watcher.next, revision + 1)
    watcher.synced = watcher.inFlight < inFlightEventsMax
    if (watcher.synced && watcher.progressRequested) this.#sendProgress(watcher)
  }

  #send(watcher: Watcher, events: readonly EtcdEvent[], revision: number): void {
    watcher.next = revision + 1
    watcher.inFlight += events.length
    watcher.busy = true
    sendMessage(watcher.stream, { type: 'events', events, revision })
  }

  #handleCommand(watcher: Watcher, command: WatchCommand): void {
    if (command.type === 'ack') {
      watcher.inFlight -= command.events
      if (!watcher.synced && watcher.inFlight < inFlightEventsMax / 2) this.#catchUp(watcher)
    } else if (watcher.synced) this.#sendProgress(watcher)
    else watcher.progressRequested = true
  }

  /**
   * Sends the current revision as a progress notification. The watcher must be synced, so that all
   * its events up to that revision have been sent.
   */
  #sendProgress(watcher: Watcher): void {
    watcher.progressRequested = false
    sendMessage(watcher.stream, { type: 'progress', revision: this.#store.revision })
  }

  #cancel(watcher: Watcher, reason: WatchClosed): void {
    this.#remove(watcher)
    cancel(watcher.stream, reason)
  }

  #remove(watcher: Watcher): void {
    const { group } = watcher
    if (!group.watchers.delete(watcher)) return
    this.#watchers--
    if (group.watchers.size > 0) return
    this.#groups.delete(group.id)
    this.#sort()
  }

  #groupFor(request: WatchRequest): Group {
    const { key, rangeEnd, noPut = false, noDelete = false, prevKv = false } = request
    const bound = rangeBound(key, rangeEnd)
    const id = `${noPut} ${noDelete} ${prevKv} ${key.length} ${key}${bound ?? ''}`
    const existing = this.#groups.get(id)
    if (existing) return existing
    const group: Group = { id, key, bound, request, watchers: new Set(), pending: undefined }
    this.#groups.set(id, group)
    this.#sort()
    return group
  }

  #sort(): void {
    this.#sorted = [...this.#groups.values()].sort(byKey)
    let max: string | undefined = ''
    this.#maxBounds = this.#sorted.map(({ bound }) => {
      if (max !== undefined && (bound === undefined || bound > max)) max = bound
      return max
    })
  }
}

function passesFilters(request: WatchRequest, event: EtcdEvent): boolean {
  return event.type === 'put' ? !request.noPut : !request.noDelete
}

function applyPrevKvOption(request: WatchRequest, event: EtcdEvent): EtcdEvent {
  return request.prevKv ? event : withoutPrevious(event)
}

function sendMessage(stream: StreamEnd, message: WatchMessage): void {
  stream.send(message)
}

function cancel(stream: StreamEnd, reason: WatchClosed): void {
  sendMessage(stream, { type: 'cancelled', reason })
  stream.close()
}

function byKey(a: Group, b: Group): number {
  if (a.key !== b.key) return a.key < b.key ? -1 : 1
  return a.id < b.id ? -1 : 1
}

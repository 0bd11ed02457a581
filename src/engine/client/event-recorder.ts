import { formatTime } from '../api/machinery/time'
import { EVENTS } from '../api/resources'
import { recordComponentGap } from '../sim/notices'
import type { ProcessEnv } from '../sim/process'
import { Channel, type Task, wait } from '../sim/task'
import { type Micros, minutes, seconds } from '../sim/time'
import type { Gap } from '../std/gap'
import type { ApiClient } from './api-client'
import { EventNames } from './event-names'
import { TokenBucket } from './rate-limit'
import type { Result } from './request'
import { isNotFound } from './result'

/** The object that an event is about. Only its kind and name are needed. */
export interface EventSubject {
  readonly apiVersion?: string
  readonly kind?: string
  readonly metadata: {
    readonly namespace?: string
    readonly name: string
    readonly uid?: string
    readonly resourceVersion?: string
  }
}

export type EventType = 'Normal' | 'Warning'

interface PendingEvent {
  readonly subject: EventSubject
  readonly type: EventType
  readonly reason: string
  readonly message: string
  readonly fieldPath: string | undefined
  /** When the event occurred, by the machine's wall clock. */
  readonly at: Micros
}

/** An event that was already recorded, with the name of its Event object and its count. */
interface LoggedEvent {
  readonly fieldPath: string | undefined
  /**
   * The event's message. All aggregated events have `combinedPrefix` here, so that they share one
   * Event.
   */
  readonly message: string
  readonly name: string
  readonly firstTimestamp: string
  count: number
}

/** The events of one object that have the same type and reason. */
interface SimilarEvents {
  readonly reason: string
  /**
   * The distinct messages that are recorded as separate Events instead of being aggregated. Cleared
   * when no event occurs for `similarWindow`.
   */
  messages: readonly string[]
  lastEventAt: Micros
  seen: readonly LoggedEvent[]
}

/**
 * The events of one type for one object. Normal events and warnings have separate histories, so
 * that neither uses up the other's rate limit.
 */
interface EventHistory {
  readonly bucket: TokenBucket
  /**
   * The object's recent events, grouped by reason. Thousands of these lists exist, most with one or
   * two entries, so they grow by `concat`, which allocates the exact size. After a `push` or a
   * spread, JavaScript engines reserve 16 more slots.
   */
  similar: readonly SimilarEvents[]
}

/** The defaults of client-go's `EventCorrelator`. */
const spamBurst = 25
const spamQps = seconds(1) / minutes(5)
const similarMax = 10
const similarWindow: Micros = minutes(10)
/** The maximum number of per-object event histories that the recorder caches. */
const historiesMax = 4096
/** The maximum number of events that one object's history retains for each reason. */
const loggedEventsMax = 256
const attemptsMax = 12
const retryDelay: Micros = seconds(10)
/** The maximum number of events waiting to be written. Further events are dropped. */
const queuedMax = 1000
const combinedPrefix = '(combined from similar events): '
const none: readonly never[] = []

/**
 * Writes core/v1 Events in order, in the background: client-go's `record.EventRecorder`. Equal
 * events increment a count, similar events are aggregated from the tenth on, and a spam filter
 * limits the writes per object.
 */
export class EventRecorder {
  /** Receives the message with which the API server rejected an event. */
  onRejected: ((message: string) => void) | undefined
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #source: { readonly component: string; readonly host?: string }
  readonly #names: EventNames
  readonly #queue = new Channel<PendingEvent>()
  /**
   * An LRU cache of at most `historiesMax` histories, keyed by event type and object. The most
   * recently used entry is last.
   */
  readonly #historyCache = new Map<string, EventHistory>()
  /**
   * The most recently used event history. Saves a cache lookup, because the events of one object
   * tend to be consecutive.
   */
  #lastUsed:
    | { readonly uid: string | undefined; readonly type: EventType; readonly history: EventHistory }
    | undefined

  constructor(env: ProcessEnv, client: ApiClient, component: string, host?: string) {
    this.#env = env
    this.#client = client
    this.#names = new EventNames(env.random)
    this.#source = host === undefined ? { component } : { component, host }
    env.spawn(this.#writeLoop())
  }

  event(
    subject: EventSubject,
    type: EventType,
    reason: string,
    message: string,
    fieldPath?: string,
  ): void {
    if (this.#queue.length >= queuedMax) return
    const at = this.#env.clock.wall()
    this.#queue.send({ subject, type, reason, message, fieldPath, at })
  }

  /** Records a gap, and shows it on an object as a `NotSimulated` Event, which Kubernetes lacks. */
  reportGap(subject: EventSubject, gap: Gap): void {
    this.event(subject, 'Warning', 'NotSimulated', recordComponentGap(this.#env, gap))
  }

  *#writeLoop(): Task<void> {
    for (;;) {
      const received = (yield this.#queue.receive()) as PendingEvent
      const history = this.#historyOf(received)
      const similar = similarOf(history, received)
      const pending = this.#aggregate(similar, received)
      const logged = this.#count(
        similar,
        pending,
        pending === received ? received.message : combinedPrefix,
      )
      if (!history.bucket.tryTake()) continue
      for (let attempt = 1; ; attempt++) {
        const written = yield* this.#send(pending, logged)
        if (!written.ok && written.error.code !== 0) this.onRejected?.(written.error.message)
        // Retry only if there was no response: any response from the API server is final.
        if (written.ok || written.error.code !== 0 || attempt === attemptsMax) break
        const delay = attempt === 1 ? this.#env.random.below(retryDelay) : retryDelay
        yield* wait(this.#env.clock.sleep(delay, 'events.retry'))
      }
    }
  }

  #historyOf({ subject, type }: PendingEvent): EventHistory {
    const { uid } = subject.metadata
    const lastUsed = this.#lastUsed
    if (lastUsed && uid && lastUsed.uid === uid && lastUsed.type === type) return lastUsed.history
    const key = `${type}/${subjectKey(subject)}`
    let history = this.#historyCache.get(key)
    if (history) this.#historyCache.delete(key)
    else {
      const bucket = new TokenBucket(this.#env.clock, spamQps, spamBurst)
      history = { bucket, similar: none }
      if (this.#historyCache.size >= historiesMax) {
        this.#historyCache.delete(this.#historyCache.keys().next().value ?? '')
      }
    }
    this.#historyCache.set(key, history)
    this.#lastUsed = { uid, type, history }
    return history
  }

  /**
   * Finds or creates the log entry of an event, and counts this occurrence. Events that the spam
   * filter drops are counted too.
   */
  #count(similar: SimilarEvents, pending: PendingEvent, message: string): LoggedEvent {
    const { fieldPath, at } = pending
    for (const entry of similar.seen) {
      if (entry.message !== message || entry.fieldPath !== fieldPath) continue
      entry.count++
      return entry
    }
    const name = this.#names.next(pending.subject.metadata.name, at)
    const entry = { fieldPath, message, name, firstTimestamp: formatTime(at), count: 1 }
    const retained = similar.seen.length < loggedEventsMax ? similar.seen : similar.seen.slice(1)
    similar.seen = retained.concat(entry)
    return entry
  }

  #send(pending: PendingEvent, logged: LoggedEvent): Task<Result<unknown>> {
    return logged.count > 1 ? this.#patchCount(pending, logged) : this.#create(pending, logged)
  }

  #create(pending: PendingEvent, logged: LoggedEvent): Task<Result<unknown>> {
    return this.#client.create(EVENTS, this.#buildEvent(pending, logged))
  }

  *#patchCount(pending: PendingEvent, logged: LoggedEvent): Task<Result<unknown>> {
    const { count, name } = logged
    const { namespace = 'default' } = pending.subject.metadata
    const patch = { count, lastTimestamp: formatTime(pending.at), message: pending.message }
    const patched = yield* this.#client.patch(EVENTS, { name, namespace }, 'strategic-merge', patch)
    const isDeleted = !patched.ok && isNotFound(patched.error)
    return isDeleted ? yield* this.#create(pending, logged) : patched
  }

  #buildEvent(pending: PendingEvent, logged: LoggedEvent): object {
    const { subject, fieldPath } = pending
    const { namespace = 'default', name, uid, resourceVersion } = subject.metadata
    return {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { namespace, name: logged.name },
      involvedObject: {
        apiVersion: subject.apiVersion,
        kind: subject.kind,
        namespace: subject.metadata.namespace,
        name,
        uid,
        resourceVersion,
        fieldPath,
      },
      type: pending.type,
      reason: pending.reason,
      message: pending.message,
      source: this.#source,
      reportingComponent: this.#source.component,
      reportingInstance: this.#source.host ?? '',
      firstTimestamp: logged.firstTimestamp,
      lastTimestamp: formatTime(pending.at),
      count: logged.count,
    }
  }

  /**
   * Aggregates similar events. The first nine distinct messages stay separate, and further ones
   * become one combined event. Ten minutes without an event reset this.
   */
  #aggregate(similar: SimilarEvents, pending: PendingEvent): PendingEvent {
    const { message } = pending
    const now = this.#env.clock.monotonic()
    if (now - similar.lastEventAt > similarWindow) similar.messages = none
    similar.lastEventAt = now
    const { messages } = similar
    if (messages.includes(message)) return pending
    if (messages.length >= similarMax - 1) return { ...pending, message: combinedPrefix + message }
    similar.messages = messages.concat(message)
    return pending
  }
}

function similarOf(history: EventHistory, { reason }: PendingEvent): SimilarEvents {
  for (const similar of history.similar) if (similar.reason === reason) return similar
  const similar: SimilarEvents = { reason, messages: none, lastEventAt: 0, seen: none }
  history.similar = history.similar.concat(similar)
  return similar
}

/**
 * Identifies an event's object by its UID, or by API version, kind, namespace and name if it has
 * none.
 */
function subjectKey({ apiVersion, kind, metadata }: EventSubject): string {
  const { namespace = '', name, uid } = metadata
  return uid || `${apiVersion}/${kind}/${namespace}/${name}`
}

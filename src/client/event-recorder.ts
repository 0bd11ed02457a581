import { formatTime } from '../api/machinery/time'
import { EVENTS } from '../api/resources'
import type { ProcessEnv } from '../sim/process'
import { Channel, type Task, wait } from '../sim/task'
import { type Micros, minutes, seconds } from '../sim/time'
import type { ApiClient } from './api-client'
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

interface Draft {
  readonly subject: EventSubject
  readonly type: EventType
  readonly reason: string
  readonly message: string
  readonly fieldPath: string | undefined
  /** When the event occurred, by the machine's wall clock. */
  readonly at: Micros
}

/** An event that was already recorded, with the name of its Event object and its count. */
interface Seen {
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
interface Similar {
  readonly reason: string
  /**
   * The distinct messages that get their own Events. Cleared after `similarWindow` without an
   * event.
   */
  messages: readonly string[]
  last: Micros
  seen: readonly Seen[]
}

/**
 * The events of one type for one object. Normal events and warnings have separate histories, so
 * that neither uses up the other's rate limit.
 */
interface History {
  readonly bucket: TokenBucket
  /**
   * One entry per reason. There are thousands of histories, most with one or two entries, so these
   * lists grow by `concat`, which allocates the exact size. After a `push` or a spread, JavaScript
   * engines reserve 16 more slots.
   */
  similar: readonly Similar[]
}

/** The defaults of client-go's `EventCorrelator`. */
const spamBurst = 25
const spamQps = seconds(1) / minutes(5)
const similarMax = 10
const similarWindow: Micros = minutes(10)
/** The maximum number of histories, and of logged events per reason in one history. */
const rememberedMax = 4096
const seenMax = 256
const retriesMax = 12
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
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #source: { readonly component: string; readonly host?: string }
  readonly #queue = new Channel<Draft>()
  /**
   * An LRU cache of at most `historiesMax` histories, keyed by event type and object. The most
   * recently used entry is last.
   */
  readonly #histories = new Map<string, History>()
  /**
   * The most recently used history. Saves a lookup, because the events of one object tend to be
   * consecutive.
   */
  #latest:
    | { readonly uid: string | undefined; readonly type: EventType; readonly history: History }
    | undefined

  constructor(env: ProcessEnv, client: ApiClient, component: string, host?: string) {
    this.#env = env
    this.#client = client
    this.#source = host === undefined ? { component } : { component, host }
    env.spawn(this.#write())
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

  *#write(): Task<void> {
    for (;;) {
      const told = (yield this.#queue.receive()) as Draft
      const history = this.#historyOf(told)
      const kind = similarOf(history, told)
      const draft = this.#combine(kind, told)
      const seen = this.#count(kind, draft, draft === told ? told.message : combinedPrefix)
      if (!history.bucket.tryTake()) continue
      for (let tries = 1; ; tries++) {
        const written = yield* this.#send(draft, seen)
        // Retry only if there was no response: any response from the API server is final.
        if (written.ok || written.error.code !== 0 || tries === retriesMax) break
        const delay = tries === 1 ? this.#env.random.below(retryDelay) : retryDelay
        yield* wait(this.#env.clock.sleep(delay, 'events.retry'))
      }
    }
  }

  #historyOf({ subject, type }: Draft): History {
    const { uid } = subject.metadata
    const latest = this.#latest
    if (latest && uid && latest.uid === uid && latest.type === type) return latest.history
    const key = `${type}/${subjectKey(subject)}`
    let history = this.#histories.get(key)
    if (history) this.#histories.delete(key)
    else {
      const bucket = new TokenBucket(this.#env.clock, spamQps, spamBurst)
      history = { bucket, similar: none }
      if (this.#histories.size >= rememberedMax) {
        this.#histories.delete(this.#histories.keys().next().value ?? '')
      }
    }
    this.#histories.set(key, history)
    this.#latest = { uid, type, history }
    return history
  }

  /**
   * Finds or creates the log entry of an event, and counts this occurrence. Events that the spam
   * filter drops are counted too.
   */
  #count(similar: Similar, draft: Draft, message: string): Seen {
    const { fieldPath, at } = draft
    for (const one of similar.seen) {
      if (one.message !== message || one.fieldPath !== fieldPath) continue
      one.count++
      return one
    }
    const name = eventName(this.#env, draft.subject, at)
    const one = { fieldPath, message, name, firstTimestamp: formatTime(at), count: 1 }
    const kept = similar.seen.length < seenMax ? similar.seen : similar.seen.slice(1)
    similar.seen = kept.concat(one)
    return one
  }

  #send(draft: Draft, seen: Seen): Task<Result<unknown>> {
    return seen.count > 1 ? this.#countUp(draft, seen) : this.#create(draft, seen)
  }

  #create(draft: Draft, seen: Seen): Task<Result<unknown>> {
    return this.#client.create(EVENTS, this.#draftEvent(draft, seen))
  }

  *#countUp(draft: Draft, seen: Seen): Task<Result<unknown>> {
    const { count, name } = seen
    const { namespace = 'default' } = draft.subject.metadata
    const patch = { count, lastTimestamp: formatTime(draft.at), message: draft.message }
    const patched = yield* this.#client.patch(EVENTS, { name, namespace }, 'strategic-merge', patch)
    const isGone = !patched.ok && isNotFound(patched.error)
    return isGone ? yield* this.#create(draft, seen) : patched
  }

  #draftEvent(draft: Draft, seen: Seen): object {
    const { subject, fieldPath } = draft
    const { namespace = 'default', name, uid, resourceVersion } = subject.metadata
    return {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { namespace, name: seen.name },
      involvedObject: {
        apiVersion: subject.apiVersion,
        kind: subject.kind,
        namespace: subject.metadata.namespace,
        name,
        uid,
        resourceVersion,
        fieldPath,
      },
      type: draft.type,
      reason: draft.reason,
      message: draft.message,
      source: this.#source,
      reportingComponent: this.#source.component,
      reportingInstance: this.#source.host ?? '',
      firstTimestamp: seen.firstTimestamp,
      lastTimestamp: formatTime(draft.at),
      count: seen.count,
    }
  }

  /**
   * Aggregates similar events. The first nine distinct messages stay separate, and further ones
   * become one combined event. Ten minutes without an event reset this.
   */
  #combine(similar: Similar, draft: Draft): Draft {
    const { message } = draft
    const now = this.#env.clock.monotonic()
    if (now - similar.last > similarWindow) similar.messages = none
    similar.last = now
    const { messages } = similar
    if (messages.includes(message)) return draft
    if (messages.length >= similarMax - 1) return { ...draft, message: combinedPrefix + message }
    similar.messages = messages.concat(message)
    return draft
  }
}

function similarOf(history: History, { reason }: Draft): Similar {
  for (const similar of history.similar) if (similar.reason === reason) return similar
  const similar: Similar = { reason, messages: none, last: 0, seen: none }
  history.similar = history.similar.concat(similar)
  return similar
}

/**
 * A unique Event name: the object's name and a hexadecimal timestamp, as in client-go. The last
 * four digits are random, so that simultaneous events get different names.
 */
export function eventName({ random }: ProcessEnv, { metadata }: EventSubject, at: Micros): string {
  const end = random.below(0x1_0000).toString(16).padStart(4, '0')
  return `${metadata.name}.${stampOf(at)}${end}`
}

/**
 * The first 12 of the 16 hexadecimal digits of a time in nanoseconds. Formatted in two halves,
 * because formatting large numbers is slow.
 */
function stampOf(at: Micros): string {
  const digits = Math.floor((at * 1000) / 0x1_0000)
  const low = (digits % 0x100_0000).toString(16).padStart(6, '0')
  return Math.floor(digits / 0x100_0000).toString(16) + low
}

/**
 * Identifies an event's object by its UID, or by API version, kind, namespace and name if it has
 * none.
 */
function subjectKey({ apiVersion, kind, metadata }: EventSubject): string {
  const { namespace = '', name, uid } = metadata
  return uid || `${apiVersion}/${kind}/${namespace}/${name}`
}

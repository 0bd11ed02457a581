// When a reflector sends its next request to a real API server, which other clients share.
// The counterpart of the back-off and error handling in client-go's `Reflector.watch`.
import type { Status } from '#engine/api/generated/meta-v1'
import type { ApiResponse } from '#engine/client/request'
import { foreignResponseReason } from '#engine/lab/host/attachment'
import type { ListAttempt, NextAttempt } from '../objects/reflector'

/** The wait before the page retries a kind that is forbidden or not served. */
export const REFUSED_RETRY_MS = 600_000
/** The period of the lists for a user with the verb `list` but not `watch`. */
export const POLL_PERIOD_MS = 60_000
const BACK_OFF_FIRST_MS = 1000
const BACK_OFF_MAX_MS = 120_000
const RETRY_AFTER_MAX_MS = 300_000
/** A watch that stayed open for this long resets the back-off. */
const HEALTHY_WATCH_MS = 10_000

/** Whether a response means that the kind is forbidden, not served, or lacks the verb. */
export function isRefusal({ status }: ApiResponse): boolean {
  return status === 403 || status === 404 || status === 405
}

/** Whether something other than the API server responded, such as a sign-in proxy. */
export function isIntercepted({ status, body }: ApiResponse): boolean {
  return status === 0 && (body as Status | undefined)?.reason === foreignResponseReason
}

export function messageOf({ body }: ApiResponse): string {
  return (typeof body === 'string' ? body.trim() : (body as Status | undefined)?.message) ?? ''
}

/** Returns the wait that a response asks for in `Retry-After` or its Status, or else 0. */
export function retryAfterMs({ headers, body }: ApiResponse): number {
  const header = headers?.['retry-after']
  const seconds = Number(header ?? (body as Status | undefined)?.details?.retryAfterSeconds)
  return seconds > 0 ? Math.min(RETRY_AFTER_MAX_MS, seconds * 1000) : 0
}

/** The retry policy of one reflector. */
export class RetryPolicy {
  readonly #hasDefinition: boolean
  #failures = 0
  /** The time at which the current attempt began. */
  #startedMs = 0
  /** The time before which the reflector polls, because its watch was refused. */
  #pollsUntilMs = 0
  #hasListed: boolean
  #wasWatchRefused = false

  /**
   * `hasListed` is whether an earlier reflector has listed the same objects, and `hasDefinition`
   * whether the page has seen the kind's CRD.
   */
  constructor(hasListed: boolean, hasDefinition: boolean) {
    this.#hasDefinition = hasDefinition
    this.#hasListed = hasListed
  }

  /** Decides what follows an attempt that ended at `nowMs`. */
  plan(attempt: ListAttempt, nowMs: number): NextAttempt {
    const next =
      attempt.verb === 'list'
        ? this.#planAfterList(attempt, nowMs)
        : this.#planAfterWatch(attempt, nowMs)
    this.#startedMs = nowMs + next.delayMs
    return next
  }

  #planAfterList({ end }: ListAttempt, nowMs: number): NextAttempt {
    if (end.status === 200) {
      this.#hasListed = true
      if (nowMs < this.#pollsUntilMs) return { verb: 'list', delayMs: POLL_PERIOD_MS }
      return { verb: 'watch', delayMs: 0 }
    }
    // A list restarts from its first page, also after the 410 of an expired `continue` token.
    if (!isRefusal(end)) return { verb: 'list', delayMs: this.#backOff(end, BACK_OFF_MAX_MS) }
    // An API server that has just started refuses what it allowed before, until its caches fill.
    // One of several API servers can also lag behind a new CRD.
    const mayPass = this.#hasListed || (this.#hasDefinition && end.status === 404)
    const delayMs = mayPass ? this.#backOff(end, REFUSED_RETRY_MS) : REFUSED_RETRY_MS
    return { verb: 'list', delayMs }
  }

  #planAfterWatch({ end, wasOpened, error }: ListAttempt, nowMs: number): NextAttempt {
    const wasRefusedBefore = this.#wasWatchRefused
    this.#wasWatchRefused = !wasOpened && isRefusal(end)
    if (this.#wasWatchRefused) {
      // After the first refusal, a list shows whether the user has lost that verb too.
      if (!wasRefusedBefore) return { verb: 'list', delayMs: BACK_OFF_FIRST_MS }
      this.#pollsUntilMs = nowMs + REFUSED_RETRY_MS
      return { verb: 'list', delayMs: POLL_PERIOD_MS }
    }
    const response = error ? { status: error.code ?? 500, body: error } : end
    // After a watch that couldn't open, another cluster may respond at the same address. An ERROR
    // event means a resourceVersion that is too old or too large.
    const canResume = response.status === 429 || (wasOpened && !error)
    const verb = canResume ? 'watch' : 'list'
    if (wasOpened && nowMs - this.#startedMs >= HEALTHY_WATCH_MS) {
      this.#failures = 0
      return { verb, delayMs: retryAfterMs(response) }
    }
    return { verb, delayMs: this.#backOff(response, BACK_OFF_MAX_MS) }
  }

  #backOff(response: ApiResponse, longestMs: number): number {
    const delayMs = Math.min(longestMs, BACK_OFF_FIRST_MS * 2 ** this.#failures)
    this.#failures += 1
    return Math.max(delayMs, retryAfterMs(response))
  }
}

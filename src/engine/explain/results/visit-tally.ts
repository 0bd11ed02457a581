// Counts the visits and the browser's page loads during an action, and reports the failed ones.

import { slowVisitSeconds } from '../../lab/commands/commands'
import { recentSeconds } from '../../lab/state'
import { failedHopsOf, type Hop } from '../../lab/traffic/hops'
import { type Micros, seconds } from '../../sim/time'
import type { Visit } from '../captions/cluster-facts'
import type { RequestNoun } from '../statements/request-kinds'
import { type Statement, statementsOf } from '../statements/statement'

/** With fewer failures than this, the result gives their number and not their share, which would mean little. */
const shareCountMin = 10

/** Failures of one kind have the same explanation, apart from the pod or machine that it names. */
const kindOf = (hop: Hop | undefined) => (hop?.type === 'service' && hop.ports?.join()) || hop?.type

export class VisitTally {
  /** The failed visits that began first and last. Undefined if none has failed. */
  first: Visit | undefined
  last: Visit | undefined
  /** When the latest failed visit ended. */
  #failedAt = Number.NEGATIVE_INFINITY
  /** Where the first failure of the current kind happened. Using the latest would keep changing the pod's name. */
  #example: Hop | undefined
  /** The word for the counted requests: `visit`, `load`, or `request` for a mix. Undefined before the first. */
  #noun: RequestNoun | undefined
  #longestVisit: Micros = 0
  /** How long the latest page load took, if it failed after `recentSeconds` or more. Otherwise 0. */
  #hangTime: Micros = 0
  failedCount = 0
  /** The latest visit that got a client error, such as 403. */
  #rejection: { readonly status: number; readonly endedAt: Micros } | undefined

  add(visit: Visit): void {
    const noun = visit.isLoad ? 'load' : 'visit'
    this.#noun = noun === (this.#noun ?? noun) ? noun : 'request'
    const time = visit.endedAt - visit.startedAt
    this.#longestVisit = Math.max(this.#longestVisit, time)
    if (visit.isLoad) this.#hangTime = visit.failure && time >= seconds(recentSeconds) ? time : 0
    if (!visit.failure) {
      const status = visit.responses?.find((one) => one.status >= 400)?.status
      if (status) this.#rejection = { status, endedAt: visit.endedAt }
      return
    }
    const [hop] = failedHopsOf(visit.failure.hops ?? [])
    if (kindOf(hop) !== kindOf(this.#example) || !this.hasRecentFailure(visit.endedAt))
      this.#example = hop
    this.failedCount++
    this.#failedAt = visit.endedAt
    if (!this.first || visit.number < this.first.number) this.first = visit
    if (!this.last || visit.number > this.last.number) this.last = visit
  }

  /** Whether a request failed recently. A hung page load extends that time, because the next one may hang as long. */
  hasRecentFailure(now: Micros): boolean {
    return now < this.#failedAt + this.#hangTime + seconds(recentSeconds)
  }

  get isEmpty(): boolean {
    return this.#noun === undefined
  }

  /** `namesHop` adds where a recent visit failed, for failures that the diagnosis doesn't explain. */
  recentStatements(namesHop = true): readonly Statement[] {
    if (this.#hangTime) return [{ kind: 'loadHung', micros: this.#hangTime }]
    const [hop, status] = [this.#example, this.last?.isLoad && this.last.failure?.status]
    const place: Statement | undefined = hop
      ? { kind: 'failedHop', hop }
      : status
        ? { kind: 'answered', status }
        : undefined
    return statementsOf([
      { kind: 'failing', noun: this.#noun ?? 'visit' },
      namesHop ? place : this.slowness(),
    ])
  }

  /** Undefined if no visit was slow. */
  slowness(): Statement | undefined {
    const [noun, micros] = [this.#noun, this.#longestVisit]
    return noun && micros > seconds(slowVisitSeconds)
      ? { kind: 'slowest', noun, micros }
      : undefined
  }

  /** Gives the share of the visits that failed since `from`. Undefined without visits. */
  share(from: Micros): Statement | undefined {
    const { first, last, failedCount: failed } = this
    if (!first || !last || !this.#noun || failed < shareCountMin) return this.count()
    const isFromStart = first.startedAt - from < seconds(3)
    const micros = Math.max(seconds(1), last.startedAt - (isFromStart ? from : first.startedAt))
    const total = last.number - first.number + 1
    return { kind: 'failedShare', noun: this.#noun, failed, total, micros, isFromStart }
  }

  /** Undefined unless a visit has lately got a client error, which the Visitors card shows in red. */
  rejection(now: Micros): Statement | undefined {
    const { status, endedAt = 0 } = this.#rejection ?? {}
    const isRecent = now < endedAt + seconds(recentSeconds)
    return status && isRecent ? { kind: 'rejected', status, isRecent } : undefined
  }

  /** States the failures of a rollout. Undefined if no visit that began since `from` has failed. */
  lostSince(from: Micros, isCounted: boolean): Statement | undefined {
    if (!this.#noun || !this.last || this.last.startedAt < from) return undefined
    const failed = isCounted ? this.failedCount : undefined
    return { kind: 'lostVisits', noun: this.#noun, failed }
  }

  /** Undefined without visits. */
  count(): Statement | undefined {
    const [noun, failed] = [this.#noun, this.failedCount]
    if (!noun) return undefined
    if (failed > 0) return { kind: 'failedCount', noun, failed }
    if (this.#rejection)
      return { kind: 'rejected', status: this.#rejection.status, isRecent: false }
    return { kind: 'noneFailed', noun, wereSlow: this.slowness() !== undefined }
  }
}

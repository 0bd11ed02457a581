// Counts the visits and the browser's loads during an action, and words the failed ones.

import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { slowVisitSeconds, type TrafficResponse } from '../../lab/commands/commands'
import { capitalize, durationText, formatCount } from '../../lab/explanations/words'
import { recentSeconds } from '../../lab/state'
import { hopText } from '../../lab/traffic/hop-text'
import { failedHopsOf, type Hop, hopsOfCall } from '../../lab/traffic/hops'
import { type Micros, seconds } from '../../sim/time'
import type { Visit } from '../captions/cluster-facts'
import { workloadOf } from '../effects/cause-search'

const fractions = [
  ['A quarter', 1 / 4],
  ['A third', 1 / 3],
  ['Half', 1 / 2],
  ['Two thirds', 2 / 3],
  ['Three quarters', 3 / 4],
] as const
/** A share gets the name of a fraction that is at most this far from it. */
const fractionTolerance = 0.04
/** Fewer failures than this are counted, because their share would mean little. */
const shareCountMin = 10

const stopped = 'requests still went to old pods that had stopped'
/** Why a visit failed, and what avoids that. */
const reasons = {
  stopped: [stopped, 'a preStop sleep delays their stop, which'],
  stoppedAfterHook: [stopped, 'a longer preStop sleep'],
  stoppedBeforeHook: [stopped, 'from now on, the new preStop hook'],
  starting: ['new pods got requests before they listened', 'a readiness probe'],
  noPod: ['no pod was ready'],
  other: [],
} as const

type Reason = keyof typeof reasons

const hasPreStop = ({ spec }: Pod) => spec.containers.some(({ lifecycle }) => lifecycle?.preStop)

/** `pods` are those that were written during the action, by their keys. */
function reasonOf({ hops = [] }: TrafficResponse, pods: ReadonlyMap<string, Pod>): Reason {
  const failed = failedHopsOf(hops).find(({ type }) => type !== 'certificate')
  if (!failed || !('fault' in failed)) return 'other'
  if (failed.type === 'service') return failed.fault === 'no endpoints' ? 'noPod' : 'other'
  const choice = hopsOfCall(hops, hops.indexOf(failed)).findLast((hop) => hop.type === 'service')
  const pod = pods.get(choice?.chosen ?? '')
  if (!pod || failed.type === 'policy' || failed.type === 'wire') return 'other'
  const { containers } = pod.spec
  const serves = (one: Pod | undefined) => !one || (isReady(one) && !one.metadata.deletionTimestamp)
  const siblings = [...pods.values()].filter((one) => workloadOf(one).name === workloadOf(pod).name)
  // A node's rules lag, so they still name the old pods when none is left.
  if (![...siblings, ...(choice?.endpoints ?? []).map((key) => pods.get(key))].some(serves))
    return 'noPod'
  if (pod.metadata.deletionTimestamp && !hasPreStop(pod) && siblings.some(hasPreStop))
    return 'stoppedBeforeHook'
  if (pod.metadata.deletionTimestamp) return hasPreStop(pod) ? 'stoppedAfterHook' : 'stopped'
  const isRefused = failed.type === 'server' && failed.fault === 'refused'
  const hasCrashed = pod.status.containerStatuses?.some(({ restartCount }) => restartCount > 0)
  const isProbed = containers.some(({ readinessProbe }) => readinessProbe)
  return isRefused && !isProbed && !hasCrashed ? 'starting' : 'other'
}

export class VisitTally {
  /** The failed visits that began first and last. Undefined if none has failed. */
  first: Visit | undefined
  last: Visit | undefined
  /** When the latest failed visit ended. */
  #failedAt = Number.NEGATIVE_INFINITY
  /** The first failure of the latest kind. The latest would name another pod several times a second. */
  #example: Hop | undefined
  /** What it has counted: `request` stands for both. Undefined before the first. */
  #noun: 'visit' | 'load' | 'request' | undefined
  #longestVisit: Micros = 0
  /** How long the latest load took, if it failed and took longer than a failure stays recent. Otherwise 0. */
  #hangTime: Micros = 0
  failedCount = 0
  readonly #countByReason = new Map<Reason, number>()

  add(visit: Visit, pods: ReadonlyMap<string, Pod>): void {
    const noun = visit.isLoad ? 'load' : 'visit'
    this.#noun = noun === (this.#noun ?? noun) ? noun : 'request'
    const time = visit.endedAt - visit.startedAt
    this.#longestVisit = Math.max(this.#longestVisit, time)
    if (visit.isLoad) this.#hangTime = visit.failure && time >= seconds(recentSeconds) ? time : 0
    if (!visit.failure) return
    const reason = reasonOf(visit.failure, pods)
    this.#countByReason.set(reason, (this.#countByReason.get(reason) ?? 0) + 1)
    const [hop] = failedHopsOf(visit.failure.hops ?? [])
    if (hop?.type !== this.#example?.type || !this.hasRecentFailure(visit.endedAt))
      this.#example = hop
    this.failedCount++
    this.#failedAt = visit.endedAt
    if (!this.first || visit.number < this.first.number) this.first = visit
    if (!this.last || visit.number > this.last.number) this.last = visit
  }

  /** Whether requests still count as failing. The browser loads one page at a time, and its next may hang too. */
  hasRecentFailure(now: Micros): boolean {
    return now < this.#failedAt + this.#hangTime + seconds(recentSeconds)
  }

  /** `namesHop` adds where a recent visit failed, for failures that the diagnosis doesn't explain. */
  recentText(namesHop = true): string {
    if (this.#hangTime) return `The latest load failed after ${durationText(this.#hangTime)}.`
    const status = this.last?.isLoad && this.last.failure?.status
    const answer = status ? `The server answered with the status ${status}.` : undefined
    const more = namesHop ? (this.#example ? hopText(this.#example) : answer) : this.slownessText()
    return `${capitalize(this.#noun ?? 'visit')}s have failed in the last ${recentSeconds} s. ${more ?? ''}`.trim()
  }

  /** Undefined if no visit was slow. */
  slownessText(): string | undefined {
    const isSlow = this.#longestVisit > seconds(slowVisitSeconds)
    return isSlow
      ? `The slowest ${this.#noun} took ${durationText(this.#longestVisit)}.`
      : undefined
  }

  /** Gives the share of the visits that failed since `from`. Empty without visits. */
  shareText(from: Micros): string {
    const { first, last } = this
    if (!first || !last || this.failedCount < shareCountMin) return this.#countText()
    const share = this.failedCount / (last.number - first.number + 1)
    const [name] = fractions.find(([, one]) => Math.abs(one - share) <= fractionTolerance) ?? []
    const percent = `${Math.max(1, Math.floor(share * 100))}%`
    const which = share === 1 ? 'All' : `${name ?? percent} of the`
    const isFromStart = first.startedAt - from < seconds(3)
    const length = Math.max(seconds(1), last.startedAt - (isFromStart ? from : first.startedAt))
    return `${which} ${this.#noun}s failed ${isFromStart ? 'during the first' : 'for'} ${durationText(length)}.`
  }

  /** Counts the failed visits, and gives their main cause. `outageRemedy` helps if no pod was ready. */
  causeText(outageRemedy = ''): string {
    const found = [...this.#countByReason].sort((a, b) => b[1] - a[1]).map(([one]) => reasons[one])
    const [cause, remedy] = found[0] ?? []
    if (!cause) return this.#countText()
    const count = this.#countText(`, ${found.length > 1 ? 'mainly ' : ''}because ${cause}`)
    const [, second] = found[1] ?? []
    const rest = second ? `. ${capitalize(second)} avoids the others` : ''
    return `${count} ${remedy ? `${capitalize(remedy)} avoids that${rest}.` : outageRemedy}`.trim()
  }

  #countText(cause = ''): string {
    if (!this.#noun) return ''
    if (this.failedCount > 0) return `${formatCount(this.failedCount, this.#noun)} failed${cause}.`
    return `No ${this.#noun} failed${this.slownessText() ? ', but some were slow' : ''}.`
  }
}

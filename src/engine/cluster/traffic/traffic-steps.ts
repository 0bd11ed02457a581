import { type RequestsDetail, routeDeletionKey, trafficKey } from '../../client/causes'
import type { TrafficResponse } from '../../lab/commands/commands'
import type { Hop } from '../../lab/traffic/hops'
import { type EventCause, type StepKey, unknownCause } from '../../sim/causes'
import type { ProcessEnv } from '../../sim/process'
import { type Micros, seconds } from '../../sim/time'
import { settingKey } from '../../userland/linux/kernel'
import { type BrokenLink, brokenHostOf } from './broken-link'

/** A stream has recovered when a request succeeds this long after the last failure. */
const recoveryPeriod = seconds(5)

/** The most pods of one stream that are linked to the command that set its rate. */
const linkedPodsMax = 1000

export interface OutageLookups {
  diagnose(response: TrafficResponse, url: string): TrafficResponse
  findBrokenLink(hops: readonly Hop[]): BrokenLink | undefined
  findMachineOff(url: string): string | undefined
}

interface Outage {
  readonly cause: EventCause
  /** The URL that failed first. */
  readonly url: string
  readonly error: string
  readonly machineOff: string | undefined
  failedCount: number
  lastFailure: Micros
  /** The host of the failed call that the step names, and when that last held. */
  readonly link: { readonly host: string | undefined; checkedAt: Micros }
}

/**
 * Adds a step to the cause record when a traffic stream starts to fail, and when it recovers. It also
 * links the pods that respond to the user's command, which an autoscaler then names as its cause.
 */
export class TrafficSteps {
  readonly #env: ProcessEnv
  readonly #lookups: OutageLookups
  /** Undefined while requests succeed. */
  #outage: Outage | undefined
  /** The command that last set the stream's rate. */
  #command: EventCause
  readonly #pods = new Set<string>()

  constructor(env: ProcessEnv, lookups: OutageLookups) {
    this.#env = env
    this.#lookups = lookups
    this.#command = env.causes.current
  }

  linkPod(pod: string): void {
    if (this.#pods.has(pod) || this.#pods.size >= linkedPodsMax) return
    this.#pods.add(pod)
    this.#env.causes.addKey(trafficKey(pod), this.#command)
  }

  /** Links the stream's pods to the running command, which changes the rate or stops the stream. */
  linkCommand(): void {
    const pods = [...this.#pods]
    this.#command = this.#env.causes.current
    this.#pods.clear()
    for (const pod of pods) this.linkPod(pod)
  }

  record(url: string, response: TrafficResponse, isSuccess: boolean): void {
    const now = this.#env.clock.monotonic()
    const outage = this.#outage
    if (isSuccess) {
      if (!outage || now - outage.lastFailure < recoveryPeriod) return
      const detail = { url: outage.url, error: outage.error, failedCount: outage.failedCount }
      const text = `received responses from ${outage.url} again`
      this.#add('requestsRecover', text, detail, outage.cause)
      this.#outage = undefined
      return
    }
    const machineOff = this.#lookups.findMachineOff(url)
    if (outage && !this.#hasMoved(outage, response) && (outage.machineOff || !machineOff)) {
      outage.failedCount++
      outage.lastFailure = now
    } else this.#beginOutage(url, response, machineOff)
  }

  /** Whether requests have been failing at another call than the one that the outage's step names. */
  #hasMoved({ link }: Outage, { hops = [] }: TrafficResponse): boolean {
    const now = this.#env.clock.monotonic()
    const isSame = link.host === brokenHostOf(hops)
    if (!isSame && now - link.checkedAt < recoveryPeriod) return false
    link.checkedAt = now
    return !isSame && this.#lookups.findBrokenLink(hops) !== undefined
  }

  #beginOutage(url: string, response: TrafficResponse, machineOff: string | undefined): void {
    const { causes, clock } = this.#env
    const { hops = [] } = this.#lookups.diagnose(response, url)
    const broken = this.#lookups.findBrokenLink(hops)
    const error = broken?.text ?? response.error ?? `HTTP ${response.status}`
    const key = hops.map(changeKeyOf).find(Boolean)
    const change = key ? causes.find(key) : broken?.cause
    const host = brokenHostOf(hops)
    const call = broken && host !== undefined && ({ isCall: true } as const)
    const detail = { url, error, failedCount: 1, ...(machineOff && { machineOff }), ...call }
    const text = `saw a request to ${url} fail${broken ? `: ${error}` : ''}`
    const cause = this.#add('requestsFail', text, detail, change ?? unknownCause)
    const failedCount = (this.#outage?.failedCount ?? 0) + 1
    const lastFailure = clock.monotonic()
    const link = { host, checkedAt: lastFailure }
    this.#outage = { cause, url, error, machineOff, failedCount, lastFailure, link }
  }

  #add(verb: string, text: string, detail: RequestsDetail, because: EventCause): EventCause {
    const { causes, self } = this.#env
    const action = { actor: 'traffic-generator', machine: self.machine, verb, text, detail }
    return causes.within(because, () => causes.add(action))
  }
}

/** Returns the key of the step that made a hop fail. Undefined unless it is a setting or a route. */
function changeKeyOf(hop: Hop): StepKey | undefined {
  if (hop.type === 'kernel') return settingKey(hop.machine, hop.sysctl)
  return hop.type === 'cloudRoute' ? routeDeletionKey(hop.node) : undefined
}

import { type RequestsDetail, trafficKey } from '../../client/causes'
import type { TrafficResponse } from '../../lab/commands'
import { type Cause, unknownCause } from '../../sim/causes'
import type { ProcessEnv } from '../../sim/process'
import { type Micros, seconds } from '../../sim/time'
import { settingKey } from '../../userland/linux/kernel'

/** A stream has recovered when a request succeeds this long after the last failure. */
const recoveryPeriod = seconds(5)

/** The most pods of one stream that are linked to the command that set its rate. */
const linkedPodsMax = 1000

interface Outage {
  readonly cause: Cause
  /** The URL that failed first. */
  readonly url: string
  readonly error: string
  readonly machineOff: string | undefined
  failedCount: number
  lastFailure: Micros
}

/**
 * Adds a step to the cause record when a traffic stream starts to fail, and when it recovers. It also
 * links the pods that respond to the user's command, which an autoscaler then names as its cause.
 */
export class TrafficSteps {
  readonly #env: ProcessEnv
  readonly #findMachineOff: (url: string) => string | undefined
  /** Undefined while requests succeed. */
  #outage: Outage | undefined
  /** The command that last set the stream's rate. */
  #command: Cause
  readonly #pods = new Set<string>()

  constructor(env: ProcessEnv, findMachineOff: (url: string) => string | undefined) {
    this.#env = env
    this.#findMachineOff = findMachineOff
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
    const { status, hops, error = `HTTP ${status}` } = response
    const now = this.#env.clock.monotonic()
    const outage = this.#outage
    const machineOff = isSuccess ? undefined : this.#findMachineOff(url)
    if (isSuccess) {
      if (!outage || now - outage.lastFailure < recoveryPeriod) return
      const detail = { url: outage.url, error: outage.error, failedCount: outage.failedCount }
      const text = `received responses from ${outage.url} again`
      this.#add('requestsRecover', text, detail, outage.cause)
      this.#outage = undefined
    } else if (outage && (outage.machineOff || !machineOff)) {
      outage.failedCount++
      outage.lastFailure = now
    } else {
      // Other hops don't identify the change in the cluster that made the request fail.
      const hop = hops?.find((each) => each.type === 'kernel')
      const change = hop ? this.#env.causes.find(settingKey(hop.machine, hop.sysctl)) : unknownCause
      const detail = { url, error, failedCount: 1, ...(machineOff && { machineOff }) }
      const cause = this.#add('requestsFail', `saw a request to ${url} fail`, detail, change)
      const failedCount = (outage?.failedCount ?? 0) + 1
      this.#outage = { cause, url, error, machineOff, failedCount, lastFailure: now }
    }
  }

  #add(verb: string, text: string, detail: RequestsDetail, because: Cause): Cause {
    const { causes, self } = this.#env
    const action = { actor: 'traffic-generator', machine: self.machine, verb, text, detail }
    return causes.within(because, () => causes.add(action))
  }
}

import type { RequestsDetail } from '../client/causes'
import type { TrafficResponse } from '../lab/commands'
import { type Cause, unknownCause } from '../sim/causes'
import type { ProcessEnv } from '../sim/process'
import { type Micros, seconds } from '../sim/time'

/** A stream has recovered when a request succeeds this long after the last failure. */
const recoveryPeriod = seconds(5)

interface Outage {
  readonly cause: Cause
  readonly error: string
  failedCount: number
  lastFailure: Micros
}

/** Adds a step to the cause record when a traffic stream starts to fail, and when it recovers. */
export class TrafficSteps {
  readonly #env: ProcessEnv
  readonly #url: string
  /** Undefined while requests succeed. */
  #outage: Outage | undefined

  constructor(env: ProcessEnv, url: string) {
    this.#env = env
    this.#url = url
  }

  record({ status, error = `HTTP ${status}` }: TrafficResponse, isSuccess: boolean): void {
    const now = this.#env.clock.monotonic()
    const outage = this.#outage
    const url = this.#url
    if (isSuccess) {
      if (!outage || now - outage.lastFailure < recoveryPeriod) return
      const detail = { url, error: outage.error, failedCount: outage.failedCount }
      this.#add('requestsRecover', `received responses from ${url} again`, detail, outage.cause)
      this.#outage = undefined
    } else if (outage) {
      outage.failedCount++
      outage.lastFailure = now
    } else {
      // The client can't know which change in the cluster made its request fail.
      const detail = { url, error, failedCount: 1 }
      const cause = this.#add('requestsFail', `saw a request to ${url} fail`, detail, unknownCause)
      this.#outage = { cause, error, failedCount: 1, lastFailure: now }
    }
  }

  #add(verb: string, text: string, detail: RequestsDetail, because: Cause): Cause {
    const { causes, self } = this.#env
    const action = { actor: 'traffic-generator', machine: self.machine, verb, text, detail }
    return causes.within(because, () => causes.add(action))
  }
}

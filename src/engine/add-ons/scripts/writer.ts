import type { ApiClient } from '../../client/api-client'
import { TokenBucket } from '../../client/rate-limit'
import type { ApiRequest } from '../../client/request'
import { parseWarningHeader, resultOf } from '../../client/result'
import type { Clock } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import type { ScriptLog } from './log'
import type { ScriptUsage } from './registry'
import { CallError } from './values'

/** The limits of kube-controller-manager's clients. */
const qps = 20
const burst = 30
const noticeInterval: Micros = seconds(10)
/** A large request takes a token for each 16 KiB, because the host keeps every revision. */
const bytesPerToken = 16_384
/** How many more objects one pod may create than it deletes. A large one counts as several. */
const createdObjectsMax = 2_000
const created = 201

/** Sends a script's writes, within limits that keep a hot loop harmless. */
export class ScriptWriter {
  readonly #clock: Clock
  readonly #client: ApiClient
  readonly #log: ScriptLog
  readonly #bucket: TokenBucket
  readonly #usage: ScriptUsage
  #nextNoticeAt: Micros = 0

  constructor(
    clock: Clock,
    client: ApiClient,
    { log, usage }: { log: ScriptLog; usage: ScriptUsage },
  ) {
    this.#clock = clock
    this.#client = client
    this.#log = log
    this.#usage = usage
    this.#bucket = new TokenBucket(clock, qps, burst)
  }

  *throttle(tokens: number): Task<void> {
    const delay = Math.max(...Array.from({ length: tokens }, () => this.#bucket.reserve()))
    if (delay === 0) return
    if (this.#clock.monotonic() >= this.#nextNoticeAt) {
      this.#nextNoticeAt = this.#clock.monotonic() + noticeInterval
      const reason = `client-side throttling at ${qps} requests a second`
      this.#log.info(
        `Waited before sending request\t${reason}. If this lasts, look for a hot loop.`,
      )
    }
    yield* wait(this.#clock.sleep(delay, 'client.throttle'))
  }

  /** Returns the response's body. `canCreate` is whether the request may add an object. */
  *send(request: ApiRequest, canCreate = false): Task<unknown> {
    // The API server checks a string like any request from outside.
    const body = JSON.stringify(request.body)
    const weight = Math.ceil(body.length / bytesPerToken)
    yield* this.throttle(weight)
    if (canCreate && this.#usage.createdObjects >= createdObjectsMax) {
      throw new CallError(
        `this pod has reached Kubarium's limit of ${createdObjectsMax} created objects, which Kubernetes doesn't have. Check what exists before you create more. A new pod starts at 0.`,
      )
    }
    const response = yield* this.#client.send({ ...request, body })
    for (const warning of parseWarningHeader(response.headers?.Warning)) {
      this.#log.info(`Warning\t${warning}`)
    }
    const result = resultOf(response)
    if (!result.ok) throw new CallError(result.error)
    if (canCreate && response.status === created) this.#usage.createdObjects += weight
    if (request.method === 'DELETE' && this.#usage.createdObjects > 0) this.#usage.createdObjects--
    return result.value
  }
}

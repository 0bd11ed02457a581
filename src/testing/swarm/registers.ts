import type { ConfigMap } from '#engine/api/generated/core-v1'
import { CONFIGMAPS } from '#engine/api/resources'
import { ApiClient } from '#engine/client/api-client'
import type { ApiError, Result } from '#engine/client/request'
import { apiServerPort } from '#engine/client/wire'
import { balancerName } from '#engine/cluster/addresses'
import { administrator } from '#engine/cluster/outside'
import { defaultSpec } from '#engine/lab/spec/spec'
import type { MachineProcess, ProcessEnv } from '#engine/sim/process'
import { type Task, wait } from '#engine/sim/task'
import { type Micros, millis, seconds } from '#engine/sim/time'
import type { InvariantReporter } from '../checkers/reporter'
import { checkHistory } from '../upstream/porcupine/check'
import {
  type RegisterOperation,
  type RegisterOutput,
  type RegisterValue,
  registers,
} from '../upstream/porcupine/register'

const workers = 4
const keys = 2
const checkTimeoutMs = 2_000
/**
 * How long a worker pauses after an operation with an unknown outcome. Each such operation doubles
 * the orderings that the linearizability checker must try.
 */
const pauseAfterUnknown: Micros = seconds(4)

/**
 * Uses ConfigMaps as registers, through every API server and the load balancer. M7 and A7 require
 * that reads, writes and updates by resourceVersion are linearizable, and A3 that no update is
 * lost.
 */
export class Registers implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #servers: readonly string[]
  readonly #reporter: InvariantReporter
  readonly history: RegisterOperation[] = []
  #running = true

  constructor(env: ProcessEnv, masters: readonly string[], reporter: InvariantReporter) {
    this.#env = env
    this.#servers = [balancerName(defaultSpec), ...masters]
    this.#reporter = reporter
  }

  start(): void {
    for (let worker = 0; worker < workers; worker++) this.#env.spawn(this.#runWorker(worker))
  }

  /** Stops starting new operations. Operations in flight still complete. */
  stopWorkers(): void {
    this.#running = false
  }

  checkAtEnd(): void {
    const { result, where = '' } = checkHistory(registers, this.history, checkTimeoutMs)
    const message = () => `registers are not linearizable: ${where}`
    this.#reporter.assert(result !== 'not linearizable', 'M7', message)
  }

  *#runWorker(worker: number): Task<void> {
    const { random, clock } = this.#env
    for (let i = 0; this.#running; i++) {
      const server = this.#servers[random.below(this.#servers.length)]
      const client = new ApiClient(this.#env, {
        server: `${server}:${apiServerPort}`,
        identity: administrator,
        userAgent: 'registers',
        timeout: seconds(10),
      })
      const key = `register-${random.below(keys)}`
      const value = `${worker}.${i}`
      const roll = random.below(10)
      if (roll < 5) yield* this.#read(client, key)
      else if (roll < 8) yield* this.#write(client, key, value)
      else yield* this.#compareAndSwap(client, key, value)
      yield* wait(clock.sleep(millis(100 + random.below(400))))
    }
  }

  *#read(client: ApiClient, key: string): Task<ConfigMap | undefined> {
    const call = this.#env.clock.monotonic()
    const found = yield* client.get(CONFIGMAPS, { namespace: 'default', name: key })
    if (!found.ok && found.error.code !== 404) return undefined
    const value = found.ok ? registerValue(found.value) : null
    const end = this.#env.clock.monotonic()
    this.history.push({
      call,
      end,
      input: { key, type: 'read' },
      output: { type: 'ok', value },
    })
    return found.ok ? found.value : undefined
  }

  *#write(client: ApiClient, key: string, value: string): Task<void> {
    const call = this.#env.clock.monotonic()
    const where = { namespace: 'default', name: key }
    const body = { data: { value } }
    let written: Result<ConfigMap> = yield* client.patch(CONFIGMAPS, where, 'merge', body)
    if (!written.ok && written.error.code === 404) {
      written = yield* client.create(CONFIGMAPS, {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: where,
        ...body,
      })
    }
    const output = outputOf(written)
    if (output.type !== 'refused') {
      yield* this.#record(call, { key, type: 'write', value }, output)
    }
  }

  *#compareAndSwap(client: ApiClient, key: string, value: string): Task<void> {
    const found = yield* this.#read(client, key)
    if (!found) return
    const call = this.#env.clock.monotonic()
    const updated = yield* client.update(CONFIGMAPS, { ...found, data: { value } })
    const output = outputOf(updated)
    if (output.type === 'refused') {
      if (!updated.ok && updated.error.code !== 409) return
      this.#reporter.sometimes('a compare-and-swap was refused (409)')
    }
    const input = { key, type: 'cas', expected: registerValue(found), value } as const
    yield* this.#record(call, input, output)
  }

  *#record(call: Micros, input: RegisterOperation['input'], output: RegisterOutput): Task<void> {
    const unknown = output.type === 'unknown'
    const end = unknown ? Number.POSITIVE_INFINITY : this.#env.clock.monotonic()
    this.history.push({ call, end, input, output })
    if (!unknown) return
    this.#reporter.sometimes('a register write had an unknown outcome')
    yield* wait(this.#env.clock.sleep(pauseAfterUnknown))
  }
}

const registerValue = ({ data }: ConfigMap): RegisterValue =>
  (data as { readonly value?: string } | undefined)?.value ?? null

function outputOf(result: Result<unknown>): RegisterOutput {
  if (result.ok) return { type: 'ok' }
  return { type: hasUnknownOutcome(result.error) ? 'unknown' : 'refused' }
}

/** Whether a failed request may still have taken effect: it got no response, or a 5xx. */
const hasUnknownOutcome = ({ code }: ApiError): boolean => code === 0 || code >= 500

// Polls one path of metrics.k8s.io, which has no watch.
import type { Status } from '#engine/api/generated/meta-v1'
import { parseQuantity, quantityMilliValue, quantityValue } from '#engine/api/machinery/quantity'
import type { NodeMetrics, PodMetrics, ResourceUsage } from '#engine/api/metrics'
import { keyOf } from '#engine/api/object'
import type { ApiResponse } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import { isUp, type LabStore } from '../engine/lab-store'
import type { Derived } from '../sources/derive'

/** CPU in millicores, and memory in bytes. */
export interface PodMetricsUsage {
  readonly cpu: number
  readonly memory: number
}

/** One measurement of a node or a pod. */
export interface Sample extends PodMetricsUsage {
  /** The end of the measured window, in milliseconds since 1970. */
  readonly timestampMs: number
  /** The usage of each container of a pod, by name. Empty for a node. */
  readonly containers: { readonly [name: string]: PodMetricsUsage }
}

export interface MetricsResult {
  /** `absent` means that no server is registered for the API, and `unavailable` that it fails. */
  readonly state: 'loading' | 'ok' | 'absent' | 'forbidden' | 'unavailable'
  /** The samples by the key of their node or pod. Empty unless `state` is `ok`. */
  readonly samples: ReadonlyMap<string, Sample>
}

const resultOf = (state: MetricsResult['state']): MetricsResult => ({ state, samples: new Map() })
export const NOT_LOADED = resultOf('loading')
const ABSENT = resultOf('absent')
const FORBIDDEN = resultOf('forbidden')
const UNAVAILABLE = resultOf('unavailable')

/** The `--metric-resolution` of metrics-server's manifest. */
const RESOLUTION_MICROS = 15_000_000
/** The virtual time between two requests while a new sample is overdue. */
const RETRY_MICROS = 5_000_000
/** The real time between two requests, which limits them at a fast clock. */
const INTERVAL_MS_MIN = 400
/** A large response extends the interval by this much for each of its samples. */
const INTERVAL_MS_PER_SAMPLE = 1

/** The client that all of a session's queries share. Times in microseconds are the cluster's. */
export interface MetricsPoller {
  readonly transport: Transport
  readonly lab: LabStore
  /** The real time after which a request without a response counts as failed. */
  readonly timeoutMs: number
  /** The least time between two requests of one query. */
  readonly periodMicrosMin: number
  /** The least time before a retry, if the Metrics API is absent or forbidden. */
  readonly refusedRetryMicros: number
  /** The time until which no query sends a request, because one found the API absent. */
  absentUntilMicros: number
}

/** The limits of a client of the simulator, where requests cost little. */
export const SIMULATOR_LIMITS = { timeoutMs: 3000, periodMicrosMin: 0, refusedRetryMicros: 0 }
export const REAL_CLUSTER_LIMITS = {
  timeoutMs: 20_000,
  periodMicrosMin: 30_000_000,
  refusedRetryMicros: 60_000_000,
}

/** Requests a path whenever a new sample is due in virtual time, and only while it has listeners. */
export class MetricsQuery implements Derived<MetricsResult> {
  version = 0
  readonly #client: MetricsPoller
  readonly #path: string
  readonly #listeners = new Set<() => void>()
  #result = NOT_LOADED
  #dueMicros = 0
  /** True during a request and the interval after it. */
  #isBusy = false
  #unsubscribe: (() => void) | undefined

  constructor(client: MetricsPoller, path: string) {
    this.#client = client
    this.#path = path
  }

  readonly get = (): MetricsResult => this.#result

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener)
    this.#unsubscribe ??= this.#client.lab.subscribe(() => void this.#poll())
    void this.#poll()
    return () => {
      this.#listeners.delete(listener)
      // React resubscribes within one task, which must not discard the samples.
      setTimeout(() => this.#stopIfUnused(), 0)
    }
  }

  #stopIfUnused(): void {
    if (this.#listeners.size > 0) return
    this.#unsubscribe?.()
    this.#unsubscribe = undefined
    this.#dueMicros = 0
    this.#publish(NOT_LOADED)
  }

  async #poll(): Promise<void> {
    const client = this.#client
    const state = client.lab.get()
    if (this.#isBusy || !this.#unsubscribe || !state) return
    if (!isUp(state) || state.time < this.#dueMicros) return
    if (state.time < client.absentUntilMicros) return this.#publish(ABSENT)
    this.#isBusy = true
    const timeout = setTimeout(() => this.#publish(UNAVAILABLE), client.timeoutMs)
    const request = { method: 'GET', path: this.#path, userAgent: 'kubarium-metrics' } as const
    const result = parseResponse(await client.transport.send(request))
    clearTimeout(timeout)
    const retryMicros = state.time + client.refusedRetryMicros
    if (result === ABSENT) client.absentUntilMicros = retryMicros
    if (this.#listeners.size > 0) {
      const earliest = result === FORBIDDEN ? retryMicros : state.time + client.periodMicrosMin
      this.#dueMicros = Math.max(earliest, nextSampleMicros(result, state.time, state.epochMs))
      this.#publish(result)
    }
    setTimeout(
      () => {
        this.#isBusy = false
        void this.#poll()
      },
      INTERVAL_MS_MIN + result.samples.size * INTERVAL_MS_PER_SAMPLE,
    )
  }

  #publish(result: MetricsResult): void {
    if (result === this.#result) return
    this.#result = result
    this.version += 1
    for (const listener of [...this.#listeners]) listener()
  }
}

/** Returns the virtual time at which metrics-server should have newer samples than these. */
function nextSampleMicros({ state, samples }: MetricsResult, now: number, epochMs: number): number {
  if (state === 'absent') return now + RESOLUTION_MICROS
  let newestMs = epochMs
  for (const { timestampMs } of samples.values()) newestMs = Math.max(newestMs, timestampMs)
  // A timestamp is rounded down to whole seconds.
  const due = (newestMs - epochMs + 1000) * 1000 + RESOLUTION_MICROS
  return due > now ? Math.min(due, now + RESOLUTION_MICROS) : now + RETRY_MICROS
}

type Measurement = NodeMetrics | PodMetrics

function parseResponse({ status, body }: ApiResponse): MetricsResult {
  // The NotFound of an object that has no sample names the object.
  if (status === 404) return (body as Status | undefined)?.details?.name ? resultOf('ok') : ABSENT
  if (status !== 200) return status === 403 ? FORBIDDEN : UNAVAILABLE
  const items = (body as { readonly items?: readonly Measurement[] }).items ?? [body as Measurement]
  return { state: 'ok', samples: new Map(items.map((item) => [keyOf(item), sampleOf(item)])) }
}

function sampleOf(item: Measurement): Sample {
  const timestampMs = Date.parse(item.timestamp)
  if ('usage' in item) return { ...usageOf(item.usage), timestampMs, containers: {} }
  const containers = (item.containers ?? []).map(
    ({ name, usage }) => [name, usageOf(usage)] as const,
  )
  const sum = (resource: keyof PodMetricsUsage) =>
    containers.reduce((total, [, usage]) => total + usage[resource], 0)
  const total = { cpu: sum('cpu'), memory: sum('memory') }
  return { ...total, timestampMs, containers: Object.fromEntries(containers) }
}

function usageOf(usage: ResourceUsage): PodMetricsUsage {
  const [cpu, memory] = [parseQuantity(usage.cpu), parseQuantity(usage.memory)]
  return {
    cpu: cpu.ok ? quantityMilliValue(cpu.quantity) : 0,
    memory: memory.ok ? quantityValue(memory.quantity) : 0,
  }
}

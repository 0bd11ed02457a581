// Fetches values from the resource, custom and external metrics APIs: upstream's
// `restMetricsClient`. A user's program may serve these APIs, so no response is trusted to be well
// formed. Each method returns upstream's error message if it fails.
import type {
  CrossVersionObjectReference,
  MetricIdentifier,
} from '../../../api/generated/autoscaling-v2'
import { parseQuantity, quantityMilliValue } from '../../../api/machinery/quantity'
import { formatRequirements, selectorRequirements } from '../../../api/machinery/selectors'
import { parseTime } from '../../../api/machinery/time'
import { PODMETRICS, type PodMetrics, type ResourceUsage } from '../../../api/metrics'
import { resourcePath } from '../../../api/object'
import type { ApiClient } from '../../../client/api-client'
import { aggregatedErrorMessage } from '../../../client/result'
import type { Task } from '../../../sim/task'
import { parseGoDuration } from '../../../std/go-duration'
import { discover, findKind, groupOf } from '../discovery'
import type { PodSample, PodSamples } from './replica-calculator'

/** An item of the custom or the external metrics API. */
interface MetricValue {
  readonly describedObject?: { readonly name?: string }
  readonly value?: unknown
}

interface ListRequest {
  readonly api: 'resource' | 'custom' | 'external'
  readonly path: string
  readonly query: { readonly [name: string]: string }
  /** The resource and the object's name, as client-go quotes them in an error. */
  readonly subject: string
}

const customGroup = 'custom.metrics.k8s.io'
const externalGroup = 'external.metrics.k8s.io'

/** Parses a quantity in thousandths. NaN if it is malformed. */
function milliValue(value: unknown): number {
  const isScalar = typeof value === 'string' || typeof value === 'number'
  const parsed = isScalar ? parseQuantity(value) : undefined
  return parsed?.ok ? quantityMilliValue(parsed.quantity) : Number.NaN
}

function selectorText({ selector }: MetricIdentifier): string {
  const requirements = selector && selectorRequirements(selector)
  return requirements ? formatRequirements(requirements) : ''
}

/** Sums a resource over a pod's containers. Undefined if any of them has no value. */
function sampleOf(item: PodMetrics, resource: string, container = ''): PodSample | undefined {
  const values = (Array.isArray(item.containers) ? item.containers : [])
    .filter((entry) => container === '' || entry?.name === container)
    .map((entry) => milliValue(entry?.usage?.[resource as keyof ResourceUsage]))
  const value = values.reduce((a, b) => a + b, 0)
  if (values.length === 0 || Number.isNaN(value)) return undefined
  const duration = parseGoDuration(String(item.window))
  const window = typeof duration === 'number' ? duration : 0
  return { value, windowStart: (parseTime(String(item.timestamp)) ?? 0) - window }
}

/** The metrics of the pods that one label selector matches in one namespace. */
export class MetricsClient {
  readonly #client: ApiClient
  readonly namespace: string
  readonly #labelSelector: string

  constructor(client: ApiClient, namespace: string, labelSelector: string) {
    this.#client = client
    this.namespace = namespace
    this.#labelSelector = labelSelector
  }

  *getResourceMetric(resource: string, container?: string): Task<PodSamples | string> {
    const items = yield* this.#list<PodMetrics>({
      api: 'resource',
      path: resourcePath(PODMETRICS, { namespace: this.namespace }),
      query: { labelSelector: this.#labelSelector },
      subject: `pods.${PODMETRICS.group}`,
    })
    if (typeof items === 'string') return items
    const samples = new Map<string, PodSample>()
    for (const item of items) {
      const sample = sampleOf(item, resource, container)
      if (sample) samples.set(item.metadata?.name, sample)
    }
    return samples
  }

  *getPodsMetric(metric: MetricIdentifier): Task<PodSamples | string> {
    const items = yield* this.#listCustom(metric, { apiVersion: 'v1', kind: 'Pod', name: '*' })
    if (typeof items === 'string') return items
    const samples = new Map<string, PodSample>()
    for (const item of items) {
      const value = milliValue(item.value)
      if (!Number.isNaN(value)) {
        samples.set(item.describedObject?.name ?? '', { value, windowStart: 0 })
      }
    }
    return samples
  }

  *getObjectMetric(
    metric: MetricIdentifier,
    object: CrossVersionObjectReference,
  ): Task<number | string> {
    const items = yield* this.#listCustom(metric, object)
    return typeof items === 'string' ? items : milliValue(items[0]?.value) || 0
  }

  /** Returns the sum of the metric's series. */
  *getExternalMetric(metric: MetricIdentifier): Task<number | string> {
    const items = yield* this.#list<MetricValue>({
      api: 'external',
      path: `/apis/${externalGroup}/v1beta1/namespaces/${this.namespace}/${metric.name}`,
      query: { labelSelector: selectorText(metric) },
      subject: `${metric.name}.${externalGroup}`,
    })
    if (typeof items === 'string') return items
    return items.reduce((sum, { value }) => sum + (milliValue(value) || 0), 0)
  }

  *#listCustom(
    metric: MetricIdentifier,
    object: CrossVersionObjectReference,
  ): Task<readonly MetricValue[] | string> {
    const failure = 'unable to fetch metrics from custom metrics API'
    const group = yield* this.#client.request<{
      readonly preferredVersion: { readonly groupVersion: string }
    }>({ method: 'GET', path: `/apis/${customGroup}` })
    if (!group.ok) return `${failure}: no custom metrics API (${customGroup}) registered`
    const discovered = yield* discover(this.#client)
    if (!discovered.ok) return `${failure}: ${discovered.error.message}`
    const ref = findKind(discovered.value, object)
    if (!ref) {
      const noMatch = `no matches for kind "${object.kind}" in group "${groupOf(object.apiVersion)}"`
      return `${failure}: unable to map kind ${object.kind} to resource: ${noMatch}`
    }
    const resource = ref.group === '' ? ref.resource : `${ref.resource}.${ref.group}`
    const target = resource === 'namespaces' ? 'metrics' : `${resource}/${object.name}`
    const { groupVersion } = group.value.preferredVersion
    return yield* this.#list<MetricValue>({
      api: 'custom',
      path: `/apis/${groupVersion}/namespaces/${this.namespace}/${target}/${metric.name}`,
      query: {
        labelSelector: object.name === '*' ? this.#labelSelector : '',
        metricLabelSelector: selectorText(metric),
      },
      subject: `${resource}.${customGroup} ${object.name}`,
    })
  }

  *#list<T>({ api, path, query, subject }: ListRequest): Task<readonly T[] | string> {
    const specified = Object.fromEntries(Object.entries(query).filter(([, value]) => value !== ''))
    const request = { method: 'GET', path, query: specified } as const
    const listed = yield* this.#client.request<{ readonly items?: unknown }>(request)
    if (!listed.ok) {
      const message = aggregatedErrorMessage(listed.error, `get ${subject}`)
      return `unable to fetch metrics from ${api} metrics API: ${message}`
    }
    const { items } = listed.value
    const objects = Array.isArray(items) ? items.filter((item) => item instanceof Object) : []
    return objects.length > 0 ? objects : `no metrics returned from ${api} metrics API`
  }
}

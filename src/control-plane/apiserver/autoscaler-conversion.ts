import { parseJson } from '../../api/machinery/json'
import type { KubeObject } from '../../api/object'
import { specsFromV1, specsToV1, statusesFromV1, statusesToV1 } from './autoscaler-metrics'
import type { Conversion } from './conversion'

type Plain = { readonly [key: string]: unknown }
type Annotations = { readonly [name: string]: string }

const prefix = 'autoscaling.alpha.kubernetes.io/'
/** The annotations that hold the v2 fields that `autoscaling/v1` lacks. */
const carriers = {
  metrics: `${prefix}metrics`,
  behavior: `${prefix}behavior`,
  currentMetrics: `${prefix}current-metrics`,
  conditions: `${prefix}conditions`,
} as const
const reserved: ReadonlySet<string> = new Set([
  ...Object.values(carriers),
  `${prefix}scale-down-tolerance`,
  `${prefix}scale-up-tolerance`,
])

const defaultUtilization = 80

type Autoscaler = KubeObject & { readonly spec?: Plain; readonly status?: Plain }

const list = (value: unknown): readonly Plain[] =>
  Array.isArray(value) ? (value as readonly Plain[]) : []

/**
 * Converts a HorizontalPodAutoscaler between `autoscaling/v1` and the stored v2, like upstream's
 * `pkg/apis/autoscaling/v1/conversion.go`. v1 has a field for one CPU target; all other metrics,
 * the behavior and the conditions round-trip through annotations.
 */
export const autoscalerConversion: Conversion = {
  storedGroup: 'autoscaling',
  fromStored(object) {
    const { spec = {}, status = {} } = object as Autoscaler
    const { metrics, behavior, ...rest } = spec
    const { currentMetrics, conditions, ...oldStatus } = status
    const others = list(metrics).filter((metric) => cpuShare(metric, 'target') === undefined)
    const carried: { [name: string]: string } = {}
    if (others.length > 0) carried[carriers.metrics] = JSON.stringify(specsToV1(others))
    if (list(currentMetrics).length > 0) {
      carried[carriers.currentMetrics] = JSON.stringify(statusesToV1(list(currentMetrics)))
    }
    if (behavior) carried[carriers.behavior] = JSON.stringify(internalBehavior(behavior as Plain))
    if (list(conditions).length > 0) carried[carriers.conditions] = JSON.stringify(conditions)
    const target = firstShare(list(metrics), 'target')
    const current = firstShare(list(currentMetrics), 'current')
    return {
      ...withAnnotations(object, carried),
      apiVersion: 'autoscaling/v1',
      spec: { ...rest, ...(target !== undefined && { targetCPUUtilizationPercentage: target }) },
      status: {
        ...oldStatus,
        ...(current !== undefined && { currentCPUUtilizationPercentage: current }),
      },
    } as KubeObject
  },
  toStored(object) {
    const { spec = {}, status = {} } = object as Autoscaler
    const { targetCPUUtilizationPercentage: target, ...rest } = spec
    const { currentCPUUtilizationPercentage: current, ...oldStatus } = status
    const carried = carriedBy(object.metadata.annotations ?? {})
    const metrics = specsFromV1(list(carried.metrics))
    const utilization = target ?? (metrics.length === 0 ? defaultUtilization : undefined)
    const currentMetrics = carried.currentMetrics
      ? statusesFromV1(list(carried.currentMetrics))
      : cpuMetric('current', current)
    const behavior = fromInternal(carried.behavior)
    return {
      ...withAnnotations(object, {}),
      apiVersion: 'autoscaling/v2',
      spec: {
        ...rest,
        metrics: [...metrics, ...cpuMetric('target', utilization)],
        ...(behavior === undefined ? undefined : { behavior }),
      },
      status: {
        ...oldStatus,
        ...(currentMetrics.length > 0 && { currentMetrics }),
        ...(carried.conditions ? { conditions: carried.conditions } : undefined),
      },
    } as KubeObject
  },
}

/** Replaces an object's round-trip annotations with `carried`, and keeps its other annotations. */
function withAnnotations<T extends KubeObject>(object: T, carried: Annotations): T {
  const before = Object.entries(object.metadata.annotations ?? {})
  const own = before.filter(([name]) => !reserved.has(name))
  const { annotations: _, ...metadata } = object.metadata
  const annotations = { ...Object.fromEntries(own), ...carried }
  if (Object.keys(annotations).length === 0) return { ...object, metadata }
  return { ...object, metadata: { ...metadata, annotations } }
}

/** Parses the round-trip annotations. An annotation that is not valid JSON is ignored. */
function carriedBy(annotations: Annotations): {
  readonly [part in keyof typeof carriers]?: unknown
} {
  const out: { [part: string]: unknown } = {}
  for (const [part, name] of Object.entries(carriers)) {
    const parsed = parseJson(annotations[name] ?? '')
    if (parsed.ok) out[part] = parsed.value
  }
  return out
}

function cpuShare(metric: Plain, key: 'target' | 'current'): unknown {
  const resource = metric.resource as Plain | undefined
  if (metric.type !== 'Resource' || resource?.name !== 'cpu') return undefined
  return (resource[key] as Plain | undefined)?.averageUtilization
}

function firstShare(metrics: readonly Plain[], key: 'target' | 'current'): unknown {
  return metrics.map((metric) => cpuShare(metric, key)).find((share) => share !== undefined)
}

function cpuMetric(key: 'target' | 'current', averageUtilization: unknown): readonly Plain[] {
  if (averageUtilization === undefined) return []
  const value =
    key === 'target' ? { type: 'Utilization', averageUtilization } : { averageUtilization }
  return [{ type: 'Resource', resource: { name: 'cpu', [key]: value } }]
}

/**
 * Formats `spec.behavior` for its annotation. Upstream serializes the internal Go struct, so field
 * names are capitalized and unset fields are `null`.
 */
function internalBehavior(behavior: Plain): Plain {
  const rules = (given: unknown): Plain | null => {
    if (!given) return null
    const { stabilizationWindowSeconds, selectPolicy, policies, tolerance } = given as Plain
    return {
      StabilizationWindowSeconds: stabilizationWindowSeconds ?? null,
      SelectPolicy: selectPolicy ?? null,
      Policies: list(policies).map(({ type, value, periodSeconds }) => ({
        Type: type,
        Value: value,
        PeriodSeconds: periodSeconds,
      })),
      Tolerance: tolerance ?? null,
    }
  }
  return { ScaleUp: rules(behavior.scaleUp), ScaleDown: rules(behavior.scaleDown) }
}

/**
 * Converts the parsed behavior annotation to v2: lowercases the first character of each field name
 * and drops `null` fields.
 */
function fromInternal(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(fromInternal)
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value).filter(([, item]) => item !== null)
  return Object.fromEntries(
    entries.map(([name, item]) => [
      name.charAt(0).toLowerCase() + name.slice(1),
      fromInternal(item),
    ]),
  )
}

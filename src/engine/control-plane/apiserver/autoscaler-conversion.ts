import type { KubeObject } from '../../api/object'
import { parseJson } from '../../std/json'
import { specsFromV1, specsToV1, statusesFromV1, statusesToV1 } from './autoscaler-metrics'
import type { Conversion } from './conversion'

type JsonObject = { readonly [key: string]: unknown }
type Annotations = { readonly [name: string]: string }

const prefix = 'autoscaling.alpha.kubernetes.io/'
/** The annotations that hold the v2 fields that `autoscaling/v1` lacks. */
const roundTripAnnotations = {
  metrics: `${prefix}metrics`,
  behavior: `${prefix}behavior`,
  currentMetrics: `${prefix}current-metrics`,
  conditions: `${prefix}conditions`,
} as const
const reservedAnnotations: ReadonlySet<string> = new Set([
  ...Object.values(roundTripAnnotations),
  `${prefix}scale-down-tolerance`,
  `${prefix}scale-up-tolerance`,
])

const defaultUtilization = 80

type Autoscaler = KubeObject & { readonly spec?: JsonObject; readonly status?: JsonObject }

const asList = (value: unknown): readonly JsonObject[] =>
  Array.isArray(value) ? (value as readonly JsonObject[]) : []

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
    const { currentMetrics, conditions, ...otherStatus } = status
    const others = asList(metrics).filter(
      (metric) => cpuUtilization(metric, 'target') === undefined,
    )
    const carried: { [name: string]: string } = {}
    if (others.length > 0) carried[roundTripAnnotations.metrics] = JSON.stringify(specsToV1(others))
    if (asList(currentMetrics).length > 0) {
      carried[roundTripAnnotations.currentMetrics] = JSON.stringify(
        statusesToV1(asList(currentMetrics)),
      )
    }
    if (behavior)
      carried[roundTripAnnotations.behavior] = JSON.stringify(
        toInternalBehavior(behavior as JsonObject),
      )
    if (asList(conditions).length > 0)
      carried[roundTripAnnotations.conditions] = JSON.stringify(conditions)
    const target = firstCpuUtilization(asList(metrics), 'target')
    const current = firstCpuUtilization(asList(currentMetrics), 'current')
    return {
      ...withAnnotations(object, carried),
      apiVersion: 'autoscaling/v1',
      spec: { ...rest, ...(target !== undefined && { targetCPUUtilizationPercentage: target }) },
      status: {
        ...otherStatus,
        ...(current !== undefined && { currentCPUUtilizationPercentage: current }),
      },
    } as KubeObject
  },
  toStored(object) {
    const { spec = {}, status = {} } = object as Autoscaler
    const { targetCPUUtilizationPercentage: target, ...rest } = spec
    const { currentCPUUtilizationPercentage: current, ...otherStatus } = status
    const carried = parseRoundTripAnnotations(object.metadata.annotations ?? {})
    const metrics = specsFromV1(asList(carried.metrics))
    const utilization = target ?? (metrics.length === 0 ? defaultUtilization : undefined)
    const currentMetrics = carried.currentMetrics
      ? statusesFromV1(asList(carried.currentMetrics))
      : cpuMetric('current', current)
    const behavior = fromInternalBehavior(carried.behavior)
    return {
      ...withAnnotations(object, {}),
      apiVersion: 'autoscaling/v2',
      spec: {
        ...rest,
        metrics: [...metrics, ...cpuMetric('target', utilization)],
        ...(behavior === undefined ? undefined : { behavior }),
      },
      status: {
        ...otherStatus,
        ...(currentMetrics.length > 0 && { currentMetrics }),
        ...(carried.conditions ? { conditions: carried.conditions } : undefined),
      },
    } as KubeObject
  },
}

/**
 * Replaces the annotations that preserve HorizontalPodAutoscaler v2 fields in v1 with `carried`,
 * and keeps all other annotations.
 */
function withAnnotations<T extends KubeObject>(object: T, carried: Annotations): T {
  const before = Object.entries(object.metadata.annotations ?? {})
  const userAnnotations = before.filter(([name]) => !reservedAnnotations.has(name))
  const { annotations: _, ...metadata } = object.metadata
  const annotations = { ...Object.fromEntries(userAnnotations), ...carried }
  if (Object.keys(annotations).length === 0) return { ...object, metadata }
  return { ...object, metadata: { ...metadata, annotations } }
}

/** Parses the round-trip annotations. An annotation that is not valid JSON is ignored. */
function parseRoundTripAnnotations(annotations: Annotations): {
  readonly [part in keyof typeof roundTripAnnotations]?: unknown
} {
  const out: { [part: string]: unknown } = {}
  for (const [part, name] of Object.entries(roundTripAnnotations)) {
    const parsed = parseJson(annotations[name] ?? '')
    if (parsed.ok) out[part] = parsed.value
  }
  return out
}

function cpuUtilization(metric: JsonObject, key: 'target' | 'current'): unknown {
  const resource = metric.resource as JsonObject | undefined
  if (metric.type !== 'Resource' || resource?.name !== 'cpu') return undefined
  return (resource[key] as JsonObject | undefined)?.averageUtilization
}

function firstCpuUtilization(metrics: readonly JsonObject[], key: 'target' | 'current'): unknown {
  return metrics
    .map((metric) => cpuUtilization(metric, key))
    .find((utilization) => utilization !== undefined)
}

function cpuMetric(key: 'target' | 'current', averageUtilization: unknown): readonly JsonObject[] {
  if (averageUtilization === undefined) return []
  const value =
    key === 'target' ? { type: 'Utilization', averageUtilization } : { averageUtilization }
  return [{ type: 'Resource', resource: { name: 'cpu', [key]: value } }]
}

/**
 * Formats `spec.behavior` for its annotation. Upstream serializes the internal Go struct, so field
 * names are capitalized and unset fields are `null`.
 */
function toInternalBehavior(behavior: JsonObject): JsonObject {
  const rules = (input: unknown): JsonObject | null => {
    if (!input) return null
    const { stabilizationWindowSeconds, selectPolicy, policies, tolerance } = input as JsonObject
    return {
      StabilizationWindowSeconds: stabilizationWindowSeconds ?? null,
      SelectPolicy: selectPolicy ?? null,
      Policies: asList(policies).map(({ type, value, periodSeconds }) => ({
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
function fromInternalBehavior(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(fromInternalBehavior)
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value).filter(([, item]) => item !== null)
  return Object.fromEntries(
    entries.map(([name, item]) => [
      name.charAt(0).toLowerCase() + name.slice(1),
      fromInternalBehavior(item),
    ]),
  )
}

// Explains an autoscaler's writes to the scale subresource, and its waits, for Explain.
import {
  type AutoscalerDecision,
  type AutoscalerLimit,
  isAboveTarget,
  type MetricReading,
} from '../../../api/autoscaler-report'
import type { Scale } from '../../../api/generated/autoscaling-v1'
import type { HorizontalPodAutoscaler } from '../../../api/generated/autoscaling-v2'
import type { Pod } from '../../../api/generated/core-v1'
import {
  type HoldDetail,
  raisedByStabilization,
  specCause,
  stepObject,
  trafficChange,
} from '../../../client/causes'
import {
  causeOf,
  changeCause,
  explain,
  formatPods,
  formatSeconds,
  laterCause,
  recordTimeout,
} from '../../../client/decisions'
import {
  type CauseRecord,
  type DecisionTable,
  type EventCause,
  mergeCauses,
} from '../../../sim/causes'
import type { ProcessEnv } from '../../../sim/process'
import { type Micros, minutes } from '../../../sim/time'
import { formatMilliValue } from './evaluate-metric'

interface Sync {
  readonly hpa: HorizontalPodAutoscaler
  readonly scale: Scale
  /** The target's pods. Empty if the bounds decided. */
  readonly pods: readonly Pod[]
  readonly decision: AutoscalerDecision
}

export interface Rescale extends Sync {
  /** The stabilization window that delayed this resize. Undefined if none did. */
  readonly waited: Micros | undefined
}

const mebibyte = 2 ** 20

function formatValue({ name, unit }: MetricReading, value: number): string {
  if (unit === 'percent') return `${value}%`
  if (name === 'memory') return `${Math.round(value / 1000 / mebibyte)}Mi`
  return formatMilliValue(value)
}

function metricName({ name, container }: MetricReading): string {
  const label = { cpu: 'CPU use', memory: 'memory use' }[name] ?? name
  return container ? `${label} of the container ${container}` : label
}

function describeReading(reading: MetricReading, replicas: number): string {
  const { unit, current = 0, target, unmeasuredPods } = reading
  const value = `${formatValue(reading, current)}${unit === 'percent' ? ' of requests' : ''}`
  const pods = formatPods(replicas)
  const some = unmeasuredPods ? `${pods}, ${unmeasuredPods} without usable metrics` : pods
  const measured = `measured ${metricName(reading)} at ${value} with ${some}`
  return `${measured}, for a target of ${formatValue(reading, target)}`
}

function tableOf(readings: readonly MetricReading[]): DecisionTable {
  const rows = readings.map((reading) => [
    metricName(reading),
    reading.current === undefined ? 'unknown' : formatValue(reading, reading.current),
    formatValue(reading, reading.target),
    reading.replicas ?? 'unknown',
  ])
  return { title: 'Metrics', columns: ['Metric', 'Measured', 'Target', 'Pods needed'], rows }
}

/** A change of the traffic can show in the metrics this much later. */
const metricsDelay: Micros = minutes(1)

/**
 * Returns the change of the user's traffic that explains the recommendation, followed by the
 * autoscaler's spec. Without such a change, the spec is the only cause.
 */
function loadCause(record: CauseRecord, { hpa, scale, pods, decision }: Sync): EventCause {
  const spec = specCause(record, hpa)
  const change = trafficChange(record, pods)
  const { currentReplicas, desiredReplicas, recommendation = currentReplicas } = decision
  if (!change) return spec
  const isScaleUp = (old: Scale) => (old.spec?.replicas ?? 0) < currentReplicas
  const scaledUpAt = () => record.step(changeCause(record, scale, isScaleUp).steps[0] ?? 0)?.time
  // Traffic that changed before the last scale-up can't explain why the load fell after it.
  const explains =
    desiredReplicas > currentReplicas || recommendation >= currentReplicas
      ? change.verb === 'startTraffic'
      : change.time >= (scaledUpAt() ?? 0) - metricsDelay
  return explains ? mergeCauses(causeOf(change), spec) : spec
}

function withFigures({ steps }: EventCause, decision: AutoscalerDecision): EventCause | undefined {
  const { currentReplicas, desiredReplicas, recommendation, metrics, limit } = decision
  const decisive = metrics.find(
    ({ replicas }) => replicas !== undefined && replicas === recommendation,
  )
  if (!decisive) return undefined
  const isResize = desiredReplicas !== currentReplicas
  const isRaised = limit === 'ScaleDownStabilized' && isResize && !isAboveTarget(decisive)
  const window = isRaised ? ', but had a higher recommendation in its stabilization window' : ''
  const saw = describeReading(decisive, currentReplicas) + window
  const code = isRaised ? raisedByStabilization : undefined
  return { steps, decision: { saw, code, table: tableOf(metrics) } }
}

const holdReasons: { readonly [limit in AutoscalerLimit]: string } = {
  ScaleDownStabilized: ' to wait out its stabilization window',
  ScaleUpStabilized: ' to wait out its stabilization window',
  ScaleDownLimit: ' because of its scale-down policy',
  ScaleUpLimit: ' because of its scale-up policy',
  TooFewReplicas: '',
  TooManyReplicas: ', its maximum',
}

/**
 * Records a sync that leaves the target's size as it is, unless the previous sync did so for the
 * same reason.
 */
export function recordHold(
  { causes, self }: ProcessEnv,
  sync: Sync,
  previous: AutoscalerDecision | undefined,
): void {
  const { hpa, decision } = sync
  const { currentReplicas, recommendation, limit } = decision
  const reasonOf = (one: AutoscalerLimit | undefined) => (one ? holdReasons[one] : '')
  const wasHeld =
    previous?.recommendation !== undefined && previous.desiredReplicas === previous.currentReplicas
  if (recommendation === undefined || (wasHeld && reasonOf(previous.limit) === reasonOf(limit)))
    return
  const text = `kept ${hpa.spec.scaleTargetRef.name} at ${formatPods(currentReplicas)}${reasonOf(limit)}`
  const object = stepObject('HorizontalPodAutoscaler', hpa)
  const detail: HoldDetail = { limit }
  const because = loadCause(causes, sync)
  const action = {
    actor: 'horizontal-pod-autoscaler',
    machine: self.machine,
    verb: 'hold',
    object,
    text,
    detail,
  }
  causes.within(withFigures(because, decision) ?? because, () => causes.add(action))
}

export function rescaleCause(env: ProcessEnv, rescale: Rescale): EventCause {
  const { hpa, scale, decision, waited } = rescale
  const { causes } = env
  const { currentReplicas, desiredReplicas, recommendation } = decision
  const isScaleUp = desiredReplicas > currentReplicas
  let because = loadCause(causes, rescale)
  if (recommendation === undefined) {
    const isResize = (old: Scale) => old.spec?.replicas !== currentReplicas
    const bound = isScaleUp ? 'fewer than minReplicas' : 'more than maxReplicas'
    const saw = `saw that ${scale.metadata.name} was set to ${formatPods(currentReplicas)}, ${bound}`
    return explain(saw, laterCause(because, changeCause(causes, scale, isResize)))
  }
  if (waited !== undefined) {
    const need = `${isScaleUp ? 'more' : 'fewer'} pods were needed`
    const text = `saw that ${need} throughout the stabilization window of ${formatSeconds(waited)}`
    const object = stepObject('HorizontalPodAutoscaler', hpa)
    because = recordTimeout(env, { actor: 'horizontal-pod-autoscaler', object, text }, because)
  }
  return withFigures(because, decision) ?? because
}

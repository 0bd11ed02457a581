// Turns a recommendation into a number of replicas, by the stabilization windows, the rate limits
// and the bounds (CM12): upstream's `normalizeDesiredReplicas` and its variant `WithBehaviors`.
import type { AutoscalerLimit, AutoscalerReport } from '../../../api/autoscaler-report'
import type {
  HorizontalPodAutoscalerSpec,
  HPAScalingRules,
} from '../../../api/generated/autoscaling-v2'
import { type Micros, seconds } from '../../../sim/time'

export interface TimedCount {
  readonly at: Micros
  readonly replicas: number
}

export interface NormalizationInput {
  readonly spec: HorizontalPodAutoscalerSpec
  readonly current: number
  readonly recommendation: number
  readonly now: Micros
  /** The earlier recommendations, before stabilization. */
  readonly recommendations: readonly TimedCount[]
  /** The earlier resizes: the number of replicas added, which is negative for a scale-down. */
  readonly resizes: readonly TimedCount[]
  /** The scale-down window of an autoscaler that specifies none. */
  readonly defaultWindow: Micros
}

export interface Normalized {
  readonly replicas: number
  /** Undefined if no earlier recommendation had an effect. */
  readonly stabilizedBy: AutoscalerLimit | undefined
  /** Undefined if the stabilized recommendation is within the bounds and the rate limits. */
  readonly limitedBy: AutoscalerLimit | undefined
}

type Direction = 'scaleUp' | 'scaleDown'

/** The longest stabilization window that validation accepts. Policy periods are shorter. */
const windowMax = seconds(3600)

export function stabilizationWindow(
  { spec, defaultWindow }: Pick<NormalizationInput, 'spec' | 'defaultWindow'>,
  direction: Direction,
): Micros {
  const specified = spec.behavior?.[direction]?.stabilizationWindowSeconds
  if (specified !== undefined) return seconds(specified)
  return direction === 'scaleDown' ? defaultWindow : 0
}

const since = (counts: readonly TimedCount[], cutoff: Micros): number[] =>
  counts.filter(({ at }) => at > cutoff).map(({ replicas }) => replicas)

/** Appends an entry to a history, and drops the entries that no window or period can include. */
export function withEntry(counts: readonly TimedCount[], entry: TimedCount): readonly TimedCount[] {
  return [...counts.filter(({ at }) => at > entry.at - windowMax), entry]
}

function stabilize(input: NormalizationInput): number {
  const { spec, current, recommendation, recommendations, now } = input
  const inWindow = (direction: Direction) =>
    since(recommendations, now - stabilizationWindow(input, direction))
  const highest = Math.max(recommendation, ...inWindow('scaleDown'))
  if (!spec.behavior) return highest
  const lowest = Math.min(recommendation, ...inWindow('scaleUp'))
  return Math.min(Math.max(current, lowest), highest)
}

/** Returns the furthest number of replicas that the policies of a direction allow now. */
function policyLimit(
  { current, resizes, now }: NormalizationInput,
  { policies = [], selectPolicy }: HPAScalingRules,
  sign: 1 | -1,
): number {
  if (selectPolicy === 'Disabled' || policies.length === 0) return current
  const changes = policies.map(({ type, value, periodSeconds }) => {
    const added = since(resizes, now - seconds(periodSeconds)).reduce((a, b) => a + b, 0)
    const atStart = current - added
    const round = sign > 0 ? Math.ceil : Math.trunc
    const limit =
      type === 'Pods' ? atStart + sign * value : round(atStart * (1 + (sign * value) / 100))
    return sign * (limit - current)
  })
  const change = selectPolicy === 'Min' ? Math.min(...changes) : Math.max(...changes)
  return current + sign * Math.max(change, 0)
}

export function normalize(input: NormalizationInput): Normalized {
  const { spec, current, recommendation } = input
  const { behavior, minReplicas = 1, maxReplicas } = spec
  const stabilized = stabilize(input)
  const isScaleUp = behavior !== undefined && recommendation >= current
  const reason = isScaleUp ? 'ScaleUpStabilized' : 'ScaleDownStabilized'
  const stabilizedBy = stabilized === recommendation ? undefined : reason
  // Without `behavior`, one sync may double the replicas or raise them to four, and remove any number.
  const upLimit = behavior
    ? policyLimit(input, behavior.scaleUp ?? {}, 1)
    : Math.max(2 * current, 4)
  const downLimit = behavior ? policyLimit(input, behavior.scaleDown ?? {}, -1) : 0
  const highest = Math.min(upLimit, maxReplicas)
  const lowest = Math.max(downLimit, minReplicas)
  if (stabilized > highest) {
    const limitedBy = highest < maxReplicas ? 'ScaleUpLimit' : 'TooManyReplicas'
    return { replicas: highest, stabilizedBy, limitedBy }
  }
  if (stabilized < lowest) {
    const limitedBy = lowest > minReplicas ? 'ScaleDownLimit' : 'TooFewReplicas'
    return { replicas: lowest, stabilizedBy, limitedBy }
  }
  return { replicas: stabilized, stabilizedBy, limitedBy: undefined }
}

/**
 * Returns the limit that keeps the result from being the recommendation. The conditions can name a
 * second one: a stabilized 12 is also cut to a maximum of 10, even if 2 are recommended.
 */
export function decisiveLimit(
  { replicas, stabilizedBy, limitedBy }: Normalized,
  recommendation: number,
  { minReplicas = 1 }: HorizontalPodAutoscalerSpec,
): AutoscalerLimit | undefined {
  if (replicas === recommendation) return undefined
  if (replicas < recommendation) return limitedBy ?? stabilizedBy
  if (replicas === minReplicas) return 'TooFewReplicas'
  return limitedBy === 'ScaleDownLimit' ? limitedBy : (stabilizedBy ?? limitedBy)
}

/**
 * Returns the first resize that the syncs from `input.now` on would make if the recommendation
 * stayed the same. Undefined if they would make none.
 */
export function forecastResize(
  input: NormalizationInput,
  period: Micros,
): AutoscalerReport['forecast'] {
  for (let at = input.now; at <= input.now + windowMax; at += period) {
    const { replicas, stabilizedBy, limitedBy } = normalize({ ...input, now: at })
    if (replicas !== input.current) return { at, replicas }
    if (!stabilizedBy && !limitedBy?.endsWith('Limit')) return undefined
  }
  return undefined
}

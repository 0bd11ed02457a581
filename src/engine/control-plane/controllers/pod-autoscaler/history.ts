import {
  type AutoscalerDecision,
  type AutoscalerReport,
  isAboveTarget,
} from '../../../api/autoscaler-report'
import type { HorizontalPodAutoscalerSpec } from '../../../api/generated/autoscaling-v2'
import type { Micros } from '../../../sim/time'
import type { ControllerSettings } from '../settings'
import {
  forecastResize,
  type Normalized,
  normalize,
  stabilizationWindow,
  type TimedCount,
  withEntry,
} from './normalize'

/** The number of syncs in a report: half an hour at the default period. */
const decisionsMax = 120

/**
 * What the controller remembers of one autoscaler's earlier syncs. It is in memory only, so a new
 * leader starts a full stabilization window.
 */
export class ScaleHistory {
  readonly #defaultWindow: Micros
  readonly #period: Micros
  #recommendations: readonly TimedCount[]
  #resizes: readonly TimedCount[] = []
  #decisions: readonly AutoscalerDecision[] = []
  nextSyncAt: Micros

  /** `initial` is the target's size at the first sync, which counts as a recommendation. */
  constructor(settings: ControllerSettings, initial: TimedCount) {
    this.#defaultWindow = settings.autoscalerDownscaleStabilization
    this.#period = settings.autoscalerSyncPeriod
    this.#recommendations = [initial]
    this.nextSyncAt = initial.at + this.#period
  }

  /** Undefined before the first sync has ended. */
  get latest(): AutoscalerDecision | undefined {
    return this.#decisions.at(-1)
  }

  /** Normalizes a recommendation, and remembers it for later syncs. */
  normalize(spec: HorizontalPodAutoscalerSpec, current: number, latest: TimedCount): Normalized {
    const normalized = normalize(this.#input(spec, current, latest))
    this.#recommendations = withEntry(this.#recommendations, latest)
    return normalized
  }

  record(decision: AutoscalerDecision): void {
    const { at, currentReplicas, desiredReplicas } = decision
    const replicas = desiredReplicas - currentReplicas
    if (replicas !== 0) this.#resizes = withEntry(this.#resizes, { at, replicas })
    this.nextSyncAt = at + this.#period
    this.#decisions = [...this.#decisions.slice(1 - decisionsMax), decision]
  }

  /** Returns the window that held this resize back in the previous sync. Undefined if none did. */
  windowBefore(spec: HorizontalPodAutoscalerSpec, isScaleUp: boolean): Micros | undefined {
    const reason = isScaleUp ? 'ScaleUpStabilized' : 'ScaleDownStabilized'
    if (this.latest?.limit !== reason) return undefined
    const direction = isScaleUp ? 'scaleUp' : 'scaleDown'
    return stabilizationWindow({ spec, defaultWindow: this.#defaultWindow }, direction)
  }

  report(spec: HorizontalPodAutoscalerSpec): AutoscalerReport {
    const { nextSyncAt } = this
    const report = { decisions: this.#decisions, nextSyncAt }
    const last = this.latest
    if (last?.recommendation === undefined) return report
    const next = { at: nextSyncAt, replicas: last.recommendation }
    const input = this.#input(spec, last.desiredReplicas, next)
    const forecast = forecastResize(input, this.#period)
    // Above the target, a low recommendation only means that some pods have no metrics yet.
    const isDown = forecast !== undefined && forecast.replicas < last.desiredReplicas
    return isDown && last.metrics.some(isAboveTarget) ? report : { ...report, forecast }
  }

  #input(spec: HorizontalPodAutoscalerSpec, current: number, { at, replicas }: TimedCount) {
    return {
      spec,
      current,
      recommendation: replicas,
      now: at,
      recommendations: this.#recommendations,
      resizes: this.#resizes,
      defaultWindow: this.#defaultWindow,
    }
  }
}

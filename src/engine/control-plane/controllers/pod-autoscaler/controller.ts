import type { AutoscalerDecision, AutoscalerReport } from '../../../api/autoscaler-report'
import type { Scale } from '../../../api/generated/autoscaling-v1'
import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerStatus,
  HPAScalingRules,
} from '../../../api/generated/autoscaling-v2'
import type { Pod } from '../../../api/generated/core-v1'
import { mustQuantity, quantityMilliValue } from '../../../api/machinery/quantity'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { keyOf } from '../../../api/object'
import { HORIZONTALPODAUTOSCALERS, PODS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { specCause } from '../../../client/causes'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import { isNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import type { ControllerContext } from '../context'
import {
  ableToScale,
  normalizationConditions,
  type ScaleCondition,
  scalingActive,
  withConditions,
} from './conditions'
import { evaluateMetric, type MetricResult } from './evaluate-metric'
import { ScaleHistory } from './history'
import { MetricsClient } from './metrics-client'
import { decisiveLimit } from './normalize'
import { failureReason, type Recommendation, recommend, resizeToBounds } from './recommendation'
import type { AutoscaledWorkload } from './replica-calculator'
import { recordHold, rescaleCause } from './rescale-cause'
import { getScale, type ScaleTarget, updateScale } from './scale-client'
import { SelectedPods } from './selected-pods'

const workers = 5

/** What a sync has decided before it resizes the target. */
interface Plan {
  readonly decision: AutoscalerDecision
  readonly conditions: readonly ScaleCondition[]
  readonly status: Partial<HorizontalPodAutoscalerStatus>
  /** The reason in the SuccessfulRescale event. */
  readonly reason: string
  readonly pods: readonly Pod[]
}

type StatusUpdate = Pick<Plan, 'conditions' | 'status'>

/**
 * Resizes each HorizontalPodAutoscaler's target to what its metrics call for, once per sync period.
 * Upstream's `reconcileAutoscaler`.
 */
export function setUpPodAutoscaler(context: ControllerContext): () => void {
  const autoscaler = new PodAutoscaler(context)
  context.inspectors.autoscaler = (key) => autoscaler.report(key)
  context.inspectors.autoscalerKeys = () => autoscaler.keys()
  return () => autoscaler.run()
}

class PodAutoscaler {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #autoscalers: Reflector<HorizontalPodAutoscaler>
  readonly #selectedPods: SelectedPods
  readonly #histories = new Map<string, ScaleHistory>()
  readonly #queue: WorkQueue

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('horizontal-pod-autoscaler')
    this.#recorder = context.recorder(this.#client, 'horizontal-pod-autoscaler')
    this.#queue = new WorkQueue(context.env)
    this.#autoscalers = context.informer(HORIZONTALPODAUTOSCALERS).store
    this.#selectedPods = new SelectedPods(context.informer(PODS).store)
    const add = (hpa: HorizontalPodAutoscaler) =>
      this.#queue.addAfter(keyOf(hpa), context.settings.autoscalerSyncPeriod)
    this.#autoscalers.addHandler({
      onAdd: add,
      onUpdate: add,
      onDelete: (hpa) => this.#forget(hpa),
    })
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, workers, (key) => this.#sync(key))
  }

  /** Undefined until a sync has read the scale of the autoscaler's target. */
  report(key: string): AutoscalerReport | undefined {
    const hpa = this.#autoscalers.get(key)
    return hpa && this.#histories.get(key)?.report(hpa.spec)
  }

  keys(): Iterable<string> {
    return this.#histories.keys()
  }

  #forget(hpa: HorizontalPodAutoscaler): void {
    this.#histories.delete(keyOf(hpa))
    this.#selectedPods.forget(hpa)
  }

  *#sync(key: string): Task<SyncResult> {
    const hpa = this.#autoscalers.get(key)
    if (!hpa) return synced
    const { env, settings } = this.#context
    env.causes.current = specCause(env.causes, hpa)
    yield* this.#updateStatus(hpa, yield* this.#reconcile(hpa))
    // The autoscaler may have been deleted during the sync, which then left state behind.
    if (!this.#autoscalers.get(key)) this.#forget(hpa)
    const history = this.#histories.get(key)
    if (history) history.nextSyncAt = env.clock.monotonic() + settings.autoscalerSyncPeriod
    return { ok: true, requeueAfter: settings.autoscalerSyncPeriod }
  }

  *#reconcile(hpa: HorizontalPodAutoscaler): Task<StatusUpdate> {
    const target = yield* getScale(this.#client, hpa)
    if (typeof target === 'string') {
      this.#recorder.event(hpa, 'Warning', 'FailedGetScale', target)
      const message = `the HPA controller was unable to get the target's current scale: ${target}`
      return { conditions: [ableToScale(false, 'FailedGetScale', message)], status: {} }
    }
    const history = this.#historyOf(hpa, target.scale)
    const plan = yield* this.#plan(hpa, target.scale, history)
    const message = "the HPA controller was able to get the target's current scale"
    const conditions = [ableToScale(true, 'SucceededGetScale', message), ...plan.conditions]
    const { currentReplicas, desiredReplicas } = plan.decision
    const status = { currentReplicas, currentMetrics: undefined, ...plan.status }
    if (desiredReplicas === currentReplicas) {
      const previous = history.latest
      history.record(plan.decision)
      recordHold(this.#context.env, { hpa, scale: target.scale, ...plan }, previous)
      return { conditions, status }
    }
    const resized = yield* this.#resize(hpa, target, plan)
    return {
      conditions: [...conditions, ...resized.conditions],
      status: { ...status, ...resized.status },
    }
  }

  #historyOf(hpa: HorizontalPodAutoscaler, { spec }: Scale): ScaleHistory {
    const { env, settings } = this.#context
    const initial = { at: env.clock.monotonic(), replicas: spec?.replicas ?? 0 }
    const history = this.#histories.get(keyOf(hpa)) ?? new ScaleHistory(settings, initial)
    this.#histories.set(keyOf(hpa), history)
    return history
  }

  *#plan(hpa: HorizontalPodAutoscaler, scale: Scale, history: ScaleHistory): Task<Plan> {
    const current = scale.spec?.replicas ?? 0
    const at = this.#context.env.clock.monotonic()
    const decision = { at, currentReplicas: current, desiredReplicas: current, metrics: [] }
    const unchanged: Plan = { decision, conditions: [], status: {}, reason: '', pods: [] }
    if (current === 0) {
      const message = 'scaling is disabled since the replica count of the target is zero'
      const conditions = [scalingActive(false, 'ScalingDisabled', message)]
      return { ...unchanged, conditions, status: { desiredReplicas: 0 } }
    }
    const bounded = resizeToBounds(hpa.spec, current)
    if (bounded) {
      const { replicas: desiredReplicas, reason } = bounded
      return { ...unchanged, decision: { ...decision, desiredReplicas }, reason }
    }
    const pods = this.#selectedPods.select(hpa, scale.status?.selector)
    if ('error' in pods) {
      this.#recorder.event(hpa, 'Warning', pods.reason, pods.error)
      this.#recorder.event(hpa, 'Warning', 'FailedComputeMetricsReplicas', pods.error)
      return { ...unchanged, conditions: [pods.condition] }
    }
    const recommended = yield* this.#recommend(hpa, scale, pods)
    const { condition, statuses: currentMetrics, readings: metrics } = recommended
    if ('error' in recommended) {
      this.#recorder.event(hpa, 'Warning', 'FailedComputeMetricsReplicas', recommended.error)
      const status = { currentMetrics }
      return { ...unchanged, decision: { ...decision, metrics }, conditions: [condition], status }
    }
    const { replicas: recommendation, reason } = recommended
    const normalized = history.normalize(hpa.spec, current, { at, replicas: recommendation })
    const { replicas: desiredReplicas, stabilizedBy, limitedBy } = normalized
    const limit = decisiveLimit(normalized, recommendation, hpa.spec)
    return {
      decision: { ...decision, desiredReplicas, metrics, recommendation, limit },
      conditions: [condition, ...normalizationConditions(stabilizedBy, limitedBy)],
      status: { currentMetrics, ...(desiredReplicas === current && { desiredReplicas }) },
      reason,
      pods,
    }
  }

  *#recommend(
    hpa: HorizontalPodAutoscaler,
    scale: Scale,
    pods: readonly Pod[],
  ): Task<Recommendation> {
    const { namespace = '' } = hpa.metadata
    const workload = this.#workload(hpa, scale, pods)
    const metrics = new MetricsClient(this.#client, namespace, scale.status?.selector ?? '')
    const results: MetricResult[] = []
    for (const spec of hpa.spec.metrics ?? []) {
      const result = yield* evaluateMetric({ workload, metrics }, spec)
      if ('error' in result) {
        this.#recorder.event(hpa, 'Warning', failureReason(result), result.error)
      }
      results.push(result)
    }
    return recommend(results, workload.specReplicas)
  }

  #workload(
    { spec }: HorizontalPodAutoscaler,
    scale: Scale,
    pods: readonly Pod[],
  ): AutoscaledWorkload {
    const { settings } = this.#context
    const toleranceOf = ({ tolerance }: HPAScalingRules = {}) =>
      tolerance === undefined
        ? settings.autoscalerTolerance
        : quantityMilliValue(mustQuantity(tolerance)) / 1000
    const { scaleDown, scaleUp } = spec.behavior ?? {}
    return {
      pods,
      specReplicas: scale.spec?.replicas ?? 0,
      statusReplicas: scale.status?.replicas ?? 0,
      tolerances: { scaleDown: toleranceOf(scaleDown), scaleUp: toleranceOf(scaleUp) },
      now: this.#context.wall(),
      cpuInitializationPeriod: settings.autoscalerCpuInitializationPeriod,
      initialReadinessDelay: settings.autoscalerInitialReadinessDelay,
    }
  }

  *#resize(hpa: HorizontalPodAutoscaler, target: ScaleTarget, plan: Plan): Task<StatusUpdate> {
    const { env } = this.#context
    const { decision, pods } = plan
    const { currentReplicas, desiredReplicas } = decision
    const history = this.#historyOf(hpa, target.scale)
    const waited = history.windowBefore(hpa.spec, desiredReplicas > currentReplicas)
    const cause = rescaleCause(env, { hpa, scale: target.scale, pods, decision, waited })
    env.causes.current = cause
    const error = yield* updateScale(this.#client, target, desiredReplicas)
    const summary = `New size: ${desiredReplicas}; reason: ${plan.reason}`
    if (error !== undefined) {
      history.record({ ...decision, desiredReplicas: currentReplicas })
      this.#recorder.event(hpa, 'Warning', 'FailedRescale', `${summary}; error: ${error}`)
      const message = `the HPA controller was unable to update the target scale: ${error}`
      return { conditions: [ableToScale(false, 'FailedUpdateScale', message)], status: {} }
    }
    history.record(decision)
    this.#recorder.event(hpa, 'Normal', 'SuccessfulRescale', summary)
    const message = `the HPA controller was able to update the target scale to ${desiredReplicas}`
    const status = { desiredReplicas, lastScaleTime: this.#context.now() }
    return { conditions: [ableToScale(true, 'SucceededRescale', message)], status }
  }

  *#updateStatus(hpa: HorizontalPodAutoscaler, update: StatusUpdate): Task<void> {
    const conditions = withConditions(hpa.status.conditions, update.conditions, this.#context.now())
    const { currentMetrics, ...rest } = { ...hpa.status, ...update.status, conditions }
    const status = currentMetrics ? { ...rest, currentMetrics } : rest
    if (semanticEqual(hpa.status, status)) return
    const written = yield* this.#client.updateStatus(HORIZONTALPODAUTOSCALERS, { ...hpa, status })
    if (written.ok || isNotFound(written.error)) return
    this.#recorder.event(hpa, 'Warning', 'FailedUpdateStatus', written.error.message)
  }
}

import type { Scale } from '../../../api/generated/autoscaling-v1'
import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerStatus,
} from '../../../api/generated/autoscaling-v2'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { keyOf, type ResourceRef, resourcePath } from '../../../api/object'
import {
  DEPLOYMENTS,
  HORIZONTALPODAUTOSCALERS,
  REPLICASETS,
  REPLICATIONCONTROLLERS,
  STATEFULSETS,
} from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { specCause } from '../../../client/causes'
import { changeCause, explain, formatPods, laterCause, withCause } from '../../../client/decisions'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Reflector } from '../../../client/reflector'
import { isNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { Controller, ControllerContext } from '../context'
import { discover, findKind, groupOf } from '../discovery'
import { metricFailure, planSize, withScalingCondition } from './plan'

const workers = 5
/** The interval between syncs of each autoscaler (--horizontal-pod-autoscaler-sync-period). */
const period = seconds(15)
/** The targets that need no discovery. */
const workloads = [DEPLOYMENTS, REPLICASETS, STATEFULSETS, REPLICATIONCONTROLLERS]
const requeue: SyncResult = { ok: true, requeueAfter: period }

/**
 * Keeps each HorizontalPodAutoscaler's target between its minimum and maximum replicas. Upstream's
 * `reconcileAutoscaler`. It queries the resource metrics API, but nothing serves that API, so it
 * reports the errors of a real cluster without metrics-server and never scales on metrics.
 */
export const podAutoscalerController: Controller = {
  name: 'horizontal-pod-autoscaler-controller',
  setup: (context) => {
    const autoscaler = new PodAutoscaler(context)
    return () => autoscaler.run()
  },
}

class PodAutoscaler {
  readonly #context: ControllerContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #autoscalers: Reflector<HorizontalPodAutoscaler>
  readonly #queue: WorkQueue

  constructor(context: ControllerContext) {
    this.#context = context
    this.#client = context.client('horizontal-pod-autoscaler')
    this.#recorder = context.recorder(this.#client, 'horizontal-pod-autoscaler')
    this.#queue = new WorkQueue(context.env)
    this.#autoscalers = context.informer(HORIZONTALPODAUTOSCALERS).store
    const add = (hpa: HorizontalPodAutoscaler) => this.#queue.addAfter(keyOf(hpa), period)
    this.#autoscalers.addHandler({ onAdd: add, onUpdate: add })
  }

  run(): void {
    startWorkers(this.#context.env, this.#queue, workers, (key) => this.#sync(key))
  }

  *#sync(key: string): Task<SyncResult> {
    const hpa = this.#autoscalers.get(key)
    if (!hpa) return synced
    const { causes } = this.#context.env
    causes.current = specCause(causes, hpa)
    const { name } = hpa.spec.scaleTargetRef
    const ref = yield* this.#resourceOfTarget(hpa)
    if (typeof ref === 'string') return yield* this.#reportGetScaleError(hpa, ref)
    const { namespace } = hpa.metadata
    const path = resourcePath(ref, { namespace, name, subresource: 'scale' })
    const scale = yield* this.#client.request<Scale>({ method: 'GET', path })
    if (!scale.ok) return yield* this.#reportGetScaleError(hpa, scale.error.message)
    const current = scale.value.spec?.replicas ?? 0
    const now = this.#context.now()
    const text = "the HPA controller was able to get the target's current scale"
    const status = withScalingCondition(
      hpa.status ?? {},
      ['AbleToScale', 'True', 'SucceededGetScale', text],
      now,
    )
    const plan = planSize(hpa, current)
    if (plan.type === 'measure') return yield* this.#fetchMetrics(hpa, status, current)
    if (plan.type === 'disabled') {
      const message = 'scaling is disabled since the replica count of the target is zero'
      const disabled = ['ScalingActive', 'False', 'ScalingDisabled', message] as const
      const next = { ...withScalingCondition(status, disabled, now), currentReplicas: current }
      return yield* this.#writeStatus(hpa, { ...next, desiredReplicas: 0 })
    }
    const { to, reason } = plan
    const body = { ...scale.value, spec: { replicas: to } }
    const bound = to > current ? 'fewer than minReplicas' : 'more than maxReplicas'
    const saw = `saw that ${name} was set to ${formatPods(current)}, ${bound}`
    const isResize = (old: Scale) => old.spec?.replicas !== current
    causes.current = laterCause(causes.current, changeCause(causes, scale.value, isResize))
    const resize = this.#client.request<Scale>({ method: 'PUT', path, body })
    const resized = yield* withCause(causes, explain(saw, causes.current), resize)
    if (!resized.ok)
      return yield* this.#reportRescaleError(
        hpa,
        status,
        `New size: ${to}; reason: ${reason}`,
        resized.error.message,
      )
    this.#recorder.event(hpa, 'Normal', 'SuccessfulRescale', `New size: ${to}; reason: ${reason}`)
    const rescaleMessage = `the HPA controller was able to update the target scale to ${to}`
    const scaled = withScalingCondition(
      status,
      ['AbleToScale', 'True', 'SucceededRescale', rescaleMessage],
      now,
    )
    const sizes = { currentReplicas: current, desiredReplicas: to, lastScaleTime: now }
    return yield* this.#writeStatus(hpa, { ...scaled, ...sizes })
  }

  /** Returns the resource of an autoscaler's target, or the error message. */
  *#resourceOfTarget({ spec }: HorizontalPodAutoscaler): Task<ResourceRef | string> {
    const { apiVersion, kind } = spec.scaleTargetRef
    const group = groupOf(apiVersion)
    const workload = workloads.find((ref) => ref.kind === kind && ref.group === group)
    if (workload) return workload
    const discovered = yield* discover(this.#client)
    if (!discovered.ok) return discovered.error.message
    const ref = findKind(discovered.value, spec.scaleTargetRef)
    return ref ?? `no matches for kind "${kind}" in group "${group}"`
  }

  *#reportGetScaleError(hpa: HorizontalPodAutoscaler, message: string): Task<SyncResult> {
    this.#recorder.event(hpa, 'Warning', 'FailedGetScale', message)
    const text = `the HPA controller was unable to get the target's current scale: ${message}`
    const condition = ['AbleToScale', 'False', 'FailedGetScale', text] as const
    return yield* this.#writeStatus(
      hpa,
      withScalingCondition(hpa.status ?? {}, condition, this.#context.now()),
    )
  }

  *#reportRescaleError(
    hpa: HorizontalPodAutoscaler,
    status: HorizontalPodAutoscalerStatus,
    description: string,
    message: string,
  ): Task<SyncResult> {
    this.#recorder.event(hpa, 'Warning', 'FailedRescale', `${description}; error: ${message}`)
    const text = `the HPA controller was unable to update the target scale: ${message}`
    const condition = ['AbleToScale', 'False', 'FailedUpdateScale', text] as const
    return yield* this.#writeStatus(
      hpa,
      withScalingCondition(status, condition, this.#context.now()),
    )
  }

  *#fetchMetrics(
    hpa: HorizontalPodAutoscaler,
    status: HorizontalPodAutoscalerStatus,
    current: number,
  ): Task<SyncResult> {
    const { metrics = [] } = hpa.spec
    const { namespace = '' } = hpa.metadata
    const path = `/apis/metrics.k8s.io/v1beta1/namespaces/${namespace}/pods`
    const response = yield* this.#client.request({ method: 'GET', path })
    if (response.ok || metrics.length === 0) return requeue
    const errorMessage = `${response.error.message} (get pods.metrics.k8s.io)`
    const failures = metrics.map((metric) => metricFailure(metric, namespace, errorMessage))
    for (const { reason, message } of failures) {
      this.#recorder.event(hpa, 'Warning', reason, message)
    }
    const [first] = failures
    if (!first) return requeue
    const { length } = failures
    const summary = `invalid metrics (${length} invalid out of ${length}), first error is: ${first.summary}`
    this.#recorder.event(hpa, 'Warning', 'FailedComputeMetricsReplicas', summary)
    const text = `the HPA was unable to compute the replica count: ${first.message}`
    const condition = ['ScalingActive', 'False', first.reason, text] as const
    const next = withScalingCondition(status, condition, this.#context.now())
    // Each metric that could not be fetched gets an empty entry in `currentMetrics`.
    const currentMetrics = metrics.map(() => ({ type: '' }))
    return yield* this.#writeStatus(hpa, { ...next, currentReplicas: current, currentMetrics })
  }

  *#writeStatus(
    hpa: HorizontalPodAutoscaler,
    status: HorizontalPodAutoscalerStatus,
  ): Task<SyncResult> {
    if (semanticEqual(hpa.status, status)) return requeue
    const next = { ...hpa, status }
    const written = yield* this.#client.updateStatus(HORIZONTALPODAUTOSCALERS, next)
    return written.ok || isNotFound(written.error) ? requeue : written
  }
}

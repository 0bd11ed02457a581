// What the fields that steer a workload's controller, an autoscaler or a budget do at present.
import type { AutoscalerReport } from '#engine/api/autoscaler-report'
import type { DaemonSet, Deployment, StatefulSet } from '#engine/api/generated/apps-v1'
import type { HorizontalPodAutoscaler, MetricSpec } from '#engine/api/generated/autoscaling-v2'
import type { Job } from '#engine/api/generated/batch-v1'
import type { Pod } from '#engine/api/generated/core-v1'
import type { PodDisruptionBudget } from '#engine/api/generated/policy-v1'
import { isReady } from '#engine/api/machinery/conditions'
import type { KubeObject } from '#engine/api/object'
import { daemonFenceposts, fenceposts } from '#engine/api/workloads/fenceposts'
import type { ControllerPart } from '#engine/lab/lessons/mark'
import type { LabState } from '#engine/lab/state'
import { formatCount } from '../../base/words'
import { statusWithoutRelated } from '../built-in-kinds'
import { isActive } from '../cluster/reconcilers'
import type { FieldFigure, FigureMeter } from '../field-figure'
import { metricValueText } from '../load/autoscaler-metric'
import { cronJobFigure, jobFigure } from './job-figures'

export interface FigureFacts {
  /** The pods that the object controls, also through a ReplicaSet or a Job. */
  readonly pods: readonly Pod[]
  /** A CronJob's Jobs, oldest first. */
  readonly jobs: readonly Job[]
  readonly lab: LabState
  /** The name of the autoscaler that scales the object. Undefined if none does. */
  readonly autoscaler?: string | undefined
  /** An autoscaler's latest decisions. Undefined on an attached cluster. */
  readonly report?: AutoscalerReport | undefined
}

type FigureOf = (object: KubeObject, facts: FigureFacts) => FieldFigure

const FIGURES: { readonly [part in ControllerPart]: FigureOf } = {
  replicas: (object, facts) => replicasFigure(object as Deployment, facts),
  strategy: (object, facts) => deploymentStrategy(object as Deployment, facts),
  updateStrategy: (object, facts) =>
    object.kind === 'StatefulSet'
      ? statefulSetStrategy(object as StatefulSet, facts)
      : daemonSetStrategy(object as DaemonSet, facts),
  completions: ofField(jobFigure, 'completions'),
  parallelism: ofField(jobFigure, 'parallelism'),
  backoffLimit: ofField(jobFigure, 'backoffLimit'),
  schedule: ofField(cronJobFigure, 'schedule'),
  suspend: ofField(cronJobFigure, 'suspend'),
  concurrencyPolicy: ofField(cronJobFigure, 'concurrencyPolicy'),
  successfulJobsHistoryLimit: ofField(cronJobFigure, 'successfulJobsHistoryLimit'),
  failedJobsHistoryLimit: ofField(cronJobFigure, 'failedJobsHistoryLimit'),
  minReplicas: ofField(autoscalerFigure, 'minReplicas'),
  maxReplicas: ofField(autoscalerFigure, 'maxReplicas'),
  metrics: ofField(autoscalerFigure, 'metrics'),
  minAvailable: (object) => budgetFigure(object as PodDisruptionBudget),
  maxUnavailable: (object) => budgetFigure(object as PodDisruptionBudget),
}

/** Binds a function that draws several fields of a kind to one of them. */
function ofField<T extends KubeObject, Field>(
  figureOf: (object: T, field: Field, facts: FigureFacts) => FieldFigure,
  field: NoInfer<Field>,
): FigureOf {
  return (object, facts) => figureOf(object as T, field, facts)
}

/** `part` is that of a mark that `pictureOf` gives for the object. */
export function controllerFigure(
  object: KubeObject,
  part: ControllerPart,
  facts: FigureFacts,
): FieldFigure {
  return FIGURES[part](object, facts)
}

function share(label: string, value: number, max: number): FigureMeter {
  return { label, value, max, text: `${value} of ${max}`, tone: value === max ? 'green' : 'blue' }
}

function replicasFigure({ spec }: Deployment, { pods, autoscaler }: FigureFacts): FieldFigure {
  const { replicas = 1 } = spec ?? {}
  const active = pods.filter(isActive)
  return {
    field: 'replicas',
    value: `${replicas}`,
    meters: [
      share('Pods', active.length, replicas),
      share('Ready', active.filter(isReady).length, replicas),
    ],
    sentence: autoscaler
      ? `The autoscaler ${autoscaler} overwrites this number.`
      : `Pods are created or deleted until ${replicas === 1 ? '1 exists' : `${replicas} exist`}.`,
  }
}

interface Rollout {
  readonly desired: number
  readonly available: number
  /** The bounds as the manifest has them, and in pods. */
  readonly maxSurge: readonly [string | number, number]
  readonly maxUnavailable: readonly [string | number, number]
}

function rolloutMeters(rollout: Rollout, pods: readonly Pod[]): readonly FigureMeter[] {
  const { desired, available, maxSurge, maxUnavailable } = rollout
  const count = pods.filter(isActive).length
  const [max, min] = [desired + maxSurge[1], Math.max(0, desired - maxUnavailable[1])]
  return [
    {
      label: `maxSurge ${maxSurge[0]}`,
      text: `${formatCount(count, 'pod')}, at most ${max}`,
      value: count,
      max,
      tone: 'blue',
    },
    {
      label: `maxUnavailable ${maxUnavailable[0]}`,
      text: `${available} available, at least ${min}`,
      value: available,
      max,
      tick: min,
      tone: available < min ? 'amber' : 'green',
    },
  ]
}

const UPDATED = 'Latest template'
const BOUNDS_RULE = "A rollout stays within both bounds. Terminating pods don't count."
const ON_DELETE_RULE = 'A pod gets the latest template only when you delete it.'

function deploymentStrategy(deployment: Deployment, { pods }: FigureFacts): FieldFigure {
  const { replicas: desired = 1, strategy = {} } = deployment.spec
  const { updatedReplicas = 0, availableReplicas: available = 0 } = deployment.status ?? {}
  const { type = 'RollingUpdate', rollingUpdate = {} } = strategy
  const updated = share(UPDATED, updatedReplicas, desired)
  const title = { field: 'strategy', value: type }
  if (type === 'Recreate') {
    const sentence = 'In a rollout, all old pods end before the first new one is created.'
    return { ...title, meters: [share('Available', available, desired), updated], sentence }
  }
  const { surge, unavailable } = fenceposts(deployment)
  const maxSurge = [rollingUpdate.maxSurge ?? '25%', surge] as const
  const maxUnavailable = [rollingUpdate.maxUnavailable ?? '25%', unavailable] as const
  const bounds = rolloutMeters({ desired, available, maxSurge, maxUnavailable }, pods)
  return { ...title, meters: [...bounds, updated], sentence: BOUNDS_RULE }
}

function daemonSetStrategy(set: DaemonSet, { pods }: FigureFacts): FieldFigure {
  const { spec, status } = set
  const { type = 'RollingUpdate', rollingUpdate = {} } = spec.updateStrategy ?? {}
  const { desiredNumberScheduled: desired = 0, numberAvailable: available = 0 } = status ?? {}
  const updated = share(UPDATED, status?.updatedNumberScheduled ?? 0, desired)
  const title = { field: 'updateStrategy', value: type }
  if (type === 'OnDelete') return { ...title, meters: [updated], sentence: ON_DELETE_RULE }
  const { surge, unavailable } = daemonFenceposts(set, desired)
  const maxSurge = [rollingUpdate.maxSurge ?? 0, surge] as const
  const maxUnavailable = [rollingUpdate.maxUnavailable ?? 1, unavailable] as const
  const bounds = rolloutMeters({ desired, available, maxSurge, maxUnavailable }, pods)
  return { ...title, meters: [...bounds, updated], sentence: BOUNDS_RULE }
}

function statefulSetStrategy(set: StatefulSet, { pods }: FigureFacts): FieldFigure {
  const { replicas = 1, ordinals, updateStrategy } = set.spec
  const { type = 'RollingUpdate', rollingUpdate = {} } = updateStrategy ?? {}
  const { partition = 0 } = rollingUpdate
  const settings = Object.entries(rollingUpdate).map((entry) => entry.join(' '))
  const isNew = ({ metadata }: Pod) =>
    metadata.labels?.['controller-revision-hash'] === set.status?.updateRevision
  const ordinalOf = ({ metadata }: Pod) => Number(metadata.name.split('-').at(-1))
  const lowest = `${set.metadata.name}-${(ordinals?.start ?? 0) + partition}`
  const rule =
    partition > 0 && partition >= replicas
      ? 'Every pod is below the partition, so a rollout replaces none.'
      : `A rollout replaces pods from the highest ordinal down to ${lowest}.`
  return {
    field: 'updateStrategy',
    value: [type, ...settings].join(', '),
    meters: [share(UPDATED, pods.filter(isNew).length, replicas)],
    tags: pods
      .toSorted((a, b) => ordinalOf(a) - ordinalOf(b))
      .map((pod) => ({
        text: `${pod.metadata.name} ${isNew(pod) ? 'latest' : 'old'}`,
        tone: isNew(pod) ? 'green' : 'amber',
      })),
    sentence: type === 'OnDelete' ? ON_DELETE_RULE : rule,
  }
}

function targetText({ resource, containerResource, pods, object, external }: MetricSpec): string {
  const [own, custom] = [resource ?? containerResource, pods ?? object ?? external]
  const { averageUtilization: percent, averageValue, value } = (own ?? custom)?.target ?? {}
  const target = percent === undefined ? (averageValue ?? value) : `${percent}% of requests`
  return `${own?.name ?? custom?.metric.name} at ${target}`
}

const AUTOSCALER_RULES = {
  minReplicas: 'However low the metrics are, it scales down no further.',
  maxReplicas: 'However high the metrics are, it scales up no further.',
  metrics: 'It adds replicas above the target, and removes them below it.',
}

function autoscalerFigure(
  autoscaler: HorizontalPodAutoscaler,
  field: keyof typeof AUTOSCALER_RULES,
  { report, lab }: FigureFacts,
): FieldFigure {
  const { minReplicas: tick = 1, maxReplicas: max, metrics = [] } = autoscaler.spec
  const decision = report?.decisions.at(-1)
  const value = decision?.desiredReplicas ?? autoscaler.status?.currentReplicas
  const readings = (decision?.metrics ?? []).map((metric): FigureMeter => {
    const { name, current, target } = metric
    const used = current === undefined ? 'unknown' : metricValueText(metric, current)
    return {
      label: name,
      text: `${used}, target ${metricValueText(metric, target)}`,
      value: current ?? 0,
      max: target * 2,
      tick: target,
      tone: (current ?? 0) > target ? 'amber' : 'green',
      isAmount: true,
    }
  })
  const text = `${value ?? 'unknown'} now, min ${tick}, max ${max}`
  const status = statusWithoutRelated(autoscaler, lab.epochMs)
  const bound = field === 'minReplicas' ? tick : max
  return {
    field,
    value: field === 'metrics' ? metrics.map(targetText).join(', ') : `${bound}`,
    meters: [...readings, { label: 'Replicas', text, value: value ?? 0, max, tick, tone: 'blue' }],
    sentence: status.tone === 'green' ? AUTOSCALER_RULES[field] : status.sentence,
  }
}

function budgetFigure(budget: PodDisruptionBudget): FieldFigure {
  const { minAvailable, maxUnavailable } = budget.spec ?? {}
  const { currentHealthy: healthy = 0, desiredHealthy: needed = 0 } = budget.status ?? {}
  const { expectedPods: max = 0, disruptionsAllowed: allowed = 0 } = budget.status ?? {}
  const tone = allowed > 0 ? 'green' : 'amber'
  return {
    field: maxUnavailable === undefined ? 'minAvailable' : 'maxUnavailable',
    value: `${maxUnavailable ?? minAvailable ?? 'not set'}`,
    meters: [
      {
        label: 'Healthy',
        text: `${healthy} of ${max}, needs ${needed}`,
        value: healthy,
        max,
        tick: needed,
        tone,
      },
      { label: 'Evictions', text: `${allowed} allowed now`, value: allowed, max, tone },
    ],
    sentence:
      max === 0
        ? statusWithoutRelated(budget, 0).sentence
        : `An eviction is refused if it would leave fewer than ${formatCount(needed, 'healthy pod')}.`,
  }
}

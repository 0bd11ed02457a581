// Whether a HorizontalPodAutoscaler can measure its target, and is going to scale it.

import type { Deployment } from '../../../api/generated/apps-v1'
import type { HorizontalPodAutoscaler } from '../../../api/generated/autoscaling-v2'
import { findCondition } from '../../../api/machinery/conditions'
import { type KubeObject, keyOf } from '../../../api/object'
import type { Source, Verdict } from '../../../lab/diagnosis/diagnosis'
import { metricFailureOf, noMetricsApi } from '../../../lab/explanations/metric-failures'
import { minutes } from '../../../sim/time'
import { closestWord } from '../../../std/closest-word'
import { templateOf, WORKLOAD_TYPES } from '../../references/pod-template'
import { missingObject, targetOf } from '../broken-references'
import { containerFields } from '../containers/containers'
import type { DiagnosisContext } from '../context'
import { controlPlaneOf } from '../machines/control-plane'
import { fieldSource, ok, stuck, waiting } from '../verdict'
import { controllerWait } from './workloads'

/** metrics-server registers its API and measures a new pod within this time. */
const measureTime = minutes(3)

const scalableKinds = ['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController']

export function autoscalerVerdict(
  context: DiagnosisContext,
  autoscaler: HorizontalPodAutoscaler,
): Verdict {
  const { kind, name } = autoscaler.spec.scaleTargetRef
  const target = targetOf(context, autoscaler, { type: kind, name })
  if (
    !target &&
    WORKLOAD_TYPES.includes(kind) &&
    context.isListed(kind, autoscaler.metadata.namespace)
  ) {
    const isOtherKind = WORKLOAD_TYPES.some((type) => targetOf(context, autoscaler, { type, name }))
    const source = fieldSource(autoscaler, [
      'spec',
      'scaleTargetRef',
      isOtherKind ? 'kind' : 'name',
    ])
    return stuck(missingObject(context, kind, name), source)
  }
  const replicas = (target as Deployment | undefined)?.spec.replicas
  if (replicas === 0) return ok
  const { controllers } = controlPlaneOf(context)
  if (controllers) return controllers
  const failed = ['AbleToScale', 'ScalingActive']
    .map((type) => findCondition(autoscaler, type))
    .find((one) => one?.status === 'False')
  const isOutdated =
    target && / not found$/.test(failed?.message ?? '') && failed?.type === 'AbleToScale'
  if (isOutdated) return controllerWait(context, autoscaler)
  const message = failed?.message ?? ''
  const typeVerdict = unknownTypeVerdict(context, autoscaler, message)
  if (typeVerdict) return typeVerdict
  if (failed) return failureVerdict(context, autoscaler, { target, message })
  if (!autoscaler.status?.conditions?.length) return controllerWait(context, autoscaler)
  const planned = context.machinery?.state.rescales?.find(
    (one) => one.autoscaler === keyOf(autoscaler),
  )
  return planned
    ? waiting({ type: 'rescaling', from: planned.from, to: planned.to }, 'rescale', planned.at)
    : ok
}

/** Undefined unless the controller has reported that no API has the target's kind and group. */
function unknownTypeVerdict(
  context: DiagnosisContext,
  autoscaler: HorizontalPodAutoscaler,
  message: string,
): Verdict | undefined {
  if (!message.includes('current scale: no matches for kind')) return undefined
  const { apiVersion = '', kind, name } = autoscaler.spec.scaleTargetRef
  const group = apiVersion.includes('/') ? apiVersion.split('/')[0] : ''
  if (!message.endsWith(`"${kind}" in group "${group}"`)) return controllerWait(context, autoscaler)
  const type = closestWord(kind, scalableKinds) ?? kind
  const target = scalableKinds.includes(type) && targetOf(context, autoscaler, { type, name })
  if (!target) return undefined
  const field = target.kind === kind ? 'apiVersion' : 'kind'
  const source = fieldSource(autoscaler, ['spec', 'scaleTargetRef', field])
  return stuck(
    { type: 'unknownTarget', field, meant: `${field}: ${target[field]}` },
    source,
    message,
  )
}

function failureVerdict(
  context: DiagnosisContext,
  autoscaler: HorizontalPodAutoscaler,
  { target, message }: { target: KubeObject | undefined; message: string },
): Verdict {
  const failure = metricFailureOf(autoscaler)
  const retry = waiting(
    {
      type: 'noMetrics',
      brief: 'no metrics yet',
      reason: 'it has no recent measurement of a ready pod',
    },
    'controller',
  )
  const lasting = (source?: Source) =>
    stuck(
      {
        type: 'noMetrics',
        brief: failure?.brief ?? "can't scale",
        reason: failure?.cause ?? `it gets “${message.split(': ').at(-1)}”`,
      },
      source,
      message,
    )
  if (message.includes('controlled by multiple HPAs')) {
    const reason = 'another autoscaler controls the same pods'
    const source = fieldSource(autoscaler, ['spec', 'scaleTargetRef'])
    return stuck({ type: 'noMetrics', brief: 'two autoscalers', reason }, source, message)
  }
  const [, resource] = /missing request for (\S+)/.exec(message) ?? []
  const spec = target && templateOf(target)?.spec
  if (resource && spec) {
    const [, path] =
      containerFields(spec).find(
        ([{ resources, restartPolicy }, at]) =>
          (at[1] === 'containers' || restartPolicy === 'Always') &&
          !resources?.requests?.[resource] &&
          !resources?.limits?.[resource],
      ) ?? []
    return path
      ? lasting(context.podSource(target, [...path, 'resources', 'requests', resource]))
      : (context.inheritFrom(target) ?? retry)
  }
  const server = context.objects.get('Deployment', 'kube-system/metrics-server')
  if (failure === noMetricsApi && !server)
    return lasting(fieldSource(autoscaler, ['spec', 'metrics']))
  const inherited =
    (server && context.inheritFrom(server)) ??
    (failure?.cause || !target ? undefined : context.inheritFrom(target))
  const written = [autoscaler, target, server].flatMap((one) =>
    one ? [one, ...context.objects.podsOf(one)] : [],
  )
  const since = Math.max(
    context.machinery?.disturbedAt() ?? 0,
    ...written.map((one) => context.writtenAt(one)),
  )
  return (
    inherited ??
    (context.now < since + measureTime && failure
      ? retry
      : lasting(metricSource(autoscaler, message)))
  )
}

/** Returns the metric that a message names. Undefined if it names none. */
function metricSource(autoscaler: HorizontalPodAutoscaler, message: string): Source | undefined {
  const index = (autoscaler.spec.metrics ?? []).findIndex(
    ({ pods, object, external, resource }) => {
      // The Metrics API has only these two resources.
      if (resource) return resource.name !== 'cpu' && resource.name !== 'memory'
      const name = (pods ?? object ?? external)?.metric.name
      return name !== undefined && message.includes(name)
    },
  )
  return index < 0 ? undefined : fieldSource(autoscaler, ['spec', 'metrics', index])
}

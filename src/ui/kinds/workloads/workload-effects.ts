// What a workload's controller does to its pods after an update.
import type { DaemonSet, Deployment, StatefulSet } from '#engine/api/generated/apps-v1'
import type { Pod, PodTemplateSpec } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { semanticEqual } from '#engine/api/machinery/semantic-equal'
import { controllerOf, type KubeObject } from '#engine/api/object'
import { isPodActive } from '#engine/api/workloads/pod-phase'
import type { ApplyEffect } from '#engine/lab/explanations/apply-effect'
import { formatCount } from '#engine/lab/explanations/words'
import { fieldOf, withField } from '#engine/std/plain-object'
import type { ClusterTables } from '../../session/objects/cluster-store'

export type FieldEffect = Omit<ApplyEffect, 'path'>

export interface WorkloadUpdate<T = KubeObject> {
  readonly cluster: ClusterTables
  readonly live: T
  readonly next: T
}

/** Each effect is undefined if there is none, or if it isn't known. */
interface WorkloadEffects {
  readonly rollout?: FieldEffect | undefined
  readonly scale?: FieldEffect | undefined
}

const ON_DELETE = {
  text: "pods stay until they're deleted",
  detail: 'Only new pods use the new template.',
}
const PAUSED = { text: 'no rollout while paused', detail: 'Resume the Deployment to roll it out.' }

export function workloadEffects(update: WorkloadUpdate): WorkloadEffects {
  const { kind } = update.live
  if (kind === 'Deployment') return deploymentEffects(update as WorkloadUpdate<Deployment>)
  if (kind === 'StatefulSet') return statefulSetEffects(update as WorkloadUpdate<StatefulSet>)
  if (kind === 'DaemonSet')
    return { rollout: daemonSetRollout(update as WorkloadUpdate<DaemonSet>) }
  if (kind !== 'ReplicaSet' && kind !== 'ReplicationController') return {}
  const set = update as WorkloadUpdate<Deployment>
  const scale = scaleEffect(set, podsOf(set.cluster, set.live).length)
  return { rollout: changesTemplate(set) ? ON_DELETE : undefined, scale }
}

function podsOf(cluster: ClusterTables, { metadata }: KubeObject): readonly Pod[] {
  return cluster.pods
    .all()
    .filter((pod) => controllerOf(pod)?.uid === metadata.uid && isPodActive(pod))
}

function changesTemplate({
  live,
  next,
}: WorkloadUpdate<Deployment | StatefulSet | DaemonSet>): boolean {
  return !semanticEqual(live.spec.template, next.spec.template)
}

function replaceEffect(count: number): FieldEffect | undefined {
  const detail = "Pods are replaced in steps. The rollout waits if new pods don't become ready."
  return count > 0 ? { text: `replaces ${formatCount(count, 'pod')}`, detail } : undefined
}

function scaleEffect(
  { cluster, live, next }: WorkloadUpdate<Deployment | StatefulSet>,
  podCount: number,
): FieldEffect | undefined {
  const { replicas = 1 } = next.spec
  const isUnchanged = replicas === live.spec.replicas
  if (replicas === podCount || (isUnchanged && replicas > podCount)) return undefined
  const isAutoscaled = cluster.horizontalPodAutoscalers
    .all()
    .some(
      ({ metadata, spec }) =>
        metadata.namespace === live.metadata.namespace &&
        spec.scaleTargetRef.kind === live.kind &&
        spec.scaleTargetRef.name === live.metadata.name,
    )
  if (isAutoscaled && replicas > 0 && !isUnchanged) {
    const detail = `Apply sets replicas to ${replicas}. The autoscaler can change it again.`
    return { text: 'the autoscaler decides the count', detail }
  }
  const pods = formatCount(Math.abs(replicas - podCount), 'pod')
  const detail = `The ${live.kind} has ${formatCount(podCount, 'pod')}, and will need ${replicas}.`
  return { text: `${replicas > podCount ? 'adds' : 'removes'} ${pods}`, detail }
}

const withoutHash = (template?: PodTemplateSpec) =>
  withField(template, ['metadata', 'labels', 'pod-template-hash'], undefined)

function deploymentEffects(update: WorkloadUpdate<Deployment>): WorkloadEffects {
  const { cluster, live, next } = update
  const { replicas = 1, template, paused, strategy } = next.spec
  const sets = cluster.replicaSets
    .all()
    .filter((set) => controllerOf(set)?.uid === live.metadata.uid)
  const counts = sets.map((set) => podsOf(cluster, set).length)
  const total = counts.reduce((sum, count) => sum + count, 0)
  const scale = scaleEffect(update, total)
  if (paused || !(changesTemplate(update) || live.spec.paused)) {
    // During a rollout, scaling is proportional and includes the surge.
    const rollout = changesTemplate(update) ? PAUSED : undefined
    return { rollout, scale: counts.includes(total) ? scale : undefined }
  }
  const reused = sets.findIndex(({ spec }) =>
    semanticEqual(withoutHash(spec.template), withoutHash(template)),
  )
  const kept = counts[reused] ?? 0
  if (strategy?.type === 'Recreate' && total > 0 && kept === 0 && replicas > 0) {
    const text = total === 1 ? 'stops the pod first' : `stops all ${total} pods first`
    const detail = 'With Recreate, new pods start only after all old pods are gone.'
    return { rollout: { text, detail }, scale }
  }
  return { rollout: replaceEffect(Math.min(total, replicas) - kept), scale }
}

function statefulSetEffects(update: WorkloadUpdate<StatefulSet>): WorkloadEffects {
  const { cluster, live, next } = update
  const { replicas = 1, updateStrategy, ordinals } = next.spec
  const pods = podsOf(cluster, live)
  // An unready pod can block the controller, even after its template is corrected.
  const isHealthy = pods.length === live.spec.replicas && pods.every(isReady)
  if (!isHealthy || ordinals?.start || live.spec.ordinals?.start) return {}
  const scale = scaleEffect(update, pods.length)
  const isChanged = changesTemplate(update)
  if (updateStrategy?.type === 'OnDelete')
    return { rollout: isChanged ? ON_DELETE : undefined, scale }
  const partition = updateStrategy?.rollingUpdate?.partition ?? 0
  const eligible = pods.filter(({ metadata }) => {
    const ordinal = Number(metadata.name?.split('-').at(-1))
    return ordinal >= partition && ordinal < replicas
  })
  const outdated = eligible.filter(
    ({ metadata }) => metadata.labels?.['controller-revision-hash'] !== live.status?.updateRevision,
  )
  // An outdated pod may already have the edited template.
  if (isChanged && outdated.length > 0) return { scale }
  return { rollout: replaceEffect((isChanged ? eligible : outdated).length), scale }
}

function daemonSetRollout(update: WorkloadUpdate<DaemonSet>): FieldEffect | undefined {
  const { cluster, live, next } = update
  const keepsNodes = ['nodeName', 'nodeSelector', 'affinity', 'tolerations', 'hostNetwork'].every(
    (key) =>
      semanticEqual(fieldOf(live.spec.template.spec, key), fieldOf(next.spec.template.spec, key)),
  )
  if (!keepsNodes || !changesTemplate(update)) return undefined
  if (next.spec.updateStrategy?.type === 'OnDelete') return ON_DELETE
  const { length } = podsOf(cluster, live)
  return live.status?.updatedNumberScheduled === length ? replaceEffect(length) : undefined
}

import type { StatefulSet, StatefulSetStatus } from '../../../api/generated/apps-v1'
import type {
  PersistentVolumeClaim,
  Pod,
  PodTemplateSpec,
  Volume,
} from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { STATEFULSETS } from '../../../api/resources'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import type { Micros } from '../../../sim/time'
import { controllerRef } from '../owners'
import { isPodAvailable } from '../pod-state'

export const revisionLabel = 'controller-revision-hash'
export const hashLabel = 'controller.kubernetes.io/hash'
const podNameLabel = 'statefulset.kubernetes.io/pod-name'
const podIndexLabel = 'apps.kubernetes.io/pod-index'
/**
 * The most steps in one sync, because a Parallel StatefulSet may request two billion pods. The
 * events of the new pods trigger the next sync.
 */
const stepsPerSyncMax = 500

/**
 * Returns the ordinal in a pod's name. Undefined if the name is not `<set>-<ordinal>` for this
 * StatefulSet.
 */
export function ordinalOf(set: StatefulSet, pod: Pod): number | undefined {
  const match = /^(.*)-(0|[1-9]\d*)$/.exec(pod.metadata.name)
  return match && match[1] === set.metadata.name ? Number(match[2]) : undefined
}

/** Whether the pod's ordinal is within the StatefulSet's desired range. */
export function isInRange(set: StatefulSet, pod: Pod): boolean {
  const ordinal = ordinalOf(set, pod)
  return ordinal !== undefined && hasOrdinal(set, ordinal)
}

export function hasOrdinal({ spec }: StatefulSet, ordinal: number): boolean {
  const first = spec.ordinals?.start ?? 0
  return ordinal >= first && ordinal < first + (spec.replicas ?? 1)
}

export type StatefulSetStep =
  | { readonly type: 'create'; readonly ordinal: number; readonly isUpdate: boolean }
  | { readonly type: 'delete'; readonly pod: Pod; readonly isUpdate: boolean }
  /** `pod` is the result of `repairedPod`. */
  | { readonly type: 'repair'; readonly pod: Pod }

export interface StatefulSetView {
  readonly set: StatefulSet
  readonly pods: readonly Pod[]
  /** The name of the current revision, which pods have until they are updated. */
  readonly current: string
  /** The name of the update revision, which holds the StatefulSet's latest template. */
  readonly update: string
  readonly wall: Micros
}

/** Whether the pod is running, ready and not terminating. */
const isHealthy = (pod: Pod): boolean =>
  pod.status?.phase === 'Running' && isReady(pod) && !pod.metadata.deletionTimestamp

const revisionOf = (pod: Pod): string => pod.metadata.labels?.[revisionLabel] ?? ''

/**
 * Plans a StatefulSet's next steps (CM4), like upstream's `updateStatefulSet`. OrderedReady handles
 * one pod at a time: first the lowest ordinal that is missing or unavailable, then condemned pods
 * from the highest ordinal down. Parallel handles them all at once. A rolling update then replaces
 * one pod at a time, from the highest ordinal down to the partition.
 */
export function planStatefulSet(view: StatefulSetView): readonly StatefulSetStep[] {
  const { set, pods, update, wall } = view
  const isOrdered = set.spec.podManagementPolicy !== 'Parallel'
  const minReady = set.spec.minReadySeconds ?? 0
  const isAvailable = (pod: Pod) => isHealthy(pod) && isPodAvailable(pod, minReady, wall)
  const { first, last, byOrdinal, surplus: condemned } = groupByOrdinal(set, pods)
  const steps: StatefulSetStep[] = []
  for (let ordinal = first; ordinal <= last; ordinal++) {
    if (steps.length >= stepsPerSyncMax) return steps
    const pod = byOrdinal.get(ordinal)
    if (!pod) {
      steps.push({ type: 'create', ordinal, isUpdate: usesUpdateRevision(set, ordinal) })
      if (isOrdered) return steps
    } else if (isPodTerminal(pod)) {
      if (!pod.metadata.deletionTimestamp) steps.push({ type: 'delete', pod, isUpdate: false })
      if (isOrdered) return steps
    } else if (isOrdered && !isAvailable(pod)) return steps
    else {
      const repaired = repairedPod(set, pod, ordinal)
      if (repaired !== pod) steps.push({ type: 'repair', pod: repaired })
    }
  }
  const firstUnavailable = condemned.filter((pod) => !isAvailable(pod)).at(-1)
  for (const pod of condemned) {
    if (pod.metadata.deletionTimestamp) {
      if (isOrdered) return steps
      continue
    }
    if (isOrdered && !isAvailable(pod) && pod !== firstUnavailable) return steps
    steps.push({ type: 'delete', pod, isUpdate: false })
    if (isOrdered) return steps
  }
  if (set.spec.updateStrategy?.type === 'OnDelete' || steps.length > 0) return steps
  const { partition = 0 } = set.spec.updateStrategy?.rollingUpdate ?? {}
  for (let ordinal = last; ordinal >= first + partition; ordinal--) {
    const pod = byOrdinal.get(ordinal)
    if (!pod) return steps
    if (revisionOf(pod) !== update && !pod.metadata.deletionTimestamp) {
      return [...steps, { type: 'delete', pod, isUpdate: true }]
    }
    if (!isAvailable(pod)) return steps
  }
  return steps
}

function groupByOrdinal(set: StatefulSet, pods: readonly Pod[]) {
  const first = set.spec.ordinals?.start ?? 0
  const last = first + (set.spec.replicas ?? 1) - 1
  const byOrdinal = new Map<number, Pod>()
  const condemned: { readonly ordinal: number; readonly pod: Pod }[] = []
  for (const pod of pods) {
    const ordinal = ordinalOf(set, pod)
    if (ordinal === undefined) continue
    if (ordinal < first || ordinal > last) condemned.push({ ordinal, pod })
    else byOrdinal.set(ordinal, pod)
  }
  condemned.sort((a, b) => b.ordinal - a.ordinal)
  return { first, last, byOrdinal, surplus: condemned.map(({ pod }) => pod) }
}

/**
 * Whether a new pod gets the update revision. Below the partition, pods are recreated with the
 * current revision.
 */
function usesUpdateRevision(set: StatefulSet, ordinal: number): boolean {
  if (set.spec.updateStrategy?.type === 'OnDelete') return true
  const { partition = 0 } = set.spec.updateStrategy?.rollingUpdate ?? {}
  return ordinal >= (set.spec.ordinals?.start ?? 0) + partition
}

/**
 * Computes the StatefulSet's status after the steps. Created pods don't count until the cache has
 * them. When a rolling update completes, the update revision becomes the current revision.
 */
export function statefulSetStatus(
  view: StatefulSetView,
  steps: readonly StatefulSetStep[],
): StatefulSetStatus {
  const { set, pods, current, update, wall } = view
  const minReady = set.spec.minReadySeconds ?? 0
  let [replicas, ready, available, onCurrent, onUpdate] = [0, 0, 0, 0, 0]
  for (const pod of pods) {
    replicas++
    if (pod.status?.phase === 'Running' && isReady(pod)) {
      ready++
      if (isPodAvailable(pod, minReady, wall)) available++
    }
    if (pod.metadata.deletionTimestamp) continue
    if (revisionOf(pod) === current) onCurrent++
    if (revisionOf(pod) === update) onUpdate++
  }
  if (steps.some((step) => step.type === 'delete' && step.isUpdate)) onCurrent--
  const desired = set.spec.replicas ?? 1
  const isDone =
    set.spec.updateStrategy?.type !== 'OnDelete' &&
    onUpdate === desired &&
    ready === desired &&
    replicas === desired
  const { conditions, collisionCount = 0 } = set.status ?? {}
  const currentReplicas = isDone ? onUpdate : onCurrent
  return {
    observedGeneration: set.metadata.generation,
    replicas,
    ...(ready > 0 && { readyReplicas: ready }),
    ...(currentReplicas > 0 && { currentReplicas }),
    ...(onUpdate > 0 && { updatedReplicas: onUpdate }),
    currentRevision: isDone ? update : current,
    updateRevision: update,
    collisionCount,
    ...(conditions && { conditions }),
    availableReplicas: available,
  }
}

const claimName = (claim: PersistentVolumeClaim, pod: string): string =>
  `${claim.metadata.name}-${pod}`

/** Builds the PVCs that the pod with this ordinal mounts, from the `volumeClaimTemplates`. */
export function claimsOf(set: StatefulSet, ordinal: number): readonly PersistentVolumeClaim[] {
  const { name, namespace } = set.metadata
  return (set.spec.volumeClaimTemplates ?? []).map((template) => ({
    ...template,
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: {
      ...template.metadata,
      name: claimName(template, `${name}-${ordinal}`),
      namespace,
      labels: { ...template.metadata.labels, ...set.spec.selector.matchLabels },
    },
  }))
}

/** Returns a volume for each claim template, and then the volumes with other names. */
function withClaimVolumes(
  set: StatefulSet,
  pod: string,
  volumes: readonly Volume[] = [],
): Volume[] {
  const claims = set.spec.volumeClaimTemplates ?? []
  return [
    ...claims.map((claim) => ({
      name: claim.metadata.name,
      persistentVolumeClaim: { claimName: claimName(claim, pod) },
    })),
    ...volumes.filter((volume) => !claims.some((claim) => claim.metadata.name === volume.name)),
  ]
}

/** Whether the pod has a volume for the PVC of each claim template: `storageMatches`. */
const storageMatches = (set: StatefulSet, { metadata, spec }: Pod): boolean =>
  (set.spec.volumeClaimTemplates ?? []).every(
    (claim) =>
      spec.volumes?.find(({ name }) => name === claim.metadata.name)?.persistentVolumeClaim
        ?.claimName === claimName(claim, metadata.name),
  )

/**
 * Returns the pod with the labels and volumes of its ordinal, or the same pod if it has them:
 * `updateIdentity` and `updateStorage`. The API server refuses a change of the volumes.
 */
function repairedPod(set: StatefulSet, pod: Pod, ordinal: number): Pod {
  let { metadata, spec } = pod
  if (metadata.labels?.[podNameLabel] !== metadata.name) {
    const identity = { [podNameLabel]: metadata.name, [podIndexLabel]: String(ordinal) }
    metadata = { ...metadata, labels: { ...metadata.labels, ...identity } }
  }
  if (!storageMatches(set, pod)) {
    spec = { ...spec, volumes: withClaimVolumes(set, metadata.name, spec.volumes) }
  }
  return metadata === pod.metadata && spec === pod.spec ? pod : { ...pod, metadata, spec }
}

/** Builds the pod for an ordinal, with its stable identity: name, hostname, labels and PVCs. */
export function statefulPod(
  set: StatefulSet,
  template: PodTemplateSpec,
  ordinal: number,
  revision: string,
): object {
  const { name: setName, namespace } = set.metadata
  const name = `${setName}-${ordinal}`
  const { labels, annotations, finalizers } = template.metadata ?? {}
  const volumes = withClaimVolumes(set, name, template.spec?.volumes)
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      generateName: `${setName}-`,
      namespace,
      labels: {
        ...labels,
        [podIndexLabel]: String(ordinal),
        [revisionLabel]: revision,
        [podNameLabel]: name,
      },
      ...(annotations && { annotations }),
      ...(finalizers && { finalizers }),
      ownerReferences: [controllerRef(STATEFULSETS, set)],
    },
    spec: {
      ...template.spec,
      ...(volumes.length > 0 && { volumes }),
      hostname: name,
      ...(set.spec.serviceName && { subdomain: set.spec.serviceName }),
    },
  }
}

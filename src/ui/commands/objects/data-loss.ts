// Decides whether an operation destroys the user's data. Every button that deletes or scales asks here.
import type { StatefulSet } from '#engine/api/generated/apps-v1'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import type { PersistentVolume, PersistentVolumeClaim } from '#engine/api/generated/core-v1'
import { controllerOf, type KubeObject } from '#engine/api/object'
import { claimNameOf } from '#engine/api/storage/claims'
import { formatList } from '../../base/words'
import { isBuiltInObject } from '../../kinds/objects/built-in-objects'
import { isSystemNamespace } from '../../kinds/objects/system-namespaces'
import { volumePhase } from '../../kinds/storage/volume-phase'
import type { ClusterStore } from '../../session/objects/cluster-store'
import { findListed, listedObjects, namespaceSuffix } from '../../session/objects/listed-objects'
import { pathOf } from '../../session/objects/object-path'
import { contentsOf, countByKind, deletedWith, formatKindCount } from './dependents'

/** What a button is about to do to the cluster's objects. */
export interface ButtonOperation {
  /** The objects to delete. Only their kinds, namespaces and names are read. */
  readonly deleted?: readonly KubeObject[]
  /** The objects to create or change, as they will be afterwards. */
  readonly written?: readonly KubeObject[]
}

/**
 * Returns sentences that say whose data an operation destroys. Empty if it destroys none. The files in
 * an `emptyDir` or an ephemeral volume don't count, because they are meant to end with their pod.
 */
export function dataLossOf(cluster: ClusterStore, operation: ButtonOperation): readonly string[] {
  const { deleted = [], written = [] } = operation
  return [
    ...deletionLosses(cluster, deleted),
    ...written.flatMap((next) => writeLosses(cluster, next)),
  ]
}

function deletionLosses(cluster: ClusterStore, deleted: readonly KubeObject[]): readonly string[] {
  const roots = deleted.flatMap((object) => findListed(cluster, object) ?? [])
  if (roots.length === 0) return []
  const listed = listedObjects(cluster)
  const gone = [...new Set([...roots, ...deletedWith(roots, listed)])]
  const claims = gone.filter(({ kind }) => kind === 'PersistentVolumeClaim')
  const volumes = gone.filter(({ kind }) => kind === 'PersistentVolume')
  return [
    ...roots.flatMap((root) => contentLoss(root, listed)),
    ...claims.flatMap((claim) => claimLoss(cluster, claim as PersistentVolumeClaim)),
    ...volumes.flatMap((volume) => volumeLoss(volume as PersistentVolume)),
  ]
}

function writeLosses(cluster: ClusterStore, next: KubeObject): readonly string[] {
  switch (next.kind) {
    case 'StatefulSet':
      return scaleDownLosses(cluster, next as StatefulSet)
    case 'HorizontalPodAutoscaler':
      return autoscalerLosses(cluster, next as HorizontalPodAutoscaler)
    case 'PersistentVolume':
      return reclaimLoss(cluster, next as PersistentVolume)
    default:
      return []
  }
}

/** Counts the objects in a Namespace or of a CRD, without those that the cluster creates by itself. */
function contentLoss(root: KubeObject, listed: readonly KubeObject[]): readonly string[] {
  const own = contentsOf(root, listed).filter(
    (object) => isSystemNamespace(object.metadata.namespace) || !isBuiltInObject(object),
  )
  if (own.length === 0) return []
  const unowned = own.filter((object) => !controllerOf(object))
  const counts = countByKind(unowned.length > 0 ? unowned : own).map(formatKindCount)
  return [`${root.kind} ${root.metadata.name} will be deleted with its ${formatList(counts)}.`]
}

function claimLoss(cluster: ClusterStore, claim: PersistentVolumeClaim): readonly string[] {
  const { volumeName } = claim.spec
  if (!volumeName || isEphemeral(cluster, claim)) return []
  const files = `The files on claim ${nameOf(cluster, claim)}`
  const policy = cluster.persistentVolumes.get(volumeName)?.spec?.persistentVolumeReclaimPolicy
  return policy === 'Retain'
    ? [`${files} stay on its volume, but a new claim can't bind to that.`]
    : [`${files} will be lost.`]
}

function isEphemeral({ pods }: ClusterStore, claim: PersistentVolumeClaim): boolean {
  const { name, namespace } = claim.metadata
  const pod = pods.get(`${namespace}/${controllerOf(claim)?.name}`)
  return !!pod?.spec.volumes?.some(
    (volume) => volume.ephemeral && claimNameOf(pod, volume) === name,
  )
}

function volumeLoss(volume: PersistentVolume): readonly string[] {
  if (volumePhase(volume) !== 'Bound') return []
  const { metadata, spec } = volume
  const claim = `${spec?.claimRef?.name} in ${spec?.claimRef?.namespace}`
  return [
    `Volume ${metadata.name} has the files of claim ${claim}.`,
    'The volume stays Terminating until that claim is deleted.',
  ]
}

/** A released volume's disk is deleted as soon as its reclaim policy allows that. */
function reclaimLoss(cluster: ClusterStore, next: PersistentVolume): readonly string[] {
  const isRetained = ({ spec }: PersistentVolume) =>
    (spec?.persistentVolumeReclaimPolicy ?? 'Retain') === 'Retain'
  const live = findListed(cluster, next)
  const isReclaimed =
    live && volumePhase(live) === 'Released' && isRetained(live) && !isRetained(next)
  return isReclaimed ? [`The files on the released volume ${live.metadata.name} will be lost.`] : []
}

/** With `whenScaled: Delete`, the claims of each ordinal that leaves the set's range are deleted. */
function scaleDownLosses(cluster: ClusterStore, next: StatefulSet): readonly string[] {
  const live = findListed(cluster, next)
  if (!live || next.spec?.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete') return []
  const { replicas, ordinals } = next.spec
  const scaled = { ...live, spec: { ...live.spec, replicas, ordinals } }
  const losses = cluster.persistentVolumeClaims
    .all()
    .filter((claim) => isInUse(live, claim) && !isInUse(scaled, claim))
    .flatMap((claim) => claimLoss(cluster, claim))
  const reason = `StatefulSet ${nameOf(cluster, live)} has whenScaled: Delete.`
  return losses.length > 0 ? [reason, ...losses] : []
}

/** Whether a claim is named `TEMPLATE-SET-ORDINAL`, with an ordinal that the set wants a pod for. */
function isInUse({ metadata, spec }: StatefulSet, claim: PersistentVolumeClaim): boolean {
  const [, stem, ordinal] = /^(.*)-(\d+)$/.exec(claim.metadata.name) ?? []
  const position = Number(ordinal) - (spec.ordinals?.start ?? 0)
  const templates = spec.volumeClaimTemplates ?? []
  return (
    claim.metadata.namespace === metadata.namespace &&
    templates.some((template) => `${template.metadata?.name}-${metadata.name}` === stem) &&
    position >= 0 &&
    position < (spec.replicas ?? 1)
  )
}

/** An autoscaler may scale its StatefulSet down to `minReplicas`, and must do so to `maxReplicas`. */
function autoscalerLosses(cluster: ClusterStore, next: HorizontalPodAutoscaler): readonly string[] {
  const { scaleTargetRef: target, minReplicas = 1, maxReplicas } = next.spec ?? {}
  const set = cluster.statefulSets.get(`${next.metadata.namespace}/${target?.name}`)
  if (!set || target?.kind !== 'StatefulSet') return []
  const live = findListed(cluster, next)
  const isMinimumLower = !live || minReplicas < (live.spec.minReplicas ?? 1)
  const replicas = isMinimumLower ? minReplicas : maxReplicas
  const losses = scaleDownLosses(cluster, { ...set, spec: { ...set.spec, replicas } })
  return losses.length > 0 ? [`The autoscaler may scale down to ${replicas}.`, ...losses] : []
}

const nameOf = (cluster: ClusterStore, object: KubeObject): string =>
  object.metadata.name + namespaceSuffix(cluster, pathOf(object))

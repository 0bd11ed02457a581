// What components read from claims, volumes and classes: the packages `storage/volume` and
// `storage/ephemeral` of k8s.io/component-helpers.
import type { PersistentVolume, PersistentVolumeClaim, Pod, Volume } from '../generated/core-v1'
import type { StorageClass } from '../generated/storage-v1'
import { mustQuantity, quantityValue } from '../machinery/quantity'
import { controllerOf, type KubeObject } from '../object'

/** The annotations through which the binder, the scheduler and provisioners work together. */
export const storageAnnotations = {
  /** On a claim: it has been bound, even if it is Lost now. */
  bindCompleted: 'pv.kubernetes.io/bind-completed',
  /** On a claim or volume: the binder or the scheduler chose the other side, not the user. */
  boundByController: 'pv.kubernetes.io/bound-by-controller',
  /** On a claim: the node for which the scheduler wants a volume provisioned. */
  selectedNode: 'volume.kubernetes.io/selected-node',
  /** On a claim: the provisioner that is to create its volume. */
  provisioner: 'volume.kubernetes.io/storage-provisioner',
  betaProvisioner: 'volume.beta.kubernetes.io/storage-provisioner',
  /** On a volume: the provisioner that created it, and that is to delete it. */
  provisionedBy: 'pv.kubernetes.io/provisioned-by',
  /** On a claim or volume: the CSI driver that has replaced its in-tree plugin. */
  migratedTo: 'pv.kubernetes.io/migrated-to',
  /** On a claim or volume: the predecessor of `storageClassName`, which takes precedence. */
  betaClass: 'volume.beta.kubernetes.io/storage-class',
} as const

/** The provisioner of a class whose volumes are all created by hand. */
export const noProvisioner = 'kubernetes.io/no-provisioner'

export function hasAnnotation({ metadata }: KubeObject, key: string): boolean {
  return metadata.annotations?.[key] !== undefined
}

export function withAnnotations<T extends KubeObject>(
  object: T,
  added: { readonly [key: string]: string },
): T {
  const annotations = { ...object.metadata.annotations, ...added }
  return { ...object, metadata: { ...object.metadata, annotations } }
}

/** Returns the name of the StorageClass of a claim or volume. Empty if it has none. */
export function classNameOf({ metadata, spec }: PersistentVolumeClaim | PersistentVolume): string {
  return metadata.annotations?.[storageAnnotations.betaClass] ?? spec?.storageClassName ?? ''
}

/** Whether a claim gets the default class. An empty `storageClassName` means no class instead. */
export function needsDefaultClass(claim: PersistentVolumeClaim): boolean {
  return (
    claim.spec?.storageClassName === undefined &&
    !hasAnnotation(claim, storageAnnotations.betaClass)
  )
}

export function isDefaultClass({ metadata: { annotations } }: StorageClass): boolean {
  return (
    annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true' ||
    annotations?.['storageclass.beta.kubernetes.io/is-default-class'] === 'true'
  )
}

/** Returns the newest default class: upstream's `GetDefaultClass`. Undefined if there is none. */
export function defaultClassOf(classes: Iterable<StorageClass>): StorageClass | undefined {
  return [...classes].filter(isDefaultClass).sort(({ metadata: a }, { metadata: b }) => {
    const [createdA, createdB] = [a.creationTimestamp ?? '', b.creationTimestamp ?? '']
    if (createdA !== createdB) return createdA > createdB ? -1 : 1
    return a.name < b.name ? -1 : 1
  })[0]
}

/** Whether the binder has finished binding a claim. */
export function isClaimBound(claim: PersistentVolumeClaim): boolean {
  return !!claim.spec.volumeName && hasAnnotation(claim, storageAnnotations.bindCompleted)
}

export function requestedBytes({ spec }: PersistentVolumeClaim): number {
  return quantityValue(mustQuantity(spec.resources?.requests?.storage ?? 0))
}

/** Returns the size in a claim's status, which follows an expansion only when that is complete. */
export function providedBytes({ status }: PersistentVolumeClaim): number {
  return quantityValue(mustQuantity(status?.capacity?.storage ?? 0))
}

export function capacityBytes({ spec }: PersistentVolume): number {
  return quantityValue(mustQuantity(spec.capacity?.storage ?? 0))
}

/**
 * Returns the name of the claim behind a pod's volume, which is `POD-VOLUME` for a generic
 * ephemeral volume. Undefined for other volume types.
 */
export function claimNameOf(pod: Pod, volume: Volume): string | undefined {
  if (volume.ephemeral) return `${pod.metadata.name}-${volume.name}`
  return volume.persistentVolumeClaim?.claimName
}

const noKeys: readonly string[] = []

/** Returns the `namespace/name` of each claim that a pod refers to. */
export function claimKeysOf(pod: Pod): readonly string[] {
  let keys = noKeys
  for (const volume of pod.spec.volumes ?? []) {
    const name = claimNameOf(pod, volume)
    if (name !== undefined) keys = [...keys, `${pod.metadata.namespace}/${name}`]
  }
  return keys
}

/**
 * Returns the error for a claim that has the name of a pod's ephemeral volume but another owner:
 * upstream's `VolumeIsForPod`. Undefined if the pod owns the claim.
 */
export function ephemeralOwnerError(pod: Pod, claim: PersistentVolumeClaim): string | undefined {
  const { namespace, name, uid } = pod.metadata
  if (controllerOf(claim)?.uid === uid) return undefined
  return `PVC ${namespace}/${claim.metadata.name} was not created for pod ${namespace}/${name} (pod is not owner)`
}

const accessModeAbbreviations = [
  ['ReadWriteOnce', 'RWO'],
  ['ReadOnlyMany', 'ROX'],
  ['ReadWriteMany', 'RWX'],
  ['ReadWriteOncePod', 'RWOP'],
] as const

/** Formats access modes as kubectl shows them, such as `RWO,ROX`. */
export function formatAccessModes(modes: readonly string[] = []): string {
  return accessModeAbbreviations
    .flatMap(([mode, short]) => (modes.includes(mode) ? short : []))
    .join(',')
}

/** Matches the provisioners and classes whose volumes are directories or disks of one Node. */
export const localProvisioner = /local|hostpath|topolvm|lvm/i

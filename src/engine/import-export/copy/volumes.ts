// The StorageClasses, claims and volumes of a copy. A volume keeps its name, size and node
// affinity, and gets an empty disk of the simulator's CSI driver.
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../api/generated/core-v1'
import type { StorageClass } from '../../api/generated/storage-v1'
import { parseQuantity, quantityValue } from '../../api/machinery/quantity'
import { type KubeObject, keyOf } from '../../api/object'
import { localProvisioner, noProvisioner, storageAnnotations } from '../../api/storage/claims'
import type { ExistingDisk } from '../../lab/commands/stand-ins'
import { zoneOfNode } from '../../lab/spec/listed-nodes'
import type { ClusterSpec, ListedNode } from '../../lab/spec/spec'
import { storageDriverOf } from '../../lab/spec/storage-driver'
import { omitUndefined } from '../../std/plain-object'
import { cleanManifest } from './fit-object'
import { hostnameLabel, zoneLabel } from './guessed-nodes'
import { machineNameOf } from './nodes'
import type { Notes } from './notes'
import { withFilesystem } from './pod-spec'
import type { CopiedSnapshot } from './snapshot'

export interface VolumeContext {
  readonly snapshot: CopiedSnapshot
  readonly spec: ClusterSpec
  readonly pods: readonly Pod[]
  readonly notes: Notes
}

export interface CopiedClaim {
  readonly objects: readonly KubeObject[]
  /** Undefined if the claim is unbound, or its volume needs no disk. */
  readonly disk?: ExistingDisk | undefined
}

export function fitStorageClass(real: StorageClass, { spec, notes }: VolumeContext): KubeObject {
  const { parameters: _, mountOptions: __, ...manifest } = cleanManifest(real) as StorageClass
  if (real.provisioner === noProvisioner) return manifest
  notes.guess("The simulator's CSI driver provisions the new volumes of these classes.", real)
  return { ...manifest, provisioner: storageDriverOf(spec).name } as KubeObject
}

export const isBound = ({ spec, status }: PersistentVolumeClaim): boolean =>
  status?.phase === 'Bound' || (status?.phase === undefined && Boolean(spec.volumeName))

/** Returns a claim's manifest and, if the claim is bound, its volume. */
export function copyClaim(claim: PersistentVolumeClaim, context: VolumeContext): CopiedClaim {
  const manifest = withFilesystem(cleanManifest(claim) as PersistentVolumeClaim)
  const { dataSource, dataSourceRef, volumeAttributesClassName: _, ...rest } = manifest.spec
  if (!isBound(claim)) {
    // A pending claim without a class shows that the real cluster has no default class.
    const spec = { ...(claim.status?.phase && { storageClassName: '' }), ...manifest.spec }
    return { objects: [{ ...manifest, spec } as KubeObject] }
  }
  const { name, namespace } = claim.metadata
  const volumeName = claim.spec.volumeName ?? `pvc-${namespace}-${name}`.slice(0, 253)
  const real =
    context.snapshot.find<PersistentVolume>('PersistentVolume', volumeName) ??
    guessVolume(claim, volumeName, context)
  context.notes.leaveOut('The data in these volumes is left out.', claim)
  const { accessModes = [], capacity = {}, nodeAffinity, local, hostPath } = real.spec
  const isShared = accessModes.some((mode) => mode.endsWith('Many'))
  const needsDisk = !(isShared || local || hostPath || real.spec.nfs)
  if (isShared) {
    context.notes.guess(
      "Every Node can mount these volumes, but Nodes don't share the files.",
      claim,
    )
  }
  const driver = storageDriverOf(context.spec).name
  const source = needsDisk
    ? { csi: { driver, volumeHandle: volumeName, fsType: 'ext4' } }
    : { hostPath: { path: `/var/lib/volumes/${volumeName}`, type: 'DirectoryOrCreate' } }
  // A hostPath volume outside /tmp has no deleter.
  const policy = needsDisk ? real.spec.persistentVolumeReclaimPolicy : 'Retain'
  const { labels } = real.metadata
  const annotations = needsDisk ? { [storageAnnotations.provisionedBy]: driver } : undefined
  const storageClassName = real.spec.storageClassName ?? ''
  const volume = {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: omitUndefined({ name: volumeName, labels, annotations }),
    spec: omitUndefined({
      ...source,
      accessModes,
      capacity,
      nodeAffinity,
      storageClassName,
      persistentVolumeReclaimPolicy: policy,
      claimRef: { namespace, name },
    }),
  } as unknown as KubeObject
  const size = parseQuantity(capacity.storage ?? 0)
  const sizeBytes = Math.max(1, size.ok ? quantityValue(size.quantity) : 0)
  return {
    objects: [
      volume,
      { ...manifest, spec: { ...rest, volumeName, storageClassName } } as KubeObject,
    ],
    disk: needsDisk ? { id: volumeName, claim: keyOf(claim), sizeBytes } : undefined,
  }
}

/** Makes up the volume of a bound claim, in the zone or on the Node of the pod that uses it. */
function guessVolume(
  claim: PersistentVolumeClaim,
  name: string,
  context: VolumeContext,
): PersistentVolume {
  const { accessModes = [], resources, storageClassName } = claim.spec
  const { annotations = {} } = claim.metadata
  const node = accessModes.some((mode) => mode.endsWith('Many'))
    ? undefined
    : nodeOf(claim, context)
  const isLocal = localProvisioner.test(
    annotations[storageAnnotations.provisioner] ?? storageClassName ?? '',
  )
  const key = isLocal ? hostnameLabel : zoneLabel
  const value = node && (isLocal ? node.labels[hostnameLabel] : zoneOfNode(node))
  const isPinned = value !== undefined && node?.labels[key] === value
  const place = isLocal ? "is on its pod's Node" : "is in its pod's zone"
  const guess = isPinned ? place : 'can be used on every Node'
  context.notes.guess(`The source lacks the volumes of these claims. Each ${guess}.`, claim)
  const term = { matchExpressions: [{ key, operator: 'In', values: [value] }] }
  const spec = omitUndefined({
    accessModes,
    storageClassName,
    capacity: claim.status?.capacity ?? resources?.requests,
    nodeAffinity: isPinned ? { required: { nodeSelectorTerms: [term] } } : undefined,
  })
  return { metadata: { name }, spec } as unknown as PersistentVolume
}

/** The Node on which a claim is used, or was provisioned. Undefined if that is unknown. */
function nodeOf(
  { metadata }: PersistentVolumeClaim,
  { pods, spec }: VolumeContext,
): ListedNode | undefined {
  const user = pods.find(
    (pod) =>
      pod.metadata.namespace === metadata.namespace &&
      pod.spec.volumes?.some((volume) => volume.persistentVolumeClaim?.claimName === metadata.name),
  )
  const node = user?.spec.nodeName ?? metadata.annotations?.[storageAnnotations.selectedNode]
  return spec.nodes?.find(({ name }) => name === machineNameOf(node ?? ''))
}

// kube-apiserver's errors about immutable storage fields print its internal Go types, which have
// no JSON tags. These functions convert the v1 types to that form.

import { changesBetween, formatUnifiedDiff } from '../../../std/diff'
import { goJson } from '../../../std/go-text'
import type {
  NodeSelectorRequirement,
  PersistentVolumeClaimSpec,
  PersistentVolumeSpec,
  SecretReference,
  TypedObjectReference,
  VolumeNodeAffinity,
} from '../../generated/core-v1'

/** Returns a unified diff of two values as indented JSON, like apimachinery's `diff.Diff`. */
export function jsonDiff(before: object, after: object): string {
  const linesOf = (value: object) =>
    JSON.stringify(JSON.parse(goJson(value)), null, 1)
      .split('\n')
      .map((line) => `${line}\n`)
  const [a, b] = [linesOf(before), linesOf(after)]
  return formatUnifiedDiff(a, b, changesBetween(a, b), 3)
}

/** Converts a pointer or a slice, which Go prints as `null` if it is nil. */
const orNull = <T>(value: T | undefined, convert: (value: T) => unknown = (same) => same) =>
  value === undefined ? null : convert(value)

export function internalClaimSpec(spec: PersistentVolumeClaimSpec): object {
  const reference = ({ apiGroup, kind, name }: TypedObjectReference) => ({
    APIGroup: orNull(apiGroup),
    Kind: kind,
    Name: name,
  })
  return {
    AccessModes: orNull(spec.accessModes),
    Selector: orNull(spec.selector),
    Resources: {
      Limits: orNull(spec.resources?.limits),
      Requests: orNull(spec.resources?.requests),
    },
    VolumeName: spec.volumeName ?? '',
    StorageClassName: orNull(spec.storageClassName),
    VolumeMode: orNull(spec.volumeMode),
    DataSource: orNull(spec.dataSource, reference),
    DataSourceRef: orNull(spec.dataSourceRef, (ref) => ({
      ...reference(ref),
      Namespace: orNull(ref.namespace),
    })),
    VolumeAttributesClassName: orNull(spec.volumeAttributesClassName),
  }
}

const sourceFields =
  `GCEPersistentDisk AWSElasticBlockStore HostPath Glusterfs NFS RBD Quobyte ISCSI
  FlexVolume Cinder CephFS FC Flocker AzureFile VsphereVolume AzureDisk PhotonPersistentDisk
  PortworxVolume ScaleIO Local StorageOS CSI`.split(/\s+/)

/** Undefined unless the volume's type is hostPath, nfs, local or csi. */
export function internalVolumeSource(spec: PersistentVolumeSpec): object | undefined {
  const { hostPath, nfs, local, csi } = spec
  const secret = (ref: SecretReference | undefined) =>
    orNull(ref, ({ name = '', namespace = '' }) => ({ Name: name, Namespace: namespace }))
  const sources: { readonly [field: string]: object | undefined } = {
    HostPath: hostPath && { Path: hostPath.path, Type: orNull(hostPath.type) },
    NFS: nfs && { Server: nfs.server, Path: nfs.path, ReadOnly: nfs.readOnly ?? false },
    Local: local && { Path: local.path, FSType: orNull(local.fsType) },
    CSI: csi && {
      Driver: csi.driver,
      VolumeHandle: csi.volumeHandle,
      ReadOnly: csi.readOnly ?? false,
      FSType: csi.fsType ?? '',
      VolumeAttributes: orNull(csi.volumeAttributes),
      ControllerPublishSecretRef: secret(csi.controllerPublishSecretRef),
      NodeStageSecretRef: secret(csi.nodeStageSecretRef),
      NodePublishSecretRef: secret(csi.nodePublishSecretRef),
      ControllerExpandSecretRef: secret(csi.controllerExpandSecretRef),
      NodeExpandSecretRef: secret(csi.nodeExpandSecretRef),
    },
  }
  if (!Object.values(sources).some(Boolean)) return undefined
  return Object.fromEntries(sourceFields.map((field) => [field, orNull(sources[field])]))
}

export function internalNodeAffinity(affinity: VolumeNodeAffinity | undefined): unknown {
  const requirements = (all: readonly NodeSelectorRequirement[] | undefined) =>
    orNull(
      all?.map(({ key, operator, values }) => ({
        Key: key,
        Operator: operator,
        Values: orNull(values),
      })),
    )
  const terms = affinity?.required?.nodeSelectorTerms.map((term) => ({
    MatchExpressions: requirements(term.matchExpressions),
    MatchFields: requirements(term.matchFields),
  }))
  return orNull(affinity, () => ({ Required: orNull(terms, () => ({ NodeSelectorTerms: terms })) }))
}

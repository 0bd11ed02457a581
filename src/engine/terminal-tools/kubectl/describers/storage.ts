// Describes the storage kinds, like kubectl's `describePersistentVolume`, `describeStorageClass`
// and their siblings.
import type {
  NodeSelectorTerm,
  PersistentVolume,
  PersistentVolumeClaim,
} from '../../../api/generated/core-v1'
import type {
  CSINode,
  StorageClass,
  VolumeAttributesClass,
} from '../../../api/generated/storage-v1'
import { PODS } from '../../../api/resources'
import { classNameOf, formatAccessModes, isDefaultClass } from '../../../api/storage/claims'
import type { Task } from '../../../sim/task'
import { compareText, goValue } from '../../../std/go-text'
import type { Call } from '../call'
import type { Description } from './description'
import { formatRfc1123, formatSince, formatTrueFalse, pairsText } from './values'
import { addClaimSpec, addVolumeSource } from './volumes'

export function addVolume(to: Description, volume: PersistentVolume, call: Call): void {
  const { metadata, spec = {}, status } = volume
  to.line(0, 'Name:', metadata.name).labels(metadata.labels).annotations(metadata.annotations)
  to.line(0, 'Finalizers:', goValue(metadata.finalizers ?? []))
  to.line(0, 'StorageClass:', classNameOf(volume))
  const { deletionTimestamp } = metadata
  const terminating =
    deletionTimestamp && `Terminating (lasts ${formatSince(deletionTimestamp, call.env.now())})`
  to.line(0, 'Status:', terminating ?? status?.phase)
  const { claimRef } = spec
  to.line(0, 'Claim:', claimRef ? `${claimRef.namespace}/${claimRef.name}` : '')
  to.line(0, 'Reclaim Policy:', spec.persistentVolumeReclaimPolicy)
  to.line(0, 'Access Modes:', formatAccessModes(spec.accessModes))
  if (spec.volumeMode) to.line(0, 'VolumeMode:', spec.volumeMode)
  to.line(0, 'Capacity:', spec.capacity?.storage ?? '0')
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms
  if (!terms) to.line(0, 'Node Affinity:', '<none>')
  else {
    to.line(0, 'Node Affinity:', '')
    if (terms.length === 0) to.line(1, 'Required Terms:', '<none>')
    else to.line(1, 'Required Terms:', '')
    for (const [index, term] of terms.entries()) to.values(`Term ${index}`, termLines(term), 2)
  }
  to.line(0, 'Message:', status?.message ?? '').line(0, 'Source:')
  addVolumeSource(to, spec)
}

const termLines = ({ matchExpressions = [] }: NodeSelectorTerm) =>
  matchExpressions.map(({ key, operator, values }) => {
    const valueList = values?.length ? ` [${values.join(', ')}]` : ''
    return `${key} ${operator.toLowerCase()}${valueList}`
  })

export function* addClaim(to: Description, claim: PersistentVolumeClaim, call: Call): Task<void> {
  const { metadata, spec = {}, status } = claim
  to.line(0, 'Name:', metadata.name).line(0, 'Namespace:', metadata.namespace)
  to.line(0, 'StorageClass:', classNameOf(claim))
  const { deletionTimestamp } = metadata
  const terminating =
    deletionTimestamp && `Terminating (lasts ${formatSince(deletionTimestamp, call.env.now())})`
  to.line(0, 'Status:', terminating ?? status?.phase).line(0, 'Volume:', spec.volumeName ?? '')
  to.labels(metadata.labels).annotations(metadata.annotations)
  to.line(0, 'Finalizers:', goValue(metadata.finalizers ?? []))
  addClaimSpec(to, claim, 0)
  const pods = yield* call.client.list(PODS, metadata.namespace)
  const users = pods.filter(
    (pod) =>
      pod.spec.volumes?.some(
        (volume) => volume.persistentVolumeClaim?.claimName === metadata.name,
      ) || metadata.ownerReferences?.some(({ uid }) => uid === pod.metadata.uid),
  )
  to.values('Used By', users.map((pod) => pod.metadata.name).sort(compareText))
  if (!status?.conditions?.length) return
  const titles = ['Type', 'Status', 'LastProbeTime', 'LastTransitionTime', 'Reason', 'Message']
  to.line(0, 'Conditions:').line(1, ...titles)
  to.line(1, '----', '------', '-----------------', '------------------', '------', '-------')
  for (const condition of status.conditions) {
    const times = [
      `${formatRfc1123(condition.lastProbeTime)} `,
      `${formatRfc1123(condition.lastTransitionTime)} `,
    ]
    to.line(
      1,
      `${condition.type} `,
      `${condition.status} `,
      ...times,
      `${condition.reason ?? ''} `,
      condition.message ?? '',
    )
  }
}

export function addStorageClass(to: Description, object: StorageClass): void {
  const { metadata, provisioner, parameters, allowVolumeExpansion, mountOptions } = object
  const { annotations } = metadata
  to.line(0, 'Name:', metadata.name).line(
    0,
    'IsDefaultClass:',
    isDefaultClass(object) ? 'Yes' : 'No',
  )
  to.line(0, 'Annotations:', pairsText(annotations)).line(0, 'Provisioner:', provisioner)
  to.line(0, 'Parameters:', pairsText(parameters))
  const expansion =
    allowVolumeExpansion === undefined ? '<unset>' : formatTrueFalse(allowVolumeExpansion)
  to.line(0, 'AllowVolumeExpansion:', expansion)
  if (!mountOptions?.length) to.line(0, 'MountOptions:', '<none>')
  else to.line(0, 'MountOptions:')
  for (const option of mountOptions ?? []) to.line(1, option)
  if (object.reclaimPolicy) to.line(0, 'ReclaimPolicy:', object.reclaimPolicy)
  if (object.volumeBindingMode) to.line(0, 'VolumeBindingMode:', object.volumeBindingMode)
  const { allowedTopologies } = object
  if (allowedTopologies) to.line(0, 'AllowedTopologies:', '')
  allowedTopologies?.forEach(({ matchLabelExpressions = [] }, index) => {
    const lines = matchLabelExpressions.map(({ key, values }) => `${key} in [${values.join(', ')}]`)
    to.values(`Term ${index}`, lines, 1)
  })
}

export function addAttributesClass(to: Description, object: VolumeAttributesClass): void {
  const { metadata, driverName, parameters } = object
  to.line(0, 'Name:', metadata.name).line(0, 'Annotations:', pairsText(metadata.annotations))
  to.line(0, 'DriverName:', driverName).line(0, 'Parameters:', pairsText(parameters))
}

export function addCsiNode(to: Description, { metadata, spec }: CSINode): void {
  to.line(0, 'Name:', metadata.name).labels(metadata.labels).annotations(metadata.annotations)
  to.line(0, 'CreationTimestamp:', formatRfc1123(metadata.creationTimestamp)).line(0, 'Spec:')
  if (spec.drivers) to.line(1, 'Drivers:')
  for (const { name, nodeID, allocatable, topologyKeys } of spec.drivers ?? []) {
    to.line(2, `${name}:`).line(3, 'Node ID:', nodeID)
    if (allocatable?.count !== undefined) {
      to.line(3, 'Allocatables:').line(4, 'Count:', allocatable.count)
    }
    if (topologyKeys) to.line(3, 'Topology Keys:', goValue(topologyKeys))
  }
}

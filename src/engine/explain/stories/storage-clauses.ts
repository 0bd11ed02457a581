// Describes the writes through which claims are bound, and volumes are attached and reclaimed.
import type { PersistentVolume, PersistentVolumeClaim } from '../../api/generated/core-v1'
import type { VolumeAttachment } from '../../api/generated/storage-v1'
import { findCondition } from '../../api/machinery/conditions'
import { storageAnnotations } from '../../api/storage/claims'
import type { Write } from '../../client/causes'
import type { CauseStep } from '../../sim/causes'
import type { WriteClause } from './clause'
import { shortenMessage } from './names'

const errorStartLength = 160

/** Describes a component's write to a storage object. Undefined if the generic clause is enough. */
export function describeStorage(
  step: CauseStep,
  { before, after }: Write,
): WriteClause | undefined {
  if (step.actor === 'user') return undefined
  switch (step.object?.kind) {
    case 'PersistentVolumeClaim': {
      const clause =
        before &&
        describeClaim(step, before as PersistentVolumeClaim, after as PersistentVolumeClaim)
      return clause && { kind: 'claim', ...clause }
    }
    case 'PersistentVolume':
      return {
        kind: 'volume',
        ...describeVolume(step, before as PersistentVolume, after as PersistentVolume),
      }
    case 'VolumeAttachment':
      return {
        kind: 'disk',
        ...describeAttachment(step, before as VolumeAttachment, after as VolumeAttachment),
      }
    default:
      return undefined
  }
}

function routine(label: string): WriteClause {
  return { topic: 'update', text: `updated ${label}`, weight: 'routine' }
}

/** Returns a clause that is complete by itself, so its sentence doesn't begin with what the controller observed. */
function standalone(topic: string, text: string): WriteClause {
  return { topic, text, omitsDecision: true }
}

function describeClaim(
  step: CauseStep,
  before: PersistentVolumeClaim,
  after: PersistentVolumeClaim | undefined,
): WriteClause | undefined {
  const label = `claim ${before.metadata.name}`
  if (!after && before.metadata.deletionTimestamp) {
    return standalone(
      'remove',
      `removed the finalizer of ${label}, which no pod used. That deleted the claim`,
    )
  }
  if (!after || step.verb === 'delete') return undefined
  const [old, present] = [before.metadata.annotations ?? {}, after.metadata.annotations ?? {}]
  const added = (key: string) => (present[key] === old[key] ? undefined : present[key])
  const node = added(storageAnnotations.selectedNode)
  if (node) {
    const text = `selected ${node} for the pod of ${label}, and waited for the claim's volume`
    return {
      ...standalone('select', text),
      addition: (counted) => `It selected nodes for ${counted}`,
    }
  }
  const provisioner = added(storageAnnotations.provisioner)
  if (provisioner) {
    const text = `found no volume for ${label}, so it requested one from ${provisioner}`
    return { ...standalone('provision', text), weight: 'minor' }
  }
  const phase = after.status?.phase
  if (phase !== before.status?.phase) {
    if (phase !== 'Bound') return { topic: `${phase}`, text: `marked ${label} as ${phase}` }
    const text = `bound ${label} to volume ${after.spec.volumeName}`
    return { ...standalone(phase, text), addition: (counted) => `It bound ${counted}` }
  }
  const size = after.status?.capacity?.storage
  if (size !== before.status?.capacity?.storage) {
    return standalone('capacity', `reported that ${label} now has ${size}`)
  }
  if (
    findCondition(after, 'FileSystemResizePending') &&
    !findCondition(before, 'FileSystemResizePending')
  ) {
    return standalone(
      'resize',
      `reported that a kubelet still has to grow the file system of ${label}`,
    )
  }
  return after.spec.storageClassName === before.spec.storageClassName ? routine(label) : undefined
}

function describeVolume(
  step: CauseStep,
  before: PersistentVolume | undefined,
  after: PersistentVolume | undefined,
): WriteClause {
  const { metadata, spec, status } = (after ?? before) as PersistentVolume
  const label = `volume ${metadata.name}`
  const claim = `claim ${spec?.claimRef?.name}`
  if (!before) {
    const text = `created the PersistentVolume ${metadata.name} for the new disk of ${claim}`
    return { ...standalone('create', text), addition: (counted) => `It created ${counted}` }
  }
  if (step.verb === 'delete' && !before.metadata.deletionTimestamp) {
    return standalone('delete', `deleted the PersistentVolume ${metadata.name}`)
  }
  const phase = status?.phase === before.status?.phase ? undefined : status?.phase
  if (phase === 'Released')
    return standalone(phase, `marked ${label} as Released, because ${claim} was gone`)
  if (phase === 'Available' || phase === 'Failed')
    return { topic: phase, text: `marked ${label} as ${phase}` }
  if (spec?.claimRef && !before.spec?.claimRef && step.actor.startsWith('kube-scheduler')) {
    return standalone('reserve', `reserved ${label} for ${claim}`)
  }
  return routine(label)
}

function describeAttachment(
  step: CauseStep,
  before: VolumeAttachment | undefined,
  after: VolumeAttachment | undefined,
): WriteClause {
  const { nodeName, source } = ((after ?? before) as VolumeAttachment).spec
  const volume = `volume ${source.persistentVolumeName}`
  // The attach/detach controller's decision already names the node.
  const which = step.decision ? '' : ` for ${volume} and ${nodeName}`
  if (!before) {
    const addition = (counted: string) => `It did so for ${counted}, each on its pod's node`
    return { topic: 'create', text: `created a VolumeAttachment${which}`, addition }
  }
  if (step.verb === 'delete' && !before.metadata.deletionTimestamp) {
    return { topic: 'delete', text: `deleted the VolumeAttachment${which}` }
  }
  const isAttached = after?.status?.attached === true
  if (isAttached !== (before.status?.attached === true)) {
    const [state, preposition] = isAttached ? ['attached', 'to'] : ['detached', 'from']
    const text = `reported ${volume} as ${state} ${preposition} ${nodeName}`
    return {
      ...standalone(state, text),
      addition: (counted) => `It reported ${counted} as ${state}`,
    }
  }
  for (const verb of ['attach', 'detach'] as const) {
    const message = after?.status?.[`${verb}Error`]?.message
    if (message === undefined || message === before.status?.[`${verb}Error`]?.message) continue
    const text = `couldn't ${verb} ${volume}: “${shortenMessage(message, errorStartLength)}”`
    return { ...standalone(`${verb} error`, text), isRetried: true }
  }
  return routine(`the VolumeAttachment of ${volume}`)
}

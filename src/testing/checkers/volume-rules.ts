// The rules for the binder and the attach/detach controller, checked at each write to etcd.
import type { PersistentVolume, PersistentVolumeClaim } from '#engine/api/generated/core-v1'
import type { VolumeAttachment } from '#engine/api/generated/storage-v1'
import type { KubeObject } from '#engine/api/object'
import type { EtcdHistory } from './etcd-history'
import type { InvariantReporter } from './reporter'
import { nameOf } from './stored-objects'

export const claimsPrefix = '/registry/persistentvolumeclaims/'
export const attachmentsPrefix = '/registry/volumeattachments/'

type State = EtcdHistory['state']

const volumeNamed = (state: State, name = '') =>
  state.get(`/registry/persistentvolumes/${name}`)?.value as PersistentVolume | undefined

function othersUnder<T extends KubeObject>(state: State, prefix: string, object: T): T[] {
  return [...state]
    .flatMap(([key, { value }]) => (key.startsWith(prefix) ? [value as T] : []))
    .filter(({ metadata }) => metadata.uid !== object.metadata.uid)
}

/** Checks CM15 for a claim that has just been written. */
export function checkClaim(
  reporter: InvariantReporter,
  state: State,
  claim: PersistentVolumeClaim,
): void {
  if (claim.status?.phase !== 'Bound') return
  const { volumeName } = claim.spec
  const volume = volumeNamed(state, volumeName)
  reporter.assert(
    volume?.spec.claimRef?.uid === claim.metadata.uid,
    'CM15',
    () => `${nameOf(claim)} is Bound to ${volumeName}, which does not refer to it`,
  )
  const rival = othersUnder(state, claimsPrefix, claim).find(
    ({ spec, status }) => status?.phase === 'Bound' && spec.volumeName === volumeName,
  )
  const message = () => `${volumeName} is bound to ${nameOf(claim)} and ${rival && nameOf(rival)}`
  reporter.assert(!rival, 'CM15', message)
}

/**
 * Checks CM16 for a VolumeAttachment that has just been written. If responses were lost, a create
 * may have taken effect late, so only attachments that have succeeded count.
 */
export function checkAttachment(
  reporter: InvariantReporter,
  state: State,
  { attachment, responsesLost }: { attachment: VolumeAttachment; responsesLost: boolean },
): void {
  const name = attachment.spec.source.persistentVolumeName
  const modes = volumeNamed(state, name)?.spec.accessModes
  if (!modes || modes.some((mode) => mode.endsWith('Many'))) return
  const nodes = [attachment, ...othersUnder(state, attachmentsPrefix, attachment)]
    .filter(({ spec }) => spec.source.persistentVolumeName === name)
    .filter(({ status }) => !responsesLost || status?.attached)
    .map(({ spec }) => spec.nodeName)
  reporter.assert(nodes.length <= 1, 'CM16', () => `${name} has VolumeAttachments for ${nodes}`)
}

// Grows a mounted file system after its disk has grown: the operation executor's `NodeExpander`.
import type { PersistentVolumeClaim } from '../../../api/generated/core-v1'
import { PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES } from '../../../api/resources'
import { capacityBytes, claimNameOf } from '../../../api/storage/claims'
import { versionCause } from '../../../client/causes'
import type { Result } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { recordPodAction } from '../pod-steps'
import { callDriver } from './csi-client'
import type { VolumeHost, VolumeToMount } from './volume-plugin'

const resizeConditions = [
  'Resizing',
  'FileSystemResizePending',
  'ControllerResizeError',
  'NodeResizeError',
]

/** Expands a volume that is mounted at `volumePath`, if its claim waits for the node to do so. */
export function* expandIfPending(
  host: VolumeHost,
  { pod, spec }: VolumeToMount,
  volumePath: string,
): Task<void> {
  const { env, client, recorder, nodeName } = host
  const where = { namespace: pod.metadata.namespace, name: claimNameOf(pod, spec.volume) ?? '' }
  const found = yield* client.get(PERSISTENTVOLUMECLAIMS, where)
  if (!found.ok || spec.readOnly) return
  const state = found.value.status?.allocatedResourceStatuses?.storage
  if (state !== 'NodeResizePending' && state !== 'NodeResizeInProgress') return
  env.causes.current = versionCause(env.causes, found.value)
  const volume = yield* client.get(PERSISTENTVOLUMES, { name: spec.name })
  const source = volume.ok ? volume.value.spec.csi : undefined
  if (!volume.ok || !source) return
  const inProgress = { allocatedResourceStatuses: { storage: 'NodeResizeInProgress' } }
  const started = yield* patchStatus(host, found.value, inProgress)
  if (!started.ok) return
  const claim = started.value
  const requiredBytes = capacityBytes(volume.value)
  const request = { volumeId: source.volumeHandle, volumePath, requiredBytes }
  const error = yield* callDriver(env, source.driver, (node) => node.nodeExpandVolume(request))
  if (error) {
    const reason = `Expander.NodeExpand failed to expand the volume : ${error}`
    const message = `NodeExpandVolume.NodeExpandVolume failed for volume "${spec.name}" : ${reason}`
    recorder.event(pod, 'Warning', 'VolumeResizeFailed', message)
    return
  }
  const message = `MountVolume.NodeExpandVolume succeeded for volume "${spec.name}" ${nodeName}`
  for (const subject of [pod, claim])
    recorder.event(subject, 'Normal', 'FileSystemResizeSuccessful', message)
  const size = volume.value.spec.capacity?.storage
  const text = `grew the file system of volume ${spec.name} to ${size}`
  env.causes.current = recordPodAction(env, pod, { verb: 'expandVolume', text })
  const conditions = claim.status?.conditions?.filter(
    ({ type }) => !resizeConditions.includes(type),
  )
  yield* patchStatus(host, claim, {
    capacity: { storage: size },
    allocatedResourceStatuses: null,
    conditions: conditions?.length ? conditions : null,
  })
}

function patchStatus(
  { client }: VolumeHost,
  { metadata: { namespace, name, resourceVersion } }: PersistentVolumeClaim,
  status: object,
): Task<Result<PersistentVolumeClaim>> {
  const where = { namespace, name, subresource: 'status' }
  const patch = { metadata: { resourceVersion }, status }
  return client.patch(PERSISTENTVOLUMECLAIMS, where, 'merge', patch)
}

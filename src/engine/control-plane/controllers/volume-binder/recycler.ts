// The deprecated reclaim policy Recycle: a pod deletes the volume's files. Upstream's
// `recycleVolumeOperation` and `recyclerclient`.
import type { Event, PersistentVolume, Pod } from '../../../api/generated/core-v1'
import { EVENTS, PODS } from '../../../api/resources'
import { capacityBytes } from '../../../api/storage/claims'
import { isPodTerminal } from '../../../api/workloads/pod-phase'
import type { EventType } from '../../../client/event-recorder'
import { isAlreadyExists } from '../../../client/result'
import { Future, type Task, wait } from '../../../sim/task'
import type { BindingWriter } from './binding-writer'
import { normal, warning } from './plan-claim'

const namespace = 'default'
const gibibyte = 2 ** 30
/** The defaults of the `--pv-recycler-*-timeout-*` flags, in seconds. */
const timeouts = { hostPathMin: 60, nfsMin: 300, perGibibyte: 30 }
const script =
  'test -e /scrub && find /scrub -mindepth 1 -delete && test -z "$(ls -A /scrub)" || exit 1'

/** Returns the pod that empties a volume. Undefined if the volume's type has no recycler. */
function recyclerPod(volume: PersistentVolume): Pod | undefined {
  const { hostPath, nfs } = volume.spec
  if (!hostPath && !nfs) return undefined
  const source = hostPath ? { hostPath: { path: hostPath.path } } : { nfs }
  const activeDeadlineSeconds = Math.max(
    hostPath ? timeouts.hostPathMin : timeouts.nfsMin,
    Math.floor(capacityBytes(volume) / gibibyte) * timeouts.perGibibyte,
  )
  const container = {
    name: 'pv-recycler',
    image: 'registry.k8s.io/build-image/debian-base:bookworm-v1.0.6',
    command: ['/bin/sh'],
    args: ['-c', script],
    volumeMounts: [{ name: 'vol', mountPath: '/scrub' }],
  }
  return {
    metadata: { namespace, name: `recycler-for-${volume.metadata.name}` },
    spec: {
      activeDeadlineSeconds,
      restartPolicy: 'Never',
      containers: [container],
      volumes: [{ name: 'vol', ...source }],
    },
    status: {},
  }
}

/** Empties a released volume and makes it Available, or marks it as Failed. */
export function* recycle(writer: BindingWriter, volume: PersistentVolume): Task<void> {
  const pod = recyclerPod(volume)
  const error = pod && (yield* runRecycler(writer, volume, pod))
  if (pod && error === undefined) {
    writer.recordEvent(volume, normal('VolumeRecycled', 'Volume recycled'))
    yield* writer.unbind(volume)
    return
  }
  const message = pod ? `Recycle failed: ${error}` : 'No recycler plugin found for the volume!'
  yield* writer.setVolumePhase(volume, 'Failed', warning('VolumeFailedRecycle', message))
}

/** Runs the pod to its end, and deletes it. Returns an error, or undefined if it succeeded. */
function* runRecycler(
  writer: BindingWriter,
  volume: PersistentVolume,
  pod: Pod,
): Task<string | undefined> {
  const { client } = writer
  const { name } = pod.metadata
  const created = yield* client.create(PODS, pod)
  if (!created.ok && !isAlreadyExists(created.error)) {
    return `unexpected error creating recycler pod:  ${created.error.message}`
  }
  const error = created.ok
    ? yield* waitForPod(writer, volume, created.value)
    : 'old recycler pod found, will retry later'
  yield* client.delete(PODS, { namespace, name })
  return error
}

/** Copies the pod's events to the volume until the pod ends. Undefined if the pod succeeded. */
function* waitForPod(
  writer: BindingWriter,
  volume: PersistentVolume,
  { metadata: { name, resourceVersion } }: Pod,
): Task<string | undefined> {
  const failure = new Future<string | undefined>()
  const copy = ({ type, message }: Event) => {
    const event = normal('RecyclerPod', `Recycler pod: ${message}`)
    writer.recordEvent(volume, { ...event, type: type as EventType })
  }
  const events = writer.client.watch(
    EVENTS,
    { namespace, resourceVersion, fieldSelector: `involvedObject.name=${name}` },
    { onEvent: (event) => event.type === 'ADDED' && copy(event.object), onClose: () => {} },
  )
  const pods = writer.client.watch(
    PODS,
    { namespace, resourceVersion, fieldSelector: `metadata.name=${name}` },
    {
      onEvent(event) {
        if (event.type === 'ERROR') failure.resolve('recycler pod watcher failed')
        else if (event.type === 'DELETED') failure.resolve('recycler pod was deleted')
        else if (event.type !== 'BOOKMARK' && isPodTerminal(event.object)) {
          const { phase, message = 'pod failed, pod.Status.Message unknown' } = event.object.status
          failure.resolve(phase === 'Succeeded' ? undefined : message)
        }
      },
      onClose: () => failure.resolve(`recycler pod "${name}" watch channel had been closed`),
    },
  )
  const error = yield* wait(failure)
  events.close()
  pods.close()
  return error && `failed to recycle volume: ${error}`
}

// What an app expects of its volumes when it was written for one machine with plain directories.
import type {
  Event,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
} from '../../api/generated/core-v1'
import type { VolumeAttachment } from '../../api/generated/storage-v1'
import { isReady } from '../../api/machinery/conditions'
import { controllerOf, keyOf } from '../../api/object'
import { claimKeysOf, claimNameOf } from '../../api/storage/claims'
import { containerStatusesOf } from '../../api/workloads/pod-containers'
import { formatCommandLine } from '../../std/command-line'
import { groupBy } from '../../std/group-by'
import { allContainersOf, simulatedVolumes } from '../copy/pod-spec'
import {
  hasCrashed,
  type IndexedApp,
  kubectl,
  listWorkloads,
  type Obstacle,
  patchLine,
  replacePodLines,
  workloadOf,
} from './obstacle'

export function mountObstacles(app: IndexedApp): readonly Obstacle[] {
  return [
    ...inlineVolumeObstacles(app),
    ...directoryObstacles(app),
    ...app.waitingPods().flatMap((pod) => newDiskObstacles(app, pod)),
    ...sharedDiskObstacles(app),
  ]
}

export const ssh = (node: string, ...commands: readonly (readonly string[])[]): string =>
  formatCommandLine([
    'ssh',
    node,
    commands.map((args) => formatCommandLine(['sudo', ...args])).join('; '),
  ])

/** Returns a claim's volume if that is a disk of the CSI driver. */
function diskOf(app: IndexedApp, claimKey: string): PersistentVolume | undefined {
  const claim = app.find<PersistentVolumeClaim>('PersistentVolumeClaim', claimKey)
  const volume = app.find<PersistentVolume>('PersistentVolume', claim?.spec.volumeName ?? '')
  return volume?.spec.csi && volume
}

/** Finds the volumes in a pod's own spec that need a cloud or another driver. */
function inlineVolumeObstacles(app: IndexedApp): readonly Obstacle[] {
  const uses = app.waitingPods().flatMap((pod) =>
    (pod.spec.volumes ?? []).flatMap(({ name, ...source }, index) => {
      const [type = ''] = Object.keys(source)
      const isSimulated = [...simulatedVolumes, 'image', 'nfs'].includes(type)
      return isSimulated ? [] : { pod, name, index, type: source.csi?.driver ?? type }
    }),
  )
  const byVolume = groupBy(
    uses,
    ({ pod, name }) => `volume ${pod.metadata.namespace}/${workloadOf(pod).name}/${name}`,
  )
  return [...byVolume].map(([id, own]) => {
    const { pod, name, index, type } = own[0] as (typeof own)[number]
    const workload = workloadOf(pod)
    const patch = [
      {
        op: 'replace',
        path: `/spec/template/spec/volumes/${index}`,
        value: { name, emptyDir: {} },
      },
    ]
    const line = kubectl(
      'patch',
      workload.kind.toLowerCase(),
      workload.name,
      '-n',
      pod.metadata.namespace ?? '',
      '--type=json',
      '-p',
      JSON.stringify(patch),
    )
    // Other kinds have a fixed spec, or number their volumes differently.
    const canPatch = workload.kind === 'Deployment' || workload.kind === 'DaemonSet'
    const fix = canPatch
      ? "An emptyDir can take its place, but doesn't outlive its pod."
      : 'Use a claim in the manifest instead.'
    return {
      id,
      title: `The volume ${name} of ${workload.name} needs ${type}.`,
      detail: `It can't be mounted here. ${fix}`,
      remedy: canPatch ? { label: 'Use an emptyDir', lines: [line] } : undefined,
    }
  })
}

const missingDirectory =
  /type check failed: (\/.*) is not a directory$|path "(\/.*)" does not exist$/

/** Finds the directories that a `hostPath` or `local` volume expects on its node. */
function directoryObstacles(app: IndexedApp): readonly Obstacle[] {
  const pods = new Map(
    app
      .waitingPods()
      .filter((pod) =>
        containerStatusesOf(pod).every(
          ({ restartCount, state }) => state?.waiting && !restartCount,
        ),
      )
      .map((pod) => [pod.metadata.uid, pod]),
  )
  const failures = app.all<Event>('Event').flatMap(({ reason, message = '', involvedObject }) => {
    const pod = reason === 'FailedMount' && pods.get(involvedObject.uid)
    const [, hostPath, path = hostPath] = (pod && missingDirectory.exec(message)) || []
    return pod && path ? { pod, path, node: pod.spec.nodeName ?? '' } : []
  })
  return [...groupBy(failures, ({ node, path }) => `directory ${node} ${path}`)].map(
    ([id, own]) => {
      const { node, path } = own[0] as (typeof own)[number]
      return {
        id,
        title: `${node} has no directory ${path}.`,
        detail: `The pods of ${listWorkloads(own.map(({ pod }) => pod))} can't mount it. The new one is empty, and only on that machine.`,
        remedy: {
          label: 'Create directory',
          lines: [ssh(node, ['mkdir', '-p', '-m', '777', path])],
        },
      }
    },
  )
}

const notEmptyError = /lost\+found|data directory has files in it/
const permissionError = /permission denied|not writable|AccessDenied|EACCES/i

/** Finds a container that crashes because a new disk has `lost+found`, or belongs to root. */
function newDiskObstacles(app: IndexedApp, pod: Pod): readonly Obstacle[] {
  const { namespace, uid } = pod.metadata
  return allContainersOf(pod.spec)
    .filter(({ name }) => hasCrashed(pod, name))
    .flatMap(({ name, volumeMounts = [] }) =>
      volumeMounts.map((mount) => ({ ...mount, container: name })),
    )
    .flatMap(({ container, name, mountPath, subPath }) => {
      const volume = pod.spec.volumes?.find((one) => one.name === name)
      const claim = volume && claimNameOf(pod, volume)
      const disk = claim && diskOf(app, `${namespace}/${claim}`)
      if (!disk) return []
      const log = app.state.crashLog(pod, container) ?? ''
      const lines = log.includes(mountPath.replace(/\/$/, '')) ? log : ''
      const isNotEmpty = !subPath && notEmptyError.test(log)
      if (!isNotEmpty && !permissionError.test(lines)) return []
      const root = `/var/lib/kubelet/pods/${uid}/volumes/kubernetes.io~csi/${disk.metadata.name}/mount`
      const open = ['chmod', '777', subPath ? `${root}/${subPath}` : root]
      const cause = isNotEmpty ? 'has the directory lost+found' : 'belongs to root'
      const fix = isNotEmpty ? 'mount a subPath' : 'set fsGroup'
      return {
        id: `disk ${disk.metadata.name}`,
        title: `The disk of ${claim} ${cause}.`,
        detail: `${listWorkloads([pod])} crashes on it, but not on minikube's plain directories. For real disks, ${fix} in the manifest.`,
        remedy: {
          label: 'Prepare disk',
          lines: [
            ssh(
              pod.spec.nodeName ?? '',
              ...(subPath ? [] : [['rmdir', `${root}/lost+found`]]),
              open,
            ),
          ],
        },
      }
    })
}

/** Finds a disk that several workloads or replicas share, as they can only on one machine. */
function sharedDiskObstacles(app: IndexedApp): readonly Obstacle[] {
  const waiting = app
    .waitingPods()
    .filter(({ spec, status }) => spec.nodeName && status?.phase === 'Pending')
  const claims = new Set(waiting.flatMap(claimKeysOf))
  return [...claims].flatMap((key) => {
    const disk = diskOf(app, key)
    const attachment = app
      .all<VolumeAttachment>('VolumeAttachment')
      .find(({ spec }) => spec.source.persistentVolumeName === disk?.metadata.name)
    const node = app.find<Node>('Node', attachment?.spec.nodeName ?? '')
    if (!disk || !node || !isReady(node)) return []
    const { name, labels = {} } = node.metadata
    const users = app
      .own<Pod>('Pod')
      .filter((pod) => claimKeysOf(pod).includes(key) && pod.spec.nodeName)
    const holds = (pod: Pod) => pod.spec.nodeName === name && pod.status?.phase !== 'Succeeded'
    const others = users.filter((pod) => pod.spec.nodeName !== name && waiting.includes(pod))
    if (others.length === 0 || !users.some(holds)) return []
    const here = {
      key: 'kubernetes.io/hostname',
      operator: 'In',
      values: [labels['kubernetes.io/hostname']],
    }
    const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions: [here] }] } }
    const canPin = !disk.spec.nodeAffinity && others.every(controllerOf)
    const lines = [patchLine('pv', disk, { spec: { nodeAffinity } }), ...replacePodLines(others)]
    return {
      id: `shared ${keyOf(disk)}`,
      title: `Pods on several nodes want the disk of ${disk.spec.claimRef?.name}.`,
      detail: `It attaches to one node, so pods of ${listWorkloads(others)} wait.${canPin ? ` They can all run on ${name}, as on minikube, but then never move.` : ''}`,
      remedy: canPin ? { label: 'Use one worker', lines } : undefined,
    }
  })
}

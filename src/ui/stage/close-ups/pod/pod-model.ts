// What the close-up of a pod draws: its API object, combined with what runs on its machine.
import type { Pod, Volume, VolumeMount } from '../../../../api/generated/core-v1'
import type {
  ContainerInspection,
  PodInspection,
  ProbeInspection,
} from '../../../../lab/inspection'
import { type ContainerView, containerViews } from '../../../kinds/pod/container-view'

export interface ContainerModel extends Omit<ContainerView, 'probes'> {
  readonly probes: readonly ProbeInspection[]
  readonly mounts: readonly VolumeMount[]
  readonly contents: ContainerInspection['contents']
}

export interface VolumeModel {
  readonly name: string
  /** The kind of the object behind the volume, or else its type, such as `emptyDir`. */
  readonly kind: string
  /** The name of that object, or the path on the node. */
  readonly source?: string | undefined
  readonly files: readonly string[]
}

export interface PodModel {
  readonly containers: readonly ContainerModel[]
  readonly volumes: readonly VolumeModel[]
}

/** A fault of the pod's machine that keeps the API's status from being updated. */
export type MachineFault = 'off' | 'no kubelet'

/** The ServiceAccount admission plugin adds this volume to nearly every pod. */
const isTokenVolume = (name: string) => name.startsWith('kube-api-access-')

function sourceOf(volume: Volume): Pick<VolumeModel, 'kind' | 'source'> {
  const { configMap, secret, persistentVolumeClaim: claim, hostPath } = volume
  if (configMap) return { kind: 'ConfigMap', source: configMap.name }
  if (secret) return { kind: 'Secret', source: secret.secretName }
  if (claim) return { kind: 'PersistentVolumeClaim', source: claim.claimName }
  return { kind: Object.keys(volume).find((key) => key !== 'name') ?? '', source: hostPath?.path }
}

export function podModel(pod: Pod, inspection?: PodInspection, fault?: MachineFault): PodModel {
  const containers = containerViews(pod).map((view): ContainerModel => {
    const { name, volumeMounts = [] } = view.container
    const actual = inspection?.containers.find((each) => each.name === name)
    const contents = actual?.contents
    const mounts = volumeMounts.filter((mount) => !isTokenVolume(mount.name))
    const model = { ...view, mounts, contents, probes: actual?.contents ? actual.probes : [] }
    const stopped = { ...model, startedAt: undefined }
    if (fault === 'off' && view.exitCode === undefined)
      return { ...stopped, tone: 'grey', word: 'Off' }
    if (fault && view.startedAt && actual && !contents)
      return { ...stopped, tone: 'red', word: 'Exited' }
    const isUnready = view.state === 'running' && (view.role === 'main' || view.role === 'sidecar')
    return isUnready ? { ...model, word: 'Running, not ready' } : model
  })
  const mounts = containers.flatMap(({ mounts, contents }) =>
    mounts.map(({ name, mountPath, subPath }) => {
      const files = contents?.mounts[mountPath.replace(/\/+$/, '')] ?? []
      return { name, files: files.map((file) => (subPath ? `${subPath}/${file}` : file)) }
    }),
  )
  // Volumes are in the order of their first mounts, so that few lines cross.
  const order = (volume: Volume) => mounts.findIndex(({ name }) => name === volume.name)
  const volumes = (pod.spec?.volumes ?? [])
    .filter(({ name }) => !isTokenVolume(name))
    .sort((a, b) => order(a) - order(b))
    .map((volume) => {
      const files = mounts.flatMap(({ name, files }) => (name === volume.name ? files : []))
      return { name: volume.name, ...sourceOf(volume), files: [...new Set(files)] }
    })
  return { containers, volumes }
}

/** The share of a volume's width, at each side, where no line ends. */
const VOLUME_MARGIN = 0.15

/**
 * Returns the SVG path of the lines from the mounts to their volumes, in a box of 1 × 1. Containers,
 * their mounts and volumes each divide their row evenly.
 */
export function mountLines({ containers, volumes }: PodModel): string {
  const lines = containers.flatMap(({ mounts }, column) =>
    mounts.map((mount, slot) => {
      const from = (column + (slot + 0.5) / mounts.length) / containers.length
      const index = volumes.findIndex(({ name }) => name === mount.name)
      const left = (index + VOLUME_MARGIN) / volumes.length
      const right = (index + 1 - VOLUME_MARGIN) / volumes.length
      const to = Math.min(right, Math.max(left, from))
      return `M${from} 0C${from} 0.7 ${to} 0.3 ${to} 1`
    }),
  )
  return lines.join('')
}

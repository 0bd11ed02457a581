// What the close-up of a pod draws: its API object, combined with what runs on its machine.
import type { Pod, Volume, VolumeMount } from '#engine/api/generated/core-v1'
import type {
  ContainerInspection,
  PodInspection,
  ProbeInspection,
} from '#engine/lab/inspections/inspection'
import type { PicturePart } from '#engine/lab/lessons/mark'
import type { FigureResult } from '../../../kinds/field-figure'
import { type ContainerView, containerViews } from '../../../kinds/pod/container-view'

export interface ContainerModel extends Omit<ContainerView, 'probes'> {
  readonly probes: readonly ProbeInspection[]
  readonly mounts: readonly VolumeMount[]
  readonly contents: ContainerInspection['contents']
  /** Undefined unless a simulated machine has the container. */
  readonly actual: ContainerInspection | undefined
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

/** False if the pod lacks the highlighted container or volume, because it comes from an earlier template. */
export function hasMarkedPart({ spec }: Pod, mark: PicturePart | undefined): boolean {
  const has = (items: readonly { readonly name: string }[], wanted: string | undefined) =>
    wanted === undefined || items.some(({ name }) => name === wanted)
  const { initContainers = [], containers, volumes = [] } = spec
  return has([...initContainers, ...containers], mark?.container) && has(volumes, mark?.item)
}

/** A `pod` without a UID is a workload's template, whose containers are shown as not created. */
export function podModel(pod: Pod, inspection?: PodInspection, fault?: MachineFault): PodModel {
  const containers = containerViews(pod).map((view): ContainerModel => {
    const { name, volumeMounts = [] } = view.container
    const actual = inspection?.containers.find((each) => each.name === name)
    const contents = actual?.contents
    const mounts = volumeMounts.filter((mount) => !isTokenVolume(mount.name))
    const model = { ...view, mounts, contents, actual, probes: actual?.probes ?? [] }
    const stopped = { ...model, startedAt: undefined }
    if (!pod.metadata.uid) return { ...stopped, tone: 'grey', word: 'Not created' }
    if (fault === 'off' && view.exitCode === undefined)
      return { ...stopped, tone: 'grey', word: 'Off' }
    if (fault && view.startedAt && actual && !contents)
      return { ...stopped, tone: 'red', word: 'Exited' }
    if (contents && view.word === 'ContainerCreating') return { ...model, word: 'Started' }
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

/** Returns a probe's latest results, oldest first. Each has its number among all results. */
export function latestResults(
  { history }: ProbeInspection,
  countMax: number,
): readonly FigureResult[] {
  const { count = 0, successBits = 0 } = history ?? {}
  const ages = [...Array(Math.min(count, countMax)).keys()].reverse()
  return ages.map((age) => ({ number: count - age, isSuccess: ((successBits >> age) & 1) === 1 }))
}

/** The relative width of a container with at most one mount and no probes. */
const BASE_WIDTH = 2
/** The share of a volume's width, at each side, where no line ends. */
const VOLUME_MARGIN = 0.1

const sum = (values: readonly number[]) => values.reduce((a, b) => a + b, 0)

/** Returns the position in a row, from 0 to 1, that is `share` of the way through a column. */
function positionIn(widths: readonly number[], column: number, share: number): number {
  return (sum(widths.slice(0, column)) + share * (widths[column] ?? 0)) / sum(widths)
}

/**
 * Returns the relative widths of the containers and volumes, and the SVG path from the mounts to
 * their volumes in a box of 1 × 1. A volume is as wide as its mounts, so most lines are straight.
 */
export function layOutPod({ containers, volumes }: PodModel) {
  const containerWidths = containers.map(({ container, mounts }) => {
    const probes = [container.startupProbe, container.livenessProbe, container.readinessProbe]
    return BASE_WIDTH + Math.max(probes.filter(Boolean).length, mounts.length - 1)
  })
  const slots = containers.flatMap(({ mounts }, column) =>
    mounts.map((mount, slot) => ({
      volume: volumes.findIndex(({ name }) => name === mount.name),
      from: positionIn(containerWidths, column, (slot + 0.5) / mounts.length),
      width: containerWidths[column]! / mounts.length,
    })),
  )
  const volumeWidths = volumes.map((_, index) =>
    Math.max(BASE_WIDTH, sum(slots.map(({ volume, width }) => (volume === index ? width : 0)))),
  )
  const lines = slots.map(({ volume, from }) => {
    const left = positionIn(volumeWidths, volume, VOLUME_MARGIN)
    const to = Math.min(positionIn(volumeWidths, volume, 1 - VOLUME_MARGIN), Math.max(left, from))
    return `M${from} 0C${from} 0.7 ${to} 0.3 ${to} 1`
  })
  return { containerWidths, volumeWidths, path: lines.join('') }
}

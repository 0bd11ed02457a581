// The containers of a pod, with their fields and what their specs say about their start.

import type {
  ConfigMap,
  Container,
  ContainerStatus,
  Pod,
  PodSpec,
} from '../../../api/generated/core-v1'
import { mustQuantity, quantityMilliValue } from '../../../api/machinery/quantity'
import { containerStatusesOf } from '../../../api/workloads/pod-containers'
import { behaviorAnnotation, parseBehavior } from '../../../lab/calls/behavior'
import type { FieldPath } from '../../../lab/diagnosis/diagnosis'
import { type Micros, seconds } from '../../../sim/time'
import { itemsAt } from '../../references/reference'
import type { IndexedObjects } from '../object-store'

/** A server that responds with an error, or listens on other ports, counts as fully started after this long. */
export const answerTime = seconds(5)
/** A program that shows no sign of life gets this long to start. */
export const silenceTime = seconds(90)

export interface PodContainer {
  readonly pod: Pod
  readonly spec: Container
  /** Its field in the pod, such as `spec.containers[0]`. */
  readonly path: FieldPath
  /** Whether it has to finish before the pod's other containers start. A sidecar doesn't. */
  readonly isInit: boolean
  /** Undefined until the kubelet has reported the pod. */
  readonly status: ContainerStatus | undefined
}

/** Returns the init containers and then the regular ones, each with its field. */
export function containerFields(spec: PodSpec): readonly (readonly [Container, FieldPath])[] {
  return [
    ...itemsAt(spec.initContainers, 'spec', 'initContainers'),
    ...itemsAt(spec.containers, 'spec', 'containers'),
  ]
}

export function podContainers(pod: Pod): readonly PodContainer[] {
  const statuses = containerStatusesOf(pod)
  return containerFields(pod.spec).map(([spec, path]) => ({
    pod,
    spec,
    path,
    isInit: path[1] === 'initContainers' && spec.restartPolicy !== 'Always',
    status: statuses.find(({ name }) => name === spec.name),
  }))
}

export const commandLineOf = ({ command = [], args = [] }: Container): string =>
  [...command, ...args].join(' ')

/** The fields of a container's command, starting with the one that has a shell's script. */
export const commandFields = ({ path }: PodContainer): readonly FieldPath[] => [
  [...path, 'args'],
  [...path, 'command'],
]

/** A `sleep` that is longer than this isn't a startup delay: it only keeps the container alive. */
const sleepSecondsMax = 1800
const sleepUnits: { readonly [unit: string]: number } = { '': 1, s: 1, m: 60, h: 3600 }

/** Returns the startup delay that a pod's manifest shows: its `sleep` commands, plus its behavior's `start`. */
export function statedDelay(pod: Pod, containers = pod.spec.containers): Micros {
  const sleeps = containers.flatMap((container) =>
    Array.from(
      commandLineOf(container).matchAll(/\bsleep (\d+)([smh]?)\b/g),
      ([, count, unit = '']) => Number(count) * (sleepUnits[unit] ?? 1),
    ),
  )
  const slept = sleeps.filter((one) => one <= sleepSecondsMax).reduce((sum, one) => sum + one, 0)
  const { start = 0 } = parseBehavior(pod.metadata.annotations?.[behaviorAnnotation] ?? '').behavior
  return seconds(slept) + start
}

/** Returns the paths of a resource's `bounds` in the container, or the pod spec, that asks for the most of it. */
export function resourceFields(
  spec: PodSpec,
  resource: string,
  bounds: readonly ('requests' | 'limits')[] = ['requests', 'limits'],
): readonly FieldPath[] {
  const amountOf = ({ resources }: Pick<Container, 'resources'>) => {
    const amount = bounds.map((bound) => resources?.[bound]?.[resource]).find(Boolean)
    return quantityMilliValue(mustQuantity(amount ?? 0))
  }
  const holders = [...containerFields(spec).toReversed(), [spec, ['spec']] as const]
  const largest = Math.max(...holders.map(([holder]) => amountOf(holder)))
  const [, path = []] =
    holders.findLast(([one]) => amountOf(one) === largest && (largest > 0 || one !== spec)) ?? []
  return bounds.map((bound) => [...path, 'resources', bound, resource])
}

/** Returns the keys of the ConfigMaps that a container mounts, each with its text. */
export function mountedFiles(
  objects: IndexedObjects,
  { pod, spec }: PodContainer,
): readonly { map: ConfigMap; key: string; text: string }[] {
  return (pod.spec.volumes ?? [])
    .filter(({ name }) => spec.volumeMounts?.some((mount) => mount.name === name))
    .flatMap(
      ({ configMap }) =>
        objects.get<ConfigMap>('ConfigMap', `${pod.metadata.namespace}/${configMap?.name}`) ?? [],
    )
    .flatMap((map) => Object.entries(map.data ?? {}).map(([key, text]) => ({ map, key, text })))
}

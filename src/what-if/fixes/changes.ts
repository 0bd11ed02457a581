// What each change does to a workload's manifest, or to its live object.
import type { Deployment } from '../../api/generated/apps-v1'
import type { Container, PodSpec } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import { formatList } from '../../lab/explanations/words'
import { groupBy } from '../../std/group-by'
import { dataDirectoryOf } from '../databases'
import { type Change, nameOf } from '../report'

export interface FieldEdit {
  /** May end with the length of a list, to add an item. */
  readonly path: readonly (string | number)[]
  readonly value: unknown
}

export interface Edits {
  readonly fields: readonly FieldEdit[]
  /** Objects to create beside the workload. */
  readonly objects?: readonly KubeObject[]
}

const preStopSeconds = 10
const tolerationSeconds = 30
const podPath = ['spec', 'template', 'spec']

/** Returns the container that listens on a port, as far as the manifest shows. */
export function containerAt({ containers }: PodSpec, port: number | undefined): Container {
  const declares = ({ ports = [] }: Container) => ports.some((one) => one.containerPort === port)
  return containers.find(declares) ?? (containers[0] as Container)
}

/** `object` has a pod template and a selector. */
export function editsOf({ kind, value }: Change, object: KubeObject): Edits {
  const { selector, template } = (object as Deployment).spec
  const pod = template.spec as PodSpec
  const { name, namespace } = object.metadata
  const metadata = (own: string) => ({ name: own, ...(namespace && { namespace }) })
  const inContainer = (container: Container) => [
    ...podPath,
    'containers',
    pod.containers.indexOf(container),
  ]
  const set = (path: FieldEdit['path'], to: unknown): Edits => ({ fields: [{ path, value: to }] })
  switch (kind) {
    case 'replicas':
      return set(['spec', 'replicas'], value)
    case 'spread':
    case 'zone spread': {
      const constraint = {
        maxSkew: 1,
        topologyKey: kind === 'spread' ? 'kubernetes.io/hostname' : 'topology.kubernetes.io/zone',
        whenUnsatisfiable: 'ScheduleAnyway',
        labelSelector: selector,
        ...(object.kind === 'Deployment' && { matchLabelKeys: ['pod-template-hash'] }),
      }
      const path = [...podPath, 'topologySpreadConstraints']
      return { fields: [append(path, pod.topologySpreadConstraints, constraint)] }
    }
    case 'probe':
      return set([...inContainer(containerAt(pod, value)), 'readinessProbe'], {
        tcpSocket: { port: value },
        periodSeconds: 2,
      })
    case 'pre-stop':
      return set([...inContainer(containerAt(pod, value)), 'lifecycle', 'preStop'], {
        sleep: { seconds: preStopSeconds },
      })
    case 'toleration': {
      const key = 'node.kubernetes.io/unreachable'
      const toleration = { key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds }
      return { fields: [append([...podPath, 'tolerations'], pod.tolerations, toleration)] }
    }
    case 'budget': {
      const spec = { maxUnavailable: 1, selector }
      const budget = {
        apiVersion: 'policy/v1',
        kind: 'PodDisruptionBudget',
        metadata: metadata(name),
        spec,
      }
      return { fields: [], objects: [budget] }
    }
    case 'volume': {
      const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
      const claim = {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: metadata(`${name}-data`),
        spec,
      }
      return { fields: volumeEdits(pod, claim.metadata.name, inContainer), objects: [claim] }
    }
  }
}

function append(
  path: FieldEdit['path'],
  list: readonly unknown[] | undefined,
  item: unknown,
): FieldEdit {
  return list ? { path: [...path, list.length], value: item } : { path, value: [item] }
}

/** The `subPath` hides the disk's `lost+found`, which some databases refuse. Two pods can't share the files. */
function volumeEdits(
  pod: PodSpec,
  claimName: string,
  inContainer: (container: Container) => FieldEdit['path'],
): readonly FieldEdit[] {
  const directory = dataDirectoryOf(pod)
  if (!directory) return []
  const { container, path, volume: old } = directory
  const mounts = [...inContainer(container), 'volumeMounts']
  const volume = { name: old?.name ?? claimName, persistentVolumeClaim: { claimName } }
  const recreate = { path: ['spec', 'strategy'], value: { type: 'Recreate' } }
  if (old) {
    const index = container.volumeMounts?.findIndex(({ name }) => name === old.name) ?? 0
    return [
      recreate,
      { path: [...mounts, index, 'subPath'], value: 'data' },
      { path: [...podPath, 'volumes', pod.volumes?.indexOf(old) ?? 0], value: volume },
    ]
  }
  return [
    recreate,
    append(mounts, container.volumeMounts, { name: claimName, mountPath: path, subPath: 'data' }),
    append([...podPath, 'volumes'], pod.volumes, volume),
  ]
}

function changeText({ kind, value }: Change): string {
  return {
    replicas: `${value} replicas`,
    spread: 'spreading over nodes',
    'zone spread': 'spreading over zones',
    probe: 'a readiness probe',
    'pre-stop': `a preStop sleep of ${preStopSeconds} s`,
    budget: 'a disruption budget',
    toleration: `eviction after ${tolerationSeconds} s on an unreachable Node`,
    volume: 'a new PersistentVolumeClaim, and Recreate as its rollout strategy',
  }[kind]
}

/** Describes changes as a sentence without its period: `Give web 2 replicas and a readiness probe`. */
export function changesText(changes: readonly Change[]): string {
  const byWorkload = [...groupBy(changes, ({ workload }) => workload)]
  const alike = groupBy(byWorkload, ([, own]) => formatList(own.map(changeText)))
  const parts = [...alike].map(
    ([text, all]) => `${formatList(all.map(([id]) => nameOf(id)))} ${text}`,
  )
  return `Give ${parts.join('. Give ')}`
}

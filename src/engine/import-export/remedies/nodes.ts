// The labels, names and zones of another cluster's nodes.
import type {
  Node,
  NodeSelector,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
} from '../../api/generated/core-v1'
import type { Labels } from '../../api/machinery/selectors'
import { claimKeysOf } from '../../api/storage/claims'
import { matchesNodeAffinity, matchesNodeSelector } from '../../api/workloads/node-selector'
import { groupBy } from '../../std/group-by'
import { type IndexedApp, kubectl, listWorkloads, type Obstacle, patchLine } from './obstacle'

const hostname = 'kubernetes.io/hostname'
/** The labels that describe the machine itself. The kubelet resets them. */
const machineLabel = /^(beta\.)?kubernetes\.io\/(os|arch)$/
const devicesPerWorker = 8

/** Finds the extended resources that a device plugin would advertise, such as `nvidia.com/gpu`. */
export function deviceObstacles(app: IndexedApp): readonly Obstacle[] {
  const names = app
    .waitingPods()
    .flatMap(({ spec }) =>
      spec.containers.flatMap((one) => Object.keys(one.resources?.limits ?? {})),
    )
    .filter((name) => name.includes('/'))
    .filter((name) => !app.all<Node>('Node').some(({ status }) => status?.capacity?.[name]))
  return [...new Set(names)].map((name) => {
    const amount = { [name]: `${devicesPerWorker}` }
    const patch = { status: { capacity: amount, allocatable: amount } }
    const lines = app
      .workers()
      .map((node) => `${patchLine('node', node, patch)} --subresource=status`)
    return {
      id: `device ${name}`,
      title: `No node has the resource ${name}.`,
      detail: `Pods that request it stay Pending. Each worker can advertise ${devicesPerWorker}, but real nodes may have fewer.`,
      remedy: { label: 'Advertise resource', lines },
    }
  })
}

export function nodeObstacles(app: IndexedApp): readonly Obstacle[] {
  const nodes = app.all<Node>('Node')
  const stranded = app
    .waitingPods()
    .filter((pod) => !pod.spec.nodeName && !nodes.some((node) => fits(app, pod, node)))
  const byLabels = groupBy(stranded, (pod) => JSON.stringify(wantedLabels(app, pod)))
  const wants = [...byLabels].map(([text, pods]) => ({ labels: JSON.parse(text) as Labels, pods }))
  const sharesKey = (a: Labels, b: Labels) => Object.keys(a).some((key) => Object.hasOwn(b, key))
  return wants.flatMap(({ labels, pods }) => {
    const pairs = Object.entries(labels).map((pair) => pair.join('='))
    if (pairs.length === 0) return []
    const able = app.workers().filter((node) => canLabel(app, node, labels, pods[0] as Pod))
    // Workloads that want different values of a label share the workers.
    const rivals = wants.filter((other) => sharesKey(labels, other.labels))
    const position = rivals.findIndex((other) => other.labels === labels)
    const share = able.filter((_, index) => index % rivals.length === position)
    const names = share
      .slice(0, hostname in labels ? 1 : undefined)
      .map((node) => node.metadata.name)
    const lines = [kubectl('label', 'node', ...names, '--overwrite', ...pairs)]
    return {
      id: `labels ${pairs}`,
      title: `No node has the label ${pairs.join(' with ')}.`,
      detail: `The pods of ${listWorkloads(pods)} stay Pending.${names.length > 0 ? '' : ' No worker here can take that label.'}`,
      remedy:
        names.length > 0
          ? { label: names.length > 1 ? 'Label workers' : 'Label a worker', lines }
          : undefined,
    }
  })
}

/** The node affinities of the volumes that a pod's claims have, or else could bind to. */
function volumeSelectors(app: IndexedApp, pod: Pod): readonly (NodeSelector | undefined)[] {
  const volumes = app.all<PersistentVolume>('PersistentVolume')
  return claimKeysOf(pod).map((key) => {
    const { spec } = app.find<PersistentVolumeClaim>('PersistentVolumeClaim', key) ?? {}
    const volume = volumes.find(({ metadata, spec: own, status }) =>
      spec?.volumeName
        ? metadata.name === spec.volumeName
        : status?.phase === 'Available' && own.storageClassName === spec?.storageClassName,
    )
    return volume?.spec.nodeAffinity?.required
  })
}

function fits(app: IndexedApp, pod: Pod, node: Node): boolean {
  return (
    matchesNodeAffinity(node, pod.spec) &&
    volumeSelectors(app, pod).every((selector) => matchesNodeSelector(node, selector))
  )
}

/** The labels that a pod needs and some node lacks, by the first term of each selector. */
function wantedLabels(app: IndexedApp, pod: Pod): Labels {
  const own = pod.spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  const nodes = app.all<Node>('Node')
  const isCommon = (key: string, values: readonly string[]) =>
    nodes.every(({ metadata }) => values.includes(metadata.labels?.[key] as string))
  const selected = Object.entries(pod.spec.nodeSelector ?? {}).map(([key, value]) => {
    return { key, operator: 'In', values: [value] }
  })
  const required = [own, ...volumeSelectors(app, pod)].flatMap(
    (selector) => selector?.nodeSelectorTerms?.[0]?.matchExpressions ?? [],
  )
  return Object.fromEntries(
    [...selected, ...required].flatMap(({ key, operator, values = ['true'] }) =>
      /^(In|Exists)$/.test(operator) && !isCommon(key, values) ? [[key, values[0] ?? '']] : [],
    ),
  )
}

/** Whether the labels let a pod run on a node, and take it from no pod that fits there now. */
function canLabel(app: IndexedApp, node: Node, labels: Labels, pod: Pod): boolean {
  if (Object.keys(labels).some((key) => machineLabel.test(key))) return false
  const metadata = { ...node.metadata, labels: { ...node.metadata.labels, ...labels } }
  const labeled = { ...node, metadata }
  const loses = (other: Pod) => fits(app, other, node) && !fits(app, other, labeled)
  return fits(app, pod, labeled) && !app.own<Pod>('Pod').some(loses)
}

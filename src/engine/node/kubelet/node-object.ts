import type { Node, NodeCondition, NodeStatus, Taint } from '../../api/generated/core-v1'
import {
  compareQuantity,
  formatQuantity,
  mustQuantity,
  quantityOf,
  quantityValue,
  subtractQuantity,
} from '../../api/machinery/quantity'
import { formatTime } from '../../api/machinery/time'
import { managedAttachAnnotation } from '../../api/storage/attachments'
import { kubeletPort } from '../../client/kubelet-api'
import type { Micros } from '../../sim/time'
import { machineIds } from '../../userland/linux/machine-ids'
import type { ImageStatus } from '../runtime/cri'
import { type EvictionPolicy, hardReservation } from './eviction/thresholds'
import type { KubeletOptions } from './options'

/** The state of the machine and its runtime from which the node status is built. */
export interface NodeFacts {
  readonly bootCount: number
  /** The runtime's name and version, such as `containerd://2.2.0`. */
  readonly runtimeVersion: string
  /** The message of the Ready condition while the node is not ready. Undefined if it is ready. */
  readonly notReadyMessage: string | undefined
  readonly images: readonly ImageStatus[]
  /** The types of the pressure conditions that are true. */
  readonly pressure: readonly string[]
  /** Undefined if the node has never had a volume to report. */
  readonly volumesInUse?: readonly string[] | undefined
  readonly now: Micros
}

/** The taint that a node keeps until the cloud-controller-manager has initialized it. */
const uninitializedTaint: Taint = {
  key: 'node.cloudprovider.kubernetes.io/uninitialized',
  value: 'true',
  effect: 'NoSchedule',
}

/** Returns the labels that the kubelet sets and maintains on its Node. */
function nodeLabels(options: KubeletOptions): { readonly [key: string]: string } {
  if (options.omitsDefaultLabels) return options.labels ?? {}
  return {
    'beta.kubernetes.io/arch': 'amd64',
    'beta.kubernetes.io/os': 'linux',
    'kubernetes.io/arch': 'amd64',
    'kubernetes.io/hostname': options.nodeName,
    'kubernetes.io/os': 'linux',
    ...(options.region ? { 'topology.kubernetes.io/region': options.region } : {}),
    ...(options.zone ? { 'topology.kubernetes.io/zone': options.zone } : {}),
    ...options.labels,
  }
}

/** Returns the Node object that the kubelet registers. The kubelet's `initialNode`. */
export function newNode(options: KubeletOptions, facts: NodeFacts): Node {
  const { podCidr, nodeName, cloudProvider } = options
  const taints = [...options.configuration.registerWithTaints, ...(options.taints ?? [])]
  if (cloudProvider) taints.push(uninitializedTaint)
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: nodeName,
      labels: nodeLabels(options),
      annotations: { [managedAttachAnnotation]: 'true' },
    },
    spec: {
      ...(podCidr ? { podCIDR: podCidr, podCIDRs: [podCidr] } : {}),
      ...(taints.length > 0 ? { taints } : {}),
    },
    status: nodeStatus(options, facts, undefined),
  }
}

/**
 * Returns the node's current status. A condition that has not changed keeps its transition time
 * from the previous status.
 */
export function nodeStatus(
  options: KubeletOptions,
  facts: NodeFacts,
  before: NodeStatus | undefined,
): NodeStatus {
  const { nodeName, ip, secondIp } = options
  const capacity = { ...extendedResourcesOf(before), ...capacityOf(options) }
  // Like upstream's setter, this never clears a capacity that it has reported.
  const swap = options.swapBytes ? { capacity: options.swapBytes } : before?.nodeInfo?.swap
  const addresses = [
    { type: 'InternalIP', address: ip },
    ...(secondIp ? [{ type: 'InternalIP', address: secondIp }] : []),
    { type: 'Hostname', address: nodeName },
  ]
  return {
    capacity,
    allocatable: withListedResources(allocatableOf(capacity, options.eviction), options),
    conditions: conditionsOf(facts, before?.conditions ?? []),
    addresses: options.cloudProvider ? (before?.addresses ?? addresses) : addresses,
    daemonEndpoints: { kubeletEndpoint: { Port: kubeletPort } },
    nodeInfo: {
      ...machineIds(nodeName, facts.bootCount),
      kernelVersion: '6.12.0',
      osImage: options.osImage ?? 'Debian GNU/Linux 13 (trixie)',
      containerRuntimeVersion: facts.runtimeVersion,
      kubeletVersion: `${options.version}${options.release ?? ''}`,
      kubeProxyVersion: '',
      operatingSystem: 'linux',
      architecture: options.labels?.['kubernetes.io/arch'] ?? 'amd64',
      ...(swap ? { swap } : {}),
    },
    images: imagesOf(facts.images, options.configuration.nodeStatusMaxImages),
    ...volumesInUseOf(facts, before),
  }
}

/** Returns `volumesInUse`, as an undefined field if the list has just become empty. */
function volumesInUseOf({ volumesInUse }: NodeFacts, before: NodeStatus | undefined): NodeStatus {
  if (volumesInUse?.length) return { volumesInUse }
  return before?.volumesInUse ? { volumesInUse: undefined } : {}
}

/** The images that the Node's status lists, largest first. */
function imagesOf(images: readonly ImageStatus[], max: number): NodeStatus['images'] {
  return [...images]
    .sort((a, b) => b.sizeBytes - a.sizeBytes || (a.id < b.id ? -1 : 1))
    .slice(0, max < 0 ? undefined : max)
    .map(({ id, names, sizeBytes }) => ({ names: [id, ...names], sizeBytes }))
}

type Resources = Required<Pick<NodeStatus, 'capacity' | 'allocatable'>>

/** Returns the capacity that another client has advertised, such as `example.com/dongle`. */
function extendedResourcesOf(status: NodeStatus | undefined): Resources['capacity'] {
  const entries = Object.entries(status?.capacity ?? {})
  return Object.fromEntries(entries.filter(([name]) => name.includes('/')))
}

function capacityOf(options: KubeletOptions): Resources['capacity'] {
  const { resources, maxPods } = options
  if (resources) {
    const isAsListed = quantityValue(mustQuantity(resources.allocatable.pods ?? 0)) === maxPods
    return isAsListed ? resources.capacity : { ...resources.capacity, pods: String(maxPods) }
  }
  const { cpu, memory, ephemeralStorage = '100Gi' } = options.capacity
  return {
    cpu: formatQuantity(mustQuantity(cpu)),
    'ephemeral-storage': formatQuantity(mustQuantity(ephemeralStorage)),
    'hugepages-1Gi': '0',
    'hugepages-2Mi': '0',
    memory: formatQuantity(mustQuantity(memory)),
    pods: String(options.maxPods),
  }
}

/** Returns the capacity without the reserved resources and the hard eviction thresholds. */
function allocatableOf(
  capacity: Resources['capacity'],
  policy: EvictionPolicy,
): Resources['allocatable'] {
  const { reserved } = policy
  const without = (resource: string, amount: string | number) => {
    const rest = subtractQuantity(mustQuantity(capacity[resource] ?? 0), mustQuantity(amount))
    return quantityValue(rest) > 0 ? formatQuantity(rest) : '0'
  }
  const memory = quantityValue(mustQuantity(capacity.memory ?? 0))
  const storage = quantityValue(mustQuantity(capacity['ephemeral-storage'] ?? 0))
  const keptStorage = reserved.disk + hardReservation(policy, 'nodefs.available', storage)
  return {
    ...capacity,
    cpu: without('cpu', `${reserved.milliCpu}m`),
    'ephemeral-storage': formatQuantity(quantityOf(Math.max(0, storage - keptStorage))),
    memory: without(
      'memory',
      reserved.memory + hardReservation(policy, 'memory.available', memory),
    ),
  }
}

/** Restricts the computed allocatable to `options.resources`, and uses their notation. */
function withListedResources(
  computed: Resources['allocatable'],
  { resources, maxPods }: KubeletOptions,
): Resources['allocatable'] {
  if (!resources) return computed
  const configured: Resources['allocatable'] = {
    cpu: computed.cpu ?? '0',
    'ephemeral-storage': computed['ephemeral-storage'] ?? '0',
    memory: computed.memory ?? '0',
    pods: String(maxPods),
  }
  const listed = Object.entries(resources.allocatable).map(([name, amount]) => {
    const actual = Object.hasOwn(configured, name) ? (configured[name] ?? amount) : amount
    const isEqual = compareQuantity(mustQuantity(actual), mustQuantity(amount)) === 0
    return [name, isEqual ? amount : actual]
  })
  const advertised = Object.entries(extendedResourcesOf({ capacity: computed })).filter(
    ([name]) => resources.capacity[name] === undefined,
  )
  return Object.fromEntries([...listed, ...advertised])
}

function conditionsOf(
  facts: NodeFacts,
  before: readonly NodeCondition[],
): readonly NodeCondition[] {
  const { notReadyMessage, pressure } = facts
  const now = formatTime(facts.now)
  const rows = [
    pressure.includes('MemoryPressure')
      ? [
          'MemoryPressure',
          'True',
          'KubeletHasInsufficientMemory',
          'kubelet has insufficient memory available',
        ]
      : [
          'MemoryPressure',
          'False',
          'KubeletHasSufficientMemory',
          'kubelet has sufficient memory available',
        ],
    pressure.includes('DiskPressure')
      ? ['DiskPressure', 'True', 'KubeletHasDiskPressure', 'kubelet has disk pressure']
      : ['DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'],
    ['PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'],
    notReadyMessage === undefined
      ? ['Ready', 'True', 'KubeletReady', 'kubelet is posting ready status']
      : ['Ready', 'False', 'KubeletNotReady', notReadyMessage],
  ]
  return rows.map(([type = '', status = '', reason = '', message = '']) => {
    const old = before.find((condition) => condition.type === type)
    const since = old?.status === status ? old.lastTransitionTime : undefined
    return {
      type,
      status,
      lastHeartbeatTime: now,
      lastTransitionTime: since ?? now,
      reason,
      message,
    }
  })
}

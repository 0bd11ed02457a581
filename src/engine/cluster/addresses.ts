// The host names and IP addresses of a cluster's machines.

import { flavorOf } from '../add-ons/cloud/provider/flavors'
import { installerOf, nodePosition } from '../lab/spec/installers'
import {
  type ClusterSpec,
  hasApiBalancer,
  isExam,
  type ListedNode,
  podNetworksOf,
  serviceNetworksOf,
} from '../lab/spec/spec'
import { internetIp } from '../node/network/public-addresses'
import { formatIpv4, parseIpv4 } from '../std/ipv4'
import type { Networking } from '../terminal-tools/login/kubeadm/networking'

/** The load balancer in front of the API servers: kubeadm's `controlPlaneEndpoint`. */
export const balancerName = (spec: ClusterSpec): string => unlistedName(spec, 'lb-1')
export const apiServerOf = (spec: ClusterSpec): string =>
  `${hasApiBalancer(spec) ? balancerName(spec) : masterIp(spec, 1)}:6443`
/** The machine to which clients of the API connect. */
export const apiEndpointName = (spec: ClusterSpec): string =>
  hasApiBalancer(spec) ? balancerName(spec) : masterName(spec, 1)
export const balancerIp = '192.168.0.10'
/** The name of the user's computer in lab commands, and of the process that is its API client. */
export const outsideKeyword = 'outside'
export const outsideName = (spec: ClusterSpec): string => unlistedName(spec, outsideKeyword)
/** The user's computer has the address of the lab's `internet`, so servers see one source for both. */
export const outsideIp = internetIp
export const providerIp = '192.168.255.1'
export const storageArrayIp = '192.168.255.2'
/** The site's router, which is the next hop of each machine's default route. */
export const routerIp = '192.168.255.254'

/** The listed nodes of each role, in order, and all their names. */
type NodeIndex = { readonly [role in ListedNode['role']]: readonly ListedNode[] } & {
  readonly names: ReadonlySet<string>
  /** The third octets of the names that are addresses in the workers' range, in ascending order. */
  readonly usedOctets: readonly number[]
}

/**
 * The index of each list of nodes, for as long as the list lives. It saves a pass over the list for
 * every name, and the masters' names are needed on every poll of the cluster's state.
 */
const nodeIndexCache = new WeakMap<readonly ListedNode[], NodeIndex>()

function indexOf(nodes: readonly ListedNode[]): NodeIndex {
  const index = nodeIndexCache.get(nodes) ?? {
    master: nodes.filter(({ role }) => role === 'master'),
    worker: nodes.filter(({ role }) => role === 'worker'),
    names: new Set(nodes.map(({ name }) => name)),
    usedOctets: usedOctetsOf(nodes),
  }
  nodeIndexCache.set(nodes, index)
  return index
}

function usedOctetsOf(nodes: readonly ListedNode[]): number[] {
  const octets = nodes.flatMap(({ name }) => /^192\.168\.([1-9]\d*)\.\d+$/.exec(name)?.[1] ?? [])
  return [...new Set(octets.map(Number))].sort((a, b) => a - b)
}

/** The listed node of a master or worker. Undefined if the spec doesn't list that machine. */
export const listedNode = (
  { nodes }: ClusterSpec,
  role: ListedNode['role'],
  number: number,
): ListedNode | undefined => nodes && indexOf(nodes)[role][number - 1]

/** Returns the name of a machine that isn't listed, with a prefix if a listed node has that name. */
export function unlistedName(spec: ClusterSpec, name: string): string {
  const isTaken = spec.nodes !== undefined && indexOf(spec.nodes).names.has(name)
  return isTaken ? unlistedName(spec, `lab-${name}`) : name
}

/** The name of a machine that neither the spec's list nor a provider names. */
function numberedName(spec: ClusterSpec, role: ListedNode['role'], number: number): string {
  const named = installerOf(spec)?.nodeName?.(spec, role, number)
  if (named) return named
  const digits = String(number).padStart(2, '0')
  const examName = role === 'worker' ? `node${digits}` : `controlplane${number > 1 ? digits : ''}`
  return unlistedName(spec, isExam(spec) ? examName : `${role}-${number}`)
}

export const masterName = (spec: ClusterSpec, number: number): string =>
  listedNode(spec, 'master', number)?.name ?? numberedName(spec, 'master', number)
export const masterIp = (spec: ClusterSpec, number: number): string =>
  successiveIp(spec, 'master', number) ?? `192.168.0.${10 + number}`
const etcdIpBase = 30

/** Undefined unless the spec has a `firstNodeIp`. */
function successiveIp(
  spec: ClusterSpec,
  role: ListedNode['role'],
  number: number,
): string | undefined {
  const first = spec.firstNodeIp && parseIpv4(spec.firstNodeIp)
  if (!first) return undefined
  const step = installerOf(spec)?.addressStep ?? 1
  return formatIpv4(first + (nodePosition(spec, role, number) - 1) * step)
}

/** The addresses with which the cluster was installed. `kubeadm init` can choose others. */
export const installedNetworking = (spec: ClusterSpec): Networking => ({
  endpoint: apiServerOf(spec),
  podSubnet: podNetworksOf(spec),
  serviceSubnet: serviceNetworksOf(spec),
})

/**
 * The highest worker number that has an IP address. Removed workers count too, because numbers are
 * never reused.
 */
export const workerNumberMax = 63_000

/**
 * The IP address of a worker. Each /24 holds 250 workers, starting at 192.168.1.0/24. A /24 is
 * skipped if one of its addresses is the name of a listed node.
 */
export function workerIp(spec: ClusterSpec, number: number): string {
  const successive = successiveIp(spec, 'worker', number)
  if (successive) return successive
  const { nodes } = spec
  const index = number - 1
  let octet = 1 + Math.floor(index / 250)
  for (const used of nodes ? indexOf(nodes).usedOctets : []) if (used <= octet) octet++
  return `192.168.${octet}.${1 + (index % 250)}`
}

/**
 * Whether one of a cloud cluster's initial workers is an on-premises machine. The last `ownWorkers`
 * of them are.
 */
export const isOwnWorker = ({ workers, ownWorkers }: ClusterSpec, number: number): boolean =>
  number <= workers && number > workers - ownWorkers

/**
 * The name that the provider gives a worker in a node group. On-premises workers use
 * `ownWorkerName` instead.
 */
export function workerName(spec: ClusterSpec, number: number, group?: string): string {
  const listed = listedNode(spec, 'worker', number)
  if (listed) return listed.name
  if (isExam(spec) || spec.installer) return ownWorkerName(spec, number)
  const flavor = flavorOf(spec)
  const { region } = spec
  const identity = { number, ip: workerIp(spec, number), group: group ?? flavor.firstGroup, region }
  return unlistedName(spec, flavor.nodeName(identity))
}

export const ownWorkerName = (spec: ClusterSpec, number: number): string =>
  numberedName(spec, 'worker', number)

export function zoneOf(spec: ClusterSpec, number: number): string | undefined {
  return spec.zones[(number - 1) % Math.max(1, spec.zones.length)]
}

export function masterNames(spec: ClusterSpec): string[] {
  return Array.from({ length: spec.masters }, (_, index) => masterName(spec, index + 1))
}

/** A machine that runs an etcd member. */
export interface EtcdHost {
  readonly name: string
  readonly ip: string
}

/**
 * The machines that run etcd, in order of member id (from 1): the masters for stacked etcd, or
 * dedicated machines for external etcd.
 */
export function etcdHosts(spec: ClusterSpec): readonly EtcdHost[] {
  const { masters, etcdMachines } = spec
  return Array.from({ length: etcdMachines || masters }, (_, index) => {
    const number = index + 1
    return etcdMachines > 0
      ? { name: `etcd-${number}`, ip: `192.168.0.${etcdIpBase + number}` }
      : { name: masterName(spec, number), ip: masterIp(spec, number) }
  })
}

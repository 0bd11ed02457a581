import { flavorOf } from '../add-ons/cloud/provider/manners'
import { formatIpv4, parseCidr } from '../api/machinery/ipv4'
import type { ClusterSpec } from '../lab/spec'

/** The balancer before the API servers, as kubeadm's controlPlaneEndpoint. */
export const balancerName = 'lb-1'
export const balancerIp = '192.168.0.10'
export const outsideName = 'outside'
export const outsideIp = '192.168.255.254'

export const masterName = (number: number): string => `master-${number}`
export const masterIp = (number: number): string => `192.168.0.${10 + number}`
const etcdIpBase = 30

/** Of the cluster's name servers: the tenth of the Services' range. */
export const dnsAddress = ({ serviceCidr }: ClusterSpec): string =>
  formatIpv4((parseCidr(serviceCidr)?.first ?? 0) + 10)

/** Machines that came and went have used their numbers up: this many addresses there are. */
export const workerNumberMax = 63_000

/** 250 workers to a /24, from 192.168.1.0 on. */
export function workerIp(number: number): string {
  const index = number - 1
  return `192.168.${1 + Math.floor(index / 250)}.${1 + (index % 250)}`
}

/** Of the first workers of a cluster in a cloud, whether this one is not the provider's. */
export const isOwnWorker = ({ workers, ownWorkers }: ClusterSpec, number: number): boolean =>
  number <= workers && number > workers - ownWorkers

/** As its provider names it, by its group; your own machines are called what they are. */
export function workerName(spec: ClusterSpec, number: number, group?: string): string {
  const manner = flavorOf(spec)
  const { region } = spec
  const place = { number, ip: workerIp(number), group: group ?? manner.firstGroup, region }
  return manner.nodeName(place)
}

export const ownWorkerName = (number: number): string => `worker-${number}`

export function zoneOf(spec: ClusterSpec, number: number): string | undefined {
  return spec.zones[(number - 1) % Math.max(1, spec.zones.length)]
}

export function masterNames(spec: ClusterSpec): string[] {
  return Array.from({ length: spec.masters }, (_, index) => masterName(index + 1))
}

/** A machine with an etcd member. */
export interface EtcdHost {
  readonly name: string
  readonly ip: string
}

/** Where etcd's members run, by their ids from 1: on the masters, or on machines of their own. */
export function etcdHosts({ masters, etcdMachines }: ClusterSpec): readonly EtcdHost[] {
  return Array.from({ length: etcdMachines || masters }, (_, index) => {
    const number = index + 1
    return etcdMachines > 0
      ? { name: `etcd-${number}`, ip: `192.168.0.${etcdIpBase + number}` }
      : { name: masterName(number), ip: masterIp(number) }
  })
}

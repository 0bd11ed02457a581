import type { Labels } from '../../api/machinery/selectors'
import type { MachineHost } from '../../sim/process'
import type { Future } from '../../sim/task'
import type { HttpResponse, NetworkPayload, Transport } from '../../userland/net/network'
import type { Place } from './endpoints'
import { PolicyTable } from './policy-table'
import { type ProxyMode, type ProxySettings, usualSettings } from './proxy-settings'
import { RouteTable } from './route-table'
import { RuleTable } from './rule-table'
import { VirtualServers } from './virtual-servers'

/** Where a pod looks for names: the text of its `/etc/resolv.conf`, and its `hostAliases`. */
export interface PodNames {
  readonly resolver: string
  aliases(): string
}

/** What is behind a pod's address. The shape is the runtime's own (see its pod network). */
export interface PodPort {
  readonly namespace: string
  readonly name: string
  /** As they were when it started. */
  readonly labels?: Labels
  listens(port: number, protocol: Transport): boolean
  /** Undefined: connected, but the question is not understood. */
  answer(
    port: number,
    question: NetworkPayload,
    from: string,
  ): Future<HttpResponse> | HttpResponse | undefined
  readonly names?: PodNames
}

/**
 * The network state of a machine's kernel: it survives the processes that wrote it and is lost with
 * the machine's power.
 */
export interface KernelNetwork {
  /** Pods in the pod network, by address. */
  readonly pods: Map<string, PodPort>
  /** The address of the other family, by each address of a pod that has two. */
  readonly otherFamily: Map<string, string>
  /** The machine's own address of IPv6, where it has one. */
  ip6?: string
  /** Pods that share the machine's own network, by sandbox. */
  readonly hostPods: Map<string, PodPort>
  /** Ports of the machine that lead to a pod. */
  readonly hostPorts: Map<string, { readonly ip: string; readonly port: number }>
  readonly rules: RuleTable
  /** By which its kube-proxy has written the rules. */
  proxy: ProxySettings
  /** Hears that somebody has taken all rules away. */
  onFlushed?: () => void
  /** What a kube-proxy left behind when another mode was chosen, until somebody cleans up. */
  left?: { readonly mode: ProxyMode; readonly rules: RuleTable } | undefined
  /** Of IPVS. */
  servers: VirtualServers
  /** Shared by all nodes where the composition root has one table for them. */
  routes: RouteTable
  readonly policies: PolicyTable
  /** The node's name and zone, as its Node object tells them. */
  place: Place
  /** The node is about to be deleted: balancers shall send it nothing new. */
  isLeaving?: boolean
}

export interface HostPort {
  readonly hostPort: number
  /** Missing: any address of the machine. */
  readonly hostIp?: string
  /** Missing: TCP. */
  readonly protocol?: 'udp' | 'sctp'
}

/** Under which a port of the machine is found in `hostPorts`. */
export const hostPortKey = ({
  hostIp = '',
  hostPort,
  protocol = 'tcp',
}: {
  readonly hostIp?: string
  readonly hostPort: number
  readonly protocol?: Transport
}): string => `${hostIp}:${hostPort}/${protocol}`

/** The rules by which IPVS works, those that another mode has left behind included. */
export function virtualRules({ proxy, rules, left }: KernelNetwork): RuleTable | undefined {
  if (proxy.mode === 'ipvs') return rules
  return left?.mode === 'ipvs' ? left.rules : undefined
}

const stateName = 'network'

export function kernelNetwork(host: MachineHost): KernelNetwork {
  let state = host.kernelState.get(stateName) as KernelNetwork | undefined
  if (!state) {
    state = {
      pods: new Map(),
      otherFamily: new Map(),
      hostPods: new Map(),
      hostPorts: new Map(),
      rules: new RuleTable(),
      proxy: usualSettings,
      servers: new VirtualServers(),
      routes: new RouteTable(),
      policies: new PolicyTable(),
      place: { node: '' },
    }
    host.kernelState.set(stateName, state)
  }
  return state
}

// The kernel settings and cloud routes without which a node can't route its pods' packets.
import type { CloudRouteHop, KernelHop } from '../../lab/traffic/hops'
import type { ProcessEnv } from '../../sim/process'
import { linuxKernel } from '../../userland/linux/kernel'
import { bridgeSysctls, forwardingSysctls } from '../../userland/linux/sysctls'
import type { KernelNetwork } from './kernel'
import type { Packet } from './packet'

/**
 * Returns the hop at which a packet for a pod or another machine is lost, or undefined. Pods on one
 * bridge need no forwarding, but only netfilter undoes the DNAT in their replies.
 */
export function forwardingFault(
  env: ProcessEnv,
  { pods, ip6 }: KernelNetwork,
  { source, ip, translated, masquerade }: Packet,
): KernelHop | undefined {
  if (source === env.self.ip || source === ip6) return undefined
  const isBridged = pods.has(source) && pods.has(ip)
  if (isBridged && (!translated || masquerade)) return undefined
  const sysctl = (isBridged ? bridgeSysctls : forwardingSysctls)[ip.includes(':') ? 'ipv6' : 'ipv4']
  const value = linuxKernel(env).sysctl(sysctl)
  if (Number(value)) return undefined
  const hop = { type: 'kernel', machine: env.self.machine, sysctl } as const
  if (!isBridged) return { ...hop, fault: 'not forwarded' }
  return { ...hop, fault: value === undefined ? 'no module' : 'not translated' }
}

/**
 * Returns the hop at which the cloud loses a packet for another node's pod, or undefined. The reply
 * needs a route too, unless the sender's node has replaced the source with its own address.
 */
export function cloudRouteFault(
  env: ProcessEnv,
  { routes }: KernelNetwork,
  { source, ip, masquerade }: Packet,
): CloudRouteHop | undefined {
  const forward = routes.unroutedNodeOf(ip)
  const node = forward ?? (masquerade ? undefined : routes.unroutedNodeOf(source))
  if (node === undefined) return undefined
  const fault = forward ? 'request lost' : 'reply lost'
  return { type: 'cloudRoute', machine: env.self.machine, node, fault }
}

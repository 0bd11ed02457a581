import type { ConnectionEnd, Direction, PodIdentity } from '../../api/networking/network-policies'
import type { ProcessEnv } from '../../sim/process'
import type { PodPort } from '../../userland/net/pod-port'
import type { KernelNetwork } from './kernel'
import { type Packet, protocolNameOf } from './packet'

/**
 * Enforces NetworkPolicies on a machine, as a network plugin's data plane does. The destination's
 * machine evaluates both ends of a pod-to-pod connection: the overlay carries the sender's
 * identity, so its egress rules can be evaluated where both pods are known.
 */
export class NetworkPolicyEnforcer {
  readonly #env: ProcessEnv
  readonly #kernel: KernelNetwork

  constructor(env: ProcessEnv, kernel: KernelNetwork) {
    this.#env = env
    this.#kernel = kernel
  }

  /**
   * Whether the sender's egress policies and the pod's ingress policies allow a packet to reach a
   * pod on this machine.
   */
  allowsToPod(pod: PodPort, packet: Packet): boolean {
    const { policies } = this.#kernel
    if (!policies.isActive) return true
    const { source, ip, sender, masquerade } = packet
    const target = policies.identity(pod)
    if (sender && isSamePod(sender, target)) return true
    if (sender && !this.#evaluate('egress', sender, { ip, pod: target }, packet, target))
      return false
    // A node can always reach its own pods, so that the kubelet's probes get through.
    const isFromNode = source === this.#env.self.ip || source === this.#kernel.ip6
    if (isFromNode && !sender && !packet.isFromTunnel) return true
    const peer = sender && masquerade !== 'done' ? { ip: source, pod: sender } : { ip: source }
    return this.#evaluate('ingress', target, peer, packet, target)
  }

  /**
   * Whether egress policies allow a pod on this machine to send a packet to a destination that is
   * not a pod.
   */
  allowsToNonPod(packet: Packet): boolean {
    const { sender, ip } = packet
    if (!sender || !this.#kernel.policies.isActive) return true
    return this.#evaluate('egress', sender, { ip }, packet, undefined)
  }

  #evaluate(
    direction: Direction,
    subject: PodIdentity,
    peer: ConnectionEnd,
    { port, payload, trace }: Packet,
    target: PodIdentity | undefined,
  ): boolean {
    const destination = { port, protocol: protocolNameOf(payload), ...(target ? { target } : {}) }
    const verdict = this.#kernel.policies.evaluate(direction, subject, peer, destination)
    if (!verdict) return true
    const { isolatedBy, allowedBy } = verdict
    const hop = {
      type: 'policy',
      machine: this.#env.self.machine,
      direction,
      pod: keyOf(subject),
      policies: isolatedBy,
      port,
      peer: peer.pod ? keyOf(peer.pod) : peer.ip,
      ...(allowedBy === undefined ? { fault: 'dropped' as const } : { allowedBy }),
    } as const
    if (direction === 'egress') trace?.addAtSender(hop)
    else trace?.add(hop)
    return allowedBy !== undefined
  }
}

const keyOf = ({ namespace, name }: PodIdentity): string => `${namespace}/${name}`

const isSamePod = (a: PodIdentity, b: PodIdentity): boolean =>
  a.name === b.name && a.namespace === b.namespace

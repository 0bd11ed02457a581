import type { ProcessEnv } from '../../sim/process'
import type { KernelNetwork, PodPort } from './kernel'
import { type Packet, protocolNameOf } from './packet'
import type { Direction, Party, PodIdentity } from './policies'

/**
 * Enforces network policies on a machine. A pod that is asked answers for both ends: the overlay tells
 * who sent the packet, so that the sender's egress rules can be judged where both pods are known.
 */
export class Gatekeeper {
  readonly #env: ProcessEnv
  readonly #kernel: KernelNetwork

  constructor(env: ProcessEnv, kernel: KernelNetwork) {
    this.#env = env
    this.#kernel = kernel
  }

  /** Whether a packet may enter a pod of this machine. */
  admits(pod: PodPort, packet: Packet): boolean {
    const { policies } = this.#kernel
    if (!policies.isActive) return true
    const { source, ip, sender, masquerade } = packet
    const target = policies.identity(pod)
    if (sender && isSame(sender, target)) return true
    if (sender && !this.#judge('egress', sender, { ip, pod: target }, packet, target)) return false
    // A machine can always reach its own pods: the kubelet's probes must get through.
    const isOwn = source === this.#env.self.ip || source === this.#kernel.ip6
    if (isOwn && !sender && !packet.isGuest) return true
    const peer = sender && masquerade !== 'done' ? { ip: source, pod: sender } : { ip: source }
    return this.#judge('ingress', target, peer, packet, target)
  }

  /** Whether a pod of this machine may ask something that is no pod. */
  lets(packet: Packet): boolean {
    const { sender, ip } = packet
    if (!sender || !this.#kernel.policies.isActive) return true
    return this.#judge('egress', sender, { ip }, packet, undefined)
  }

  #judge(
    direction: Direction,
    subject: PodIdentity,
    peer: Party,
    { port, question, way }: Packet,
    target: PodIdentity | undefined,
  ): boolean {
    const door = { port, protocol: protocolNameOf(question), ...(target ? { target } : {}) }
    const verdict = this.#kernel.policies.judge(direction, subject, peer, door)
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
    if (direction === 'egress') way?.addAtSender(hop)
    else way?.add(hop)
    return allowedBy !== undefined
  }
}

const keyOf = ({ namespace, name }: PodIdentity): string => `${namespace}/${name}`

const isSame = (a: PodIdentity, b: PodIdentity): boolean =>
  a.name === b.name && a.namespace === b.namespace

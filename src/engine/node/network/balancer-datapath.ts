import type { ProcessEnv } from '../../sim/process'
import { Future } from '../../sim/task'
import { transportOf } from '../../userland/net/network'
import { Conntrack } from './conntrack'
import { machineIpOf } from './machine-ipv6'
import type { Packet, PacketReply } from './packet'
import { type Balancer, type BalancerTarget, balancerServiceName } from './public-addresses'
import { dropPacket, refused } from './replies'

/** How packets leave the machine. */
interface Output {
  send(machine: string, packet: Packet): Future<PacketReply>
  /** Returns the machine's source address for packets to `ip`. */
  ownAddressFor(ip: string): string
}

/** The packet path of a machine's load balancer, if it has one. */
export class BalancerDatapath {
  readonly #env: ProcessEnv
  readonly #output: Output
  readonly #conntrack = new Conntrack<BalancerTarget>()

  constructor(env: ProcessEnv, output: Output) {
    this.#env = env
    this.#output = output
  }

  /**
   * Passes a packet from the internet to the load balancer on this machine that published the
   * destination address.
   */
  balance(packet: Packet): Future<PacketReply> {
    const { source, ip, port, payload, fromInternet, trace } = packet
    const balancer = this.#env.host.find<Balancer>(balancerServiceName)
    const arrival = { source, address: ip, port, protocol: transportOf(payload), payload }
    const now = this.#env.clock.monotonic()
    const choice =
      fromInternet === 'stray'
        ? undefined
        : (this.#conntrack.find(packet, now) ?? balancer?.choose(arrival))
    if (choice === undefined) {
      // The address is unassigned or internal to the cluster, so internet routers drop the packet.
      trace?.replaceLastLink({
        type: 'route',
        machine: 'internet',
        address: ip,
        fault: 'inside only',
      })
      return dropPacket(this.#env, packet)
    }
    const hop = {
      type: 'balancer',
      machine: this.#env.self.machine,
      address: `${ip}:${port}`,
    } as const
    if (typeof choice === 'string') {
      trace?.replaceLastLink({ ...hop, fault: choice })
      return choice === 'refused' ? Future.resolved(refused) : dropPacket(this.#env, packet)
    }
    trace?.replaceLastLink({ ...hop, to: `${choice.ip}:${choice.port}` })
    const { fromInternet: _, ...inside } = packet
    this.#conntrack.track(packet, now, choice)
    const reply = this.#output.send(choice.via ?? machineIpOf(choice.ip), {
      ...inside,
      source: choice.preservesClientIp ? source : this.#output.ownAddressFor(choice.ip),
      ip: choice.ip,
      port: choice.port,
      // A packet for a pod needs no NAT; a packet for a node goes through that node's Service
      // rules.
      translated: choice.via !== undefined,
    })
    reply.onDone(({ type }) => {
      if (type === 'failed') this.#conntrack.delete(packet)
    })
    return reply
  }
}

import { isInRange, parseRange } from '../../../api/networking/address-range'
import type { ProcessEnv } from '../../../sim/process'
import { hash32 } from '../../../sim/random'
import type { CloudAccount, CloudBalancer } from './account'
import type { LoadBalancerSpec } from './api'

/** A connection that arrives at a public address. */
interface IncomingConnection {
  readonly source: string
  readonly address: string
  readonly port: number
  readonly protocol: 'tcp' | 'udp' | 'sctp'
}

/** The node address and port to which a load balancer forwards a connection. */
interface ForwardTarget {
  readonly ip: string
  readonly port: number
  readonly preservesClientIp: boolean
}

/** Forwards each connection that arrives at a load balancer to one of its healthy targets. */
export class BalancerTraffic {
  readonly #env: ProcessEnv
  readonly #account: CloudAccount
  readonly #isHealthy: (balancer: CloudBalancer, target: string) => boolean

  constructor(
    env: ProcessEnv,
    account: CloudAccount,
    isHealthy: (balancer: CloudBalancer, target: string) => boolean,
  ) {
    this.#env = env
    this.#account = account
    this.#isHealthy = isHealthy
  }

  /**
   * Picks the target for a connection. Undefined if no provisioned load balancer has the address.
   */
  choose({
    source,
    address,
    port,
    protocol,
  }: IncomingConnection): ForwardTarget | 'dropped' | undefined {
    const balancer = this.#account.balancerAt(address)
    if (!balancer || balancer.readyAt > this.#env.clock.monotonic()) return undefined
    const { spec } = balancer
    const found = spec.ports.find(
      (balancerPort) =>
        balancerPort.port === port && balancerPort.protocol.toLowerCase() === protocol,
    )
    if (!found || !isAdmitted(spec, source)) return 'dropped'
    const healthy = spec.targets.filter((target) => this.#isHealthy(balancer, target))
    // Fail open: if no target is healthy, the health check itself may be wrong, so use all targets.
    const targets = healthy.length > 0 ? healthy : spec.targets
    const index = spec.hasClientAffinity
      ? hash32(source) % Math.max(1, targets.length)
      : this.#env.random.below(Math.max(1, targets.length))
    const ip = this.#account.targetIp(targets[index] ?? '', address)
    if (ip === undefined) return 'dropped'
    // A proxy opens its own connection to the node, so the client's address is always lost.
    const preservesClientIp = spec.preservesClientIp && balancer.hostname === undefined
    return { ip, port: found.nodePort, preservesClientIp }
  }
}

function isAdmitted({ sourceRanges }: LoadBalancerSpec, source: string): boolean {
  const isIn = (text: string) => {
    const range = parseRange(text.trim())
    return range !== undefined && isInRange(range, source)
  }
  return sourceRanges.length === 0 || sourceRanges.some(isIn)
}

import { type AddressRange, addressAt, parseRange } from '../../api/networking/address-range'
import type { ProcessEnv } from '../../sim/process'
import { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { NetworkPayload } from '../../userland/net/network'
import type { HttpOutcome, PodPort } from '../../userland/net/pod-port'
import { type Datapath, datapathServiceName } from './datapath'
import { type HostPortRule, hostPortKey, type KernelNetwork, kernelNetwork } from './kernel'
import { machineIpOf } from './machine-ipv6'
import { type HopTrace, isLoopbackHost } from './request-trace'
import type { RequestTarget } from './target'

/** A pod's addresses: one for each IP family in which the node has a pod CIDR. */
type Addresses = readonly [ip: string, secondIp?: string]

/**
 * The upper limit on a pod address's offset within its pod CIDR. It exceeds any node's pod count,
 * and matters for IPv6 ranges, which are far larger.
 */
const offsetMax = 2 ** 24
/**
 * The offset of the first pod address. The first two addresses of a range are the network's and the
 * bridge's.
 */
const firstUsable = 2
/** Has the pod CIDR and the next offset, so that addresses go on after a boot. */
const nextAddressFile = 'cni/last_reserved_ip'

/**
 * A node's CNI plugin, combining `bridge`, `host-local` and `portmap`. It allocates the next free
 * address after the last one allocated, so that an address isn't reused at once. A dual-stack pod
 * has the same offset in both ranges. The ranges are advertised to the site's routers, as a BGP
 * daemon would do.
 */
export class PodNetwork {
  readonly #env: ProcessEnv
  readonly #kernel: KernelNetwork
  readonly #bySandbox = new Map<string, Addresses>()
  readonly #portsOf = new Map<string, readonly string[]>()
  #range: AddressRange | undefined
  #secondRange: AddressRange | undefined
  #podCidr = ''
  #next = firstUsable

  constructor(env: ProcessEnv) {
    this.#env = env
    this.#kernel = kernelNetwork(env.host)
  }

  get ready(): boolean {
    return this.#range !== undefined
  }

  get rangeSet(): string | undefined {
    const range = this.#range
    return range && `${addressAt(range, 1)}-${addressAt(range, Number(range.size) - 2)}`
  }

  configure(podCidr: string): void {
    const [first = '', second] = podCidr.split(',')
    this.#range = parseRange(first)
    this.#secondRange = second === undefined ? undefined : parseRange(second)
    const [storedCidr, next] = this.#env.disk.read(nextAddressFile) ?? []
    this.#podCidr = podCidr
    this.#next = storedCidr === podCidr ? (next as number) : firstUsable
    const ranges = [this.#range, this.#secondRange]
    this.#kernel.bridgeIps = ranges.flatMap((range) => (range ? addressAt(range, 1) : []))
    const { machine, ip } = this.#env.self
    this.#kernel.routes.set(machine, ip, podCidr.split(','))
  }

  attach(
    sandboxId: string,
    pod: PodPort,
    options: {
      readonly hostNetwork: boolean
      readonly ignoresPolicies?: boolean
      readonly hostPorts: readonly (HostPortRule & { readonly containerPort: number })[]
    },
  ): Addresses | undefined {
    const { hostPods, pods, otherFamily, ip6 } = this.#kernel
    if (options.hostNetwork) {
      hostPods.set(sandboxId, pod)
      return ip6 ? [this.#env.self.ip, ip6] : [this.#env.self.ip]
    }
    this.#kernel.policies.isSupported = !options.ignoresPolicies
    const addresses = this.#allocate()
    if (addresses === undefined) return undefined
    const [ip, secondIp] = addresses
    pods.set(ip, pod)
    if (secondIp) {
      pods.set(secondIp, pod)
      otherFamily.set(ip, secondIp)
      otherFamily.set(secondIp, ip)
    }
    this.#bySandbox.set(sandboxId, addresses)
    for (const port of options.hostPorts)
      this.#kernel.hostPorts.set(hostPortKey(port), { ip, port: port.containerPort })
    this.#portsOf.set(sandboxId, options.hostPorts.map(hostPortKey))
    return addresses
  }

  otherFamily(ip: string): string | undefined {
    return ip === this.#env.self.ip ? this.#kernel.ip6 : this.#kernel.otherFamily.get(ip)
  }

  routersBetween(from: string, to: string): number {
    const { pods, routes } = this.#kernel
    const own = this.#env.self.ip
    const podMachine = routes.machineOf(to)
    if ((podMachine ?? machineIpOf(to)) === own || isLoopbackHost(to)) return 0
    return Number(pods.has(from)) + Number(podMachine !== undefined)
  }

  detach(sandboxId: string): void {
    this.#kernel.hostPods.delete(sandboxId)
    for (const port of this.#portsOf.get(sandboxId) ?? []) this.#kernel.hostPorts.delete(port)
    this.#portsOf.delete(sandboxId)
    const addresses = this.#bySandbox.get(sandboxId)
    if (addresses === undefined) return
    this.#bySandbox.delete(sandboxId)
    const { pods, otherFamily } = this.#kernel
    const [ip, secondIp] = addresses
    pods.delete(ip)
    if (!secondIp) return
    pods.delete(secondIp)
    otherFamily.delete(ip)
    otherFamily.delete(secondIp)
  }

  reset(): void {
    this.#kernel.pods.clear()
    this.#kernel.otherFamily.clear()
    this.#kernel.hostPods.clear()
    this.#kernel.hostPorts.clear()
    this.#bySandbox.clear()
    this.#portsOf.clear()
  }

  /** Sends a request from a program in a pod to a server. */
  request(
    fromIp: string,
    to: RequestTarget,
    payload: NetworkPayload,
    timeout: Micros,
  ): Future<HttpOutcome> {
    const datapath = this.#datapath
    if (datapath) return datapath.send({ ip: fromIp }, to, payload, timeout)
    return Future.resolved({
      status: 0,
      body: '',
      error: 'Network is unreachable',
      latencyMicros: 0,
    })
  }

  startTrace(pod: string | undefined): HopTrace | undefined {
    return this.#datapath?.startTrace(pod === undefined ? this.#env.self.machine : `pod/${pod}`)
  }

  get #datapath(): Datapath | undefined {
    return this.#env.host.find<Datapath>(datapathServiceName)
  }

  #allocate(): Addresses | undefined {
    const range = this.#range
    const second = this.#secondRange
    if (!range) return undefined
    const usable = Math.min(Number(range.size), offsetMax) - firstUsable - 1
    for (let tries = 0; tries < usable; tries++) {
      const offset = firstUsable + ((this.#next - firstUsable + tries) % usable)
      const ip = addressAt(range, offset)
      if (this.#kernel.pods.has(ip)) continue
      this.#next = offset + 1
      this.#env.disk.put(nextAddressFile, [this.#podCidr, this.#next])
      return second ? [ip, addressAt(second, offset)] : [ip]
    }
    return undefined
  }
}

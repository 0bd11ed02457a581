import type { Pod } from '../../../api/generated/core-v1'
import { type AddressRange, parseRange } from '../../../api/networking/address-range'
import type { Machine } from '../../../sim/machine'
import type { ProcessEnv } from '../../../sim/process'
import { Simulation } from '../../../sim/simulation'
import { seconds } from '../../../sim/time'
import type { IpProtocol, NetworkPayload } from '../../../userland/net/network'
import type { HttpOutcome, PodPort } from '../../../userland/net/pod-port'
import { type Datapath, datapath, datapathServiceName } from '../datapath'
import { type KernelNetwork, kernelNetwork } from '../kernel'
import { ipv6OfMachine } from '../machine-ipv6'
import { type Balancer, balancerServiceName, PublicAddresses } from '../public-addresses'
import { RouteTable } from '../route-table'
import type { RequestTarget } from '../target'

export interface TestNode {
  readonly name: string
  readonly ip: string
  readonly ip6: string
  readonly zone: string
  readonly kernel: KernelNetwork
}

export interface TestPod {
  readonly namespace: string
  readonly name: string
  readonly ip: string
  readonly ip6: string
  readonly node: TestNode
  readonly labels: { readonly [name: string]: string }
  readonly protocol: IpProtocol
}

export const podPort = 8080
const serviceRanges = [parseRange('10.96.0.0/16') as AddressRange]
const zones = ['a', 'a', 'b']

/**
 * A test network of machines that run only the datapath. Tests write the state that kube-proxy and
 * the network plugin would write.
 */
export class TestNetwork {
  readonly publicAddresses = new PublicAddresses()
  readonly nodes: readonly TestNode[]
  readonly pods: TestPod[] = []
  readonly #sim = new Simulation({ seed: 7, epochMs: 0, latencyMicros: 500 })
  readonly #machines = new Map<string, Machine>()

  constructor() {
    const { publicAddresses } = this
    const routes = new RouteTable()
    this.nodes = zones.map((zone, i) => {
      const [name, ip] = [`n${i + 1}`, `192.168.1.${i + 1}`]
      const ip6 = ipv6OfMachine(ip)
      const machine = this.#add(name, ip, () =>
        datapath({ publicAddresses, routes, serviceRanges, ip6 }),
      )
      return { name, ip, ip6, zone, kernel: kernelNetwork(machine.host(machine.bootOwner)) }
    })
    for (const [i, { kernel, name, ip, zone }] of this.nodes.entries()) {
      kernel.topology = { node: name, zone }
      routes.set(name, ip, [`10.244.${i + 1}.0/24`, `fd00:10:244:${i + 1}::/64`])
    }
    const gateways = () => this.nodes.map(({ ip }) => ip)
    const isMachine = (ip: string) => gateways().includes(ip)
    this.#add('outside', '192.168.9.9', () => datapath({ gateways, isMachine, publicAddresses }))
  }

  #add(id: string, ip: string, network: () => ReturnType<typeof datapath>): Machine {
    const boot: Machine['spec']['boot'] = (host) => host.start('network', network())
    const machine = this.#sim.addMachine({ id, ip, bootMicros: 1, boot })
    machine.powerOn()
    this.#sim.runUntil(this.#sim.now + seconds(1))
    this.#machines.set(id, machine)
    return machine
  }

  /** Adds a pod with a server on `podPort`, which responds with the client's source address. */
  addPod(spec: Omit<TestPod, 'ip' | 'ip6'>): TestPod {
    const { name, namespace, labels, node, protocol } = spec
    const [range, offset] = [this.nodes.indexOf(node) + 1, this.pods.length + 2]
    const ip = `10.244.${range}.${offset}`
    const ip6 = `fd00:10:244:${range}::${offset.toString(16)}`
    node.kernel.otherFamily.set(ip, ip6)
    const port: PodPort = {
      name,
      namespace,
      labels,
      listens: (port, transport) => port === podPort && transport === protocol,
      handle: (_port, _payload, from) => ({ status: 200, headers: { pod: name }, body: from }),
    }
    for (const address of [ip, ip6]) node.kernel.pods.set(address, port)
    const pod = { ...spec, ip, ip6 }
    this.pods.push(pod)
    return pod
  }

  /** Adds a machine with a load balancer, and routes a public address to it. */
  addBalancer(address: string, balancer: Balancer): void {
    const machine = this.#add('balancer', '192.168.9.1', () => datapath())
    machine.host(machine.bootOwner).provide(balancerServiceName, balancer)
    this.publicAddresses.publish(address, { machine: machine.id })
  }

  /** Advances virtual time by this many seconds. */
  wait(time: number): void {
    this.#sim.runUntil(this.#sim.now + seconds(time))
  }

  /** Starts an idle process named `kube-proxy` on each node, so that health check ports respond. */
  runProxy(): void {
    for (const { name } of this.nodes) {
      this.#sim.inject('test', () => {
        const machine = this.#machines.get(name)
        machine?.start('kube-proxy', () => ({ start: () => {} }))
      })
    }
  }

  /** Starts an idle process on a node, and returns its `ProcessEnv`. */
  run({ name }: TestNode, process: string): ProcessEnv {
    let processEnv: ProcessEnv | undefined
    this.#sim.inject('test', () => {
      this.#machines.get(name)?.start(process, (env) => {
        processEnv = env
        return { start: () => {} }
      })
    })
    return processEnv as unknown as ProcessEnv
  }

  datapathOf({ name }: { readonly name: string }): Datapath {
    const machine = this.#machines.get(name) as Machine
    return machine.host(machine.bootOwner).find<Datapath>(datapathServiceName) as Datapath
  }

  removePods(): void {
    for (const { kernel } of this.nodes) {
      kernel.pods.clear()
      kernel.hostPorts.clear()
    }
    this.pods.length = 0
  }

  /**
   * Enables NetworkPolicy enforcement by giving every node the current pods and these namespace
   * labels.
   */
  enablePolicies(namespaces: {
    readonly [name: string]: { readonly [name: string]: string }
  }): void {
    const pods = new Map(
      this.pods.map(({ namespace, name, labels }) => {
        const ports = [{ name: 'http', containerPort: podPort }]
        const spec = { containers: [{ name: 'c', ports }] }
        return [
          `${namespace}/${name}`,
          { metadata: { name, namespace, labels }, spec, status: {} } as Pod,
        ]
      }),
    )
    const getNamespace = (name: string) => ({ metadata: { name, labels: namespaces[name] ?? {} } })
    const sources = { pods, namespaces: { get: getNamespace as never } }
    for (const { kernel } of this.nodes) kernel.policies.setSources(sources)
  }

  request(
    from: TestPod | TestNode | 'internet',
    host: string,
    port: number,
    protocol: IpProtocol = 'tcp',
  ): HttpOutcome {
    const headers = { host }
    const payload: NetworkPayload =
      protocol !== 'tcp'
        ? { protocolMessage: { protocol, session: '', text: 'x' } }
        : { http: { method: 'GET', path: '/', headers, body: '' } }
    return this.send(from, { host, port }, payload)
  }

  /** Sends a payload, and advances virtual time until it has a response or has timed out. */
  send(
    from: TestPod | TestNode | 'internet',
    to: RequestTarget,
    payload: NetworkPayload,
  ): HttpOutcome {
    const isPod = typeof from === 'object' && 'node' in from
    const source = from === 'internet' ? from : isPod ? { ip: from.ip } : 'node'
    const machineName = from === 'internet' ? 'outside' : isPod ? from.node.name : from.name
    let outcome: HttpOutcome | undefined
    this.#sim.inject('test', () => {
      const path = this.datapathOf({ name: machineName })
      path.send(source, to, payload, seconds(5)).onDone((value) => {
        outcome = value
      })
    })
    this.#sim.runUntil(this.#sim.now + seconds(6))
    return outcome as unknown as HttpOutcome
  }
}

import { type MachineHttp, machineHttpName } from '../../client/machine-http'
import type { CallFailure, Peer } from '../../sim/network'
import type { Process, ProcessEnv, ProcessFactory } from '../../sim/process'
import { Future } from '../../sim/task'
import { type Micros, micros, millis, minutes, seconds } from '../../sim/time'
import { type HttpResponse, type NetworkPayload, transportOf } from '../../userland/net/network'
import { Gatekeeper } from './gatekeeper'
import { healthAnswer } from './health'
import { hostPortKey, type KernelNetwork, kernelNetwork, type PodPort } from './kernel'
import { machineOfIpv6 } from './machine-ipv6'
import { MachineNames } from './names'
import type { Packet, Reply } from './packet'
import { loopback, loopback6 } from './proxy-settings'
import {
  type Balancer,
  balancerServiceName,
  internetIp,
  internetIp6,
  type PublicAddresses,
} from './public-addresses'
import type { RouteTable } from './route-table'
import { siteAnswer, siteServer } from './site-names'
import { Translator } from './translator'
import { parseUrl, requestFor } from './url'
import type { Way } from './way'

/** Pod traffic between machines travels to this port, as in a VXLAN overlay. */
export const datapathPort = 4789
export const datapathServiceName = machineHttpName

/** How one simulated HTTP request ended. `status` 0: no answer; `error` says why, as curl does. */
export interface HttpOutcome {
  readonly status: number
  readonly headers?: HttpResponse['headers']
  readonly certificate?: HttpResponse['certificate']
  /** Each character is a byte. */
  readonly body: string
  /** `namespace/name` of the pod that answered. */
  readonly pod?: string
  readonly node?: string
  readonly error?: string
  readonly latencyMicros: Micros
}

/** Who asks: a pod by its address, the machine itself, or somebody on the internet. */
export type HttpSource = { readonly ip: string } | 'node' | 'internet'

/** Who is asked, by name or address. */
export interface Target {
  readonly host: string
  readonly port: number
}

/** A question, and how it is sent. */
interface Sending {
  readonly question: NetworkPayload
  readonly patience: Micros
  readonly way?: Way
}

/** What another machine is to ask for. */
interface Tunnelled extends Sending {
  readonly tunnelled: Target
}

const failed = (error: string): Reply => ({ type: 'failed', error })
const refused = failed('Connection refused')
const connectTimeout: Micros = seconds(5)
/** Nothing is heard of a server for so long: TCP gives up. */
const silenceMax: Micros = minutes(15)
/** Three gateways that keep silent fit into one connect time-out. */
const gatewayTimeout: Micros = millis(1_500)
const gatewayTriesMax = 3
const greeting = 'gateway'
const serveTime: Micros = millis(1)
/** The way to the site's name server and back. */
const siteTime: Micros = micros(500)

const failureTexts: Record<CallFailure, string> = {
  refused: 'Connection refused',
  reset: 'Connection reset by peer',
  timeout: 'Connection timed out',
  'no route': 'No route to host',
}

export interface DatapathOptions {
  /**
   * For a machine outside the cluster: addresses of nodes through which names and addresses of the
   * cluster are reached, as through a tunnel. Tried in turn. Without it such names do not resolve.
   */
  readonly gateways?: () => readonly string[]
  /** Whether a machine of the cluster has this address. */
  readonly isMachine?: (ip: string) => boolean
  /** The machine's address of IPv6; missing: it has none. */
  readonly ip6?: string
  /** The site's routers, for a node of the cluster: it tells them its name and address. */
  readonly routes?: RouteTable
  /** Missing: there is no internet. */
  readonly publicAddresses?: PublicAddresses
}

/**
 * The packet path of a machine's kernel. It knows no API: rules, routes, policies and pods are what
 * kube-proxy and the network plugin left in the kernel. Runs from boot to power-off.
 */
export function datapath(options: DatapathOptions = {}): ProcessFactory {
  return (env) => new Datapath(env, options)
}

export class Datapath implements Process, MachineHttp {
  readonly #env: ProcessEnv
  readonly #options: DatapathOptions
  readonly #kernel: KernelNetwork
  readonly #translator: Translator
  readonly #gatekeeper: Gatekeeper
  readonly names: MachineNames
  #turn = 0

  constructor(env: ProcessEnv, options: DatapathOptions) {
    this.#env = env
    this.#options = options
    this.#kernel = kernelNetwork(env.host)
    if (options.ip6) this.#kernel.ip6 = options.ip6
    if (options.routes) {
      this.#kernel.routes = options.routes
      options.routes.join(env.self.machine, env.self.ip)
    }
    this.#translator = new Translator(env, this.#kernel)
    this.#gatekeeper = new Gatekeeper(env, this.#kernel)
    this.names = new MachineNames(this.#kernel)
  }

  start(): void {
    this.#env.host.provide(datapathServiceName, this)
    this.#env.network.listen(datapathPort, {
      onCall: (message, reply, peer) => {
        if (message === greeting) {
          reply(greeting)
          return
        }
        const answer = isTunnelled(message)
          ? this.#comeIn(message, peer)
          : this.#arrive(message as Packet, peer)
        answer.onDone(reply)
      },
    })
  }

  inspect(): unknown {
    const { rules, pods, policies } = this.#kernel
    return {
      rules: rules.list(),
      pods: [...pods.keys()],
      policies: policies.keys(),
    }
  }

  /** An HTTP GET from a pod of this machine, from the machine itself, or from the internet. */
  request(from: HttpSource, url: string): Future<HttpOutcome> {
    const parsed = parseUrl(url)
    if (parsed) return this.send(from, parsed, { http: requestFor(parsed) }, connectTimeout)
    const result = new Future<HttpOutcome>()
    result.resolve({ status: 0, body: '', error: `URL rejected: ${url}`, latencyMicros: 0 })
    return result
  }

  /** The same for any question to a server. A request that somebody follows brings its way along. */
  send(
    from: HttpSource,
    target: Target,
    question: NetworkPayload,
    timeout: Micros,
    ownWay?: Way,
  ): Future<HttpOutcome> {
    const way = ownWay ?? (question.http?.way as Way | undefined)
    const result = new Future<HttpOutcome>()
    const began = this.#env.clock.monotonic()
    const finish = (reply: Reply) => {
      const latencyMicros = this.#env.clock.monotonic() - began
      if (reply.type === 'answer') {
        const { given, pod, node } = reply
        result.resolve({ ...given, ...(pod === undefined ? {} : { pod }), node, latencyMicros })
      } else result.resolve({ status: 0, body: '', error: reply.error, latencyMicros })
    }
    // A server may think for long, but whether it is there shows soon.
    const isAsked = question.http !== undefined || question.talk !== undefined
    const patience = Math.min(timeout, isAsked ? silenceMax : connectTimeout)
    const silence = () => {
      way?.giveUp()
      finish(failed(failureTexts.timeout))
    }
    // Who follows a request sees whether a program has it, and waits for that one only.
    const first = ownWay && question.http ? Math.min(patience, connectTimeout) : patience
    const check = () => {
      if (first === patience || !way?.isTaken) silence()
      else timer = this.#env.clock.after(patience - first, silence, 'http.timeout')
    }
    let timer = this.#env.clock.after(first, check, 'http.timeout')
    result.onDone(() => timer.cancel())
    this.#begin(from, target, { question, patience, ...(way ? { way } : {}) }).onDone(finish)
    return result
  }

  #begin(from: HttpSource | 'guest', target: Target, sending: Sending): Future<Reply> {
    if (from === 'internet') return this.#fromInternet(target, sending)
    const { host, port } = target
    const { question, patience, way } = sending
    const source = typeof from === 'string' ? this.#env.self.ip : from.ip
    const pod = this.#kernel.pods.get(source)
    // A pod's own loopback: its containers share it.
    const isLoopback = host === 'localhost' || host.startsWith('127.') || host === loopback6
    const own = source === this.#env.self.ip ? loopback : source
    const ip =
      isLoopback && typeof from !== 'string'
        ? own
        : this.#resolve(host, pod?.namespace ?? 'default', way)
    if (ip === undefined || this.#isFar(ip)) {
      if (this.#options.gateways) {
        const tunnelled: Tunnelled = { tunnelled: target, question, patience }
        const request = way ? { ...tunnelled, way } : tunnelled
        return this.#throughGateway(request, this.#options.gateways(), 0)
      }
      if (ip === undefined) {
        way?.add({ type: 'name', machine: this.#name, name: host, addresses: [], fault: 'unknown' })
        return soon(failed(`Could not resolve host: ${host}`))
      }
    }
    const sender = this.#addressFor(ip as string, source)
    if (sender === undefined) {
      way?.add({ type: 'route', machine: this.#name, address: ip as string, fault: 'no route' })
      return soon(failed('Network is unreachable'))
    }
    return this.#forward({
      source: sender,
      ip: ip as string,
      port,
      question,
      patience,
      translated: false,
      ...(pod ? { sender: this.#kernel.policies.identity(pod) } : {}),
      ...(from === 'guest' ? { isGuest: true } : {}),
      ...(isLoopback && pod ? { loopback: host === loopback6 ? loopback6 : loopback } : {}),
      ...(way ? { way } : {}),
    })
  }

  get #name(): string {
    return this.#env.self.machine
  }

  /** By which address a pod or the machine asks another one; undefined: it has none of that family. */
  #addressFor(ip: string, source: string): string | undefined {
    if (!ip.includes(':') || ip === loopback6) return source
    const { ip6, otherFamily } = this.#kernel
    return source === this.#env.self.ip ? ip6 : otherFamily.get(source)
  }

  /** By which address the machine itself asks another one. */
  #ownAddressFor(ip: string): string {
    const { self } = this.#env
    return this.#addressFor(ip, self.ip) ?? self.ip
  }

  /** True for an address that this machine has no way to. */
  #isFar(ip: string): boolean {
    const { routes, rules } = this.#kernel
    if (this.#isOwn(ip) || routes.hasMachine(machineIpOf(ip))) return false
    return routes.machineOf(ip) === undefined && rules.isEmpty
  }

  #resolve(host: string, namespace: string, way: Way | undefined): string | undefined {
    if (host === 'localhost') return loopback
    const ip = this.names.one(host, namespace, this.#env.random)
    if (ip !== undefined && ip !== host) {
      way?.add({ type: 'name', machine: this.#name, name: host, addresses: [ip] })
    }
    return ip
  }

  /** Straight to the machine that has the address; the cluster's routers know `externalIPs`. */
  #fromInternet({ host, port }: Target, sending: Sending): Future<Reply> {
    const { publicAddresses, gateways } = this.#options
    const { way } = sending
    const ip = publicAddresses?.resolve(host)
    const machine = 'internet'
    if (ip === undefined) {
      way?.add({ type: 'name', machine, name: host, addresses: [], fault: 'unknown' })
      return soon(failed(`Could not resolve host: ${host}`))
    }
    if (ip !== host) way?.add({ type: 'name', machine, name: host, addresses: [ip] })
    const source = ip.includes(':') ? internetIp6 : internetIp
    const packet: Packet = {
      ...sending,
      source,
      ip,
      port,
      translated: false,
      foreign: 'routed',
    }
    const route = publicAddresses?.routeOf(ip)
    if (route) return this.#send(route.machine, { ...packet, ip: route.inside ?? ip })
    const machineIp = machineIpOf(ip)
    if (this.#options.isMachine?.(machineIp)) return this.#send(machineIp, packet)
    return this.#throughGateway({ ...packet, foreign: 'stray' }, gateways?.() ?? [], 0)
  }

  #throughGateway(
    request: Tunnelled | Packet,
    gateways: readonly string[],
    tries: number,
  ): Future<Reply> {
    const gateway = gateways[this.#turn++ % Math.max(1, gateways.length)]
    if (gateway === undefined) return soon(failed(failureTexts['no route']))
    const result = new Future<Reply>()
    const { network } = this.#env
    const to = `${gateway}:${datapathPort}`
    // A request is sent once: whether a gateway is there has to be known before.
    network.call(to, greeting, gatewayTimeout, 'net.gateway').onDone((there) => {
      if (there.ok) {
        network.call(to, request, request.patience, 'http.tunnel').onDone((answer) => {
          const reply = answer.ok ? (answer.value as Reply) : failed(failureTexts[answer.error])
          result.resolve(reply)
        })
      } else if (tries + 1 < Math.min(gateways.length, gatewayTriesMax)) {
        this.#throughGateway(request, gateways, tries + 1).onDone((reply) => result.resolve(reply))
      } else result.resolve(failed(failureTexts[there.error]))
    })
    return result
  }

  /** For a computer beside the cluster, as if it were a shell here. */
  #comeIn(message: Tunnelled, { machine }: Peer): Future<Reply> {
    message.way?.add({ type: 'wire', machine, to: this.#name })
    return this.#begin('guest', message.tunnelled, message)
  }

  #arrive(packet: Packet, { machine }: Peer): Future<Reply> {
    const from = packet.foreign ? 'internet' : machine
    packet.way?.add({ type: 'wire', machine: from, to: this.#name })
    return this.#forward(packet)
  }

  #forward(packet: Packet): Future<Reply> {
    const translated = packet.translated
      ? packet
      : this.#translator.translate(packet, this.#isOwn(packet.ip))
    if (translated === 'refused') return soon(refused)
    if (translated === 'dropped') return silence()
    const connection = this.#translator.opened
    if (packet.translated || !connection) return this.#deliver(translated)
    const reply = this.#deliver(translated)
    reply.onDone((given) => {
      const bytes = given.type === 'answer' ? given.given.body.length : 0
      this.#kernel.servers.close(connection, this.#env.clock.monotonic(), bytes)
    })
    return reply
  }

  #deliver(translated: Packet): Future<Reply> {
    const { ip, port, way } = translated
    const isOwn = this.#isOwn(ip)
    if (translated.foreign && !isOwn) return this.#balance(translated)
    const pod = this.#kernel.pods.get(ip)
    if (pod) return this.#enter(pod, port, translated)
    if (isOwn) return this.#toMachine(translated)
    const podMachine = this.#kernel.routes.machineOf(ip)
    if (podMachine === undefined && !this.#gatekeeper.lets(translated)) return silence()
    if (ip === siteServer) return this.#askSite(translated)
    const host = machineIpOf(ip)
    const machine = podMachine ?? (this.#isMachine(host) ? host : undefined)
    if (machine !== undefined && machine !== this.#env.self.ip) {
      if (podMachine !== undefined) return this.#send(machine, translated)
      const { sender: _, ...outward } = translated
      return this.#send(machine, outward)
    }
    const route = this.#options.publicAddresses?.routeOf(ip)
    if (route) return this.#sendOut(route.machine, { ...translated, ip: route.inside ?? ip })
    way?.add({ type: 'route', machine: this.#name, address: ip, fault: 'no route' })
    return soon(failed(failureTexts['no route']))
  }

  /** The name server of the site is no machine of the lab: each one has a way to it. */
  #askSite({ port, question: { talk } }: Packet): Future<Reply> {
    const reply = new Future<Reply>()
    const { publicAddresses } = this.#options
    const find = (name: string) =>
      this.#kernel.routes.nodeIp(name) ?? publicAddresses?.resolve(name)
    const body = port === 53 && talk ? siteAnswer(talk.text, find) : undefined
    if (body === undefined) return reply
    const given = { status: 200, body }
    const answer = () => reply.resolve({ type: 'answer', given, node: this.#name })
    this.#env.clock.after(siteTime, answer, 'dns.site')
    return reply
  }

  /** Out of the cluster and in again, as everybody else. */
  #sendOut(machine: string, { sender: _, ...packet }: Packet): Future<Reply> {
    const source = this.#ownAddressFor(packet.ip)
    return this.#send(machine, { ...packet, source, translated: false, foreign: 'routed' })
  }

  #enter(pod: PodPort, port: number, packet: Packet): Future<Reply> {
    return this.#gatekeeper.admits(pod, packet) ? this.#serve(pod, port, packet) : silence()
  }

  #isOwn(ip: string): boolean {
    if (ip === this.#env.self.ip || ip === loopback) return true
    return ip === this.#kernel.ip6 || ip === loopback6
  }

  /** To a port of the machine: one that leads to a pod, or of whoever shares its network. */
  #toMachine(packet: Packet): Future<Reply> {
    const { port, question, way } = packet
    const target = this.#hostPort(packet)
    if (target) {
      const to = `${target.ip}:${target.port}`
      way?.add({ type: 'hostPort', machine: this.#name, port, to })
      const { foreign: _, ...inside } = packet
      return this.#forward({ ...inside, ip: target.ip, port: target.port, translated: true })
    }
    for (const hostPod of this.#kernel.hostPods.values()) {
      if (hostPod.listens(port, transportOf(question))) return this.#serve(hostPod, port, packet)
    }
    const service = this.#kernel.rules.byHealthPort(port)
    const isProxied = this.#env.host.process('kube-proxy')?.status === 'running'
    if (service !== undefined && isProxied) {
      const given = healthAnswer(service, this.#translator.localEndpoints(service))
      way?.add({ type: 'server', machine: this.#name, port })
      return soon({ type: 'answer', given, node: this.#name })
    }
    way?.add({ type: 'server', machine: this.#name, port, fault: 'refused' })
    return soon(refused)
  }

  #hostPort({ ip: hostIp, port: hostPort, question }: Packet) {
    const { hostPorts } = this.#kernel
    if (hostPorts.size === 0) return undefined
    const protocol = transportOf(question)
    return (
      hostPorts.get(hostPortKey({ hostIp, hostPort, protocol })) ??
      hostPorts.get(hostPortKey({ hostPort, protocol }))
    )
  }

  #isMachine(ip: string): boolean {
    if (ip.includes(':')) return false
    return this.#kernel.routes.hasMachine(ip) || this.#kernel.routes.size === 0
  }

  /** Passes on what came to an address that a balancer on this machine has published. */
  #balance(packet: Packet): Future<Reply> {
    const { source, ip, port, question, foreign, way } = packet
    const balancer = this.#env.host.find<Balancer>(balancerServiceName)
    const arrival = { source, address: ip, port, protocol: transportOf(question), question }
    const choice = foreign === 'stray' ? undefined : balancer?.choose(arrival)
    if (choice === undefined) {
      // Nobody has the address, or it leads into the cluster: routers outside drop it.
      way?.addInstead({ type: 'route', machine: 'internet', address: ip, fault: 'inside only' })
      return silence()
    }
    const hop = { type: 'balancer', machine: this.#name, address: `${ip}:${port}` } as const
    if (typeof choice === 'string') {
      way?.addInstead({ ...hop, fault: choice })
      return choice === 'refused' ? soon(refused) : silence()
    }
    way?.addInstead({ ...hop, to: `${choice.ip}:${choice.port}` })
    const { foreign: _, ...inside } = packet
    return this.#send(choice.via ?? machineIpOf(choice.ip), {
      ...inside,
      source: choice.keepsSource ? source : this.#ownAddressFor(choice.ip),
      ip: choice.ip,
      port: choice.port,
      // A pod is asked as it is; a node has rules for what comes in.
      translated: choice.via !== undefined,
    })
  }

  #send(machine: string, packet: Packet): Future<Reply> {
    const result = new Future<Reply>()
    const to = `${machine}:${datapathPort}`
    const { way, patience } = packet
    const sent = packet.masquerade === 'due' ? this.#masked(packet) : packet
    const node = this.#kernel.routes.nodeAt(machine) ?? machine
    const wire = { type: 'wire', machine: this.#name, to: node } as const
    way?.expect({ ...wire, fault: 'timeout' })
    this.#env.network.call(to, sent, patience, 'http.request').onDone((answer) => {
      if (answer.ok) {
        result.resolve(answer.value as Reply)
        return
      }
      if (answer.error === 'timeout') way?.giveUp()
      else if (!way?.isBroken) way?.add({ ...wire, fault: answer.error })
      result.resolve(failed(failureTexts[answer.error]))
    })
    return result
  }

  /** The other end sees this machine's address, so that answers come back through it. */
  #masked(packet: Packet): Packet {
    const { source: from, ip, way } = packet
    const to = this.#ownAddressFor(ip)
    if (from !== to) way?.add({ type: 'source', machine: this.#name, from, to })
    return { ...packet, source: to, masquerade: 'done' }
  }

  #serve(pod: PodPort, port: number, packet: Packet): Future<Reply> {
    const { question, way } = packet
    const name = `${pod.namespace}/${pod.name}`
    const hop = { type: 'server', machine: this.#name, pod: name, port } as const
    if (!pod.listens(port, transportOf(question))) {
      way?.add({ ...hop, fault: 'refused' })
      return soon(refused)
    }
    const result = new Future<Reply>()
    const { source } = packet.masquerade === 'due' ? this.#masked(packet) : packet
    way?.take(hop)
    const http = way && question.http && { ...question.http, way }
    const answer = pod.answer(port, http ? { http } : question, packet.loopback ?? source)
    const reply = (given: HttpResponse) => {
      way?.answer(given.status)
      const send = () => result.resolve({ type: 'answer', given, pod: name, node: this.#name })
      this.#env.clock.after(serveTime, send, 'http.serve')
    }
    if (answer instanceof Future) answer.onDone(reply)
    else if (answer) reply(answer)
    else {
      way?.add({ ...hop, fault: 'closed' })
      const close = () => result.resolve(failed('Empty reply from server'))
      this.#env.clock.after(serveTime, close, 'http.serve')
    }
    return result
  }
}

/** By which the site's wires know a machine: its IPv4 address, whichever it was asked by. */
const machineIpOf = (ip: string): string => (ip.includes(':') ? (machineOfIpv6(ip) ?? ip) : ip)

function isTunnelled(message: unknown): message is Tunnelled {
  return (message as Partial<Tunnelled>).tunnelled !== undefined
}

/** Nobody answers. */
const silence = (): Future<Reply> => new Future<Reply>()

function soon(reply: Reply): Future<Reply> {
  const future = new Future<Reply>()
  future.resolve(reply)
  return future
}

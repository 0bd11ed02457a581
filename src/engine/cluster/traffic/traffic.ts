import { parseAddress } from '../../api/networking/address-range'
import { anyWorker, type TrafficResponse } from '../../lab/commands/commands'
import { suggestFix } from '../../lab/traffic/hop-fix'
import type { Hop } from '../../lab/traffic/hops'
import type { RequestRoute } from '../../lab/traffic/requests'
import { type Datapath, datapathServiceName } from '../../node/network/datapath'
import { kernelNetwork } from '../../node/network/kernel'
import type { HttpSource } from '../../node/network/request'
import type { HopTrace } from '../../node/network/request-trace'
import { type HostPortPath, parseUrl, requestFor } from '../../node/network/url'
import { StubResolver } from '../../node/runtime/network/stub-resolver'
import type { Machine } from '../../sim/machine'
import type { Simulation } from '../../sim/simulation'
import { Future } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import type { PodNames } from '../../userland/net/pod-port'
import { outsideIp, outsideKeyword } from '../addresses'
import { chooseWorker } from './any-worker'
import type { BrokenLink } from './broken-link'
import type { IngressHost, IngressHostResolver } from './ingress-hosts'
import type { StreamPeriod } from './request-counts'
import type { RequestObserver } from './request-observer'

/**
 * The default timeout for a server's response. Connecting has a separate timeout of five seconds.
 */
const responseTimeout = seconds(30)
/** The timeout of a DNS lookup, which allows two attempts of five seconds each. */
const dnsTimeout = seconds(11)

function failedResponse(error: string): Future<TrafficResponse> {
  return Future.resolved({ status: 0, body: '', error, latencyMicros: 0 })
}

/**
 * The `from` value of a test request that comes from the internet. No machine simulates the
 * internet, so such requests use the network link of the user's computer.
 */
const internetName = 'internet'

function datapathOf(machine: Machine): Datapath | undefined {
  return machine.host(machine.bootOwner).find<Datapath>(datapathServiceName)
}

interface PodEndpoint {
  readonly machine: Machine
  readonly names: PodNames | undefined
  /**
   * The pod's IP address. Undefined for a pod on the host network, which uses the machine's
   * address.
   */
  readonly ip?: string
}

/**
 * Finds the machine that runs a pod, with the pod's address. Undefined if no running machine has
 * the pod.
 */
function findPod(sim: Simulation, namespace: string, name: string): PodEndpoint | undefined {
  for (const machine of sim.machines) {
    if (!machine.alive) continue
    const { pods, hostPods } = kernelNetwork(machine.host(machine.bootOwner))
    for (const [ip, pod] of pods) {
      if (pod.namespace === namespace && pod.name === name) return { machine, names: pod.names, ip }
    }
    for (const pod of hostPods.values()) {
      if (pod.namespace === namespace && pod.name === name) return { machine, names: pod.names }
    }
  }
  return undefined
}

/**
 * The origin of a test request: the machine that sends it, and the source that the network sees.
 */
interface Sender {
  readonly machine: Machine
  readonly source: HttpSource
  /** A pod's DNS settings and host aliases. Undefined if the sender isn't a pod. */
  readonly names?: PodNames
}

function senderOf(sim: Simulation, from: string): Sender | string {
  if (!from.startsWith('pod/')) {
    const source = from === internetName ? 'internet' : 'node'
    const machine = sim.machine(from === internetName || from === outsideKeyword ? outsideIp : from)
    if (machine) return { machine, source }
    return `there is no machine "${from}": use "outside", "internet", a name, or pod/ns/name`
  }
  const [, namespace = '', name = ''] = from.split('/')
  const endpoint = findPod(sim, namespace, name)
  if (!endpoint) return `pod "${namespace}/${name}" runs on no machine`
  const { machine, ip, names } = endpoint
  const source = ip === undefined ? 'node' : { ip }
  return names ? { machine, source, names } : { machine, source }
}

/**
 * Returns the machine that sends the test requests of a source such as `pod/default/web`, or an
 * error message if there is none.
 */
export function senderMachine(sim: Simulation, from: string): Machine | string {
  const sender = senderOf(sim, from)
  return typeof sender === 'string' ? sender : sender.machine
}

export interface TrafficDeps {
  readonly sim: Simulation
  readonly requests: RequestObserver
  readonly ingressHosts: IngressHostResolver
  /** Adds what the API objects explain to the response of a failed request. */
  diagnose(response: TrafficResponse, url: string): TrafficResponse
  /** Explains a diagnosed failure for a caption. Undefined in a cluster without calls. */
  findBrokenLink(hops: readonly Hop[]): BrokenLink | undefined
}

export interface SendOptions {
  readonly timeout?: Micros
  /** Undefined unless a stream sends the request. */
  readonly period?: StreamPeriod
  /** The request's number in its stream, which decides where the host `any-worker` leads. */
  readonly turn?: number
}

/**
 * Sends one HTTP GET and records its trace. `from` is `outside`, `internet`, a machine's name or
 * `pod/namespace/name`. Returns an error message if there is no such sender.
 */
export function sendTraffic(
  deps: TrafficDeps,
  from: string,
  url: string,
  { timeout = responseTimeout, period, turn = 0 }: SendOptions = {},
): Future<TrafficResponse> | string {
  const sender = senderOf(deps.sim, from)
  if (typeof sender === 'string') return sender
  const datapath = datapathOf(sender.machine)
  if (!datapath) return failedResponse(`${from} has no power`)
  const parsed = parseUrl(url)
  if (!parsed) return failedResponse(`URL rejected: ${url}`)
  const isBalanced = parsed.host === anyWorker && from === internetName
  const worker = isBalanced && chooseWorker(sender.machine, parsed.port, turn)
  const to = worker ? { ...parsed, host: worker.ip } : parsed
  const routes: RequestRoute[] = []
  const trace = deps.requests.startTrace(from, { period, onLeg: (route) => routes.push(route) })
  trace.open(to.host, 'forward')
  const response = new Future<TrafficResponse>()
  new TestRequest(deps, datapath, { sender, to, trace, timeout }).run().onDone((outcome) => {
    const { hops } = trace
    const mend = suggestFix(hops, outcome.status)
    const legs = routes.toReversed()
    response.resolve(deps.diagnose({ ...outcome, hops, legs, ...(mend ? { mend } : {}) }, url))
  })
  return response
}

interface TestRequestParams {
  readonly sender: Sender
  readonly to: HostPortPath
  readonly trace: HopTrace
  readonly timeout: Micros
}

/** One test request in progress: resolves the host, sends the request and delivers the response. */
class TestRequest {
  readonly #deps: TrafficDeps
  readonly #datapath: Datapath
  readonly #params: TestRequestParams
  readonly #result = new Future<TrafficResponse>()

  constructor(deps: TrafficDeps, datapath: Datapath, params: TestRequestParams) {
    this.#deps = deps
    this.#datapath = datapath
    this.#params = params
  }

  /**
   * Starts the test request. A pod resolves the host through its name servers. Other senders try
   * public DNS, then Ingress and Gateway hosts, and finally pass the unresolved name to the
   * machine's datapath.
   */
  run(): Future<TrafficResponse> {
    const { sender, to } = this.#params
    if (to.host === 'localhost' || parseAddress(to.host) !== undefined) this.#send(to.host, 0)
    else if (sender.names) this.#resolve()
    else {
      const { ingressHosts } = this.#deps
      const address = ingressHosts.address(to.host)
      const ingressHost = address === undefined ? ingressHosts.resolve(to.host) : { address }
      if (ingressHost) this.#sendToResolved(ingressHost, 0)
      else this.#send(to.host, 0)
    }
    return this.#result
  }

  #send(host: string, elapsed: Micros): void {
    const { sender, to, trace, timeout } = this.#params
    const payload = { http: requestFor(to) }
    const target = { host, port: to.port }
    this.#datapath.send(sender.source, target, payload, timeout, trace).onDone((outcome) => {
      this.#result.resolve({ ...outcome, latencyMicros: outcome.latencyMicros + elapsed })
    })
  }

  /**
   * Sends the request to the address that a public DNS record for the host would have, and records
   * the lookup in the trace.
   */
  #sendToResolved({ address, ...gate }: IngressHost, elapsed: Micros): void {
    const { sender, to, trace } = this.#params
    const machine = sender.source === 'internet' ? internetName : sender.machine.id
    const addresses = address === undefined ? [] : [address]
    trace.add({ type: 'name', machine, name: to.host, addresses, ...gate })
    if (address === undefined) this.#fail(elapsed)
    else this.#send(address, elapsed)
  }

  #fail(latencyMicros: Micros): void {
    const error = `Could not resolve host: ${this.#params.to.host}`
    this.#result.resolve({ status: 0, body: '', error, latencyMicros })
  }

  #resolve(): void {
    const { to, trace } = this.#params
    const { sim, ingressHosts } = this.#deps
    const startedAt = sim.now
    resolve(sim, this.#datapath, this.#params).onDone(({ address, hops }) => {
      const elapsed = sim.now - startedAt
      const isUnknown = hops.some((hop) => hop.type === 'name' && hop.fault === 'unknown')
      const ingressHost = isUnknown ? ingressHosts.resolve(to.host) : undefined
      if (ingressHost) {
        this.#sendToResolved(ingressHost, elapsed)
        return
      }
      for (const hop of hops) trace.add(hop)
      if (address === undefined) this.#fail(elapsed)
      else this.#send(address, elapsed)
    })
  }
}

interface NameResolution {
  readonly address: string | undefined
  readonly hops: readonly Hop[]
}

/**
 * Resolves a name through a pod's name servers. If none responds, the trace also gets the hop at
 * which the query failed.
 */
function resolve(
  sim: Simulation,
  datapath: Datapath,
  { sender, to: { host: name }, trace }: TestRequestParams,
): Future<NameResolution> {
  const { source, names } = sender
  const machine = sender.machine.id
  const queries: HopTrace[] = []
  const client = new StubResolver({
    address: typeof source === 'string' ? '' : source.ip,
    plugin: {
      request: (_, to, payload, timeout) => {
        queries.push(trace.openLookup())
        return datapath.send(source, to, payload, timeout, queries.at(-1))
      },
    },
    now: () => sim.now,
    // Use only the pod's `hostAliases` as /etc/hosts: the entry for the pod's own host name would
    // shadow a Service with the same name.
    hosts: () => names?.aliases() ?? '',
    resolvConf: () => names?.resolvConf ?? '',
  })
  const resolved = new Future<NameResolution>()
  client.resolve(name, dnsTimeout).onDone((found) => {
    const hop = { type: 'name', machine, name } as const
    const queryHops = queries.flatMap(({ hops }) => hops)
    const service = queryHops.findLast((step) => step.type === 'service')?.service
    const dns = service === undefined ? {} : { dns: service }
    if (found.ok) {
      const hops = [{ ...hop, ...dns, addresses: found.value }]
      resolved.resolve({ address: found.value[0], hops })
      return
    }
    const isUnknown = found.fault === 'name'
    const end =
      isUnknown || trace.hasFault ? undefined : queryHops.findLast((hop) => 'fault' in hop)
    const fault = isUnknown ? 'unknown' : 'silent'
    const hops = [
      ...(end ? [end] : []),
      { ...hop, ...(isUnknown && dns), addresses: [], fault } as const,
    ]
    resolved.resolve({ address: undefined, hops })
  })
  return resolved
}

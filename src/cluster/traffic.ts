import { parseAddress } from '../api/machinery/address-range'
import type { TrafficResponse } from '../lab/commands'
import { mendText } from '../lab/hop-mend'
import type { Hop } from '../lab/hops'
import { type Datapath, datapathServiceName, type HttpSource } from '../node/network/datapath'
import { kernelNetwork, type PodNames } from '../node/network/kernel'
import { RequestTrace } from '../node/network/request-trace'
import { type ParsedUrl, parseUrl, requestFor } from '../node/network/url'
import { NameClient } from '../node/runtime/name-client'
import type { Machine } from '../sim/machine'
import type { Simulation } from '../sim/simulation'
import { Future } from '../sim/task'
import { type Micros, seconds } from '../sim/time'
import { outsideName } from './addresses'
import type { GateHost, GateHosts } from './gate-hosts'

/** For the answer of a program that has the request; to reach one takes no more than five seconds. */
const answerPatience = seconds(30)
/** For a name: two attempts of five seconds each. */
const namePatience = seconds(11)

function unanswered(error: string): Future<TrafficResponse> {
  const future = new Future<TrafficResponse>()
  future.resolve({ status: 0, body: '', error, latencyMicros: 0 })
  return future
}

/** From somebody who is no machine of the lab; the user's own computer lends the wire. */
const internetName = 'internet'

function datapathOf(machine: Machine): Datapath | undefined {
  return machine.host(machine.bootOwner).find<Datapath>(datapathServiceName)
}

interface PodPlace {
  readonly machine: Machine
  readonly names: PodNames | undefined
  /** Missing for host networking: the machine's own. */
  readonly ip?: string
}

/** The machine that runs a pod, with the pod's address. */
function placeOf(sim: Simulation, namespace: string, name: string): PodPlace | undefined {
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

/** Who sends a request: a machine, and as whom. */
interface Sender {
  readonly machine: Machine
  readonly source: HttpSource
  /** Where a pod looks for names. */
  readonly names?: PodNames
}

function senderOf(sim: Simulation, from: string): Sender | string {
  if (!from.startsWith('pod/')) {
    const source = from === internetName ? 'internet' : 'node'
    const machine = sim.machine(from === internetName ? outsideName : from)
    if (machine) return { machine, source }
    return `there is no machine "${from}": use "outside", "internet", a name, or pod/ns/name`
  }
  const [, namespace = '', name = ''] = from.split('/')
  const place = placeOf(sim, namespace, name)
  if (!place) return `pod "${namespace}/${name}" runs on no machine`
  const { machine, ip, names } = place
  const source = ip === undefined ? 'node' : { ip }
  return names ? { machine, source, names } : { machine, source }
}

/** The machine from which somebody's requests leave; a text says why there is none. */
export function hostOf(sim: Simulation, from: string): Machine | string {
  const sender = senderOf(sim, from)
  return typeof sender === 'string' ? sender : sender.machine
}

export interface TrafficPlace {
  readonly sim: Simulation
  readonly gates: GateHosts
}

/**
 * One HTTP GET from `outside`, from the `internet`, from a machine by name, or from
 * `pod/namespace/name`, with its way. A text says why there is nobody who could send it.
 */
export function sendTraffic(
  place: TrafficPlace,
  from: string,
  url: string,
  patience = answerPatience,
): Future<TrafficResponse> | string {
  const sender = senderOf(place.sim, from)
  if (typeof sender === 'string') return sender
  const datapath = datapathOf(sender.machine)
  if (!datapath) return unanswered(`${from} has no power`)
  const to = parseUrl(url)
  if (!to) return unanswered(`URL rejected: ${url}`)
  const way = new RequestTrace()
  const response = new Future<TrafficResponse>()
  new Sending(place, datapath, { sender, to, way, patience }).run().onDone((outcome) => {
    const { hops } = way
    const mend = mendText(hops, outcome.status)
    response.resolve({ ...outcome, hops, ...(mend ? { mend } : {}) })
  })
  return response
}

interface Wanted {
  readonly sender: Sender
  readonly to: ParsedUrl
  readonly way: RequestTrace
  readonly patience: Micros
}

/** One request: where it goes, and what came back. */
class Sending {
  readonly #place: TrafficPlace
  readonly #datapath: Datapath
  readonly #wanted: Wanted
  readonly #result = new Future<TrafficResponse>()

  constructor(place: TrafficPlace, datapath: Datapath, wanted: Wanted) {
    this.#place = place
    this.#datapath = datapath
    this.#wanted = wanted
  }

  /** A pod finds names as its own programs do, all others by the rules of the nodes. */
  run(): Future<TrafficResponse> {
    const { sender, to } = this.#wanted
    if (to.host === 'localhost' || parseAddress(to.host) !== undefined) this.#ask(to.host, 0)
    else if (sender.names) this.#resolve()
    else {
      const { gates } = this.#place
      const address = gates.address(to.host)
      const gate = address === undefined ? gates.find(to.host) : { address }
      if (gate) this.#enter(gate, 0)
      else this.#ask(to.host, 0)
    }
    return this.#result
  }

  #ask(host: string, spent: Micros): void {
    const { sender, to, way, patience } = this.#wanted
    const question = { http: requestFor(to) }
    const target = { host, port: to.port }
    this.#datapath.send(sender.source, target, question, patience, way).onDone((outcome) => {
      this.#result.resolve({ ...outcome, latencyMicros: outcome.latencyMicros + spent })
    })
  }

  /** By the address that a DNS record for the host would have. */
  #enter({ address, ...gate }: GateHost, spent: Micros): void {
    const { sender, to, way } = this.#wanted
    const machine = sender.source === 'internet' ? internetName : sender.machine.id
    const addresses = address === undefined ? [] : [address]
    way.add({ type: 'name', machine, name: to.host, addresses, ...gate })
    if (address === undefined) this.#fail(spent)
    else this.#ask(address, spent)
  }

  #fail(latencyMicros: Micros): void {
    const error = `Could not resolve host: ${this.#wanted.to.host}`
    this.#result.resolve({ status: 0, body: '', error, latencyMicros })
  }

  #resolve(): void {
    const { sender, to, way } = this.#wanted
    const { sim, gates } = this.#place
    const began = sim.now
    resolve(sim, this.#datapath, sender, to.host).onDone(({ address, hops }) => {
      const spent = sim.now - began
      const isUnknown = hops.some((hop) => hop.type === 'name' && hop.fault === 'unknown')
      const gate = isUnknown ? gates.find(to.host) : undefined
      if (gate) {
        this.#enter(gate, spent)
        return
      }
      for (const hop of hops) way.add(hop)
      if (address === undefined) this.#fail(spent)
      else this.#ask(address, spent)
    })
  }
}

interface Resolved {
  readonly address: string | undefined
  readonly hops: readonly Hop[]
}

/** Asks the pod's name servers. Of the way there only that is told where it ended. */
function resolve(
  sim: Simulation,
  datapath: Datapath,
  { machine: { id: machine }, source, names }: Sender,
  name: string,
): Future<Resolved> {
  const toServer = new RequestTrace()
  const client = new NameClient({
    address: typeof source === 'string' ? '' : source.ip,
    plugin: {
      ask: (_, to, question, timeout) => datapath.send(source, to, question, timeout, toServer),
    },
    now: () => sim.now,
    // That a pod knows itself by its own name would hide a Service of that name.
    hosts: () => names?.aliases() ?? '',
    resolver: () => names?.resolver ?? '',
  })
  const resolved = new Future<Resolved>()
  client.resolve(name, namePatience).onDone((found) => {
    const hop = { type: 'name', machine, name } as const
    if (found.ok) {
      const hops = [{ ...hop, addresses: found.value }]
      resolved.resolve({ address: found.value[0], hops })
      return
    }
    const isUnknown = found.fault === 'name'
    const end = isUnknown ? undefined : toServer.hops.findLast((one) => 'fault' in one)
    const fault = isUnknown ? 'unknown' : 'silent'
    const hops = [...(end ? [end] : []), { ...hop, addresses: [], fault } as const]
    resolved.resolve({ address: undefined, hops })
  })
  return resolved
}

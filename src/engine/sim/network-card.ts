import { assert } from '../std/assert'
import type { EventLoop, LinkEndpoint } from './link-endpoint'
import { Datagram, Segment } from './link-layer'
import type { CallResult, Network, Peer, Service, StreamEnd } from './network'
import { type HeartbeatExchange, QuiescedHeartbeat } from './quiescence'
import { Callback } from './runnable'
import type { Owner } from './simulation'
import { StreamSide } from './stream'
import { Future } from './task'
import { addDelay, type KernelTime, type Micros, millis, seconds } from './time'
import { type PendingOperation, TimeoutQueue } from './timeout-queue'

/** The delay before a call or stream to an unknown host fails with `no route`. */
const noRouteDelay: Micros = millis(1)
/** The delay before a filtered call or stream fails: Go's usual timeout for dialing. */
const droppedDelay: Micros = seconds(30)

/** A call in progress, and the future that its caller waits for. */
class PendingCall extends Future<CallResult> implements PendingOperation {
  readonly caller: PortSet
  readonly from: LinkEndpoint
  readonly deadline: KernelTime
  /** The call's index in its server's list of calls in progress, or −1 if it isn't in that list. */
  servingIndex = -1

  constructor(caller: PortSet, deadline: KernelTime) {
    super()
    this.caller = caller
    this.from = caller.card.machine
    this.deadline = deadline
  }

  expire(): void {
    this.resolve({ ok: false, error: 'timeout' })
  }
}

class CallRequest extends Segment {
  readonly #call: PendingCall
  readonly #target: Target
  readonly #request: unknown

  constructor(call: PendingCall, target: Target, request: unknown, kind: string) {
    super(call.from, target.machine, kind, call.caller.owner)
    this.#call = call
    this.#target = target
    this.#request = request
  }

  override get payload(): unknown {
    return this.#request
  }

  override get connection(): object {
    return this.#call
  }

  isNeeded(): boolean {
    return !this.#call.done
  }

  arrive(): void {
    this.#target.machine.card.serve(this.#target.port, this.#request, this.#call)
  }
}

class CallResponse extends Segment {
  readonly #call: PendingCall
  readonly #result: CallResult

  constructor(machine: LinkEndpoint, call: PendingCall, result: CallResult, kind: string) {
    super(machine, call.from, kind, machine.bootOwner)
    this.#call = call
    this.#result = result
  }

  override get payload(): unknown {
    return this.#result
  }

  override get connection(): object {
    return this.#call
  }

  isNeeded(): boolean {
    return !this.#call.done
  }

  arrive(): void {
    const call = this.#call
    if (call.done || !call.caller.owner.alive) return
    call.resolve(this.#result)
  }
}

class Packet extends Datagram {
  readonly #port: number
  readonly #message: unknown
  readonly #peer: Peer

  constructor(from: PortSet, target: Target, message: unknown, kind: string) {
    super(from.card.machine, target.machine, kind)
    this.#port = target.port
    this.#message = message
    this.#peer = from.peer
  }

  override get payload(): unknown {
    return this.#message
  }

  arrive(): void {
    const listener = this.to.card.listener(this.#port)
    if (listener?.ports.owner.alive) listener.service.onDatagram?.(this.#message, this.#peer)
  }
}

const noTimeoutQueues: readonly never[] = []
/**
 * How many timeout queues a process keeps. A call with any further timeout value gets a queue of
 * its own.
 */
const timeoutQueuesMax = 8

interface Target {
  readonly machine: LinkEndpoint
  readonly port: number
}

interface Listener {
  readonly ports: PortSet
  readonly service: Service
}

/** A machine's listening ports and the streams that end at that machine. */
export class NetworkCard {
  readonly machine: LinkEndpoint
  readonly sim: EventLoop
  readonly #listeners = new Map<number, Listener>()
  readonly streams = new Set<StreamSide>()

  constructor(sim: EventLoop, machine: LinkEndpoint) {
    this.sim = sim
    this.machine = machine
  }

  bind(port: number, listener: Listener): void {
    assert(!this.#listeners.has(port), `port ${port} of ${this.machine.id} is in use`)
    this.#listeners.set(port, listener)
  }

  unbind(port: number): void {
    this.#listeners.delete(port)
  }

  listener(port: number): Listener | undefined {
    return this.#listeners.get(port)
  }

  get listening(): readonly { readonly port: number; readonly process: string }[] {
    return [...this.#listeners].map(([port, { ports }]) => ({ port, process: ports.owner.process }))
  }

  /**
   * Sends a call's result to the caller. The machine retransmits it even after the server process
   * has exited.
   */
  respond(call: PendingCall, result: CallResult, kind: string): void {
    this.sim.markImmutable(result)
    this.sim.links.send(new CallResponse(this.machine, call, result, kind))
  }

  /** Passes a call to the service that listens on `port`, or refuses the call if there is none. */
  serve(port: number, request: unknown, call: PendingCall): void {
    const listener = this.#listeners.get(port)
    if (!listener?.service.onCall) {
      this.respond(call, { ok: false, error: 'refused' }, 'net.refuse')
      return
    }
    listener.ports.serve(listener.service, request, call)
  }

  /** Schedules a keepalive on every stream to `machine`, because those streams may be broken. */
  probeStreamsTo(machine: LinkEndpoint): void {
    for (const stream of this.streams) if (stream.isConnectedTo(machine)) stream.scheduleKeepalive()
  }

  /**
   * Drops all listeners and streams after a power cut. No local process is notified, because all of
   * them are dead.
   */
  losePower(): void {
    for (const heartbeat of this.sim.links.quiesced)
      if (heartbeat.hasEndpoint(this.machine)) heartbeat.unquiesce()
    this.#listeners.clear()
    for (const stream of this.streams) stream.losePower()
    this.streams.clear()
  }
}

/** One process's sockets on its machine's network card. */
export class PortSet implements Network {
  readonly owner: Owner
  readonly card: NetworkCard
  readonly peer: Peer
  filter: Network['filter']
  readonly #ports = new Set<number>()
  readonly streams = new Set<StreamSide>()
  /**
   * The calls that this process has received and not yet responded to. Each call stores its index,
   * which is faster than using a `Set`.
   */
  readonly #serving: PendingCall[] = []
  /**
   * Resolved addresses, keyed by `host:port`, with one entry per address that the process has used.
   * Entries never go stale, because addresses are never reused.
   */
  readonly #targetCache = new Map<string, Target>()
  /**
   * One timeout queue for each timeout value that this process's calls have used. A process uses
   * only a few.
   */
  #timeoutQueues: readonly TimeoutQueue[] = noTimeoutQueues

  constructor(card: NetworkCard, owner: Owner) {
    this.card = card
    this.owner = owner
    this.peer = { machine: owner.machine, process: owner.process, ip: card.machine.ip }
  }

  listen(port: number, service: Service): void {
    this.card.bind(port, { ports: this, service })
    this.#ports.add(port)
  }

  get listening(): NetworkCard['listening'] {
    return this.card.listening
  }

  unlisten(port: number): void {
    if (this.#ports.delete(port)) this.card.unbind(port)
  }

  send(to: string, message: unknown, kind = 'net.datagram'): void {
    const target = this.#resolve(to)
    if (!target) return
    this.card.sim.markImmutable(message)
    this.card.sim.links.send(new Packet(this, target, message, kind))
  }

  quiesce(
    to: string,
    exchange: HeartbeatExchange,
    onUnquiesce: () => void,
  ): QuiescedHeartbeat | undefined {
    const { machine, sim } = this.card
    const target = this.#resolve(to)
    if (!target || !sim.links.isHealthy(machine, target.machine)) return undefined
    const listener = target.machine.card.listener(target.port)
    const heartbeat = new QuiescedHeartbeat(machine, target.machine, exchange, sim.now)
    const onPeerUnquiesce = listener?.service.onQuiesce?.(exchange.message, heartbeat)
    if (!listener || !onPeerUnquiesce) return undefined
    heartbeat.addParticipant(this.owner, onUnquiesce)
    heartbeat.addParticipant(listener.ports.owner, onPeerUnquiesce)
    sim.links.quiesced.add(heartbeat)
    return heartbeat
  }

  call(to: string, request: unknown, timeout: Micros, kind = 'net.call'): Future<CallResult> {
    const { sim, machine } = this.card
    sim.markImmutable(request)
    const target = this.#resolve(to)
    const call = new PendingCall(this, addDelay(sim.kernelTime, timeout))
    if (target && this.filter?.(target.machine.ip, target.port) === false) {
      const fail = new Callback(() => call.resolve({ ok: false, error: 'dropped' }))
      sim.schedule(machine, this.owner, Math.min(timeout, droppedDelay), 'net.timeout', fail)
    } else if (target) {
      this.#timeoutQueueFor(timeout).add(call)
      sim.links.send(new CallRequest(call, target, request, kind))
    } else {
      const fail = new Callback(() => call.resolve({ ok: false, error: 'no route' }))
      sim.schedule(machine, this.owner, noRouteDelay, 'net.timeout', fail)
    }
    return call
  }

  #timeoutQueueFor(timeout: Micros): TimeoutQueue {
    for (const existing of this.#timeoutQueues) if (existing.timeout === timeout) return existing
    const { sim, machine } = this.card
    const queue = new TimeoutQueue(sim, machine, this.owner, timeout)
    if (this.#timeoutQueues.length < timeoutQueuesMax)
      this.#timeoutQueues = this.#timeoutQueues.concat(queue)
    return queue
  }

  stream(to: string, request: unknown, kind = 'net.stream'): StreamEnd {
    const { sim, machine } = this.card
    sim.markImmutable(request)
    const target = this.#resolve(to)
    const side = new StreamSide(this, kind)
    if (!target || this.filter?.(target.machine.ip, target.port) === false) {
      const fail = new Callback(() => side.fail(target ? 'dropped' : 'no route'))
      sim.schedule(machine, this.owner, target ? droppedDelay : noRouteDelay, 'net.timeout', fail)
      return side
    }
    side.dial(target.machine, target.port, request)
    return side
  }

  findReachable(to: string): Service | undefined {
    const target = this.#resolve(to)
    if (!target) return undefined
    const { sim, machine } = this.card
    const isReachable =
      sim.links.canDeliver(machine, target.machine) && sim.links.canDeliver(target.machine, machine)
    return isReachable ? target.machine.card.listener(target.port)?.service : undefined
  }

  /**
   * Closes the sockets of a process that has exited, and resets its streams and the calls it was
   * serving, as Linux does.
   */
  closeAll(): void {
    for (const heartbeat of this.card.sim.links.quiesced)
      if (heartbeat.hasParticipant(this.owner)) heartbeat.unquiesce()
    for (const port of this.#ports) this.card.unbind(port)
    this.#ports.clear()
    for (const stream of [...this.streams]) stream.resetByKernel()
    for (const pending of this.#serving) {
      pending.servingIndex = -1
      this.card.respond(pending, { ok: false, error: 'reset' }, 'net.reset')
    }
    this.#serving.length = 0
  }

  /** Serves a call that arrived on one of this process's ports. */
  serve(service: Service, request: unknown, call: PendingCall): void {
    call.servingIndex = this.#serving.push(call) - 1
    const reply = (response: unknown) => {
      if (call.servingIndex < 0) return
      this.#removeServing(call)
      this.card.respond(call, { ok: true, value: response }, 'net.reply')
    }
    service.onCall?.(request, reply, call.caller.peer)
  }

  /** Removes a finished call from `#serving` by moving the last call into its slot. */
  #removeServing(call: PendingCall): void {
    const last = this.#serving.pop()
    if (last && last !== call) {
      this.#serving[call.servingIndex] = last
      last.servingIndex = call.servingIndex
    }
    call.servingIndex = -1
  }

  /** Resolves `host:port` to a machine and a port. Undefined if no machine has that name or IP. */
  #resolve(to: string): Target | undefined {
    let target = this.#targetCache.get(to)
    if (target) return target
    const colon = to.lastIndexOf(':')
    const host = to.slice(0, colon)
    const local = host === 'localhost' || host === '127.0.0.1'
    const machine = local ? this.card.machine : this.card.sim.linkEndpoint(host)
    if (!machine) {
      const ip = this.card.machine.lookUpHost?.(host)
      return ip && this.card.sim.linkEndpoint(ip) ? this.#resolve(ip + to.slice(colon)) : undefined
    }
    target = { machine, port: Number(to.slice(colon + 1)) }
    this.#targetCache.set(to, target)
    return target
  }
}

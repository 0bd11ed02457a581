import {
  type BalancerHop,
  type Hop,
  type HopSink,
  isFatal,
  type PolicyHop,
  type RouteHop,
  type ServerHop,
} from '../../lab/traffic/hops'
import type { Micros } from '../../sim/time'
import { jsonEqual } from '../../std/json-equal'
import type { RequestTarget } from './target'

/** One request from a client to a server, without the requests that the server sent for it. */
export interface Leg {
  /** The sender, in the lab's syntax. */
  readonly caller: string
  /** The leg that the caller was serving. Undefined for a first leg. */
  readonly parent: Leg | undefined
  readonly hops: readonly Hop[]
  /** The requested name or address. Undefined if a proxy had no endpoint to request. */
  readonly host: string | undefined
  /** The address on the packet when it was last routed. Undefined if none was sent. */
  readonly destination: RequestTarget | undefined
  /** The pod that received the request, as `namespace/name`. Undefined if none did. */
  readonly server: string | undefined
  /** The response's status, which is 200 in protocols other than HTTP. 0 if there was none. */
  readonly status: number
  /** Whether a request that the server sent for this one has failed. */
  readonly hasFailedCall: boolean
}

export interface LegObserver {
  now(): Micros
  /** Called once for each leg that leaves its pod, as soon as its outcome is certain. */
  onEnd(leg: Leg): void
  onDiscard(leg: Leg): void
}

const noObserver: LegObserver = { now: () => 0, onEnd: () => {}, onDiscard: () => {} }

export const isLoopbackHost = (host: string): boolean =>
  host === 'localhost' || host.startsWith('127.') || host === '::1'

/**
 * Records the hops of one leg, like a span in distributed tracing. The trace travels with the
 * packet, but never affects how machines handle it. Probes and the control plane's requests have
 * none.
 */
export class HopTrace implements HopSink {
  readonly #observer: LegObserver
  readonly #parent: HopTrace | undefined
  readonly #startedAt: Micros
  readonly #leg: { -readonly [field in keyof Leg]: Leg[field] } & { hops: Hop[] }
  /** The server's own requests, each with the number of this leg's hops that precede it. */
  readonly #calls: { readonly position: number; readonly trace: HopTrace }[] = []
  /** The hop to record if the request times out before any other hop is recorded. */
  #timeoutHop: Hop | undefined
  /** The server that has received the request. */
  #server: ServerHop | undefined
  /** The requested port. Undefined until a packet is sent. */
  #port: number | undefined
  #isDependency = false
  #isOptional = false
  #hasResponded = false
  #hasEnded = false

  constructor(caller = '', observer = noObserver, parent?: HopTrace) {
    this.#observer = observer
    this.#parent = parent
    this.#startedAt = observer.now()
    this.#isDependency = parent ? parent.#isDependency : false
    this.#leg = {
      caller,
      parent: parent ? parent.#leg : undefined,
      hops: [],
      host: undefined,
      destination: undefined,
      server: undefined,
      status: 0,
      hasFailedCall: false,
    }
  }

  /** All hops in order, with those of the server's calls. A repeated call is reported only once. */
  get hops(): readonly Hop[] {
    const all = [...this.#leg.hops]
    let later: readonly Hop[] | undefined
    for (const { position, trace } of this.#calls.toReversed()) {
      const inner = trace.#isOptional ? [] : trace.hops
      const hops = [...this.#callHopOf(trace, inner.length), ...inner]
      if (!jsonEqual(hops, later)) all.splice(position, 0, ...hops)
      later = hops
    }
    return all
  }

  /** Empty for an ingress controller or a Gateway, which records its own hops. */
  #callHopOf(call: HopTrace, length: number): readonly Hop[] {
    const { host } = call.#leg
    const { machine = '', pod } = this.#server ?? {}
    if (!host || !pod || this.#leg.hops.some(({ type }) => type === 'rule')) return []
    const port = call.#port ? { port: call.#port } : {}
    const optional = call.#isOptional && ({ isOptional: true } as const)
    return [{ type: 'call', machine, pod, host, length, ...port, ...optional }]
  }

  add(hop: Hop): void {
    this.#leg.hops.push(hop)
    this.#timeoutHop = undefined
    if (isFatal(hop)) this.end(0)
  }

  next(): HopTrace {
    const trace = new HopTrace(`pod/${this.#leg.server}`, this.#observer, this)
    this.#calls.push({ position: this.#leg.hops.length, trace })
    return trace
  }

  open(host: string, purpose: 'forward' | 'dependency' | 'optional'): HopTrace | undefined {
    if (this.#hasResponded) return undefined
    const trace = this.#server ? this.next() : this
    trace.#leg.host ??= host
    trace.#isDependency ||= purpose !== 'forward'
    trace.#isOptional ||= purpose === 'optional'
    return trace
  }

  openLookup(): HopTrace {
    this.#timeoutHop ??= this.#lookupFailure('silent')
    const onEnd = ({ hops }: Leg) => {
      const failed = hops.find(isFatal)
      if (failed?.type === 'policy' && !this.#hasEnded) this.add(failed)
    }
    return new HopTrace('', { ...noObserver, onEnd })
  }

  recordLookupFailure(fault: 'unknown' | 'silent'): void {
    if (this.#leg.hops.at(-1)?.type !== 'name') this.add(this.#lookupFailure(fault))
  }

  #lookupFailure(fault: 'unknown' | 'silent'): Hop {
    const sender = this.#parent ? this.#parent.#server : undefined
    const machine = sender?.machine ?? ''
    return { type: 'name', machine, name: this.#leg.host ?? '', addresses: [], fault }
  }

  recordDestination(host: string, port: number): void {
    this.#port ??= port
    this.#timeoutHop = undefined
    this.#leg.destination = { host, port }
  }

  /** Ends the leg with the status that its sender received, or 0. Only the first call counts. */
  end(status: number): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    const leg = this.#leg
    leg.status = status
    // A pod's containers count as one server, so a failure between them is the pod's own.
    const isLocal = isLoopbackHost(leg.host ?? '')
    const hasFailed = (status === 0 || status >= 500) && (!isLocal || leg.hasFailedCall)
    if (hasFailed && !this.#isOptional) this.#parent?.recordFailedCall()
    if (!isLocal) this.#observer.onEnd(leg)
  }

  recordFailedCall(): void {
    this.#leg.hasFailedCall = true
  }

  discard(): void {
    this.#observer.onDiscard(this.#leg)
  }

  /** Sets the hop to record if the request times out before the next hop. */
  setTimeoutHop(hop: Hop): void {
    this.#timeoutHop = hop
  }

  /** Records that a server has received the request. */
  recordReceived(server: ServerHop): void {
    this.#server = this.#isDependency ? { ...server, isDependency: true } : server
    this.#leg.server = server.pod
  }

  get isAwaitingResponse(): boolean {
    return this.#server !== undefined && !this.#hasResponded
  }

  /**
   * Records the server's response, unless the sender has already timed out. `status` is undefined
   * in protocols other than HTTP.
   */
  recordResponse(status: number | undefined): void {
    const server = this.#server
    if (server && !this.#hasEnded) this.add(status === undefined ? server : { ...server, status })
    this.#hasResponded = true
  }

  /**
   * Records that the sender has timed out, and attributes it to the link or the server that had the
   * request. If the server spent most of the time waiting for a call, that call times out instead.
   */
  recordTimeout(): void {
    if (this.#hasEnded) return
    const halfway = (this.#startedAt + this.#observer.now()) / 2
    for (const { trace } of this.#calls) {
      const isAwaited = !trace.#isOptional && !trace.#hasResponded
      if (isAwaited && trace.#startedAt <= halfway) trace.recordTimeout()
    }
    const server = this.#hasResponded ? undefined : this.#server
    const hop: Hop | undefined = server ? { ...server, fault: 'silent' } : this.#timeoutHop
    if (hop && !this.#leg.hasFailedCall) this.add(hop)
    this.end(0)
  }

  /**
   * Records an egress policy hop on the sender's machine, although the destination's machine
   * evaluated it. If the policy dropped the packet, the later hops are removed, because it would
   * never have left the sender.
   */
  addAtSender(hop: PolicyHop): void {
    const { hops } = this.#leg
    const index = hops.findLastIndex(({ type }) => type === 'wire')
    const link = hops[index]
    if (!link) this.add(hop)
    else {
      const senderHop = { ...hop, machine: link.machine }
      hops.splice(index, hop.fault ? hops.length : 0, senderHop)
      this.#timeoutHop = undefined
      if (hop.fault) this.end(0)
    }
  }

  /**
   * Records a route or load balancer hop in place of the preceding link hop, which showed only that
   * the packet reached a machine.
   */
  replaceLastLink(hop: RouteHop | BalancerHop): void {
    const { hops } = this.#leg
    if (hops.at(-1)?.type === 'wire') hops.pop()
    this.add(hop)
  }

  /**
   * Whether a hop with a fault has been recorded, which already explains why there is no response.
   */
  get hasFault(): boolean {
    return this.#leg.hops.some(isFatal)
  }
}

import type { BalancerHop, Hop, HopSink, PolicyHop, RouteHop, ServerHop } from '../../lab/hops'

/**
 * Records the hops of one request for the lab. The trace travels with the packet, but never affects
 * how machines handle it. Untraced packets have none.
 */
export class RequestTrace implements HopSink {
  /** The hops recorded so far. A nested trace holds the hops of one attempt by a proxy. */
  readonly #parts: (Hop | RequestTrace)[] = []
  /** The hop to record if the request times out before any other hop is recorded. */
  #timeoutHop: Hop | undefined
  /** The server that has received the request and has not responded yet. */
  #server: ServerHop | undefined

  /** All hops in order. Consecutive proxy attempts with identical hops are reported only once. */
  get hops(): readonly Hop[] {
    let before = ''
    return this.#parts.flatMap((part) => {
      if (!(part instanceof RequestTrace)) return [part]
      const { hops } = part
      const text = JSON.stringify(hops)
      const isDifferent = text !== before
      before = text
      return isDifferent ? hops : []
    })
  }

  add(hop: Hop): void {
    this.#parts.push(hop)
    this.#timeoutHop = undefined
  }

  next(): RequestTrace {
    const trace = new RequestTrace()
    this.#parts.push(trace)
    return trace
  }

  /** Sets the hop to record if the request times out before the next hop. */
  setTimeoutHop(hop: Hop): void {
    this.#timeoutHop = hop
  }

  /** Records that a server has received the request. */
  recordReceived(server: ServerHop): void {
    this.#server = server
  }

  get isAwaitingResponse(): boolean {
    return this.#server !== undefined
  }

  /** Records the server's response, unless the sender has already timed out. */
  recordResponse(status: number): void {
    if (this.#server) this.add({ ...this.#server, status })
    this.#server = undefined
  }

  /**
   * Records that the sender has timed out, and attributes it to the server or the link that had the
   * request.
   */
  recordTimeout(): void {
    const end: Hop | undefined = this.#server
      ? { ...this.#server, fault: 'silent' }
      : this.#timeoutHop
    if (end && !this.hasFault) this.add(end)
    this.#server = undefined
  }

  /**
   * Records an egress policy hop on the sender's machine, although the destination's machine
   * evaluated it. If the policy dropped the packet, the later hops are removed, because it would
   * never have left the sender.
   */
  addAtSender(hop: PolicyHop): void {
    const index = this.#parts.findLastIndex(
      (part) => !(part instanceof RequestTrace) && part.type === 'wire',
    )
    const link = this.#parts[index] as Hop | undefined
    if (!link) this.add(hop)
    else {
      const senderHop = { ...hop, machine: link.machine }
      this.#parts.splice(index, hop.fault ? this.#parts.length : 0, senderHop)
      this.#timeoutHop = undefined
    }
  }

  /**
   * Records a route or load balancer hop in place of the preceding link hop, which showed only that
   * the packet reached a machine.
   */
  replaceLastLink(hop: RouteHop | BalancerHop): void {
    const last = this.#parts.at(-1)
    if (last && !(last instanceof RequestTrace) && last.type === 'wire') this.#parts.pop()
    this.add(hop)
  }

  /**
   * Whether a hop with a fault has been recorded, which already explains why there is no response.
   */
  get hasFault(): boolean {
    return this.#parts.some((part) => !(part instanceof RequestTrace) && 'fault' in part)
  }
}

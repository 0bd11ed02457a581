import type { BalancerHop, Hop, PolicyHop, RouteHop, ServerHop, Witness } from '../../lab/hops'

/**
 * Records the hops of one request for the lab. The trace travels with the packet, but never affects
 * how machines handle it. Untraced packets have none.
 */
export class Way implements Witness {
  /** The hops recorded so far. A nested trace holds the hops of one attempt by a proxy. */
  readonly #parts: (Hop | Way)[] = []
  /** The hop to record if the request times out before any other hop is recorded. */
  #pending: Hop | undefined
  /** The server that has received the request and has not responded yet. */
  #server: ServerHop | undefined

  /** All hops in order. Consecutive proxy attempts with identical hops are reported only once. */
  get hops(): readonly Hop[] {
    let before = ''
    return this.#parts.flatMap((part) => {
      if (!(part instanceof Way)) return [part]
      const { hops } = part
      const text = JSON.stringify(hops)
      const isNews = text !== before
      before = text
      return isNews ? hops : []
    })
  }

  add(hop: Hop): void {
    this.#parts.push(hop)
    this.#pending = undefined
  }

  next(): Way {
    const way = new Way()
    this.#parts.push(way)
    return way
  }

  /** Sets the hop to record if the request times out before the next hop. */
  expect(hop: Hop): void {
    this.#pending = hop
  }

  /** Records that a server has received the request. */
  take(server: ServerHop): void {
    this.#server = server
  }

  get isTaken(): boolean {
    return this.#server !== undefined
  }

  /** Records the server's response, unless the sender has already timed out. */
  answer(status: number): void {
    if (this.#server) this.add({ ...this.#server, status })
    this.#server = undefined
  }

  /**
   * Records that the sender has timed out, and attributes it to the server or the link that had the
   * request.
   */
  giveUp(): void {
    const end: Hop | undefined = this.#server ? { ...this.#server, fault: 'silent' } : this.#pending
    if (end && !this.isBroken) this.add(end)
    this.#server = undefined
  }

  /**
   * Records an egress policy hop on the sender's machine, although the destination's machine
   * evaluated it. If the policy dropped the packet, the later hops are removed, because it would
   * never have left the sender.
   */
  addAtSender(hop: PolicyHop): void {
    const at = this.#parts.findLastIndex((part) => !(part instanceof Way) && part.type === 'wire')
    const wire = this.#parts[at] as Hop | undefined
    if (!wire) this.add(hop)
    else {
      const own = { ...hop, machine: wire.machine }
      this.#parts.splice(at, hop.fault ? this.#parts.length : 0, own)
      this.#pending = undefined
    }
  }

  /**
   * Records a route or load balancer hop in place of the preceding link hop, which showed only that
   * the packet reached a machine.
   */
  addInstead(hop: RouteHop | BalancerHop): void {
    const last = this.#parts.at(-1)
    if (last && !(last instanceof Way) && last.type === 'wire') this.#parts.pop()
    this.add(hop)
  }

  /**
   * Whether a hop with a fault has been recorded, which already explains why there is no response.
   */
  get isBroken(): boolean {
    return this.#parts.some((part) => !(part instanceof Way) && 'fault' in part)
  }
}

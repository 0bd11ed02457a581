import type { BalancerHop, Hop, PolicyHop, RouteHop, ServerHop, Witness } from '../../lab/hops'

/**
 * Writes down the way of one request. It travels with the packet, as the eyes of the lab: no machine
 * reads it. Ordinary packets have none.
 */
export class Way implements Witness {
  /** A way in it is that of a try by a proxy. */
  readonly #parts: (Hop | Way)[] = []
  /** What is told when nothing more is heard. */
  #pending: Hop | undefined
  /** Who has the request, and has not answered yet. */
  #server: ServerHop | undefined

  /** In order. Of tries that went alike, one is told. */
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

  /** From now on silence means this. */
  expect(hop: Hop): void {
    this.#pending = hop
  }

  /** A program has the request. */
  take(server: ServerHop): void {
    this.#server = server
  }

  get isTaken(): boolean {
    return this.#server !== undefined
  }

  /** It has answered, if anybody still waits for that. */
  answer(status: number): void {
    if (this.#server) this.add({ ...this.#server, status })
    this.#server = undefined
  }

  /** The sender waits no longer. */
  giveUp(): void {
    const end: Hop | undefined = this.#server ? { ...this.#server, fault: 'silent' } : this.#pending
    if (end && !this.isBroken) this.add(end)
    this.#server = undefined
  }

  /**
   * The sender's own policies are judged at the other end and belong to its machine: what they drop
   * never leaves it.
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

  /** Says more than that it came to a machine: nobody took it there, or a balancer did. */
  addInstead(hop: RouteHop | BalancerHop): void {
    const last = this.#parts.at(-1)
    if (last && !(last instanceof Way) && last.type === 'wire') this.#parts.pop()
    this.add(hop)
  }

  /** Nothing more is heard of a request that was dropped somewhere. */
  get isBroken(): boolean {
    return this.#parts.some((part) => !(part instanceof Way) && 'fault' in part)
  }
}

import type { LinkEndpoint } from './link-endpoint'
import type { Machine } from './machine'
import type { LinkFault } from './network'
import type { QuiescedHeartbeat } from './quiescence'
import type { Runnable } from './runnable'
import type { Owner, Simulation } from './simulation'
import { type Micros, micros, millis } from './time'

export const loopbackLatencyMicros: Micros = micros(30)
const retransmitDelayInitial: Micros = millis(200)
const retransmitDelayMax: Micros = millis(6_400)

/**
 * A message in flight on a link. It is also the action of its delivery event, which saves an
 * allocation per send. Subclasses assign the fields, because a constructor that sees more than four
 * hidden classes becomes megamorphic in V8.
 */
export abstract class Transmission implements Runnable {
  abstract readonly from: LinkEndpoint
  abstract readonly to: LinkEndpoint
  abstract readonly kind: string
  /** Whether random packet loss drops this attempt to send the message. */
  abstract isDropped: boolean

  /** The data that the message carries, for the link tap. */
  get payload(): unknown {
    return undefined
  }

  /**
   * Identifies the call or stream that the message belongs to. A response has the same value as its
   * request.
   */
  get connection(): object | undefined {
    return undefined
  }

  /** Called when the message reaches the destination machine. */
  abstract arrive(): void
  /**
   * Called when the message is lost, because the link dropped it or the destination machine is
   * down.
   */
  abstract onLost(): void

  run(): void {
    const { to, from } = this
    const { links } = to.sim
    if (!this.isDropped && to.canReceive && !links.isCut(from, to)) {
      links.delivered++
      this.arrive()
      return
    }
    links.lost++
    this.onLost()
  }
}

/** A message that is sent once and never retransmitted, like a UDP datagram. */
export abstract class Datagram extends Transmission {
  readonly from: LinkEndpoint
  readonly to: LinkEndpoint
  readonly kind: string
  isDropped = false

  constructor(from: LinkEndpoint, to: LinkEndpoint, kind: string) {
    super()
    this.from = from
    this.to = to
    this.kind = kind
  }

  onLost(): void {}
}

/**
 * A reliable message, like a TCP segment. It is retransmitted while `isNeeded()` returns true, and
 * `arrive` is called once, at the destination.
 */
export abstract class Segment extends Transmission {
  readonly from: LinkEndpoint
  readonly to: LinkEndpoint
  readonly kind: string
  isDropped = false
  /** The process or machine that sent the segment. Retransmission stops when it dies. */
  readonly sender: Owner
  #attempt = 0
  #isBackingOff = false

  constructor(from: LinkEndpoint, to: LinkEndpoint, kind: string, sender: Owner) {
    super()
    this.from = from
    this.to = to
    this.kind = kind
    this.sender = sender
  }

  abstract isNeeded(): boolean

  override run(): void {
    if (!this.#isBackingOff) {
      super.run()
      return
    }
    this.#isBackingOff = false
    if (this.isNeeded()) this.from.sim.links.send(this)
  }

  onLost(): void {
    if (!this.sender.alive || !this.isNeeded()) return
    const backoff = Math.min(retransmitDelayInitial * 2 ** this.#attempt++, retransmitDelayMax)
    this.#isBackingOff = true
    this.from.sim.schedule(this.from, this.sender, backoff, 'net.retransmit', this)
  }
}

/**
 * Observes every attempt to send a message to another machine, along with the time at which it
 * would arrive.
 */
export type LinkTap = (transmission: Transmission, arrivesAt: Micros) => void

/** The network links between all machines, with their latency, ordering, packet loss and cuts. */
export class LinkLayer {
  readonly #sim: Simulation
  /** The one-way latency between two machines, without jitter. */
  readonly latency: Micros
  readonly #jitter: Micros
  readonly #faults = new Map<number, LinkFault>()
  /** Incremented whenever a link fault is set or cleared. */
  faultsVersion = 0
  readonly quiesced = new Set<QuiescedHeartbeat>()
  delivered = 0
  lost = 0
  /** The observer of all network traffic, if any. It must not affect the run (K18). */
  tap: LinkTap | undefined

  constructor(sim: Simulation, latency: Micros) {
    this.#sim = sim
    this.latency = latency
    this.#jitter = Math.max(1, Math.floor(latency / 5))
  }

  setFault(from: Machine, to: Machine, fault: LinkFault | undefined): void {
    const key = linkKey(from, to)
    if (fault) this.#faults.set(key, fault)
    else if (!this.#faults.delete(key)) return
    if (!fault || !from.linkTo(to).fault?.cut) {
      const { faults, current } = this.#sim.causes
      for (const { id } of [from, to]) faults.setLink(id, key, fault !== undefined, current)
    }
    from.linkTo(to).fault = fault
    this.faultsVersion++
    for (const heartbeat of this.quiesced)
      if (heartbeat.hasEndpoint(from) && heartbeat.hasEndpoint(to)) heartbeat.unquiesce()
    if (!fault?.cut) return
    from.probeStreamsTo(to)
    to.probeStreamsTo(from)
  }

  fault(from: Machine, to: Machine): LinkFault | undefined {
    return from.linkTo(to).fault
  }

  /** Returns every faulty link as the indexes of its two machines, sorted by those indexes. */
  faults(): { readonly from: number; readonly to: number; readonly fault: LinkFault }[] {
    return [...this.#faults]
      .sort(([a], [b]) => a - b)
      .map(([key, fault]) => ({ from: Math.floor(key / keyBase), to: key % keyBase, fault }))
  }

  isCut(from: Machine, to: Machine): boolean {
    return from.linkTo(to).cut
  }

  /**
   * Whether messages in both directions arrive with normal latency, and will until a fault or a
   * power change.
   */
  isHealthy(from: Machine, to: Machine): boolean {
    if (from.power !== 'on' || to.power !== 'on') return false
    return !this.fault(from, to) && !this.fault(to, from)
  }

  /** Whether a message sent now could arrive: both machines are running and the link is not cut. */
  canDeliver(from: Machine, to: Machine): boolean {
    return to.canReceive && from.canReceive && !this.isCut(from, to)
  }

  /** Makes one attempt to transmit a message. */
  send(transmission: Transmission): void {
    const { kind } = transmission
    const from = transmission.from as Machine
    const to = transmission.to as Machine
    const { lossPermille } = from.linkTo(to)
    transmission.isDropped = lossPermille > 0 && from.linkRandom.chance(lossPermille)
    const delay = this.#delay(from, to)
    this.#sim.schedule(from, to.linkOwner, delay, kind, transmission)
    if (this.tap && from !== to) this.tap(transmission, this.#sim.now + delay)
  }

  /**
   * Returns the latency of a message sent now, extended if necessary so that it doesn't overtake
   * earlier messages on the same link.
   */
  #delay(from: Machine, to: Machine): Micros {
    if (from === to) return loopbackLatencyMicros
    const jitter = from.linkRandom.below(this.#jitter)
    const link = from.linkTo(to)
    const now = this.#sim.kernelTime
    const baseLatency = this.latency + from.remoteMicros + to.remoteMicros
    const earliest = now + baseLatency + jitter + link.extraLatencyMicros
    link.lastArrival = Math.max(earliest, link.lastArrival)
    return link.lastArrival - now
  }
}

const keyBase = 65_536

function linkKey(from: Machine, to: Machine): number {
  return from.index * keyBase + to.index
}

import type { Action } from './action'
import type { Beat } from './beat'
import type { Machine } from './machine'
import type { LinkFault } from './network'
import type { Owner, Simulation } from './simulation'
import type { Station } from './station'
import { type Micros, micros, millis } from './time'

export const loopbackLatencyMicros: Micros = micros(30)
const retransmitFirst: Micros = millis(200)
const retransmitMax: Micros = millis(6_400)

/**
 * A message in flight on a link. It is also the action of its delivery event, which saves an
 * allocation per send. Subclasses assign the fields, because a constructor that sees more than four
 * hidden classes becomes megamorphic in V8.
 */
export abstract class Flight implements Action {
  abstract readonly from: Station
  abstract readonly to: Station
  abstract readonly kind: string
  /** Whether random packet loss drops this attempt. */
  abstract lossy: boolean

  /** The data that the message carries, for the link tap. */
  get content(): unknown {
    return undefined
  }

  /**
   * Identifies the call or stream that the message belongs to. A response has the same value as its
   * request.
   */
  get conversation(): object | undefined {
    return undefined
  }

  /** Called when the message reaches the destination machine. */
  abstract arrive(): void
  /**
   * Called when the message is lost, because the link dropped it or the destination machine is
   * down.
   */
  abstract fail(): void

  run(): void {
    const { to, from } = this
    const { wires } = to.sim
    if (!this.lossy && to.receives && !wires.isCut(from, to)) {
      wires.delivered++
      this.arrive()
      return
    }
    wires.lost++
    this.fail()
  }
}

/** A message that is sent once and never retransmitted, like a UDP datagram. */
export abstract class Datagram extends Flight {
  readonly from: Station
  readonly to: Station
  readonly kind: string
  lossy = false

  constructor(from: Station, to: Station, kind: string) {
    super()
    this.from = from
    this.to = to
    this.kind = kind
  }

  fail(): void {}
}

/**
 * A reliable message, like a TCP segment. It is retransmitted while `isNeeded()` returns true, and
 * `arrive` is called once, at the destination.
 */
export abstract class Segment extends Flight {
  readonly from: Station
  readonly to: Station
  readonly kind: string
  lossy = false
  /** The process or machine that sent the segment. Retransmission stops when it dies. */
  readonly sender: Owner
  #attempt = 0
  #waits = false

  constructor(from: Station, to: Station, kind: string, sender: Owner) {
    super()
    this.from = from
    this.to = to
    this.kind = kind
    this.sender = sender
  }

  abstract wanted(): boolean

  override run(): void {
    if (!this.#waits) {
      super.run()
      return
    }
    this.#waits = false
    if (this.wanted()) this.from.sim.wires.send(this)
  }

  fail(): void {
    if (!this.sender.alive || !this.wanted()) return
    const backoff = Math.min(retransmitFirst * 2 ** this.#attempt++, retransmitMax)
    this.#waits = true
    this.from.sim.schedule(this.from, this.sender, backoff, 'net.retransmit', this)
  }
}

/**
 * Observes every attempt to send a message to another machine, along with the time at which it
 * would arrive.
 */
export type WireTap = (flight: Flight, arrivesAt: Micros) => void

/** The network links between all machines, with their latency, ordering, packet loss and cuts. */
export class Wires {
  readonly #sim: Simulation
  /** The one-way latency between two machines, without jitter. */
  readonly latency: Micros
  readonly #jitter: Micros
  readonly #faults = new Map<number, LinkFault>()
  /** Incremented whenever a link fault is set or cleared. */
  faultsVersion = 0
  readonly beats = new Set<Beat>()
  delivered = 0
  lost = 0
  /** The observer of all network traffic, if any. It must not affect the run (K18). */
  tap: WireTap | undefined

  constructor(sim: Simulation, latency: Micros) {
    this.#sim = sim
    this.latency = latency
    this.#jitter = Math.max(1, Math.floor(latency / 5))
  }

  setFault(from: Machine, to: Machine, fault: LinkFault | undefined): void {
    const key = linkKey(from, to)
    if (fault) this.#faults.set(key, fault)
    else if (!this.#faults.delete(key)) return
    from.linkTo(to).fault = fault
    this.faultsVersion++
    for (const beat of this.beats) if (beat.touches(from) && beat.touches(to)) beat.break()
    if (!fault?.cut) return
    from.suspectStreamsTo(to)
    to.suspectStreamsTo(from)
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
  isSteady(from: Machine, to: Machine): boolean {
    if (from.power !== 'on' || to.power !== 'on') return false
    return !this.fault(from, to) && !this.fault(to, from)
  }

  /** Whether a message sent now could arrive: both machines are running and the link is not cut. */
  passes(from: Machine, to: Machine): boolean {
    return to.receives && from.receives && !this.isCut(from, to)
  }

  /** Makes one attempt to transmit a message. */
  send(flight: Flight): void {
    const { kind } = flight
    const from = flight.from as Machine
    const to = flight.to as Machine
    const { lossPermille } = from.linkTo(to)
    flight.lossy = lossPermille > 0 && from.wireRandom.chance(lossPermille)
    const delay = this.#delay(from, to)
    this.#sim.schedule(from, to.wire, delay, kind, flight)
    if (this.tap && from !== to) this.tap(flight, this.#sim.now + delay)
  }

  /**
   * Returns the latency of a message sent now, extended if necessary so that it doesn't overtake
   * earlier messages on the same link.
   */
  #delay(from: Machine, to: Machine): Micros {
    if (from === to) return loopbackLatencyMicros
    const jitter = from.wireRandom.below(this.#jitter)
    const link = from.linkTo(to)
    const now = this.#sim.kernelTime
    const usual = this.latency + from.remoteMicros + to.remoteMicros
    const earliest = now + usual + jitter + link.extraLatencyMicros
    link.lastArrival = Math.max(earliest, link.lastArrival)
    return link.lastArrival - now
  }
}

const keyBase = 65_536

function linkKey(from: Machine, to: Machine): number {
  return from.index * keyBase + to.index
}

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
 * A message on a wire: its own event, so that sending costs nothing but the message. The fields are
 * set further down: V8 looks each up by its name in a constructor that makes more than four shapes.
 */
export abstract class Flight implements Action {
  abstract readonly from: Station
  abstract readonly to: Station
  abstract readonly kind: string
  /** Chance has it that the wire loses this try. */
  abstract lossy: boolean

  /** What it carries, for who listens in. */
  get content(): unknown {
    return undefined
  }

  /** The call or stream it belongs to: an answer has that of its question. */
  get conversation(): object | undefined {
    return undefined
  }

  /** At the other end. */
  abstract arrive(): void
  /** The wire or the machine at its end says no. */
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

/** What is sent once. */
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

/** What is sent reliably: retransmitted while `wanted()`; `arrive` runs once, at the other end. */
export abstract class Segment extends Flight {
  readonly from: Station
  readonly to: Station
  readonly kind: string
  lossy = false
  /** The sender's side: when it is dead nothing is sent again. */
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

/** Hears of each try to send something to another machine, and when it would arrive. */
export type WireTap = (flight: Flight, arrivesAt: Micros) => void

/** The wires between all machines: latency, order, loss, cuts. */
export class Wires {
  readonly #sim: Simulation
  /** One way, between two machines; jitter comes on top. */
  readonly latency: Micros
  readonly #jitter: Micros
  readonly #faults = new Map<number, LinkFault>()
  /** Counts changes of faults. */
  faultsVersion = 0
  readonly beats = new Set<Beat>()
  delivered = 0
  lost = 0
  /** It may only look. */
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

  /** Every faulty wire, by the indexes of its machines, in order. */
  faults(): { readonly from: number; readonly to: number; readonly fault: LinkFault }[] {
    return [...this.#faults]
      .sort(([a], [b]) => a - b)
      .map(([key, fault]) => ({ from: Math.floor(key / keyBase), to: key % keyBase, fault }))
  }

  isCut(from: Machine, to: Machine): boolean {
    return from.linkTo(to).cut
  }

  /** True when messages both ways arrive, each after the usual time, for as long as nothing changes. */
  isSteady(from: Machine, to: Machine): boolean {
    if (from.power !== 'on' || to.power !== 'on') return false
    return !this.fault(from, to) && !this.fault(to, from)
  }

  /** True when a message sent now would arrive: both machines on, the wire whole. */
  passes(from: Machine, to: Machine): boolean {
    return to.receives && from.receives && !this.isCut(from, to)
  }

  /** One try. */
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

  /** Latency now, never overtaking what went before on the same wire. */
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

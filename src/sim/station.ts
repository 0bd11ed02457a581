import type { Action } from './action'
import type { Beat } from './beat'
import type { NetworkCard } from './network-card'
import type { Random } from './random'
import type { Owner, SimEvent } from './simulation'
import type { KernelTime, Micros } from './time'
import type { Flight } from './wires'

/** Where wires end: a machine, or its reflection. */
export interface Station {
  readonly id: string
  readonly ip: string
  readonly index: number
  /** What messages to and from it take longer, one way. */
  readonly remoteMicros: Micros
  nextSequence: number
  readonly sim: Ground
  readonly card: NetworkCard
  /** One per boot: events of an earlier life are dropped. */
  readonly life: Owner
  /** The wire's end at this machine: it exists without power too. */
  readonly wire: Owner
  readonly receives: boolean
  /** When this machine's pings fall. */
  readonly pingRandom: Random
}

/** What stations stand on: the run itself, or the mirror beside it. */
export interface Ground {
  readonly now: Micros
  readonly kernelTime: KernelTime
  readonly wires: {
    delivered: number
    lost: number
    /** One way, between two machines; jitter comes on top. */
    readonly latency: Micros
    /** Those that are whole. */
    readonly beats: Set<Beat>
    send(flight: Flight): void
    isCut(from: Station, to: Station): boolean
    /** True when messages both ways arrive, each after the usual time, for as long as nothing changes. */
    isSteady(from: Station, to: Station): boolean
    /** True when a message sent now would arrive: both machines on, the wire whole. */
    passes(from: Station, to: Station): boolean
  }
  schedule(source: Station, owner: Owner, delay: Micros, kind: string, action: Action): SimEvent
  cancel(event: SimEvent): void
  /** What leaves a process is read-only from then on. */
  release(data: unknown): void
  station(host: string): Station | undefined
}

import type { Action } from './action'
import type { Beat } from './beat'
import type { NetworkCard } from './network-card'
import type { Random } from './random'
import type { Owner, SimEvent } from './simulation'
import type { KernelTime, Micros } from './time'
import type { Flight } from './wires'

/** One end of a network link: a machine, or its counterpart in the mirror. */
export interface Station {
  readonly id: string
  readonly ip: string
  readonly index: number
  /** Extra one-way latency of every message to or from this machine. */
  readonly remoteMicros: Micros
  nextSequence: number
  readonly sim: Ground
  readonly card: NetworkCard
  /**
   * The owner of the machine's own events. Each boot has a new owner, so that events from an
   * earlier boot are dropped.
   */
  readonly life: Owner
  /**
   * The owner of the events that deliver messages to this machine. It stays alive while the machine
   * is off.
   */
  readonly wire: Owner
  readonly receives: boolean
  /** The random stream that times this machine's keepalive pings. */
  readonly pingRandom: Random
}

/**
 * The clock, event queue and links that the network code runs on: either the simulation itself or
 * its mirror.
 */
export interface Ground {
  readonly now: Micros
  readonly kernelTime: KernelTime
  readonly wires: {
    delivered: number
    lost: number
    /** The one-way latency between two machines, without jitter. */
    readonly latency: Micros
    /** The heartbeats that are currently quiesced. */
    readonly beats: Set<Beat>
    send(flight: Flight): void
    isCut(from: Station, to: Station): boolean
    /**
     * Whether messages in both directions arrive with normal latency, and will until a fault or a
     * power change.
     */
    isSteady(from: Station, to: Station): boolean
    /**
     * Whether a message sent now could arrive: both machines are running and the link is not cut.
     */
    passes(from: Station, to: Station): boolean
  }
  schedule(source: Station, owner: Owner, delay: Micros, kind: string, action: Action): SimEvent
  cancel(event: SimEvent): void
  /** Marks data that leaves a process as immutable. */
  release(data: unknown): void
  station(host: string): Station | undefined
}

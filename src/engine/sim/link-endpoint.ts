import type { Transmission } from './link-layer'
import type { NetworkCard } from './network-card'
import type { QuiescedHeartbeat } from './quiescence'
import type { Random } from './random'
import type { Runnable } from './runnable'
import type { Owner, SimEvent } from './simulation'
import type { KernelTime, Micros } from './time'

/** One end of a network link: a machine, or its counterpart in the read-only loop. */
export interface LinkEndpoint {
  readonly id: string
  readonly ip: string
  readonly index: number
  /** Extra one-way latency of every message to or from this machine. */
  readonly remoteMicros: Micros
  nextSequence: number
  readonly sim: EventLoop
  readonly card: NetworkCard
  /**
   * The owner of the machine's own events. Each boot has a new owner, so that events from an
   * earlier boot are dropped.
   */
  readonly bootOwner: Owner
  /**
   * The `Owner` of incoming message deliveries. Unlike `bootOwner`, it stays alive while the
   * machine is off, so those events still fire.
   */
  readonly linkOwner: Owner
  readonly canReceive: boolean
  /** The random stream that times this machine's keepalive pings. */
  readonly pingRandom: Random
  /** Returns the IP address that the machine's own settings give a name, or undefined. */
  lookUpHost?(name: string): string | undefined
}

/**
 * The clock, event queue and links that the network code runs on: either the simulation itself or
 * the read-only loop, its separate loop for read-only requests.
 */
export interface EventLoop {
  readonly now: Micros
  readonly kernelTime: KernelTime
  readonly links: {
    delivered: number
    lost: number
    /** The one-way latency between two machines, without jitter. */
    readonly latency: Micros
    /** The heartbeats that are currently quiesced. */
    readonly quiesced: Set<QuiescedHeartbeat>
    send(transmission: Transmission): void
    isCut(from: LinkEndpoint, to: LinkEndpoint): boolean
    /**
     * Whether messages in both directions arrive with normal latency, and will until a fault or a
     * power change.
     */
    isHealthy(from: LinkEndpoint, to: LinkEndpoint): boolean
    /**
     * Whether a message sent now could arrive: both machines are running and the link is not cut.
     */
    canDeliver(from: LinkEndpoint, to: LinkEndpoint): boolean
  }
  schedule(
    source: LinkEndpoint,
    owner: Owner,
    delay: Micros,
    kind: string,
    action: Runnable,
  ): SimEvent
  cancel(event: SimEvent): void
  /** Marks data that leaves a process as immutable. */
  markImmutable(data: unknown): void
  linkEndpoint(host: string): LinkEndpoint | undefined
}

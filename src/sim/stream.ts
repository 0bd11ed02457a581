import { Callback } from './action'
import type { CallFailure, Peer, StreamEnd } from './network'
import type { PortSet } from './network-card'
import type { SimEvent } from './simulation'
import type { Station } from './station'
import { type Micros, seconds } from './time'
import { Segment } from './wires'

/**
 * A stream pings an idle peer this often, and fails if `pingTimeout` passes without a response.
 * Both values are the defaults of client-go's HTTP/2 health check.
 */
export const pingInterval: Micros = seconds(30)
export const pingTimeout: Micros = seconds(15)

type FarewellReason = 'closed' | 'reset' | 'refused'

const farewellKinds = { closed: 'net.end', reset: 'net.end', refused: 'net.refuse' }

/** A message or a close notification in flight to one side of a stream. */
class Frame extends Segment {
  readonly receiver: StreamSide
  readonly position: number
  readonly message: unknown
  readonly farewell: FarewellReason | undefined

  constructor(from: Station, receiver: StreamSide, position: number, content: FrameContent) {
    const { message, farewell } = content
    const kind = farewell ? farewellKinds[farewell] : receiver.kind
    super(from, receiver.ports.card.machine, kind, from.life)
    this.receiver = receiver
    this.position = position
    this.message = message
    this.farewell = farewell
  }

  override get content(): unknown {
    return this.message
  }

  override get conversation(): object {
    return this.receiver.conversation
  }

  wanted(): boolean {
    return this.receiver.open
  }

  arrive(): void {
    this.receiver.receive(this)
  }
}

interface FrameContent {
  readonly message: unknown
  readonly farewell: FarewellReason | undefined
}

/** The segment that opens a stream, like a TCP SYN. */
class Dial extends Segment {
  readonly #side: StreamSide
  readonly #port: number
  readonly #request: unknown

  constructor(side: StreamSide, remote: Station, port: number, request: unknown) {
    super(side.ports.card.machine, remote, side.kind, side.ports.owner)
    this.#side = side
    this.#port = port
    this.#request = request
  }

  override get content(): unknown {
    return this.#request
  }

  override get conversation(): object {
    return this.#side.conversation
  }

  wanted(): boolean {
    return this.#side.open
  }

  arrive(): void {
    this.#side.accept(this.to, this.#port, this.#request)
  }
}

/**
 * One side of a stream. The two sides reference each other, but all frames between them travel over
 * the links.
 */
export class StreamSide implements StreamEnd {
  readonly ports: PortSet
  readonly kind: string
  #other: StreamSide | undefined
  /** The side that opened the stream. Undefined if this side opened it. */
  #dialler: StreamSide | undefined
  #remote: Station | undefined
  #peer: Peer = { machine: '', process: '', ip: '' }
  /** Whether this side of the stream can still send and receive. */
  open = true
  onMessage: StreamEnd['onMessage']
  onClose: StreamEnd['onClose']
  /** Frames that were sent before the other side accepted the stream. */
  #early: FrameContent[] = []
  #sent = 0
  #received = 0
  /** Frames that arrived ahead of a lost frame, by sequence number. */
  #held: Map<number, Frame> | undefined
  #probe: SimEvent | undefined

  constructor(ports: PortSet, kind: string) {
    this.ports = ports
    this.kind = kind
    ports.streams.add(this)
    ports.card.streams.add(this)
  }

  /** An object that identifies the stream from either side: the side that dialed. */
  get conversation(): object {
    return this.#dialler ?? this
  }

  get peer(): Peer {
    return this.#peer
  }

  dial(remote: Station, port: number, request: unknown): void {
    this.#remote = remote
    this.#peer = { machine: remote.id, process: '', ip: remote.ip }
    const { machine, sim } = this.ports.card
    sim.wires.send(new Dial(this, remote, port, request))
    if (!sim.wires.passes(machine, remote)) this.suspect()
  }

  send(message: unknown): void {
    if (!this.open) return
    this.ports.card.sim.release(message)
    this.#transmit({ message, farewell: undefined })
  }

  close(): void {
    this.#finish('closed')
  }

  /** Resets the stream because this side's process has died. The machine notifies the peer. */
  resetByKernel(): void {
    this.#finish('reset')
  }

  /** Closes this side because its machine lost power. The peer is not notified. */
  vanish(): void {
    this.open = false
  }

  fail(reason: CallFailure | 'closed'): void {
    if (!this.open) return
    this.#leave()
    if (this.ports.owner.alive) this.onClose?.(reason)
  }

  runsTo(machine: Station): boolean {
    return this.#remote === machine
  }

  /**
   * Schedules a keepalive ping, because the link or the peer may be down. Healthy streams send no
   * pings.
   */
  suspect(): void {
    if (!this.open || this.#probe) return
    const { machine, sim } = this.ports.card
    const delay = machine.pingRandom.below(pingInterval)
    const pongMissing = new Callback(() => {
      if (!this.#pingPasses()) this.fail('timeout')
    })
    const ping = new Callback(() => {
      if (this.#pingPasses()) return
      this.#probe = sim.schedule(machine, this.ports.owner, pingTimeout, 'net.ping', pongMissing)
    })
    this.#probe = sim.schedule(machine, this.ports.owner, delay, 'net.ping', ping)
  }

  #pingPasses(): boolean {
    const { machine, sim } = this.ports.card
    const remote = this.#remote as Station
    if (!sim.wires.passes(machine, remote) || !sim.wires.passes(remote, machine)) return false
    this.#probe = undefined
    if (this.#other && !this.#other.open) this.fail('reset')
    return true
  }

  /**
   * Runs when the dial reaches the remote machine. Passes the stream to the service that listens on
   * `port`, or refuses it if there is none.
   */
  accept(remote: Station, port: number, request: unknown): void {
    if (!this.open) return
    const { machine, sim } = this.ports.card
    const listener = remote.card.listener(port)
    if (!listener?.service.onStream) {
      sim.wires.send(new Frame(remote, this, 0, { message: undefined, farewell: 'refused' }))
      return
    }
    const side = new StreamSide(listener.ports, this.kind)
    side.#remote = machine
    side.#peer = this.ports.peer
    side.#other = this
    side.#dialler = this
    this.#other = side
    this.#peer = listener.ports.peer
    listener.service.onStream(request, side, this.ports.peer)
    const early = this.#early
    this.#early = []
    for (const content of early) this.#transmit(content)
  }

  #transmit(content: FrameContent): void {
    const { machine, sim } = this.ports.card
    const receiver = this.#other
    if (!receiver) this.#early.push(content)
    else sim.wires.send(new Frame(machine, receiver, this.#sent++, content))
  }

  /**
   * Delivers an incoming frame in sequence order, and buffers it if an earlier frame is still
   * missing.
   */
  receive(frame: Frame): void {
    if (frame.position !== this.#received) {
      this.#held?.set(frame.position, frame)
      this.#held ??= new Map([[frame.position, frame]])
      return
    }
    let next: Frame | undefined = frame
    while (next && this.open) {
      this.#received++
      if (next.farewell) this.fail(next.farewell)
      else if (this.ports.owner.alive) this.onMessage?.(next.message)
      if (!this.#held) return
      next = this.#held.get(this.#received)
      this.#held.delete(this.#received)
    }
  }

  #finish(farewell: FarewellReason): void {
    if (!this.open) return
    this.#transmit({ message: undefined, farewell })
    this.#leave()
  }

  #leave(): void {
    this.open = false
    if (this.#probe) this.ports.card.sim.cancel(this.#probe)
    this.#probe = undefined
    this.ports.streams.delete(this)
    this.ports.card.streams.delete(this)
  }
}

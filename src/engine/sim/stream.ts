import type { LinkEndpoint } from './link-endpoint'
import { Segment } from './link-layer'
import type { CallFailure, Peer, StreamEnd } from './network'
import type { PortSet } from './network-card'
import { Callback } from './runnable'
import type { SimEvent } from './simulation'
import { type Micros, seconds } from './time'

/**
 * A stream pings an idle peer this often, and fails if `pingTimeout` passes without a response.
 * Both values are the defaults of client-go's HTTP/2 health check.
 */
export const pingInterval: Micros = seconds(30)
export const pingTimeout: Micros = seconds(15)

type CloseReason = 'closed' | 'reset' | 'refused'

const closeEventKinds = { closed: 'net.end', reset: 'net.end', refused: 'net.refuse' }

/** A message or a close notification in flight to one side of a stream. */
class Frame extends Segment {
  readonly receiver: StreamSide
  readonly sequence: number
  readonly message: unknown
  readonly closeReason: CloseReason | undefined

  constructor(from: LinkEndpoint, receiver: StreamSide, sequence: number, content: FrameContent) {
    const { message, closeReason } = content
    const kind = closeReason ? closeEventKinds[closeReason] : receiver.kind
    super(from, receiver.ports.card.machine, kind, from.bootOwner)
    this.receiver = receiver
    this.sequence = sequence
    this.message = message
    this.closeReason = closeReason
  }

  override get payload(): unknown {
    return this.message
  }

  override get connection(): object {
    return this.receiver.conversation
  }

  isNeeded(): boolean {
    return this.receiver.open
  }

  arrive(): void {
    this.receiver.receive(this)
  }
}

interface FrameContent {
  readonly message: unknown
  readonly closeReason: CloseReason | undefined
}

/** The segment that opens a stream, like a TCP SYN. */
class Dial extends Segment {
  readonly #side: StreamSide
  readonly #port: number
  readonly #request: unknown

  constructor(side: StreamSide, remote: LinkEndpoint, port: number, request: unknown) {
    super(side.ports.card.machine, remote, side.kind, side.ports.owner)
    this.#side = side
    this.#port = port
    this.#request = request
  }

  override get payload(): unknown {
    return this.#request
  }

  override get connection(): object {
    return this.#side.conversation
  }

  isNeeded(): boolean {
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
  #dialer: StreamSide | undefined
  #remote: LinkEndpoint | undefined
  #peer: Peer = { machine: '', process: '', ip: '' }
  /** Whether this side of the stream can still send and receive. */
  open = true
  onMessage: StreamEnd['onMessage']
  onClose: StreamEnd['onClose']
  /** Frames that were sent before the other side accepted the stream. */
  #sendBuffer: FrameContent[] = []
  #sent = 0
  #received = 0
  /** Frames that arrived ahead of a lost frame, by sequence number. */
  #outOfOrder: Map<number, Frame> | undefined
  #probe: SimEvent | undefined

  constructor(ports: PortSet, kind: string) {
    this.ports = ports
    this.kind = kind
    ports.streams.add(this)
    ports.card.streams.add(this)
  }

  /** An identity that is the same for both sides of the stream: the `StreamSide` that opened it. */
  get conversation(): object {
    return this.#dialer ?? this
  }

  get peer(): Peer {
    return this.#peer
  }

  dial(remote: LinkEndpoint, port: number, request: unknown): void {
    this.#remote = remote
    this.#peer = { machine: remote.id, process: '', ip: remote.ip }
    const { machine, sim } = this.ports.card
    sim.links.send(new Dial(this, remote, port, request))
    if (!sim.links.canDeliver(machine, remote)) this.scheduleKeepalive()
  }

  send(message: unknown): void {
    if (!this.open) return
    this.ports.card.sim.markImmutable(message)
    this.#transmit({ message, closeReason: undefined })
  }

  close(): void {
    this.#sendClose('closed')
  }

  /** Resets the stream because this side's process has died. The machine notifies the peer. */
  resetByKernel(): void {
    this.#sendClose('reset')
  }

  /** Closes this side because its machine lost power. The peer is not notified. */
  losePower(): void {
    this.open = false
    // Dead processes would otherwise form a chain, which any one of them keeps in memory.
    this.#other = undefined
  }

  fail(reason: CallFailure | 'closed'): void {
    if (!this.open) return
    this.#unregister()
    if (this.ports.owner.alive) this.onClose?.(reason)
  }

  isConnectedTo(machine: LinkEndpoint): boolean {
    return this.#remote === machine
  }

  /**
   * Schedules a keepalive ping, because the link or the peer may be down. Healthy streams send no
   * pings.
   */
  scheduleKeepalive(): void {
    if (!this.open || this.#probe) return
    const { machine, sim } = this.ports.card
    const delay = machine.pingRandom.below(pingInterval)
    const pongMissing = new Callback(() => {
      if (!this.#tryPing()) this.fail('timeout')
    })
    const ping = new Callback(() => {
      if (this.#tryPing()) return
      this.#probe = sim.schedule(machine, this.ports.owner, pingTimeout, 'net.ping', pongMissing)
    })
    this.#probe = sim.schedule(machine, this.ports.owner, delay, 'net.ping', ping)
  }

  #tryPing(): boolean {
    const { machine, sim } = this.ports.card
    const remote = this.#remote as LinkEndpoint
    if (!sim.links.canDeliver(machine, remote) || !sim.links.canDeliver(remote, machine))
      return false
    this.#probe = undefined
    if (this.#other && !this.#other.open) this.fail('reset')
    return true
  }

  /**
   * Runs when the dial reaches the remote machine. Passes the stream to the service that listens on
   * `port`, or refuses it if there is none.
   */
  accept(remote: LinkEndpoint, port: number, request: unknown): void {
    if (!this.open) return
    const { machine, sim } = this.ports.card
    const listener = remote.card.listener(port)
    if (!listener?.service.onStream) {
      sim.links.send(new Frame(remote, this, 0, { message: undefined, closeReason: 'refused' }))
      return
    }
    const side = new StreamSide(listener.ports, this.kind)
    side.#remote = machine
    side.#peer = this.ports.peer
    side.#other = this
    side.#dialer = this
    this.#other = side
    this.#peer = listener.ports.peer
    listener.service.onStream(request, side, this.ports.peer)
    const buffered = this.#sendBuffer
    this.#sendBuffer = []
    for (const content of buffered) this.#transmit(content)
  }

  #transmit(content: FrameContent): void {
    const { machine, sim } = this.ports.card
    const receiver = this.#other
    if (!receiver) this.#sendBuffer.push(content)
    else sim.links.send(new Frame(machine, receiver, this.#sent++, content))
  }

  /**
   * Delivers an incoming frame in sequence order, and buffers it if an earlier frame is still
   * missing.
   */
  receive(frame: Frame): void {
    if (frame.sequence !== this.#received) {
      this.#outOfOrder?.set(frame.sequence, frame)
      this.#outOfOrder ??= new Map([[frame.sequence, frame]])
      return
    }
    let next: Frame | undefined = frame
    while (next && this.open) {
      this.#received++
      if (next.closeReason) this.fail(next.closeReason)
      else if (this.ports.owner.alive) this.onMessage?.(next.message)
      if (!this.#outOfOrder) return
      next = this.#outOfOrder.get(this.#received)
      this.#outOfOrder.delete(this.#received)
    }
  }

  #sendClose(closeReason: CloseReason): void {
    if (!this.open) return
    this.#transmit({ message: undefined, closeReason })
    this.#unregister()
  }

  #unregister(): void {
    this.open = false
    if (this.#probe) this.ports.card.sim.cancel(this.#probe)
    this.#probe = undefined
    this.ports.streams.delete(this)
    this.ports.card.streams.delete(this)
  }
}

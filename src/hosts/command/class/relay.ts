// Passes messages between a teacher and the students. `src/teaching/live-class/SPEC.md` has its guarantees. All its
// state is a cache of what pages have sent, and they send it again after a restart.
import {
  MESSAGES_BURST,
  MESSAGES_PER_SECOND,
  PARTS_MAX,
  STUDENTS_MAX,
} from '#teaching/live-class/limits'
import {
  asFromStudent,
  asFromTeacher,
  type ClassInfo,
  type ClassPolicy,
  type CloseReason,
  type FromStudent,
  type FromTeacher,
  type MessagePart,
  type ToStudent,
  type ToTeacher,
} from '#teaching/live-class/messages'
import type { Board, StudentState } from '#teaching/live-class/state'
import { RelayTokenBucket } from './token-bucket'

/** The teacher gets the students' changes in batches, so that a full room costs few renders. */
const BATCH_INTERVAL_MS = 200

/** A page's connection. */
export interface RelayPeer<Message> {
  /** Takes a message, or one that `encode` has prepared for many peers. */
  send(message: Message | Buffer): void
  /** Sends the reason, and closes the connection. No message of that page arrives afterwards. */
  refuse(reason: CloseReason): void
}

/** What the relay does with a connection's later events. */
export interface Handlers {
  onMessage(value: unknown): void
  onClose(): void
}

export const encode = (message: ToStudent | ToTeacher): Buffer =>
  Buffer.from(JSON.stringify(message))

/** A student. The seat outlasts its connection, so reconnecting resets no limit. */
interface Seat {
  readonly id: string
  readonly messages: RelayTokenBucket
  peer?: RelayPeer<ToStudent> | undefined
  state?: StudentState
  /** The file that the teacher has requested. */
  upload?: { readonly file: string; partsLeft: number } | undefined
  /** The destination that this connection has received. */
  fetched?: string | undefined
}

interface StoredFile {
  readonly file: string
  readonly parts: Buffer[]
}

export class Relay {
  readonly #seats = new Map<string, Seat>()
  readonly #changed = new Set<Seat>()
  #batchTimer: NodeJS.Timeout | undefined
  #teacher: RelayPeer<ToTeacher> | undefined
  #policy: ClassPolicy = { removed: [] }
  #board: Board = {}
  #destination: StoredFile | undefined

  /** Connects the teacher, in place of any earlier connection. */
  addTeacher(peer: RelayPeer<ToTeacher>, info: ClassInfo): Handlers {
    this.#teacher?.refuse('replaced')
    this.#teacher = peer
    peer.send({ type: 'welcome', ...info })
    for (const seat of this.#seats.values()) this.#changed.add(seat)
    this.#sendChanges()
    let incoming: StoredFile | undefined
    const onMessage = (value: unknown) => {
      const message = asFromTeacher(value)
      if (!message) peer.refuse('malformed')
      else if (message.type === 'policy') this.#setPolicy(message)
      else if (message.type === 'board') this.#setBoard(message.board)
      else if (message.type === 'note') {
        this.#seats.get(message.student)?.peer?.send({ type: 'note', note: message.note })
      } else if (message.type === 'request') this.#requestFile(message)
      else if (message.type === 'stored') {
        this.#seats.get(message.student)?.peer?.send({ type: 'stored', result: message.result })
      } else incoming = this.#storePart(message, incoming)
    }
    const onClose = () => {
      if (this.#teacher === peer) this.#teacher = undefined
    }
    return { onMessage, onClose }
  }

  /** Connects a student whose id is verified, or returns why not. */
  addStudent(
    peer: RelayPeer<ToStudent>,
    welcome: Extract<ToStudent, { type: 'welcome' }>,
  ): Handlers | CloseReason {
    const refusal = this.#refusalOf(welcome.id)
    if (refusal) return refusal
    const seat = this.#seats.get(welcome.id) ?? this.#addSeat(welcome.id)
    if (!seat) return 'full'
    if (!seat.messages.take()) return 'flood'
    seat.peer?.refuse('replaced')
    Object.assign(seat, { peer, upload: undefined, fetched: undefined })
    peer.send(welcome)
    peer.send({ type: 'board', board: this.#board })
    const onMessage = (value: unknown) => {
      const message = asFromStudent(value)
      if (!message) peer.refuse('malformed')
      else if (message.type === 'part' && this.#forwardPart(seat, message)) return
      else if (seat.messages.take()) this.#receive(seat, message)
      else peer.refuse('flood')
    }
    const onClose = () => {
      if (seat.peer !== peer) return
      seat.peer = undefined
      this.#markChanged(seat)
    }
    return { onMessage, onClose }
  }

  #refusalOf(id: string): CloseReason | undefined {
    const { removed, members } = this.#policy
    if (removed.includes(id)) return 'removed'
    return members && !members.includes(id) ? 'closed' : undefined
  }

  /** Makes room by dropping the oldest seat without a connection. Undefined if there is none. */
  #addSeat(id: string): Seat | undefined {
    if (this.#seats.size >= STUDENTS_MAX) {
      const empty = [...this.#seats.values()].find(({ peer }) => !peer)
      if (!empty) return undefined
      if (this.#changed.has(empty)) this.#sendChanges()
      this.#seats.delete(empty.id)
    }
    const messages = new RelayTokenBucket(MESSAGES_BURST, MESSAGES_PER_SECOND)
    const seat = { id, messages }
    this.#seats.set(id, seat)
    return seat
  }

  #receive(seat: Seat, message: FromStudent): void {
    if (message.type === 'state') {
      seat.state = message.state
      this.#markChanged(seat)
    } else if (message.type === 'fetch') {
      if (message.file !== this.#destination?.file || message.file === seat.fetched) return
      seat.fetched = message.file
      for (const part of this.#destination.parts) seat.peer?.send(part)
    }
  }

  #requestFile(request: Extract<FromTeacher, { type: 'request' }>): void {
    const { student, file, result } = request
    const seat = this.#seats.get(student)
    if (seat?.peer) {
      seat.upload = { file, partsLeft: PARTS_MAX }
      seat.peer.send({ type: 'request', file, result })
    } else this.#teacher?.send({ type: 'part', file, text: '', isLast: true })
  }

  /** False unless the teacher has requested the part's file from this student. */
  #forwardPart(seat: Seat, part: { readonly type: 'part' } & MessagePart): boolean {
    const { upload } = seat
    if (upload?.file !== part.file || upload.partsLeft === 0) return false
    upload.partsLeft = part.isLast ? 0 : upload.partsLeft - 1
    this.#teacher?.send(part)
    return true
  }

  /** Adds a part of a destination to those before it. Undefined once the file is complete. */
  #storePart(
    part: { readonly type: 'part' } & MessagePart,
    before?: StoredFile,
  ): StoredFile | undefined {
    const stored = before?.file === part.file ? before : { file: part.file, parts: [] }
    if (stored.parts.length < PARTS_MAX) stored.parts.push(encode(part))
    if (!part.isLast) return stored
    this.#destination = stored
    return undefined
  }

  #setPolicy(policy: ClassPolicy): void {
    this.#policy = policy
    for (const { id, peer } of this.#seats.values()) {
      const refusal = this.#refusalOf(id)
      if (refusal) peer?.refuse(refusal)
    }
  }

  #setBoard(board: Board): void {
    this.#board = board
    const message = encode({ type: 'board', board })
    for (const { peer } of this.#seats.values()) peer?.send(message)
  }

  #markChanged(seat: Seat): void {
    this.#changed.add(seat)
    this.#batchTimer ??= setTimeout(() => this.#sendChanges(), BATCH_INTERVAL_MS).unref()
  }

  #sendChanges(): void {
    const students = [...this.#changed].flatMap(({ id, peer, state }) =>
      state ? { id, isOnline: peer !== undefined, state } : [],
    )
    this.#changed.clear()
    clearTimeout(this.#batchTimer)
    this.#batchTimer = undefined
    if (students.length > 0) this.#teacher?.send({ type: 'students', students })
  }
}

// The teacher's end of the class. It holds the room, and sends its policy and board to each new relay.
import { createStore } from 'zustand/vanilla'
import { jsonEqual } from '#engine/std/json-equal'
import { randomCode } from './code'
import { type LinkStatus, type OpenSocket, RelayLink } from './link'
import {
  asToTeacher,
  type ClassInfo,
  type FromTeacher,
  type MessagePart,
  PROTOCOL_VERSION,
  type ToTeacher,
} from './messages'
import { partsOf } from './parts'
import { aliasOf, emptyRoom, parseRoom, policyOf, type Room, withStudents } from './room'
import type { Board } from './state'

/** How long a student's page may take to send the next part of a file. */
const UPLOAD_TIMEOUT_MS = 30_000

export interface TeacherView {
  readonly status: LinkStatus
  /** Undefined until the page has first reached the relay. */
  readonly info?: ClassInfo
  readonly room: Room
  readonly board: Board
}

interface Options {
  readonly openSocket: OpenSocket
  readonly secret: string
  loadRoom(classId: string): unknown
  saveRoom(classId: string, room: Room): void
}

interface Upload {
  readonly student: string
  readonly texts: string[]
  timer?: ReturnType<typeof setTimeout>
  resolve(text: string | undefined): void
}

export class TeacherClient {
  readonly store = createStore<TeacherView>(() => ({
    status: 'connecting',
    room: emptyRoom,
    board: {},
  }))
  readonly #options: Options
  readonly #link: RelayLink<ToTeacher, FromTeacher>
  readonly #uploads = new Map<string, Upload>()
  #destinationText = ''

  constructor(options: Options) {
    this.#options = options
    this.#link = new RelayLink({
      openSocket: options.openSocket,
      hello: () => ({ type: 'teach', version: PROTOCOL_VERSION, secret: options.secret }),
      validate: asToTeacher,
      onMessage: (message) => this.#receive(message),
      onStatus: (status) => {
        if (status !== 'connected') this.#endUploads(() => true)
        this.store.setState({ status })
      },
    })
  }

  get isConnected(): boolean {
    return this.#link.isConnected
  }

  connect(): void {
    this.#link.connect()
  }

  close(): void {
    this.#link.close()
    this.#endUploads(() => true)
  }

  /** Ends the meeting: clears the board and all requests for help. The room stays stored. */
  exit(): void {
    for (const { id, state } of this.store.getState().room.students) {
      if (state.needsHelp) this.endHelp(id)
    }
    this.#link.send({ type: 'board', board: {} })
    this.close()
  }

  endHelp(student: string): void {
    this.#sendNote(student, true)
  }

  setBoard(changes: Omit<Board, 'destination'>): void {
    const before = this.store.getState().board
    const board = { ...before, ...changes }
    if (jsonEqual(board, before)) return
    this.#link.send({ type: 'board', board })
    this.store.setState({ board })
  }

  /** Brings every student to what `text` has, including those who connect later. Undefined withdraws it. */
  bring(destination: Board['destination'], text: string): void {
    this.#destinationText = text
    this.store.setState(({ board }) => ({ board: { ...board, destination } }))
    this.#sendBoard()
  }

  setPolicy(changes: Partial<Pick<Room, 'removed' | 'isClosed'>>): void {
    const room = withStudents({ ...this.store.getState().room, ...changes }, [])
    this.#setRoom(room)
    this.#link.send({ type: 'policy', ...policyOf(room) })
  }

  /**
   * Returns the student's result with that id, or else the student's run. Undefined if the page has none,
   * disconnects or doesn't respond, or if another request to that student follows.
   */
  requestFile(student: string, result?: string): Promise<string | undefined> {
    // A result can wait, so it doesn't replace the teacher's request for the run.
    const isBusy = [...this.#uploads.values()].some((upload) => upload.student === student)
    if (result && isBusy) return Promise.resolve(undefined)
    const file = randomCode(12)
    this.#endUploads((upload) => upload.student === student)
    if (!this.#link.send({ type: 'request', student, file, result })) {
      return Promise.resolve(undefined)
    }
    return new Promise((resolve) => {
      this.#uploads.set(file, { student, texts: [], resolve })
      this.#addPart({ file, text: '', isLast: false })
    })
  }

  acknowledge(student: string, result: string): void {
    this.#link.send({ type: 'stored', student, result })
  }

  #receive(message: ToTeacher): void {
    const { room } = this.store.getState()
    if (message.type === 'welcome') {
      const stored = parseRoom(this.#options.loadRoom(message.classId)) ?? room
      // The relay's next message has the students who are connected.
      const students = stored.students.map((student) => ({ ...student, isOnline: false }))
      this.store.setState({ info: message, room: { ...stored, students } })
      this.setPolicy({})
      this.#sendBoard()
    } else if (message.type === 'students') {
      this.#setRoom(withStudents(room, message.students))
      for (const { id, isOnline } of message.students) if (isOnline) this.#sendNote(id, false)
      const left = message.students.filter(({ isOnline }) => !isOnline)
      this.#endUploads((upload) => left.some(({ id }) => id === upload.student))
    } else if (message.type === 'part') this.#addPart(message)
  }

  #sendNote(student: string, endsHelp: boolean): void {
    const alias = aliasOf(this.store.getState().room, student)
    this.#link.send({ type: 'note', student, note: { alias, endsHelp } })
  }

  #setRoom(room: Room): void {
    const { info } = this.store.getState()
    if (info) this.#options.saveRoom(info.classId, room)
    this.store.setState({ room })
  }

  /** The destination's file goes first, because students fetch it as soon as they have the board. */
  #sendBoard(): void {
    const { board } = this.store.getState()
    const parts = board.destination ? partsOf(board.destination.id, this.#destinationText) : []
    for (const part of parts) this.#link.send(part)
    this.#link.send({ type: 'board', board })
  }

  #addPart({ file, text, isLast }: MessagePart): void {
    const upload = this.#uploads.get(file)
    if (!upload) return
    const end = () => this.#endUploads((other) => other === upload)
    upload.texts.push(text)
    clearTimeout(upload.timer)
    upload.timer = setTimeout(end, UPLOAD_TIMEOUT_MS)
    if (!isLast) return
    upload.resolve(upload.texts.join('') || undefined)
    end()
  }

  #endUploads(matches: (upload: Upload) => boolean): void {
    for (const [file, upload] of this.#uploads) {
      if (!matches(upload)) continue
      this.#uploads.delete(file)
      clearTimeout(upload.timer)
      upload.resolve(undefined)
    }
  }
}

// A student's end of the class, in the light page and in the playground.
import { createStore } from 'zustand/vanilla'
import { jsonEqual } from '#engine/std/json-equal'
import { type LinkStatus, type OpenSocket, RelayLink } from './link'
import type { StudentMembership } from './membership'
import {
  asToStudent,
  type FileRequest,
  type FromStudent,
  type MessagePart,
  PROTOCOL_VERSION,
  type ToStudent,
} from './messages'
import { partsOf } from './parts'
import type { Board, StudentPlace } from './state'

export interface StudentView {
  readonly status: LinkStatus
  readonly membership: StudentMembership
  readonly board: Board
  /** The student's name on the projector. Undefined until the teacher's page has sent it. */
  readonly alias?: string
}

/** What only a page with a cluster can do. */
export interface ClusterPage {
  /** Returns the text of the student's run, or `''` if the page has none. */
  readFile(): Promise<string>
  /** Opens the file of a destination. */
  open(text: string): Promise<void>
  /** Whether the file is an example, which plays in front of the student's work. */
  isExample?(text: string): boolean
}

interface Options {
  readonly openSocket: OpenSocket
  readonly membership: StudentMembership
  /** The same for all students of one browser. */
  readonly browser?: string
  save(membership: StudentMembership): void
  readonly playground?: ClusterPage
}

export class StudentClient {
  readonly store
  readonly #options: Options
  readonly #link: RelayLink<ToStudent, FromStudent>
  readonly #results = new Map<string, { readonly text: string; onStored(): void }>()
  #place: StudentPlace | undefined
  /** The destination that this connection has requested, with the parts that have arrived. */
  #download: { readonly file: string; readonly texts: string[] } | undefined
  /** The destination that the page has begun to open. */
  #opening: string | undefined

  constructor(options: Options) {
    const { openSocket, membership } = options
    this.#options = options
    this.store = createStore<StudentView>(() => ({ status: 'connecting', membership, board: {} }))
    this.#link = new RelayLink({
      openSocket,
      hello: () => {
        const { seat, code, key } = this.store.getState().membership
        const version = PROTOCOL_VERSION
        return seat
          ? { type: 'resume', version, token: seat.token }
          : { type: 'join', version, code, key }
      },
      validate: asToStudent,
      onMessage: (message) => this.#receive(message),
      onStatus: (status) => this.store.setState({ status }),
    })
  }

  /** Connects, or reconnects after a final refusal. `membership` may be newer, from another tab. */
  connect(membership = this.store.getState().membership): void {
    this.store.setState({ membership })
    this.#link.connect()
  }

  close(): void {
    this.#link.close()
  }

  /** Saves the changes first, so that they reach the teacher after a lost connection too. */
  update(changes: Partial<StudentMembership>): void {
    const membership = { ...this.store.getState().membership, ...changes }
    this.#options.save(membership)
    this.store.setState({ membership })
    this.#sendState()
  }

  vote(choice: number): void {
    const { poll } = this.store.getState().board
    const { browser } = this.#options
    const from = browser ? { browser, atMs: Date.now() } : undefined
    if (poll && !poll.isClosed) this.update({ vote: { poll: poll.id, choice, from } })
  }

  report(place: StudentPlace | undefined): void {
    if (jsonEqual(place, this.#place)) return
    this.#place = place
    this.#sendState()
  }

  /** Offers a result after the earlier ones. Resolves once the teacher's page has stored it. */
  sendResult(id: string, text: string): Promise<void> {
    return new Promise((onStored) => {
      this.#results.set(id, { text, onStored })
      if (this.#results.size === 1) this.#sendState()
    })
  }

  #endResult(id: string): void {
    this.#results.get(id)?.onStored()
    if (this.#results.delete(id)) this.#sendState()
  }

  #sendState(): void {
    const { name, needsHelp = false, vote } = this.store.getState().membership
    const [result] = this.#results.keys()
    const hasCluster = this.#options.playground !== undefined
    const state = { name, needsHelp, hasCluster, result, vote, place: this.#place }
    this.#link.send({ type: 'state', state })
  }

  #receive(message: ToStudent): void {
    if (message.type === 'welcome') {
      const { classId, id, token } = message
      this.#download = undefined
      this.update({ seat: { classId, id, token } })
    } else if (message.type === 'board') this.#showBoard(message.board)
    else if (message.type === 'note') {
      this.store.setState({ alias: message.note.alias })
      if (message.note.endsHelp) this.update({ needsHelp: false })
    } else if (message.type === 'request') void this.#upload(message)
    else if (message.type === 'stored') this.#endResult(message.result)
    else if (message.type === 'part') void this.#addPart(message)
  }

  #showBoard(board: Board): void {
    this.store.setState({ board })
    const file = board.destination?.id
    const { visited, visitedExample } = this.store.getState().membership
    const known = [visited, visitedExample, this.#opening, this.#download?.file]
    if (!this.#options.playground || file === undefined || known.includes(file)) return
    this.#download = { file, texts: [] }
    this.#link.send({ type: 'fetch', file })
  }

  async #addPart({ file, text, isLast }: MessagePart): Promise<void> {
    if (this.#download?.file !== file) return
    this.#download.texts.push(text)
    if (!isLast) return
    const { playground } = this.#options
    const whole = this.#download.texts.splice(0).join('')
    this.#opening = file
    await playground?.open(whole)
    if (this.#opening !== file) return
    this.update(playground?.isExample?.(whole) ? { visitedExample: file } : { visited: file })
  }

  async #upload({ file, result }: FileRequest): Promise<void> {
    const text = result
      ? this.#results.get(result)?.text
      : await this.#options.playground?.readFile()
    for (const part of partsOf(file, text ?? '')) this.#link.send(part)
  }
}

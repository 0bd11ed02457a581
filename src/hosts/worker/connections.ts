import type { Connection, ConnectionFrame, ConnectionInput } from '#engine/client/connection'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { Cluster } from '#engine/cluster/cluster'
import type { ProgramBody } from '#engine/lab/lab'
import type { UntimedInput } from '#engine/lab/runs/run'

type OnFrame = (frame: ConnectionFrame) => void
type ConnectionAction = Extract<UntimedInput, { readonly connection: number }>

interface OpenConnection {
  readonly connection: Connection
  /** The client's callback. Undefined if the connection was replayed, or its page has closed. */
  readonly onFrame: OnFrame | undefined
}

/**
 * The open streaming connections from clients (shells, exec, attach and port-forward), by their ids
 * in the journal.
 */
export class Connections {
  readonly #cluster: Pick<Cluster, 'connect'>
  /**
   * Records the opening of a connection, or input to it, in the journal, and then runs `action` in
   * the simulation.
   */
  readonly #enter: (entry: ConnectionAction, action: () => void) => void
  readonly #open = new Map<number, OpenConnection>()
  #lastId = 0
  readonly #onInput: (id: number) => void
  /** The response that ends every connection. Undefined until the simulation has stopped. */
  #finalResponse: ApiResponse | undefined

  constructor(
    cluster: Pick<Cluster, 'connect'>,
    enter: (entry: ConnectionAction, action: () => void) => void,
    onInput: (id: number) => void = () => {},
  ) {
    this.#cluster = cluster
    this.#onInput = onInput
    this.#enter = enter
  }

  open(request: ApiRequest, onFrame: OnFrame): Connection {
    const id = ++this.#lastId
    this.#enter({ connection: id, open: request }, () => this.#dial(id, request, onFrame))
    const finalResponse = this.#finalResponse
    if (finalResponse) queueMicrotask(() => onFrame({ type: 'done', response: finalResponse }))
    // A connection that runs a single command gets no terminal input, so treat opening it as input.
    const { staysPaused } = (request.body ?? {}) as ProgramBody
    if (request.command && !staysPaused) this.#onInput(id)
    return { send: (said) => this.#sendInput(id, said) }
  }

  /** Replays a journal entry that opens a connection or sends input over one. */
  replay(input: ConnectionAction): void {
    const { connection: id } = input
    this.#lastId = Math.max(this.#lastId, id)
    if ('open' in input) this.#dial(id, input.open, undefined)
    else this.#deliver(id, input.said)
  }

  /**
   * Disconnects all clients' callbacks, because their page has closed. The connections stay open.
   */
  detachClients(): void {
    for (const [id, { connection }] of this.#open) {
      this.#open.set(id, { connection, onFrame: undefined })
    }
  }

  /** Hangs up the connections that have no client: those left open by a replay or a closed page. */
  hangUpDetached(): void {
    for (const [id, { onFrame }] of this.#open)
      if (!onFrame) this.#sendInput(id, { type: 'hangUp' })
  }

  /** Ends all connections with this response, including those opened later. */
  end(response: ApiResponse): void {
    this.#finalResponse = response
    const open = [...this.#open.values()]
    this.#open.clear()
    for (const { onFrame } of open) onFrame?.({ type: 'done', response })
  }

  #dial(id: number, request: ApiRequest, onFrame: OnFrame | undefined): void {
    const connection = this.#cluster.connect(request, (frame) => {
      if (frame.type === 'done') this.#open.delete(id)
      // Deliver after the current event, because the client may send input from its callback.
      if (onFrame) queueMicrotask(() => onFrame(frame))
    })
    this.#open.set(id, { connection, onFrame })
  }

  /** Journals and delivers a client's input. Input to a closed connection is dropped. */
  #sendInput(id: number, input: ConnectionInput): void {
    if (!this.#open.has(id)) return
    this.#enter({ connection: id, said: input }, () => this.#deliver(id, input))
    this.#onInput(id)
  }

  /**
   * Whether a connection's shell is waiting for input. Also true if the connection is closed or has
   * no shell.
   */
  isWaiting(id: number): boolean {
    return this.#open.get(id)?.connection.isWaiting?.() ?? true
  }

  /** The ids of the connections whose shell or program is running a command. */
  get busy(): readonly number[] {
    return [...this.#open.keys()].filter((id) => !this.isWaiting(id))
  }

  #deliver(id: number, input: ConnectionInput): void {
    const { connection } = this.#open.get(id) ?? {}
    if (input.type === 'hangUp') this.#open.delete(id)
    connection?.send(input)
  }
}

import type { Connection, ConnectionFrame, ConnectionInput } from '../../client/connection'
import type { ApiRequest, ApiResponse } from '../../client/request'
import type { Cluster } from '../../cluster/cluster'
import type { Action } from '../../lab/run'

type Hear = (frame: ConnectionFrame) => void
type ConnectionEntry = Extract<Action, { readonly connection: number }>

interface Open {
  readonly connection: Connection
  /** Undefined where the past is lived through again: nobody is there to listen. */
  readonly hear: Hear | undefined
}

/** The connections from outside to programs, by the numbers that the journal gives them. */
export class Connections {
  readonly #cluster: Pick<Cluster, 'connect'>
  /** Makes what is said an input of the run. */
  readonly #enter: (entry: ConnectionEntry, action: () => void) => void
  readonly #open = new Map<number, Open>()
  #last = 0
  readonly #onSaid: (id: number) => void
  /** What everybody hears once the simulation has stopped. */
  #over: ApiResponse | undefined

  constructor(
    cluster: Pick<Cluster, 'connect'>,
    enter: (entry: ConnectionEntry, action: () => void) => void,
    onSaid: (id: number) => void = () => {},
  ) {
    this.#cluster = cluster
    this.#onSaid = onSaid
    this.#enter = enter
  }

  open(request: ApiRequest, hear: Hear): Connection {
    const id = ++this.#last
    this.#enter({ connection: id, open: request }, () => this.#dial(id, request, hear))
    const over = this.#over
    if (over) queueMicrotask(() => hear({ type: 'done', response: over }))
    // A program that is started has all that it needs.
    if (request.command) this.#onSaid(id)
    return { send: (said) => this.#say(id, said) }
  }

  repeat(input: ConnectionEntry): void {
    const { connection: id } = input
    this.#last = Math.max(this.#last, id)
    if ('open' in input) this.#dial(id, input.open, undefined)
    else this.#pass(id, input.said)
  }

  /** Who began them is gone, and hears nothing more. */
  forget(): void {
    for (const [id, { connection }] of this.#open) {
      this.#open.set(id, { connection, hear: undefined })
    }
  }

  /** Those that a past left open have lost their clients. */
  hangUpForgotten(): void {
    for (const [id, { hear }] of this.#open) if (!hear) this.#say(id, { type: 'hangUp' })
  }

  end(response: ApiResponse): void {
    this.#over = response
    const open = [...this.#open.values()]
    this.#open.clear()
    for (const { hear } of open) hear?.({ type: 'done', response })
  }

  #dial(id: number, request: ApiRequest, hear: Hear | undefined): void {
    const connection = this.#cluster.connect(request, (frame) => {
      if (frame.type === 'done') this.#open.delete(id)
      // Not in the middle of an event: who hears it may answer.
      if (hear) queueMicrotask(() => hear(frame))
    })
    this.#open.set(id, { connection, hear })
  }

  /** What is said to nobody is no input. */
  #say(id: number, said: ConnectionInput): void {
    if (!this.#open.has(id)) return
    this.#enter({ connection: id, said }, () => this.#pass(id, said))
    this.#onSaid(id)
  }

  /** Those who typed at a shell wait until it waits for them. */
  isWaiting(id: number): boolean {
    return this.#open.get(id)?.connection.isWaiting?.() ?? true
  }

  /** The connections whose program or shell is working on a command. */
  get busy(): readonly number[] {
    return [...this.#open.keys()].filter((id) => !this.isWaiting(id))
  }

  #pass(id: number, said: ConnectionInput): void {
    const { connection } = this.#open.get(id) ?? {}
    if (said.type === 'hangUp') this.#open.delete(id)
    connection?.send(said)
  }
}

import type { Future } from '../../../sim/task'
import type { TcpConnection } from '../../net/connection'

/** Undefined outside a transaction. */
export type TransactionStatus = 'open' | 'aborted' | undefined

export interface ClientSession {
  readonly id: number
  readonly connection: TcpConnection | undefined
  /** The client's user, database and address. The address of a Unix socket is null. */
  readonly login: readonly [string, string, string | null]
  /** The client's latest SQL, and the time by which it delays the response. */
  query: string
  sleepSeconds: number
  transaction?: TransactionStatus
  /** PostgreSQL's latest delayed response. Until it is sent, the session outlives its client. */
  reply?: Future<string>
  /** Ends PostgreSQL's present sleep with an error. */
  cancel?: () => void
}

/** The sessions that a database counts against its limit on connections. */
export class Sessions extends Map<TcpConnection | undefined, ClientSession> {
  /** The server's limits, by the names of their settings. */
  readonly limits = new Map<string, number>()
  #lastId = 100

  /** Returns a connection's session. Undefined if it has none yet, and `limit` are open. */
  admit(connection: TcpConnection | undefined, limit: number, login: ClientSession['login']) {
    if (this.has(connection) || this.size >= limit) return this.get(connection)
    const session: ClientSession = {
      id: ++this.#lastId,
      connection,
      login,
      query: '',
      sleepSeconds: 0,
    }
    const end = () => this.delete(connection)
    if (connection) this.set(connection, session)
    connection?.closed.onDone(() => (session.reply ? session.reply.onDone(end) : end()))
    return session
  }
}

import { Future } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { done, type FileResult } from '../../files/errno'
import type { TcpConnection } from '../../net/connection'
import type { Process } from '../../shell/process'
import { readText, replaceFile, tryDecode } from '../servers/data-files'
import { privilegesGap, skippedGap } from '../servers/gaps'
import { type ClientSession, Sessions, type TransactionStatus } from '../servers/sessions'
import { plainTime } from '../servers/times'
import { hashPassword } from './accounts'
import { execute, parseDefault, type SqlSession } from './engine'
import { SqlError, type SqlErrorReason, throwSqlError } from './error'
import { type Contents, dump, newDatabase, restore, type SqlResult } from './tables'
import { splitStatements } from './tokens'
import { type TransactionHost, Transactions } from './transactions'

/**
 * A SQL client's request, sent as JSON: the credentials, the database and the statements to run.
 */
export interface SqlRequest {
  readonly user: string
  readonly password?: string | undefined
  readonly database: string
  readonly sql: string
  /** Whether the client connected to the server's Unix socket or to a loopback address. */
  readonly isLoopback?: boolean
  readonly isSocket?: boolean
  /**
   * Whether the statements set up an app, in an init script, an init container or a Job. The engine
   * knows only some SQL and none of an unknown program's tables, so it skips those that fail.
   */
  readonly isSetup?: boolean | undefined
  /** Whether the statements are one query, as with `psql -c`, and so one transaction by default. */
  readonly isOneQuery?: boolean
}

/** A SQL server's response: the result of each statement, up to the first that fails. */
export interface SqlResponse {
  readonly results: readonly SqlResult[]
  /** The reason why a statement failed. Undefined if all statements succeeded. */
  readonly fault?: SqlErrorReason
  /** The text of the statement that failed. `line` is its line number in the request. */
  readonly statement?: string
  readonly line?: number
  /** The SQL after the statement that failed. */
  readonly rest?: string
  readonly transaction?: TransactionStatus
  /** The lines to print about what wasn't simulated. Undefined if there are none. */
  readonly notices?: string
  readonly database: string
  /**
   * The reason why the server rejected the connection, such as a wrong password. Undefined if it
   * accepted the connection.
   */
  readonly refused?: string
}

const sleepSecondsMax = 365 * 86_400
/** Returns how long a client waits for a response: as long as TCP tries, unless the SQL may sleep. */
export const timeoutOf = (sql: string) => seconds(130 + (/sleep/i.test(sql) ? sleepSecondsMax : 0))

/** Runs a request. Yields each time for which it sleeps, and receives whether that was canceled. */
type Execution = Generator<Micros, SqlResponse, boolean>

interface Dialect {
  readonly isMysql: boolean
  readonly version: string
  readonly variable?: SqlSession['variable']
}

/** The errors that the real server has too, unless an earlier statement was skipped. */
const certainErrors: readonly SqlErrorReason['kind'][] = [
  'no database chosen',
  'database exists',
  'transaction',
]

/**
 * The databases and users of a SQL server, persisted in one file in its data directory. A commit
 * succeeds only once that file has been written.
 */
export class SqlData {
  readonly sessions = new Sessions()
  readonly #process: Process
  readonly #file: string
  readonly #dialect: Dialect
  readonly #host: TransactionHost
  /** The contents of the data file, to which the server returns after a failed write. */
  #saved: Contents = { databases: new Map(), accounts: new Map() }
  readonly #transactions = new WeakMap<TcpConnection, Transactions>()

  constructor(process: Process, file: string, dialect: Dialect) {
    this.#process = process
    this.#file = file
    this.#dialect = dialect
    this.#host = {
      isMysql: dialect.isMysql,
      committed: this.#saved,
      recordGap: (gap) => process.computer.recordGap(gap),
    }
  }

  /** Writes a new data file with empty databases, and with users given by name and password. */
  initialize(names: readonly string[], passwords: ReadonlyMap<string, string>): FileResult {
    this.#host.committed = {
      databases: new Map(names.map((name) => [name, newDatabase()])),
      accounts: new Map([...passwords].map(([user, password]) => [user, hashPassword(password)])),
    }
    return this.#save()
  }

  /** Reads the data file. Returns false if it is missing or damaged. */
  load(): boolean {
    const text = readText(this.#process.files, this.#file) ?? ''
    const contents = tryDecode(text, (text) => this.#decode(text))
    if (contents) this.#host.committed = this.#saved = contents
    return contents !== undefined
  }

  /** The user that `initialize` created first. In PostgreSQL, it is the only superuser. */
  get firstUser(): string {
    return this.#host.committed.accounts.keys().next().value ?? ''
  }

  hasDatabase(name: string): boolean {
    return this.#host.committed.databases.has(name)
  }

  hasUser(user: string): boolean {
    return this.#host.committed.accounts.has(user)
  }

  authenticate(user: string, password: string): boolean {
    return this.#host.committed.accounts.get(user) === hashPassword(password)
  }

  /** Returns the response as JSON once the SQL has slept. A further request cancels the sleep. */
  respond(request: SqlRequest, client: ClientSession): Future<string> | string {
    client.cancel?.()
    Object.assign(client, { query: request.sql.trim(), sleepSeconds: 0 })
    const { computer, pid } = this.#process
    const execution = this.#execute(request, client.connection, client)
    const reply = new Future<string>()
    const resume = (isCanceled: boolean) => {
      const step = execution.next(isCanceled)
      if (step.done) return reply.resolve(JSON.stringify(step.value))
      const canceled = new Future<boolean>()
      if (!this.#dialect.isMysql)
        Object.assign(client, { reply, cancel: () => canceled.resolve(true) })
      computer.sleep(step.value).onDone(() => canceled.resolve(false))
      canceled.onDone((value) => {
        // A client that has gone wouldn't have sent the following statements.
        const isAbandoned = !request.isOneQuery && client.connection?.isOpen === false
        if (computer.processes.find(pid)) resume(value || isAbandoned)
      })
    }
    resume(false)
    return reply.value ?? reply
  }

  /** Runs an init script's SQL, which doesn't sleep. */
  run(request: SqlRequest, connection?: TcpConnection): SqlResponse {
    return this.#execute(request, connection).next().value as SqlResponse
  }

  *#execute(request: SqlRequest, connection?: TcpConnection, client?: ClientSession): Execution {
    const { sql, isSetup, isOneQuery } = request
    const transactions = this.#transactionsOf(connection)
    const session = this.#newSession(request, client, transactions)
    const statements = splitStatements(sql)
    const results: SqlResult[] = []
    let failure: Pick<SqlResponse, 'fault' | 'statement' | 'line' | 'rest'> = {}
    let end = 0
    const skippedLines: number[] = []
    for (const statement of statements) {
      const offset = sql.indexOf(statement, end)
      end = offset + statement.length
      try {
        if (isOneQuery && statements.length > 1) transactions.beginImplicit()
        const result = transactions.run(statement, (contents) =>
          execute(Object.assign(session, contents), statement),
        )
        if (client) client.transaction = transactions.status
        if (client?.sleepSeconds) yield* this.#sleep(client)
        results.push(result)
      } catch (error) {
        if (!(error instanceof SqlError)) throw error
        const line = sql.slice(0, offset).split('\n').length
        if (isSetup && (skippedLines.length > 0 || !certainErrors.includes(error.reason.kind))) {
          skippedLines.push(line)
          continue
        }
        // psql sends `describe` for `\d`, whose real query doesn't fail if the table is missing.
        if (isOneQuery || !statement.startsWith('describe ')) transactions.noteError()
        failure = { fault: this.#reasonOf(error), statement, line, rest: sql.slice(end) }
        break
      }
    }
    try {
      transactions.commitImplicit()
    } catch (error) {
      if (!(error instanceof SqlError)) throw error
      failure = { fault: this.#reasonOf(error) }
    }
    const assumption = `the SQL at line ${skippedLines.join(', ')} succeeds. It has no effect here`
    const skipped = skippedGap('operand', 'SQL of an init script', assumption, 'some of its SQL')
    const notices = [
      results.some(({ tag }) => tag === 'GRANT' || tag === 'CREATE ROLE') && privilegesGap,
      skippedLines.length > 0 && skipped,
    ]
      .map((gap) => (gap ? this.#process.computer.recordGap(gap) : ''))
      .join('')
    if (client) client.transaction = transactions.status
    const state = { database: session.database, transaction: transactions.status }
    const fault = this.#saveChanges()
    if (fault) return { results: [], fault, statement: sql, line: 1, ...state }
    return { results, ...failure, ...(notices && { notices }), ...state }
  }

  #reasonOf({ reason, gap }: SqlError): SqlErrorReason {
    if (gap) this.#process.computer.recordGap(gap)
    return reason
  }

  *#sleep(client: ClientSession): Generator<Micros, void, boolean> {
    const time = Math.ceil(seconds(Math.min(client.sleepSeconds, sleepSecondsMax)))
    client.sleepSeconds = 0
    const fault = this.#saveChanges()
    if (fault) throwSqlError(fault)
    const isCanceled = yield time
    if (isCanceled)
      throwSqlError({ kind: 'transaction', text: 'canceling statement due to user request' })
  }

  /** Without a connection, a transaction ends with its request. */
  #transactionsOf(connection: TcpConnection | undefined): Transactions {
    const found = (connection && this.#transactions.get(connection)) ?? new Transactions(this.#host)
    if (connection) this.#transactions.set(connection, found)
    return found
  }

  #newSession(
    { user, database }: Pick<SqlRequest, 'user' | 'database'>,
    client?: ClientSession,
    transactions?: Transactions,
  ): SqlSession {
    const now = () => plainTime(this.#process.computer.now())
    const variable = (name: string) =>
      name === 'autocommit'
        ? Number(transactions?.autocommits ?? true)
        : this.#dialect.variable?.(name)
    const { sessions } = this
    return { user, database, client, sessions, ...this.#saved, ...this.#dialect, variable, now }
  }

  /** Writes what was committed since the last write. If that fails, discards it and returns why. */
  #saveChanges(): SqlErrorReason | undefined {
    const saved = this.#host.committed === this.#saved ? done : this.#save()
    if (saved.ok) return undefined
    this.#host.committed = this.#saved
    return { kind: 'write', file: this.#file, errno: saved.error }
  }

  #save(): FileResult {
    const { databases, accounts } = this.#host.committed
    const text = `${JSON.stringify([...accounts])}\n${dump(databases)}\n`
    const result = replaceFile(this.#process.files, this.#file, text)
    if (result.ok) this.#saved = this.#host.committed
    return result
  }

  #decode(text: string): Contents {
    const [accounts = '', databases = ''] = text.split('\n')
    const context = this.#newSession({ user: '', database: '' })
    return {
      accounts: new Map(JSON.parse(accounts)),
      databases: restore(databases, (sql) => parseDefault(context, sql)),
    }
  }
}

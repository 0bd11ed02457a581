import { Future } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { done, type FileResult } from '../../files/errno'
import type { Process } from '../../shell/process'
import { readText, replaceFile, tryDecode } from '../servers/data-files'
import { skippedGap } from '../servers/gaps'
import { type Session, Sessions } from '../servers/sessions'
import { plainTime } from '../servers/times'
import { type Accounts, hashPassword } from './accounts'
import { execute, parseDefault, type SqlSession } from './engine'
import { SqlError, type SqlErrorReason } from './error'
import { type Databases, dump, newDatabase, type Result, restore } from './tables'
import { splitStatements } from './tokens'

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
}

/** A SQL server's response: the result of each statement, up to the first that fails. */
export interface SqlResponse {
  readonly results: readonly Result[]
  /** The reason why a statement failed. Undefined if all statements succeeded. */
  readonly fault?: SqlErrorReason
  /** The text of the statement that failed. `line` is its line number in the request. */
  readonly statement?: string
  readonly line?: number
  /** The line to print about the statements of a setup that were skipped. Undefined if none was. */
  readonly guess?: string | undefined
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

/** What a SQL server keeps in its data file. */
interface Contents {
  readonly databases: Databases
  readonly accounts: Accounts
}

interface Dialect {
  readonly isMysql: boolean
  readonly version: string
  readonly variable?: SqlSession['variable']
}

/** The errors that the real server has too, unless an earlier statement was skipped. */
const certainErrors: readonly SqlErrorReason['kind'][] = ['no database chosen', 'database exists']
const readOnlyTag = /^(SELECT|SHOW|DESCRIBE|SET|Database changed)/

/**
 * The databases and users of a SQL server, persisted in one file in its data directory. A statement
 * succeeds only once that file has been written.
 */
export class SqlData {
  readonly sessions = new Sessions()
  readonly #process: Process
  readonly #file: string
  readonly #dialect: Dialect
  #contents: Contents = { databases: new Map(), accounts: new Map() }
  /** The text of the data file, to which the server returns after a failed write. */
  #saved = ''

  constructor(process: Process, file: string, dialect: Dialect) {
    this.#process = process
    this.#file = file
    this.#dialect = dialect
  }

  /** Writes a new data file with empty databases, and with users given by name and password. */
  initialize(names: readonly string[], passwords: ReadonlyMap<string, string>): FileResult {
    this.#contents = {
      databases: new Map(names.map((name) => [name, newDatabase()])),
      accounts: new Map([...passwords].map(([user, password]) => [user, hashPassword(password)])),
    }
    return this.#save()
  }

  /** Reads the data file. Returns false if it is missing or damaged. */
  load(): boolean {
    this.#saved = readText(this.#process.files, this.#file) ?? ''
    const contents = tryDecode(this.#saved, (text) => this.#decode(text))
    if (contents) this.#contents = contents
    return contents !== undefined
  }

  /** The user that `initialize` created first. In PostgreSQL, it is the only superuser. */
  get firstUser(): string {
    return this.#contents.accounts.keys().next().value ?? ''
  }

  hasDatabase(name: string): boolean {
    return this.#contents.databases.has(name)
  }

  hasUser(user: string): boolean {
    return this.#contents.accounts.has(user)
  }

  authenticate(user: string, password: string): boolean {
    return this.#contents.accounts.get(user) === hashPassword(password)
  }

  /** Returns the response as JSON once the SQL has slept. A further request cancels the sleep. */
  respond(request: SqlRequest, client: Session): Future<string> | string {
    const fault = { kind: 'other', text: 'canceling statement due to user request' }
    client.reply?.resolve(JSON.stringify({ results: [], fault }))
    Object.assign(client, { query: request.sql.trim(), sleepSeconds: 0 })
    const response = JSON.stringify(this.run(request, client))
    if (client.sleepSeconds === 0) return response
    const reply = new Future<string>()
    const time = Math.ceil(seconds(Math.min(client.sleepSeconds, sleepSecondsMax)))
    this.#process.computer.sleep(time).onDone(() => reply.resolve(response))
    if (!this.#dialect.isMysql) client.reply = reply
    return reply
  }

  run({ user, database, sql, isSetup }: SqlRequest, client?: Session): SqlResponse {
    const session = this.#newSession(user, database, client)
    const results: Result[] = []
    let failure: Pick<SqlResponse, 'fault' | 'statement' | 'line'> = {}
    let offset = 0
    const skippedLines: number[] = []
    for (const statement of splitStatements(sql)) {
      offset = sql.indexOf(statement, offset)
      try {
        results.push(execute(session, statement))
      } catch (error) {
        if (!(error instanceof SqlError)) throw error
        const line = sql.slice(0, offset).split('\n').length
        if (isSetup && (skippedLines.length > 0 || !certainErrors.includes(error.reason.kind))) {
          skippedLines.push(line)
          continue
        }
        failure = { fault: error.reason, statement, line }
        if (error.gap) this.#process.computer.recordGap(error.gap)
        break
      }
    }
    const assumption = `the SQL at line ${skippedLines.join(', ')} succeeds. It has no effect here`
    const gap = skippedGap('operand', 'SQL of an init script', assumption)
    const guess = skippedLines.length > 0 ? this.#process.computer.recordGap(gap) : undefined
    const saved = results.every(({ tag }) => readOnlyTag.test(tag)) ? done : this.#save()
    if (saved.ok) return { results, ...failure, guess, database: session.database }
    this.#contents = this.#decode(this.#saved)
    const fault = { kind: 'write', file: this.#file, errno: saved.error } as const
    return { results: [], fault, statement: sql, line: 1, database: session.database }
  }

  #newSession(user: string, database: string, client?: Session): SqlSession {
    const now = () => plainTime(this.#process.computer.now())
    const { sessions } = this
    return { user, database, client, sessions, ...this.#contents, ...this.#dialect, now }
  }

  #save(): FileResult {
    const { databases, accounts } = this.#contents
    const text = `${JSON.stringify([...accounts])}\n${dump(databases)}\n`
    const result = replaceFile(this.#process.files, this.#file, text)
    if (result.ok) this.#saved = text
    return result
  }

  #decode(text: string): Contents {
    const [accounts = '', databases = ''] = text.split('\n')
    const context = this.#newSession('', '')
    return {
      accounts: new Map(JSON.parse(accounts)),
      databases: restore(databases, (sql) => parseDefault(context, sql)),
    }
  }
}

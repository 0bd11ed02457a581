import { bytesOf, textOf } from '../../files/bytes'
import type { Process } from '../../shell/process'
import { plainTime } from '../servers/times'
import { execute, type SqlSession } from './engine'
import { SqlError, type SqlErrorReason } from './error'
import { type Databases, dump, newDatabase, type Result, restore } from './tables'
import { splitStatements } from './tokens'

/**
 * A SQL client's request, sent as JSON: the credentials, the database and the statements to run.
 */
export interface SqlRequest {
  readonly user: string
  readonly password: string | undefined
  readonly database: string
  readonly sql: string
}

/** A SQL server's response: the result of each statement, up to the first that fails. */
export interface SqlResponse {
  readonly results: readonly Result[]
  /** The reason why a statement failed. Undefined if all statements succeeded. */
  readonly fault?: SqlErrorReason
  /** The text of the statement that failed. `line` is its line number in the request. */
  readonly statement?: string
  readonly line?: number
  readonly database: string
  /**
   * The reason why the server rejected the connection, such as a wrong password. Undefined if it
   * accepted the connection.
   */
  readonly refused?: string
}

/** The databases of a SQL server, persisted in one file in its data directory. */
export class SqlData {
  readonly #process: Process
  readonly #file: string
  readonly #isMysql: boolean
  readonly #version: string
  databases: Databases

  constructor(
    process: Process,
    file: string,
    options: { isMysql: boolean; version: string; names: readonly string[] },
  ) {
    this.#process = process
    this.#file = file
    this.#isMysql = options.isMysql
    this.#version = options.version
    const read = process.files.read(file)
    this.databases =
      read.ok && read.value !== ''
        ? restore(textOf(read.value))
        : new Map(options.names.map((name) => [name, newDatabase()]))
  }

  save(): void {
    this.#process.files.write(this.#file, bytesOf(dump(this.databases)))
  }

  run({ user, database, sql }: Omit<SqlRequest, 'password'>): SqlResponse {
    const { computer } = this.#process
    const session: SqlSession = {
      user,
      database,
      databases: this.databases,
      isMysql: this.#isMysql,
      version: this.#version,
      now: () => plainTime(computer.now()),
    }
    const results: Result[] = []
    let offset = 0
    for (const statement of splitStatements(sql)) {
      offset = sql.indexOf(statement, offset)
      try {
        results.push(execute(session, statement))
      } catch (error) {
        if (!(error instanceof SqlError)) throw error
        const line = sql.slice(0, offset).split('\n').length
        return { results, fault: error.reason, statement, line, database: session.database }
      }
    }
    if (results.some(({ tag }) => !/^(SELECT|SHOW|DESCRIBE)/.test(tag))) this.save()
    return { results, database: session.database }
  }
}

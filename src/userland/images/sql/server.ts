import { bytesOf, textOf } from '../../files/bytes'
import type { Process } from '../../shell/process'
import { plainTime } from '../servers/times'
import { execute, type Session } from './engine'
import { type Cause, SqlFault } from './fault'
import { type Databases, dump, newDatabase, type Result, restore } from './tables'
import { statementsOf } from './tokens'

/**
 * A SQL client's request, sent as JSON: the credentials, the database and the statements to run.
 */
export interface SqlQuestion {
  readonly user: string
  readonly password: string | undefined
  readonly database: string
  readonly sql: string
}

/** A SQL server's response: the result of each statement, up to the first that fails. */
export interface SqlAnswer {
  readonly results: readonly Result[]
  /** The reason why a statement failed. Undefined if all statements succeeded. */
  readonly fault?: Cause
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
    about: { isMysql: boolean; version: string; names: readonly string[] },
  ) {
    this.#process = process
    this.#file = file
    this.#isMysql = about.isMysql
    this.#version = about.version
    const read = process.files.read(file)
    this.databases =
      read.ok && read.value !== ''
        ? restore(textOf(read.value))
        : new Map(about.names.map((name) => [name, newDatabase()]))
  }

  save(): void {
    this.#process.files.write(this.#file, bytesOf(dump(this.databases)))
  }

  run({ user, database, sql }: Omit<SqlQuestion, 'password'>): SqlAnswer {
    const { computer } = this.#process
    const session: Session = {
      user,
      database,
      databases: this.databases,
      isMysql: this.#isMysql,
      version: this.#version,
      now: () => plainTime(computer.now()),
    }
    const results: Result[] = []
    let at = 0
    for (const statement of statementsOf(sql)) {
      at = sql.indexOf(statement, at)
      try {
        results.push(execute(session, statement))
      } catch (fault) {
        if (!(fault instanceof SqlFault)) throw fault
        const line = sql.slice(0, at).split('\n').length
        return { results, fault: fault.reason, statement, line, database: session.database }
      }
    }
    if (results.some(({ tag }) => !/^(SELECT|SHOW|DESCRIBE)/.test(tag))) this.save()
    return { results, database: session.database }
  }
}

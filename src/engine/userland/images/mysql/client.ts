import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { type Errno, errorNumber, errorText, type FileResult } from '../../files/errno'
import type { TcpConnection } from '../../net/connection'
import type { Options } from '../../shell/getopt'
import { parseKnownOptions } from '../../shell/options'
import type { Process } from '../../shell/process'
import { readAll } from '../../shell/streams'
import { lastValueOf } from '../servers/config-files'
import { newLineReader } from '../servers/lines'
import { promptForPassword } from '../servers/password-prompt'
import { findEndpoint, type HostAndPort } from '../servers/unix-socket'
import type { SqlErrorReason } from '../sql/error'
import { type SqlRequest, type SqlResponse, timeoutOf } from '../sql/server'
import { mysqlTable } from '../sql/table-text'
import type { SqlResult } from '../sql/tables'
import type { SqlValue } from '../sql/values'
import { clientSocketOf, readOptions } from './option-files'

interface ClientOptions {
  host: string
  port: number
  /** The path of the server's socket. Undefined if the client uses TCP. */
  socket: string | undefined
  user: string
  password: string | undefined
  database: string
  sql: string | undefined
  omitsColumnNames: boolean
  forcesTable: boolean
  /** `-B` or `-s`: even a terminal gets tab-separated lines, and no summaries. */
  isSilent: boolean
}

const table = {
  short: 'ABD:e:fh:NP:p::S:stu:V',
  long: {
    batch: 'B',
    'connect-timeout': ':',
    connect_timeout: ':',
    database: 'D',
    execute: 'e',
    force: 'f',
    host: 'h',
    password: 'p',
    port: 'P',
    protocol: ':',
    silent: 's',
    'skip-column-names': 'N',
    socket: 'S',
    table: 't',
    user: 'u',
    version: 'V',
  },
  ignored: 'f',
  redundant: 'A connect-timeout connect_timeout',
}

/** Combines the command line with the option files and the variables. */
function clientOptionsOf(process: Process, options: Options): ClientOptions {
  const { variables } = process
  const settings = readOptions(process, 'client')
  const protocol = options.value('protocol') ?? lastValueOf(settings, 'protocol')
  const given = options.value('h') ?? lastValueOf(settings, 'host') ?? variables.get('MYSQL_HOST')
  const [host, path] = [given || 'localhost', options.value('S')]
  const isTcp = protocol ? /^tcp$/i.test(protocol) : !path && portImpliesTcp(process)
  // Without a terminal, the client is silent already. From the second level on, it omits headings.
  const silence =
    options.entries.filter(({ name }) => name === 's').length +
    Number(options.has('B') || !process.terminal)
  return {
    host,
    socket: isTcp || host !== 'localhost' ? undefined : (path ?? clientSocketOf(process)),
    port: Number(options.value('P') ?? (variables.get('MYSQL_TCP_PORT') || 3306)),
    user: options.value('u') ?? 'root',
    password:
      options.values('p').at(-1) ??
      variables.get('MYSQL_PWD') ??
      (options.has('p') ? '' : undefined),
    database: options.value('D') ?? options.operands[0] ?? '',
    sql: options.value('e'),
    omitsColumnNames: options.has('N') || silence > 1,
    isSilent: silence > 0,
    forcesTable: options.has('t'),
  }
}

/** MariaDB's client, which distributions install too, uses TCP if a flag names a port. */
function portImpliesTcp({ args, variables }: Process): boolean {
  const isMysql = variables.has('MYSQL_VERSION') || variables.get('BITNAMI_APP_NAME') === 'mysql'
  return !isMysql && args.some((arg) => /^(-P|--port)/.test(arg))
}

const socketError = (socket: string | undefined, error: Errno): string =>
  `Can't connect to local MySQL server through socket '${socket}' (${errorNumber(error)})`

const passwordWarning = (name: string) =>
  `${name}: [Warning] Using a password on the command line interface can be insecure.\n`

/** The `mysql` command-line client, which MariaDB ships as `mariadb`. */
export function* mysqlClient(process: Process): Task<number> {
  const name = process.args[0]?.split('/').at(-1) ?? 'mysql'
  const given = yield* parseKnownOptions(process, table)
  if (typeof given === 'number') return given
  if (given.has('V')) {
    yield* process.print(`${name}  Ver 8.4.3 for Linux on x86_64 (MySQL Community Server - GPL)\n`)
    return 0
  }
  const options = clientOptionsOf(process, given)
  const hasPasswordArg = process.args.some((arg) => /^(-p.|--password=)/.test(arg))
  if (hasPasswordArg && name === 'mysql') yield* process.errors.write(passwordWarning(name))
  if (process.args.some((arg) => arg === '-p' || arg === '--password')) {
    options.password = (yield* promptForPassword(process, 'Enter password: ')) ?? options.password
  }
  const client = new MysqlClient(process, options)
  if (!(yield* client.query(''))) return 1
  if (options.sql !== undefined) return yield* client.execute(options.sql)
  if (!process.terminal) return yield* client.execute(yield* readAll(process.input))
  return yield* client.runRepl()
}

class MysqlClient {
  readonly #process: Process
  readonly #options: ClientOptions
  /** Undefined before the login, and after a failure. */
  #server:
    | { readonly connection: TcpConnection; readonly target: FileResult<HostAndPort> }
    | undefined

  constructor(process: Process, options: ClientOptions) {
    this.#process = process
    this.#options = options
  }

  /**
   * Sends SQL to the server. Undefined if the connection or the login failed, after printing the
   * error.
   */
  *query(sql: string): Task<SqlResponse | undefined> {
    const { host, port, socket, user, password, database } = this.#options
    const target = this.#server?.target ?? findEndpoint(this.#process, socket, { host, port })
    if (!target.ok) {
      yield* this.#process.errors.write(
        `ERROR 2002 (HY000): ${socketError(socket, target.error)}\n`,
      )
      return undefined
    }
    const isSetup = this.#process.computer.declared?.isBatch
    const request: SqlRequest = {
      user,
      password,
      database,
      sql,
      isSetup,
      ...(socket && { isSocket: true }),
    }
    const { network } = this.#process.computer
    const kept = this.#server?.connection
    const connection = kept ?? network.openConnection(this.#process.pid)
    const text = JSON.stringify(request)
    const message = { protocol: 'mysql', session: connection.id, connection, text }
    const outcome = yield* wait(
      network.sendMessage(target.value.host, target.value.port, message, timeoutOf(sql)),
    )
    const response =
      outcome.ok && outcome.value !== '' ? (JSON.parse(outcome.value) as SqlResponse) : undefined
    if (response && response.refused === undefined) {
      this.#options.database = response.database
      this.#server = { connection, target }
      return response
    }
    connection.close()
    this.#server = undefined
    const lost = `2013 (HY000)${this.#process.terminal ? '' : ' at line 1'}: Lost connection to MySQL server during query`
    const errno = !outcome.ok && outcome.fault === 'timeout' ? 110 : 111
    const reason =
      (kept && lost) ||
      response?.refused ||
      (socket
        ? `2002 (HY000): ${socketError(socket, 'ECONNREFUSED')}`
        : !outcome.ok && /name|again/.test(outcome.fault)
          ? `2005 (HY000): Unknown MySQL server host '${host}' (${outcome.fault === 'name' ? -2 : -3})`
          : `2003 (HY000): Can't connect to MySQL server on '${host}:${port}' (${errno})`)
    yield* this.#process.errors.write(`ERROR ${reason}\n`)
    return undefined
  }

  *execute(sql: string): Task<number> {
    const response = yield* this.query(sql.replace(/\\G/g, ';'))
    if (!response) return 1
    for (const result of response.results) yield* this.#printResult(result)
    if (response.notices) yield* this.#process.errors.write(response.notices)
    if (!response.fault) return 0
    const text = formatError(response.fault, this.#options.database, response.line ?? 1)
    const lineSuffix = this.#process.terminal ? '' : ` at line ${response.line}`
    yield* this.#process.errors.write(`ERROR ${text.replace(': ', `${lineSuffix}: `)}\n`)
    return 1
  }

  *runRepl(): Task<number> {
    yield* this.#process.print(
      "Welcome to the MySQL monitor.  Commands end with ; or \\g.\nYour MySQL connection id is 8\nServer version: 8.4.3 MySQL Community Server - GPL\n\nType 'help;' or '\\h' for help. Type '\\c' to clear the current input statement.\n\n",
    )
    const readLine = newLineReader(this.#process.input)
    for (let pending = ''; ;) {
      yield* this.#process.print(pending === '' ? 'mysql> ' : '    -> ')
      const line = yield* readLine()
      if (line === undefined || /^\s*(exit|quit|\\q)\s*;?\s*$/i.test(line)) {
        yield* this.#process.print('Bye\n')
        return 0
      }
      pending += `${line}\n`
      if (!/(;|\\G|\\g)\s*$/.test(pending) && !/^\s*use\s+\w+\s*$/i.test(pending)) continue
      if (!this.#server) yield* this.#process.print('No connection. Trying to reconnect...\n')
      yield* this.execute(pending)
      pending = ''
    }
  }

  *#printResult({ tag, changed, columns, rows = [] }: SqlResult): Task<void> {
    const { omitsColumnNames, forcesTable, isSilent } = this.#options
    const isInteractive = !isSilent && this.#options.sql === undefined
    const time = ' (0.00 sec)\n\n'
    if (!columns) {
      const count = `Query OK, ${changed} row${changed === 1 ? '' : 's'} affected`
      if (isInteractive)
        yield* this.#process.print(tag === 'Database changed' ? `${tag}\n` : count + time)
      return
    }
    // The server sends an unaliased column's name as PostgreSQL's name and MySQL's name, separated
    // by a NUL. Use MySQL's, which is the expression's source text.
    const names = columns.map((name) => name.split('\0').at(-1) as string)
    if (!isSilent || forcesTable) {
      if (rows.length > 0)
        yield* this.#process.print(
          mysqlTable({ columns: names, rows }, formatCell, omitsColumnNames),
        )
      if (isInteractive) {
        const count =
          rows.length === 0
            ? 'Empty set'
            : `${rows.length} row${rows.length === 1 ? '' : 's'} in set`
        yield* this.#process.print(count + time)
      }
      return
    }
    const all = omitsColumnNames ? rows : [names, ...rows]
    if (rows.length > 0)
      yield* this.#process.print(all.map((row) => `${row.map(formatCell).join('\t')}\n`).join(''))
  }
}

function formatCell(value: SqlValue): string {
  if (typeof value === 'boolean') return value ? '1' : '0'
  return value === null ? 'NULL' : String(value)
}

function formatError(reason: SqlErrorReason, database: string, line: number): string {
  switch (reason.kind) {
    case 'syntax':
      return `1064 (42000): You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '${reason.rest}' at line ${line}`
    case 'no table':
      return `1146 (42S02): Table '${reason.name.includes('.') ? '' : `${database}.`}${reason.name}' doesn't exist`
    case 'no column':
      return `1054 (42S22): Unknown column '${reason.name}' in 'field list'`
    case 'no table to drop':
      return `1051 (42S02): Unknown table '${database}.${reason.name}'`
    case 'table exists':
      return `1050 (42S01): Table '${reason.name}' already exists`
    case 'no database':
      return `1049 (42000): Unknown database '${reason.name}'`
    case 'database exists':
      return `1007 (HY000): Can't create database '${reason.name}'; database exists`
    case 'no database chosen':
      return '1046 (3D000): No database selected'
    case 'null':
      return `1048 (23000): Column '${reason.name}' cannot be null`
    case 'duplicate':
      return `1062 (23000): Duplicate entry '${reason.value}' for key '${reason.table}.PRIMARY'`
    case 'write':
      return `3 (HY000): Error writing file '${reason.file}' (${errorText(reason.errno)})`
    case 'transaction':
    case 'other':
      return `1105 (HY000): ${reason.text}`
  }
}

/**
 * `mysqladmin`, which probes run as `mysqladmin ping`. It only checks that the server accepts
 * connections.
 */
export function* mysqlAdmin(process: Process): Task<number> {
  const options = yield* parseKnownOptions(process, table)
  if (typeof options === 'number') return options
  const { host, port, socket } = clientOptionsOf(process, options)
  const [command = 'ping'] = options.operands
  const name = process.args[0]?.split('/').at(-1)
  const target = findEndpoint(process, socket, { host, port })
  const { network } = process.computer
  const outcome = target.ok
    ? yield* wait(network.connect(target.value.host, target.value.port, seconds(5)))
    : target
  if (!outcome.ok) {
    const reason = socket
      ? socketError(socket, target.ok ? 'ECONNREFUSED' : target.error)
      : `Can't connect to MySQL server on '${host}:${port}' (111)`
    yield* process.errors.write(
      `${name}: connect to server at '${host}' failed\nerror: '${reason}'\n`,
    )
    return 1
  }
  if (command === 'ping') yield* process.print('mysqld is alive\n')
  else yield* process.print('Uptime: 60  Threads: 2  Questions: 8  Slow queries: 0\n')
  return 0
}

/** MariaDB's `healthcheck.sh` for probes: succeeds if the local server accepts connections. */
export function* healthcheck(process: Process): Task<number> {
  const outcome = yield* wait(process.computer.network.connect('127.0.0.1', 3306, seconds(5)))
  return outcome.ok ? 0 : 1
}

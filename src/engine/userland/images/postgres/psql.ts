// PostgreSQL's client programs, `psql` and `pg_isready`.

import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { guessedGap, ignoredGap, refusedGap } from '../../../std/gap'
import { errorText } from '../../files/errno'
import type { TcpConnection } from '../../net/connection'
import {
  type OptionTable,
  parseKnownOptions,
  reportGap,
  reportUnsimulated,
} from '../../shell/options'
import type { Process } from '../../shell/process'
import { newLineReader } from '../servers/lines'
import { promptForPassword } from '../servers/password-prompt'
import type { TransactionStatus } from '../servers/sessions'
import { findEndpoint } from '../servers/unix-socket'
import { abortedError } from '../sql/error'
import { translateMetaCommands } from '../sql/meta-commands'
import { type SqlRequest, type SqlResponse, timeoutOf } from '../sql/server'
import { psqlTable } from '../sql/table-text'
import type { SqlResult } from '../sql/tables'
import type { SqlValue } from '../sql/values'
import { formatError } from './error-text'
import { defaultSocketDirectoryOf, socketOf } from './socket'

type Query = Pick<SqlRequest, 'sql' | 'isOneQuery'>
type Listing = {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly SqlValue[])[]
}

/** Matches the real psql's meta-commands, apart from some that are simulated. */
const otherMetaCommands =
  /^\\([aCefgHhioprsTtwz?!]|d[A-Za-z]{0,4}|bind|cd|copy|copyright|crosstabview|q?echo|e[fv]|edit|elif|else|encoding|endif|errverbose|g(desc|etenv|exec|set|x)|help|if|include|ir|lo_\w+|out|password|print|prompt|pset|reset|(un)?set|setenv|s[fv]\+?|timing|warn|watch|write)$/

/** The text of `-c`, which is one query, or of a script, whose statements psql sends one by one. */
interface Command {
  readonly text: string
  readonly isScript?: boolean
}

interface PsqlOptions {
  host: string
  port: number
  user: string
  database: string
  password: string | undefined
  isTuplesOnly: boolean
  isUnaligned: boolean
  isExpanded: boolean
  isQuiet: boolean
  /** `ON_ERROR_STOP`: a script's first error ends psql with 3. */
  stopsOnError?: boolean
  isSingleTransaction?: boolean
  readonly commands: readonly Command[]
}

const connectionOptions = {
  dbname: 'd',
  host: 'h',
  port: 'p',
  quiet: 'q',
  username: 'U',
  version: 'V',
}
const psqlOptions: OptionTable = {
  short: '1Ac:d:F:f:h:L:lo:P:p:qR:T:tU:Vv:WwXx',
  long: {
    ...connectionOptions,
    command: 'c',
    expanded: 'x',
    'field-separator': 'F',
    file: 'f',
    list: 'l',
    'log-file': 'L',
    'no-align': 'A',
    'no-password': 'w',
    'no-psqlrc': 'X',
    output: 'o',
    password: 'W',
    pset: 'P',
    'record-separator': 'R',
    set: 'v',
    'single-transaction': '1',
    'table-attr': 'T',
    'tuples-only': 't',
    variable: 'v',
  },
  ignored: 'F L o P R T',
  redundant: 'W w X',
}
const createdbOptions: OptionTable = {
  short: 'D:E:h:l:O:p:T:U:VWw',
  long: { host: 'h', owner: 'O', port: 'p', username: 'U', version: 'V' },
  ignored: 'D E l O T',
  redundant: 'W w',
}
const pgIsReadyOptions: OptionTable = {
  short: 'd:h:p:qt:U:V',
  long: { ...connectionOptions, timeout: 't' },
}

/**
 * Parses a client's arguments and its `PG*` environment variables. Returns an exit code instead after
 * printing the version or an error.
 */
function* parseOptions(process: Process, table: OptionTable): Task<PsqlOptions | number> {
  const { variables, files } = process
  const given = yield* parseKnownOptions(process, table)
  if (typeof given === 'number') return given
  if (given.has('V')) {
    const version = variables.get('PG_VERSION')?.split('-')[0] ?? '17.6'
    yield* process.print(`psql (PostgreSQL) ${version}\n`)
    return 0
  }
  const commands = given.entries.flatMap(({ name, value = '' }): Command | [] => {
    if (name !== 'f') return name === 'c' ? { text: value } : name === 'l' ? { text: '\\l' } : []
    const read = files.read(value)
    return { text: translateMetaCommands(read.ok ? read.value : ''), isScript: true }
  })
  const autocommit = given.values('v').filter((one) => /^AUTOCOMMIT=(0|off|false|no)$/i.test(one))
  yield* reportUnsimulated(process, autocommit, 'variable')
  const options: PsqlOptions = {
    host: given.value('h') ?? variables.get('PGHOST') ?? '',
    port: Number(given.value('p') ?? variables.get('PGPORT') ?? 5432),
    user:
      given.value('U') ?? variables.get('PGUSER') ?? (files.user.uid === 0 ? 'root' : 'postgres'),
    database: variables.get('PGDATABASE') ?? '',
    password: variables.get('PGPASSWORD'),
    isTuplesOnly: given.has('t'),
    isUnaligned: given.has('A'),
    isExpanded: given.has('x'),
    isQuiet: given.has('q'),
    stopsOnError: given.values('v').some((one) => /^ON_ERROR_STOP=(1|on|true|yes)?$/i.test(one)),
    isSingleTransaction: given.has('1'),
    commands,
  }
  const [database, name] = [...given.values('d').slice(-1), ...given.operands]
  const url =
    /^postgres(?:ql)?:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?([^:/]*)(?::(\d+))?(?:\/([^?]*))?/.exec(
      database ?? '',
    )
  if (url) {
    options.user = url[1] || options.user
    options.password = url[2] ?? options.password
    options.host = url[3] || options.host
    options.port = Number(url[4] ?? options.port)
    options.database = url[5] ?? ''
    applyKeywords(options, database?.slice(url[0].length).replaceAll('&', ' ') ?? '')
  } else if (database?.includes('=')) applyKeywords(options, database)
  else if (database) options.database = database
  if (name) options.user = name
  options.database ||= options.user
  options.host ||= defaultSocketDirectoryOf(process)
  return options
}

/** Applies a connection string such as `host=db user=shop`. */
function applyKeywords(options: PsqlOptions, text: string): void {
  for (const [, key, value = ''] of text.matchAll(/(\w+)='?([^\s']*)/g)) {
    if (key === 'host' || key === 'user' || key === 'password') options[key] = value
    if (key === 'port') options.port = Number(value)
    if (key === 'dbname') options.database = value
  }
}

export function* createdb(process: Process): Task<number> {
  const options = yield* parseOptions(process, createdbOptions)
  if (typeof options === 'number') return options
  const commands = [{ text: `create database "${options.database}"` }]
  const psql = new Psql(process, { ...options, database: 'postgres', isQuiet: true, commands })
  return Math.min(yield* psql.run(), 1)
}

export function* psql(process: Process): Task<number> {
  const options = yield* parseOptions(process, psqlOptions)
  if (typeof options === 'number') return options
  return yield* new Psql(process, options).run()
}

const transactionMarks = { open: '*', aborted: '!' }

class Psql {
  readonly #process: Process
  readonly #options: PsqlOptions
  /** Undefined until the first login. */
  #server: { readonly connection: TcpConnection; readonly address: string } | undefined
  #transaction: TransactionStatus

  constructor(process: Process, options: PsqlOptions) {
    this.#process = process
    this.#options = options
  }

  *run(): Task<number> {
    const { commands } = this.#options
    const error = yield* this.#connect()
    if (error) {
      yield* this.#process.errors.write(`psql: error: ${error}\n`)
      return 2
    }
    return yield* commands.length > 0 ? this.#runCommands() : this.#runRepl()
  }

  *#runCommands(): Task<number> {
    const { commands, stopsOnError, isSingleTransaction } = this.#options
    if (isSingleTransaction && !(yield* this.#query('begin'))) return 2
    let code = 0
    for (const { text, isScript } of commands) {
      code = yield* this.#execute(text, !isScript)
      if (isScript && code === 1) code = stopsOnError ? 3 : 0
      if (code === 2 || (code !== 0 && stopsOnError)) return code
    }
    if (!isSingleTransaction) return code
    const response = yield* this.#query('commit')
    if (response?.fault) yield* this.#process.errors.write(formatError(response.fault, ''))
    return response ? (response.fault ? 3 : code) : 2
  }

  *#runRepl(): Task<number> {
    const { terminal, input } = this.#process
    if (terminal) {
      const version = this.#process.variables.get('PG_VERSION')?.split('-')[0] ?? '17.6'
      yield* this.#process.print(`psql (${version})\nType "help" for help.\n\n`)
    }
    const readLine = newLineReader(input)
    let pending = ''
    for (;;) {
      const { database } = this.#options
      const mark = this.#transaction ? transactionMarks[this.#transaction] : ''
      if (terminal) yield* this.#process.print(`${database}${pending === '' ? '=' : '-'}${mark}# `)
      const line = yield* readLine()
      if (line === undefined && pending.trim() !== '') yield* this.#execute(pending)
      if (line === undefined || /^\s*(\\q|quit|exit)\s*;?\s*$/.test(line)) return 0
      if (/^\s*\\/.test(line)) yield* this.#execute(line.trim())
      else {
        pending += `${line}\n`
        const isInBody = pending.split('$$').length % 2 === 0
        if (isInBody || !/(;|\\gexec)\s*$/.test(pending)) continue
        const code = yield* this.#execute(translateMetaCommands(pending))
        if (code === 2 && !terminal) return 2
        if (code !== 0 && !terminal && this.#options.stopsOnError) return 3
      }
      pending = ''
    }
  }

  #send(connection: TcpConnection, address: string, query: Query) {
    const { host, port, user, database, password } = this.#options
    const { declared, network } = this.#process.computer
    const isSocket = host.startsWith('/')
    const isLoopback = isSocket || /^(localhost$|127\.|::1$)/.test(host)
    const login = { user, database, password, isSocket, isLoopback }
    const text = JSON.stringify({
      ...login,
      ...query,
      isSetup: declared?.isBatch,
    } satisfies SqlRequest)
    const message = { protocol: 'postgres', session: connection.id, connection, text }
    return network.sendMessage(address, port, message, timeoutOf(query.sql))
  }

  /** Sends SQL to the server. Undefined if the connection is lost, after printing the error. */
  *#query(sql: string, isOneQuery = false): Task<SqlResponse | undefined> {
    const process = this.#process
    const { connection, address } = this.#server!
    process.handle('INT', () => {
      process.handle('INT', undefined)
      process.errors.write('Cancel request sent\n').next()
      this.#send(connection, address, { sql: '' })
    })
    const outcome = yield* wait(this.#send(connection, address, { sql, isOneQuery }))
    process.handle('INT', undefined)
    const response = outcome.ok ? (JSON.parse(outcome.value) as SqlResponse) : undefined
    this.#transaction = response?.transaction
    if (outcome.ok) return response
    const resets = process.terminal && this.#options.commands.length === 0
    const ending = resets
      ? `The connection to the server was lost. Attempting reset: ${(yield* this.#connect()) ? 'Failed' : 'Succeeded'}.`
      : 'connection to server was lost'
    const cause =
      outcome.fault === 'timeout'
        ? 'could not receive data from server: Connection timed out\n'
        : `${connection.closed.value ?? ''}server closed the connection unexpectedly\n\tThis probably means the server terminated abnormally\n\tbefore or while processing the request.\n`
    yield* process.errors.write(`${cause}${ending}\n`)
    return undefined
  }

  /** Opens a connection, which replaces the present one. Returns the error if that fails. */
  *#connect(): Task<string | undefined> {
    const { host, port, user } = this.#options
    const socket = socketOf(host, port)
    const socketError = (reason: string) =>
      `connection to server on socket "${socket}" failed: ${reason}\n\tIs the server running locally and accepting connections on that socket?`
    const target = findEndpoint(this.#process, socket, { host, port })
    if (!target.ok) return socketError(errorText(target.error))
    const { network } = this.#process.computer
    const found = yield* wait(network.resolve(target.value.host, seconds(5)))
    const address = found.ok ? found.value[0] : undefined
    const attempt = socket
      ? `connection to server on socket "${socket}"`
      : `connection to server at "${host}"${address === host ? '' : ` (${address})`}, port ${port}`
    const isTemporaryFailure = !found.ok && found.fault !== 'name'
    const resolveError = isTemporaryFailure
      ? 'Temporary failure in name resolution'
      : 'Name or service not known'
    if (address === undefined)
      return `could not translate host name "${host}" to address: ${resolveError}`
    const connection = network.openConnection(this.#process.pid)
    const outcome = yield* wait(this.#send(connection, address, { sql: '' }))
    if (!outcome.ok || outcome.value === '') {
      const reason =
        !outcome.ok && outcome.fault === 'timeout' ? 'Connection timed out' : 'Connection refused'
      if (socket) return socketError(reason)
      return `${attempt} failed: ${reason}\n\tIs the server running on that host and accepting TCP/IP connections?`
    }
    const response = JSON.parse(outcome.value) as SqlResponse
    if (response.refused === undefined) {
      this.#server?.connection.close()
      this.#server = { connection, address }
      this.#transaction = undefined
      return undefined
    }
    connection.close()
    if (response.refused === 'password') {
      this.#options.password = yield* promptForPassword(
        this.#process,
        `Password for user ${user}: `,
      )
      if (this.#options.password) return yield* this.#connect()
    }
    const reason =
      response.refused === 'password'
        ? 'fe_sendauth: no password supplied'
        : `FATAL:  ${response.refused}`
    return `${attempt} failed: ${reason}`
  }

  /**
   * Runs SQL or a meta-command. Returns psql's exit code: 1 after an error, and 2 after a
   * connection failure.
   */
  *#execute(command: string, isOneQuery = false): Task<number> {
    if (command.startsWith('\\')) return yield* this.#runMetaCommand(command)
    const goesOnAfterError = !isOneQuery && !this.#options.stopsOnError
    let code = 0
    for (let sql: string | undefined = command; sql !== undefined;) {
      const response: SqlResponse | undefined = yield* this.#query(sql, isOneQuery)
      if (!response) return 2
      for (const result of response.results) yield* this.#printResult(result)
      if (response.notices) yield* this.#process.errors.write(response.notices)
      if (!response.fault) break
      yield* this.#process.errors.write(formatError(response.fault, response.statement ?? ''))
      code = 1
      sql = goesOnAfterError ? response.rest : undefined
    }
    return code
  }

  *#printResult({ tag, columns, rows = [], notice, warning }: SqlResult): Task<void> {
    const { isTuplesOnly, isUnaligned, isExpanded, isQuiet } = this.#options
    if (warning) yield* this.#process.errors.write(`WARNING:  ${warning}\n`)
    if (notice) yield* this.#process.errors.write(`NOTICE:  ${notice}\n`)
    if (columns) {
      const names = columns.map((name) => name.split('\0')[0] as string)
      const cells = rows.map((row) => row.map(formatCell))
      if (isExpanded) {
        const width = Math.max(...names.map((name) => name.length))
        const records = cells.map(
          (row, i) =>
            `-[ RECORD ${i + 1} ]\n${row.map((value, index) => `${names[index]?.padEnd(width)} | ${value}\n`).join('')}`,
        )
        yield* this.#process.print(`${records.join('')}\n`)
      } else if (isUnaligned) {
        const head = isTuplesOnly ? '' : `${names.join('|')}\n`
        const foot = isTuplesOnly ? '' : `(${rows.length} row${rows.length === 1 ? '' : 's'})\n`
        yield* this.#process.print(head + cells.map((row) => `${row.join('|')}\n`).join('') + foot)
      } else {
        const text = psqlTable({ columns: names, rows }, formatCell)
        yield* this.#process.print(
          isTuplesOnly ? `${text.split('\n').slice(2, -3).join('\n')}\n\n` : text,
        )
      }
    }
    if (!/^(SELECT|SHOW|DESCRIBE)/.test(tag) && !isQuiet) yield* this.#process.print(`${tag}\n`)
  }

  *#runMetaCommand(command: string): Task<number> {
    const [written = '', arg] = command.replace(/;\s*$/, '').trim().split(/\s+/)
    const name = written.replace(/^(\\[dl]\w*)\+$/, '$1')
    const isVerbose = name !== written
    const options = this.#options
    const { user, database, host, port } = options
    if (name === '\\q' || name === '\\quit') return 0
    if (this.#transaction === 'aborted' && /^\\[dl]/.test(name)) {
      yield* this.#process.errors.write(formatError(abortedError, ''))
      return 1
    }
    if (name === '\\x') {
      options.isExpanded = !options.isExpanded
      yield* this.#process.print(`Expanded display is ${options.isExpanded ? 'on' : 'off'}.\n`)
      return 0
    }
    if (name === '\\c' || name === '\\connect') {
      const before = options.database
      options.database = arg ?? before
      const error = yield* this.#connect()
      if (error) options.database = before
      const connected = `You are now connected to database "${options.database}" as user "${user}".\n`
      yield* error ? this.#process.errors.write(`${error}\n`) : this.#process.print(connected)
      return error ? 2 : 0
    }
    if (name === '\\conninfo') {
      const via = socketOf(host, port) ? `via socket in "${host}"` : `on host "${host}"`
      yield* this.#process.print(
        `You are connected to database "${database}" as user "${user}" ${via} at port "${port}".\n`,
      )
      return 0
    }
    if (name === '\\du') {
      const all = 'Superuser, Create role, Create DB, Replication, Bypass RLS'
      const table = { columns: ['Role name', 'Attributes'], rows: [[user, all]] }
      const text = psqlTable(
        isVerbose ? this.#withDetails(written, table, { Description: null }) : table,
        formatCell,
        'List of roles',
      )
      yield* this.#process.print(text.replace(/\(1 row\)\n/, ''))
      return 0
    }
    if (name === '\\l' || name === '\\list') {
      const response = yield* this.#query('show databases')
      if (!response) return 2
      const rows = (response.results[0]?.rows ?? []).map(([one = '']) => [
        one,
        user,
        'UTF8',
        'libc',
        'en_US.utf8',
        'en_US.utf8',
        null,
        null,
        null,
      ])
      const columns = [
        'Name',
        'Owner',
        'Encoding',
        'Locale Provider',
        'Collate',
        'Ctype',
        'Locale',
        'ICU Rules',
        'Access privileges',
      ]
      const details = { Size: '7484 kB', Tablespace: 'pg_default', Description: null }
      const table = isVerbose
        ? this.#withDetails(written, { columns, rows }, details)
        : { columns, rows }
      yield* this.#process.print(psqlTable(table, formatCell, 'List of databases'))
      return 0
    }
    if (/^\\dt?$/.test(name) && arg === undefined) {
      const response = yield* this.#query('show tables')
      if (!response) return 2
      const rows = (response.results[0]?.rows ?? []).map(([one = '']) => [
        'public',
        one,
        'table',
        user,
      ])
      const table = { columns: ['Schema', 'Name', 'Type', 'Owner'], rows }
      const details = {
        Persistence: 'permanent',
        'Access method': 'heap',
        Size: '8192 bytes',
        Description: null,
      }
      if (rows.length === 0) yield* this.#process.errors.write('Did not find any relations.\n')
      else
        yield* this.#process.print(
          psqlTable(
            isVerbose ? this.#withDetails(written, table, details) : table,
            formatCell,
            'List of relations',
          ),
        )
      return 0
    }
    if (name === '\\d' && arg) {
      if (isVerbose) yield* reportGap(this.#process, ignoredGap('option', `the + of ${written}`))
      return yield* this.#describe(arg)
    }
    if (otherMetaCommands.test(name)) {
      const isDisplayOnly = /^\\([dlhz?]|s[fv]?\b)/.test(name)
      yield* reportGap(this.#process, { ...refusedGap('program', command.trim()), isDisplayOnly })
      return 1
    }
    yield* this.#process.errors.write(`invalid command ${written}\nTry \\? for help.\n`)
    return 1
  }

  /** Adds the columns of a `+` form, with the same value in each row. A size is a guess. */
  #withDetails(
    command: string,
    { columns, rows }: Listing,
    details: { [name: string]: SqlValue },
  ): Listing {
    if (details.Size)
      this.#process.computer.recordGap(
        guessedGap('program', command, `The sizes that ${command} shows are made up`),
      )
    return {
      columns: [...columns, ...Object.keys(details)],
      rows: rows.map((row) => [...row, ...Object.values(details)]),
    }
  }

  *#describe(name: string): Task<number> {
    const response = yield* this.#query(`describe ${name}`)
    if (!response) return 2
    if (response.fault) {
      yield* this.#process.errors.write(`Did not find any relation named "${name}".\n`)
      return 1
    }
    const fields = response.results[0]?.rows ?? []
    const rows = fields.map(([column = '', type, nullable, , initial, extra]) => {
      const defaultValue = extra ? `nextval('${name}_${column}_seq'::regclass)` : initial
      return [
        column,
        typeName(String(type)),
        null,
        nullable === 'NO' ? 'not null' : null,
        defaultValue ?? null,
      ] as SqlValue[]
    })
    const columns = ['Column', 'Type', 'Collation', 'Nullable', 'Default']
    const table = psqlTable(
      { columns, rows },
      (value) => (value === null ? '' : String(value)),
      `Table "public.${name}"`,
    )
    const key = fields.find((field) => field[3] === 'PRI')?.[0]
    const indexes = key ? `Indexes:\n    "${name}_pkey" PRIMARY KEY, btree (${key})\n` : ''
    yield* this.#process.print(table.replace(/\(\d+ rows?\)\n\n$/, `${indexes}\n`))
    return 0
  }
}

function formatCell(value: SqlValue): string {
  if (typeof value === 'boolean') return value ? 't' : 'f'
  return value === null ? '' : String(value)
}

function typeName(type: string): string {
  const names: { readonly [type: string]: string } = {
    int: 'integer',
    serial: 'integer',
    bigserial: 'bigint',
    bool: 'boolean',
    timestamp: 'timestamp without time zone',
  }
  return names[type] ?? type.replace(/^varchar/, 'character varying')
}

export function* pgIsReady(process: Process): Task<number> {
  const options = yield* parseOptions(process, pgIsReadyOptions)
  if (typeof options === 'number') return options
  const { host, port, isQuiet } = options
  const target = findEndpoint(process, socketOf(host, port), { host, port })
  const outcome = target.ok
    ? yield* wait(process.computer.network.connect(target.value.host, port, seconds(3)))
    : target
  const address = `${host}:${port}`
  if (!isQuiet)
    yield* process.print(`${address} - ${outcome.ok ? 'accepting connections' : 'no response'}\n`)
  return outcome.ok ? 0 : 2
}

// PostgreSQL's client programs, `psql` and `pg_isready`.
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { Process } from '../../shell/process'
import { lines } from '../servers/lines'
import type { Cause } from '../sql/fault'
import type { SqlAnswer, SqlQuestion } from '../sql/server'
import { psqlTable } from '../sql/table-text'
import type { Result } from '../sql/tables'
import type { Value } from '../sql/values'

interface Settings {
  host: string
  port: number
  user: string
  database: string
  password: string | undefined
  isBare: boolean
  isPlain: boolean
  isExpanded: boolean
  isQuiet: boolean
  readonly commands: string[]
}

const withValue = 'hpUdcfFPRTvoL'

/**
 * Parses psql's arguments and its `PG*` environment variables. Undefined for `--version`, after
 * printing the version.
 */
function* readSettings(process: Process): Task<Settings | undefined> {
  const { variables, args } = process
  const user = variables.get('PGUSER') ?? (process.files.user.uid === 0 ? 'root' : 'postgres')
  const settings: Settings = {
    host: variables.get('PGHOST') ?? '',
    port: Number(variables.get('PGPORT') ?? 5432),
    user,
    database: variables.get('PGDATABASE') ?? '',
    password: variables.get('PGPASSWORD'),
    isBare: false,
    isPlain: false,
    isExpanded: false,
    isQuiet: false,
    commands: [],
  }
  const long: { readonly [name: string]: string } = {
    host: 'h',
    port: 'p',
    username: 'U',
    dbname: 'd',
    command: 'c',
    file: 'f',
    'tuples-only': 't',
    'no-align': 'A',
  }
  const words: string[] = []
  const rest = args.slice(1).toReversed()
  for (let word = rest.pop(); word !== undefined; word = rest.pop()) {
    const [, name, value] = /^--([\w-]+)(?:=([\s\S]*))?$/.exec(word) ?? []
    if (name === 'version' || word === '-V') {
      yield* process.print(
        `psql (PostgreSQL) ${variables.get('PG_VERSION')?.split('-')[0] ?? '17.6'}\n`,
      )
      return undefined
    }
    const letters = name ? (long[name] ?? '') : word.startsWith('-') ? word.slice(1) : undefined
    if (letters === undefined) {
      words.push(word)
      continue
    }
    for (let i = 0; i < letters.length; i++) {
      const letter = letters[i] as string
      if (!withValue.includes(letter)) {
        if (letter === 't') settings.isBare = true
        if (letter === 'A') settings.isPlain = true
        if (letter === 'x') settings.isExpanded = true
        if (letter === 'q') settings.isQuiet = true
        continue
      }
      const given = value ?? (letters.slice(i + 1) || rest.pop() || '')
      if (letter === 'h') settings.host = given
      if (letter === 'p') settings.port = Number(given)
      if (letter === 'U') settings.user = given
      if (letter === 'd') words.unshift(given)
      if (letter === 'c') settings.commands.push(given)
      if (letter === 'f') {
        const read = process.files.read(given)
        settings.commands.push(read.ok ? read.value : '')
      }
      break
    }
  }
  const [database, name] = words
  const url =
    /^postgres(?:ql)?:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?([^:/]*)(?::(\d+))?(?:\/([^?]*))?/.exec(
      database ?? '',
    )
  if (url) {
    settings.user = url[1] || settings.user
    settings.password = url[2] ?? settings.password
    settings.host = url[3] || settings.host
    settings.port = Number(url[4] ?? settings.port)
    settings.database = url[5] ?? ''
  } else if (database) settings.database = database
  if (name) settings.user = name
  settings.database ||= settings.user
  return settings
}

export function* psql(process: Process): Task<number> {
  const settings = yield* readSettings(process)
  if (!settings) return 0
  return yield* new Psql(process, settings).run()
}

class Psql {
  readonly #process: Process
  readonly #settings: Settings

  constructor(process: Process, settings: Settings) {
    this.#process = process
    this.#settings = settings
  }

  *run(): Task<number> {
    const { commands } = this.#settings
    if (commands.length > 0) {
      let code = 0
      for (const command of commands) {
        code = yield* this.#do(command)
        if (code === 2) return 2
      }
      return code
    }
    return yield* this.#converse()
  }

  *#converse(): Task<number> {
    const { terminal, input } = this.#process
    const answer = yield* this.#ask('')
    if (!answer) return 2
    if (terminal) {
      const version = this.#process.variables.get('PG_VERSION')?.split('-')[0] ?? '17.6'
      yield* this.#process.print(`psql (${version})\nType "help" for help.\n\n`)
    }
    const next = lines(input)
    let begun = ''
    for (;;) {
      const { database } = this.#settings
      if (terminal) yield* this.#process.print(`${database}${begun === '' ? '=' : '-'}# `)
      const line = yield* next()
      if (line === undefined || /^\s*(\\q|quit|exit)\s*;?\s*$/.test(line)) return 0
      if (/^\s*\\/.test(line)) yield* this.#do(line.trim())
      else {
        begun += `${line}\n`
        if (!/;\s*$/.test(begun)) continue
        if ((yield* this.#do(begun)) === 2) return 2
      }
      begun = ''
    }
  }

  /**
   * Sends SQL to the server. Undefined if the connection or the login failed, after printing the
   * error.
   */
  *#ask(sql: string): Task<SqlAnswer | undefined> {
    const { host, port, user, database, password } = this.#settings
    const isLocal = host === '' || host.startsWith('/')
    const socket = `${host || '/var/run/postgresql'}/.s.PGSQL.${port}`
    const question: SqlQuestion = { user, database, password, sql }
    const target = isLocal ? '127.0.0.1' : host
    const { network } = this.#process.computer
    const found = yield* wait(network.resolve(target, seconds(5)))
    const address = found.ok ? found.value[0] : undefined
    const place = isLocal
      ? `connection to server on socket "${socket}"`
      : `connection to server at "${host}"${address === host ? '' : ` (${address})`}, port ${port}`
    const fail = function* (process: Process, text: string): Task<undefined> {
      yield* process.errors.write(`psql: error: ${text}\n`)
      return undefined
    }
    const isLost = !found.ok && found.fault !== 'name'
    const unknown = isLost ? 'Temporary failure in name resolution' : 'Name or service not known'
    if (address === undefined) {
      return yield* fail(
        this.#process,
        `could not translate host name "${host}" to address: ${unknown}`,
      )
    }
    const talk = { protocol: 'postgres', session: '', text: JSON.stringify(question) }
    const outcome = yield* wait(network.talk(address, port, talk, seconds(130)))
    if (!outcome.ok || outcome.value === '') {
      const why =
        !outcome.ok && outcome.fault === 'timeout'
          ? 'Connection timed out'
          : isLocal
            ? 'No such file or directory'
            : 'Connection refused'
      const hint = isLocal
        ? 'locally and accepting connections on that socket'
        : 'on that host and accepting TCP/IP connections'
      return yield* fail(this.#process, `${place} failed: ${why}\n\tIs the server running ${hint}?`)
    }
    const answer = JSON.parse(outcome.value) as SqlAnswer
    if (answer.refused === undefined) return answer
    const why =
      answer.refused === 'password'
        ? 'fe_sendauth: no password supplied'
        : `FATAL:  ${answer.refused}`
    return yield* fail(this.#process, `${place} failed: ${why}`)
  }

  /**
   * Runs SQL or a meta-command. Returns psql's exit code: 1 after an error, and 2 after a
   * connection failure.
   */
  *#do(command: string): Task<number> {
    if (command.startsWith('\\')) return yield* this.#meta(command)
    const answer = yield* this.#ask(command)
    if (!answer) return 2
    for (const result of answer.results) yield* this.#tell(result)
    if (!answer.fault) return 0
    yield* this.#process.errors.write(faultText(answer.fault, answer.statement ?? ''))
    return 1
  }

  *#tell({ tag, columns, rows = [], notice }: Result): Task<void> {
    const { isBare, isPlain, isExpanded, isQuiet } = this.#settings
    if (notice) yield* this.#process.errors.write(`NOTICE:  ${notice}\n`)
    if (columns) {
      const names = columns.map((name) => name.split('\0')[0] as string)
      const cells = rows.map((row) => row.map(cell))
      if (isExpanded) {
        const width = Math.max(...names.map((name) => name.length))
        const records = cells.map(
          (row, i) =>
            `-[ RECORD ${i + 1} ]\n${row.map((value, at) => `${names[at]?.padEnd(width)} | ${value}\n`).join('')}`,
        )
        yield* this.#process.print(`${records.join('')}\n`)
      } else if (isPlain) {
        const head = isBare ? '' : `${names.join('|')}\n`
        const foot = isBare ? '' : `(${rows.length} row${rows.length === 1 ? '' : 's'})\n`
        yield* this.#process.print(head + cells.map((row) => `${row.join('|')}\n`).join('') + foot)
      } else {
        const text = psqlTable({ columns: names, rows }, cell)
        yield* this.#process.print(
          isBare ? `${text.split('\n').slice(2, -3).join('\n')}\n\n` : text,
        )
      }
    }
    if (!/^(SELECT|SHOW|DESCRIBE)/.test(tag) && !isQuiet) yield* this.#process.print(`${tag}\n`)
  }

  *#meta(command: string): Task<number> {
    const [name = '', arg] = command.trim().split(/\s+/)
    const settings = this.#settings
    const { user, database, host, port } = settings
    if (name === '\\q') return 0
    if (name === '\\x') {
      settings.isExpanded = !settings.isExpanded
      yield* this.#process.print(`Expanded display is ${settings.isExpanded ? 'on' : 'off'}.\n`)
      return 0
    }
    if (name === '\\c' || name === '\\connect') {
      const before = settings.database
      settings.database = arg ?? before
      const answer = yield* this.#ask('')
      if (answer)
        yield* this.#process.print(
          `You are now connected to database "${settings.database}" as user "${user}".\n`,
        )
      else settings.database = before
      return answer ? 0 : 2
    }
    if (name === '\\conninfo') {
      const place = host === '' ? 'via socket in "/var/run/postgresql"' : `on host "${host}"`
      yield* this.#process.print(
        `You are connected to database "${database}" as user "${user}" ${place} at port "${port}".\n`,
      )
      return 0
    }
    if (name === '\\du') {
      const all = 'Superuser, Create role, Create DB, Replication, Bypass RLS'
      const text = psqlTable(
        { columns: ['Role name', 'Attributes'], rows: [[user, all]] },
        cell,
        'List of roles',
      )
      yield* this.#process.print(text.replace(/\(1 row\)\n/, ''))
      return 0
    }
    if (name === '\\l' || name === '\\list') {
      const answer = yield* this.#ask('show databases')
      if (!answer) return 2
      const rows = (answer.results[0]?.rows ?? []).map(([one = '']) => [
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
      yield* this.#process.print(psqlTable({ columns, rows }, cell, 'List of databases'))
      return 0
    }
    if (/^\\d(t\+?)?$/.test(name) && arg === undefined) {
      const answer = yield* this.#ask('show tables')
      if (!answer) return 2
      const rows = (answer.results[0]?.rows ?? []).map(([one = '']) => [
        'public',
        one,
        'table',
        user,
      ])
      if (rows.length === 0) yield* this.#process.errors.write('Did not find any relations.\n')
      else
        yield* this.#process.print(
          psqlTable(
            { columns: ['Schema', 'Name', 'Type', 'Owner'], rows },
            cell,
            'List of relations',
          ),
        )
      return 0
    }
    if (name === '\\d' && arg) return yield* this.#describe(arg)
    yield* this.#process.errors.write(`invalid command ${name}\nTry \\? for help.\n`)
    return 1
  }

  *#describe(name: string): Task<number> {
    const answer = yield* this.#ask(`describe ${name}`)
    if (!answer) return 2
    if (answer.fault) {
      yield* this.#process.errors.write(`Did not find any relation named "${name}".\n`)
      return 1
    }
    const fields = answer.results[0]?.rows ?? []
    const rows = fields.map(([column = '', type, isFree, , initial, extra]) => {
      const counts = extra ? `nextval('${name}_${column}_seq'::regclass)` : initial
      return [
        column,
        typeName(String(type)),
        null,
        isFree === 'NO' ? 'not null' : null,
        counts ?? null,
      ] as Value[]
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

function cell(value: Value): string {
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

function faultText(reason: Cause, statement: string): string {
  const pointed = (text: string, at: number) => {
    const before = statement.slice(0, at)
    const number = before.split('\n').length
    const line = statement.split('\n')[number - 1] ?? ''
    const head = `LINE ${number}: `
    const column = at - (before.lastIndexOf('\n') + 1)
    return `ERROR:  ${text}\n${head}${line}\n${' '.repeat(head.length + column)}^\n`
  }
  switch (reason.kind) {
    case 'syntax':
      return pointed(
        reason.near === ''
          ? 'syntax error at end of input'
          : `syntax error at or near "${reason.near}"`,
        reason.at,
      )
    case 'no table':
      return pointed(`relation "${reason.name}" does not exist`, reason.at)
    case 'no column':
      return pointed(`column "${reason.name}" does not exist`, reason.at)
    case 'no table to drop':
      return `ERROR:  table "${reason.name}" does not exist\n`
    case 'table exists':
      return `ERROR:  relation "${reason.name}" already exists\n`
    case 'no database':
      return `ERROR:  database "${reason.name}" does not exist\n`
    case 'database exists':
      return `ERROR:  database "${reason.name}" already exists\n`
    case 'no database chosen':
      return 'ERROR:  no database\n'
    case 'null':
      return `ERROR:  null value in column "${reason.name}" of relation "${reason.table}" violates not-null constraint\nDETAIL:  Failing row contains (${reason.row}).\n`
    case 'duplicate':
      return `ERROR:  duplicate key value violates unique constraint "${reason.table}_pkey"\nDETAIL:  Key (${reason.key})=(${reason.value}) already exists.\n`
    case 'other':
      return `ERROR:  ${reason.text}\n`
  }
}

export function* pgIsReady(process: Process): Task<number> {
  const args = process.args.slice(1)
  const value = (...names: readonly string[]) =>
    args[args.findIndex((arg) => names.includes(arg)) + 1]
  const has = (...names: readonly string[]) => args.some((arg) => names.includes(arg))
  const host = has('-h', '--host') ? (value('-h', '--host') ?? '') : ''
  const port = Number(has('-p', '--port') ? value('-p', '--port') : 5432)
  const target = host === '' || host.startsWith('/') ? '127.0.0.1' : host
  const outcome = yield* wait(process.computer.network.connect(target, port, seconds(3)))
  const place = `${host || '/var/run/postgresql'}:${port}`
  if (!has('-q'))
    yield* process.print(`${place} - ${outcome.ok ? 'accepting connections' : 'no response'}\n`)
  return outcome.ok ? 0 : 2
}

// A small in-memory SQL engine that the simulated PostgreSQL, MySQL and MariaDB servers share.
import { refuse } from './fault'
import { Parser } from './parser'
import { select } from './select'
import { type Column, type Databases, newDatabase, type Result, type Table } from './tables'
import { Expressions, type Row, type Surroundings, type Value } from './values'

/** A client's SQL session: the server's databases, and which of them is selected. */
export interface Session extends Surroundings {
  database: string
  readonly databases: Databases
}

const nothing: Row = new Map()

/** Matches the first keyword of statements that are valid SQL but are not simulated. */
const notHere =
  /^(analyze|call|checkpoint|cluster|comment|copy|declare|do|execute|explain|listen|lock|merge|notify|optimize|prepare|reindex|replace|revoke|savepoint|vacuum|with)$/

/** Executes one SQL statement. Throws `SqlError` if the statement is invalid or fails. */
export function execute(session: Session, sql: string): Result {
  const parser = new Parser(sql, !session.isMysql)
  const verb = parser.next()
  const known = Object.hasOwn(verbs, verb.text) ? verbs[verb.text] : undefined
  if (notHere.test(verb.text)) refuse({ kind: 'other', text: `${verb.raw} is not simulated here` })
  return known && verb.kind === 'word' ? known(session, parser) : parser.fault(verb)
}

type Verb = (session: Session, parser: Parser) => Result

const done = (tag: string, changed = 0): Result => ({ tag, changed })

const verbs: { readonly [word: string]: Verb } = {
  alter: (session, parser) => {
    if (!parser.take('table')) return done('ALTER ROLE')
    parser.take('if', 'exists')
    const table = tableOf(session, parser)
    if (parser.take('add')) {
      parser.take('column')
      const column = readColumn(session, parser)
      table.columns.push(column)
      for (const row of table.rows) row.push(column.initial?.() ?? null)
    } else if (parser.take('drop')) {
      parser.take('column')
      const at = columnAt(table, parser.name(), 0)
      table.columns.splice(at, 1)
      for (const row of table.rows) row.splice(at, 1)
    }
    return done('ALTER TABLE')
  },
  begin: () => done('BEGIN'),
  commit: () => done('COMMIT'),
  create,
  delete: (session, parser) => {
    parser.expect('from')
    const table = tableOf(session, parser)
    const isMeant = where(session, parser)
    const before = table.rows.length
    table.rows = table.rows.filter((row) => !isMeant(named(table, row)))
    return done(`DELETE ${before - table.rows.length}`, before - table.rows.length)
  },
  desc: describe,
  describe,
  drop: (session, parser) => {
    const kind = parser.name()
    const isSoft = parser.take('if', 'exists')
    const name = parser.name()
    if (kind === 'database' || kind === 'schema') {
      if (!session.databases.delete(name) && !isSoft) refuse({ kind: 'no database', name })
      return done('DROP DATABASE')
    }
    if (kind !== 'table') return done(`DROP ${kind.toUpperCase()}`)
    if (!tables(session).delete(name) && !isSoft) refuse({ kind: 'no table to drop', name })
    return done('DROP TABLE')
  },
  flush: () => done('FLUSH'),
  grant: () => done('GRANT'),
  insert,
  rollback: () => done('ROLLBACK'),
  select: (session, parser) => select(session, parser, (name, at) => find(session, name, at)),
  set: () => done('SET'),
  show,
  start: () => done('START TRANSACTION'),
  truncate: (session, parser) => {
    parser.take('table')
    tableOf(session, parser).rows = []
    return done('TRUNCATE TABLE')
  },
  update: (session, parser) => {
    const table = tableOf(session, parser)
    parser.expect('set')
    const changes = parser.list(() => {
      const { at } = parser.peek
      const column = columnAt(table, parser.name(), at)
      parser.expect('=')
      return { column, value: new Expressions(parser, session).read() }
    })
    const isMeant = where(session, parser)
    const meant = table.rows.filter((row) => isMeant(named(table, row)))
    for (const row of meant) {
      const before = named(table, row)
      for (const { column, value } of changes) row[column] = value(before, [])
    }
    return done(`UPDATE ${meant.length}`, meant.length)
  },
  use: (session, parser) => {
    const name = parser.name()
    if (!session.databases.has(name)) refuse({ kind: 'no database', name })
    session.database = name
    return done('Database changed')
  },
}

function tables(session: Session): Map<string, Table> {
  if (session.database === '') return refuse({ kind: 'no database chosen' })
  return (
    session.databases.get(session.database) ??
    refuse({ kind: 'no database', name: session.database })
  )
}

function find(session: Session, given: string, at: number): Table {
  const [first = '', second] = given.split('.')
  const isOther = second !== undefined && session.databases.has(first)
  const all = isOther ? session.databases.get(first) : tables(session)
  return all?.get(second ?? first) ?? refuse({ kind: 'no table', name: given, at })
}

function tableOf(session: Session, parser: Parser): Table {
  const { at } = parser.peek
  return find(session, parser.name(), at)
}

function columnAt(table: Table, name: string, at: number): number {
  const position = table.columns.findIndex((column) => column.name === name)
  return position < 0 ? refuse({ kind: 'no column', name, at }) : position
}

function named(table: Table, row: readonly Value[]): Row {
  return new Map(table.columns.map((column, i) => [column.name, row[i] ?? null]))
}

function where(session: Session, parser: Parser): (row: Row) => boolean {
  if (!parser.take('where')) return () => true
  const test = new Expressions(parser, session).read()
  return (row) => Boolean(test(row, []))
}

function create(session: Session, parser: Parser): Result {
  parser.take('or', 'replace')
  parser.take('temporary')
  const kind = parser.name()
  const isSoft = parser.take('if', 'not', 'exists')
  const name = parser.name()
  if (kind === 'database' || (kind === 'schema' && session.isMysql)) {
    if (!session.databases.has(name)) session.databases.set(name, newDatabase())
    else if (!isSoft) refuse({ kind: 'database exists', name })
    return done('CREATE DATABASE', 1)
  }
  if (kind !== 'table') return done(`CREATE ${kind === 'user' ? 'ROLE' : kind.toUpperCase()}`)
  const all = tables(session)
  if (all.has(name)) {
    if (!isSoft) refuse({ kind: 'table exists', name })
    return { ...done('CREATE TABLE'), notice: `relation "${name}" already exists, skipping` }
  }
  const table: Table = { name, columns: [], rows: [], last: 0 }
  parser.expect('(')
  parser.list(() => {
    const isRule = /^(primary|foreign|unique|constraint|key|index|check)$/.test(parser.peek.text)
    if (!isRule) {
      table.columns.push(readColumn(session, parser))
      return
    }
    const keys = /^primary\s+key\s*\(([^)]*)\)/i.exec(parser.skipTo(',', ')'))?.[1]
    for (const column of table.columns) {
      if (keys?.split(',').some((key) => key.trim().replace(/["`]/g, '') === column.name)) {
        Object.assign(column, { isKey: true, isNeeded: true })
      }
    }
  })
  parser.expect(')')
  all.set(name, table)
  return done('CREATE TABLE')
}

function readColumn(session: Session, parser: Parser): Column {
  const name = parser.name()
  const type = parser.skipTo(
    ',',
    ')',
    'not',
    'null',
    'primary',
    'default',
    'unique',
    'auto_increment',
    'references',
    'generated',
    'check',
    'comment',
  )
  const rules = { isKey: false, isNeeded: false, counts: /serial/i.test(type) }
  let initial: (() => Value) | undefined
  for (;;) {
    if (parser.take('not', 'null')) rules.isNeeded = true
    else if (parser.take('primary', 'key')) Object.assign(rules, { isKey: true, isNeeded: true })
    else if (parser.take('default')) {
      const value = new Expressions(parser, session).read()
      initial = () => value(nothing, [])
    } else if (parser.take('auto_increment')) rules.counts = true
    else if (parser.take('generated')) {
      rules.counts = true
      parser.skipTo(',', ')', 'primary', 'not')
    } else if (!parser.take('null') && !parser.take('unique')) break
  }
  parser.skipTo(',', ')')
  return { name, type: type.trim().toLowerCase(), ...rules, ...(initial ? { initial } : {}) }
}

function insert(session: Session, parser: Parser): Result {
  parser.take('ignore')
  parser.expect('into')
  const table = tableOf(session, parser)
  const places = parser.take('(')
    ? parser.list(() => {
        const { at } = parser.peek
        return columnAt(table, parser.name(), at)
      })
    : table.columns.map((_, i) => i)
  if (places.length > 0 && parser.peek.text === ')') parser.next()
  if (!parser.take('values')) parser.expect('value')
  const rows = parser.list(() => {
    parser.expect('(')
    const values = parser.list(() => new Expressions(parser, session).read()(nothing, []))
    parser.expect(')')
    return rowOf(table, places, values, session)
  })
  for (const row of rows) checkKeys(table, row)
  const isQuiet = parser.take('on', 'conflict') && parser.take('do', 'nothing')
  if (!isQuiet) table.rows.push(...rows.map((row) => [...row]))
  const returned = parser.take('returning')
    ? table.columns.filter(({ name }) => parser.take('*') || parser.take(name) || parser.take(','))
    : []
  const output = returned.length > 0 && {
    columns: returned.map(({ name }) => name),
    rows: rows.map((row) => returned.map((column) => row[table.columns.indexOf(column)] ?? null)),
  }
  return { ...done(`INSERT 0 ${rows.length}`, rows.length), ...(output || {}) }
}

function rowOf(
  table: Table,
  places: readonly number[],
  values: readonly Value[],
  { isMysql }: Session,
): Value[] {
  if (values.length > places.length) {
    refuse({
      kind: 'other',
      text: isMysql
        ? "Column count doesn't match value count at row 1"
        : 'INSERT has more expressions than target columns',
    })
  }
  const row = table.columns.map((column, i) => {
    const given = places.indexOf(i)
    const value = given < 0 || given >= values.length ? undefined : (values[given] as Value)
    if (column.counts && (value === undefined || value === null)) return ++table.last
    if (column.counts) table.last = Math.max(table.last, Number(value))
    return value === undefined ? (column.initial?.() ?? null) : typed(value, column)
  })
  table.columns.forEach(({ name, isNeeded }, i) => {
    if (!isNeeded || row[i] !== null) return
    const shown = row.map((value) => (value === null ? 'null' : String(value))).join(', ')
    refuse({ kind: 'null', name, table: table.name, row: shown })
  })
  return row
}

function typed(value: Value, { type }: Column): Value {
  if (value === null || typeof value !== 'string') return value
  return /^(int|bigint|smallint|serial|numeric|decimal|float|double|real)/.test(type) &&
    value !== '' &&
    !Number.isNaN(Number(value))
    ? Number(value)
    : value
}

function checkKeys(table: Table, row: readonly Value[]): void {
  table.columns.forEach(({ name, isKey }, i) => {
    if (!isKey || !table.rows.some((other) => other[i] === row[i])) return
    refuse({ kind: 'duplicate', key: name, value: String(row[i]), table: table.name })
  })
}

function describe(session: Session, parser: Parser): Result {
  const table = tableOf(session, parser)
  return {
    tag: 'DESCRIBE',
    changed: 0,
    columns: ['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'],
    rows: table.columns.map(({ name, type, isNeeded, isKey, counts, initial }) => [
      name,
      type,
      isNeeded ? 'NO' : 'YES',
      isKey ? 'PRI' : '',
      initial?.() ?? null,
      counts ? 'auto_increment' : '',
    ]),
  }
}

const settings: { readonly [name: string]: string } = {
  data_directory: '/var/lib/postgresql/data',
  max_connections: '100',
  port: '5432',
  shared_buffers: '128MB',
  timezone: 'Etc/UTC',
  wal_level: 'replica',
}

function show(session: Session, parser: Parser): Result {
  const list = (column: string, names: Iterable<string>): Result => {
    const rows = [...names].sort().map((name) => [name])
    return { tag: 'SHOW', changed: 0, columns: [column], rows }
  }
  if (parser.take('databases') || parser.take('schemas'))
    return list('Database', session.databases.keys())
  if (parser.take('tables')) return list(`Tables_in_${session.database}`, tables(session).keys())
  if (parser.take('variables')) {
    const name = /like\s+'([^']*)'/i.exec(parser.sql)?.[1] ?? ''
    return {
      tag: 'SHOW',
      changed: 0,
      columns: ['Variable_name', 'Value'],
      rows: name === 'max_connections' ? [[name, '151']] : [],
    }
  }
  if (parser.take('processlist'))
    return { tag: 'SHOW', changed: 0, columns: ['Id', 'User'], rows: [[8, session.user]] }
  const name = parser.name()
  const value = Object.hasOwn(settings, name) ? settings[name] : undefined
  if (value === undefined)
    refuse({ kind: 'other', text: `unrecognized configuration parameter "${name}"` })
  return { tag: 'SHOW', changed: 0, columns: [name], rows: [[value ?? null]] }
}

// A small in-memory SQL engine that the simulated PostgreSQL, MySQL and MariaDB servers share.
import { likeMatcher } from '../../../std/regex/glob'
import { changeAccount, type SqlAccounts } from './accounts'
import { refuseSql, throwSqlError } from './error'
import { SqlParser } from './parser'
import { select } from './select'
import {
  newDatabase,
  type SqlColumn,
  type SqlDatabases,
  type SqlResult,
  type SqlTable,
} from './tables'
import { ExpressionParser, type SqlContext, type SqlRow, type SqlValue } from './values'

/** A client's SQL session: the server's databases, and which of them is selected. */
export interface SqlSession extends SqlContext {
  database: string
  readonly databases: SqlDatabases
  readonly accounts: SqlAccounts
}

const emptyRow: SqlRow = new Map()

/** Matches the first keyword of statements that are valid SQL but are not simulated. */
const unsupportedStatement =
  /^(analyze|call|checkpoint|cluster|comment|copy|declare|do|execute|explain|listen|lock|merge|notify|optimize|prepare|reindex|replace|revoke|savepoint|vacuum|with)$/

/** Executes one SQL statement. Throws `SqlError` if the statement is invalid or fails. */
export function execute(session: SqlSession, sql: string): SqlResult {
  const parser = new SqlParser(sql, !session.isMysql)
  const verb = parser.next()
  const handler = Object.hasOwn(handlers, verb.text) ? handlers[verb.text] : undefined
  if (unsupportedStatement.test(verb.text)) refuseSql(verb.raw)
  return handler && verb.kind === 'word' ? handler(session, parser) : parser.throwSyntaxError(verb)
}

type StatementHandler = (session: SqlSession, parser: SqlParser) => SqlResult

const commandResult = (tag: string, changed = 0): SqlResult => ({ tag, changed })

const takeUser = (parser: SqlParser) => parser.take('user') || parser.take('role')

const handlers: { readonly [keyword: string]: StatementHandler } = {
  alter: (session, parser) => {
    if (parser.take('system')) refuseSql('ALTER SYSTEM')
    if (takeUser(parser)) changeAccount(session, 'alter', parser)
    if (!parser.take('table')) return commandResult('ALTER ROLE')
    parser.take('if', 'exists')
    const table = parseTableName(session, parser)
    if (parser.take('add')) {
      parser.take('column')
      const column = parseColumn(session, parser)
      table.columns = [...table.columns, column]
      table.rows = table.rows.map((row) => [...row, column.initial?.() ?? null])
    } else if (parser.take('drop')) {
      parser.take('column')
      const index = columnIndex(table, parser.name(), 0)
      table.columns = table.columns.toSpliced(index, 1)
      table.rows = table.rows.map((row) => row.toSpliced(index, 1))
    }
    return commandResult('ALTER TABLE')
  },
  create,
  delete: (session, parser) => {
    parser.expect('from')
    const table = parseTableName(session, parser)
    const matchesWhere = parseWhere(session, parser)
    const before = table.rows.length
    table.rows = table.rows.filter((row) => !matchesWhere(toNamedRow(table, row)))
    return commandResult(`DELETE ${before - table.rows.length}`, before - table.rows.length)
  },
  desc: describe,
  describe,
  drop: (session, parser) => {
    if (takeUser(parser)) {
      changeAccount(session, 'drop', parser)
      return commandResult('DROP ROLE')
    }
    const kind = parser.name()
    const ifExists = parser.take('if', 'exists')
    const name = kind === 'table' ? parser.name() : parser.databaseName()
    if (kind === 'database' || kind === 'schema') {
      if (!session.databases.delete(name) && !ifExists) throwSqlError({ kind: 'no database', name })
      return commandResult('DROP DATABASE')
    }
    if (kind !== 'table') return commandResult(`DROP ${kind.toUpperCase()}`)
    if (!tables(session).delete(name) && !ifExists)
      throwSqlError({ kind: 'no table to drop', name })
    return commandResult('DROP TABLE')
  },
  flush: () => commandResult('FLUSH'),
  grant: () => commandResult('GRANT'),
  insert,
  select: (session, parser) => select(session, parser, (name, at) => findTable(session, name, at)),
  set: ({ sessions, isMysql }, { sql }) => {
    const limit = /global[\s.]+max_connections\s*=\s*(\d+)/i.exec(sql)?.[1]
    if (isMysql && limit) sessions.limits.set('max_connections', Number(limit))
    return commandResult('SET')
  },
  show,
  start: () => commandResult('START'),
  truncate: (session, parser) => {
    parser.take('table')
    parseTableName(session, parser).rows = []
    return commandResult('TRUNCATE TABLE')
  },
  update: (session, parser) => {
    const table = parseTableName(session, parser)
    parser.expect('set')
    const changes = parser.list(() => {
      const { at } = parser.peek
      const column = columnIndex(table, parser.name(), at)
      parser.expect('=')
      return { column, value: new ExpressionParser(parser, session).parse() }
    })
    const matchesWhere = parseWhere(session, parser)
    let count = 0
    table.rows = table.rows.map((row) => {
      const before = toNamedRow(table, row)
      if (!matchesWhere(before)) return row
      count++
      const updated = [...row]
      for (const { column, value } of changes) updated[column] = value(before, [])
      return updated
    })
    return commandResult(`UPDATE ${count}`, count)
  },
  use: (session, parser) => {
    const name = parser.databaseName()
    if (!session.databases.has(name)) throwSqlError({ kind: 'no database', name })
    session.database = name
    return commandResult('Database changed')
  },
}

function tables(session: SqlSession): Map<string, SqlTable> {
  if (session.database === '') return throwSqlError({ kind: 'no database chosen' })
  return (
    session.databases.get(session.database) ??
    throwSqlError({ kind: 'no database', name: session.database })
  )
}

/** Splits a name such as `shop.orders` into the database's tables and the table's own name. */
function locateTable(session: SqlSession, name: string): readonly [Map<string, SqlTable>, string] {
  const [first = '', second] = name.split('.')
  const isNamed = ([database]: readonly [string, unknown]) => database.toLowerCase() === first
  const named = second === undefined ? undefined : [...session.databases].find(isNamed)?.[1]
  return [named ?? tables(session), second ?? first]
}

function findTable(session: SqlSession, qualifiedName: string, at: number): SqlTable {
  const [all, name] = locateTable(session, qualifiedName)
  const table = all.get(name) ?? catalogTable(session, name)
  return table ?? throwSqlError({ kind: 'no table', name: qualifiedName, at })
}

const idleStates = { open: 'idle in transaction', aborted: 'idle in transaction (aborted)' }

/** Returns one of the PostgreSQL catalogs that scripts and administrators query. */
function catalogTable(session: SqlSession, name: string): SqlTable | undefined {
  if (session.isMysql || !/^pg_(database|roles|stat_activity)$/.test(name)) return undefined
  const table = (names: string, rows: SqlValue[][]) => {
    const column = { type: 'name', isKey: false, isNeeded: false, counts: false }
    return {
      name,
      columns: names.split(' ').map((name) => ({ ...column, name })),
      rows,
      sequence: { last: 0 },
    }
  }
  const keysOf = (all: ReadonlyMap<string, unknown>) => [...all.keys()].map((key) => [key])
  if (name === 'pg_roles') return table('rolname', keysOf(session.accounts))
  if (name === 'pg_database') return table('datname', keysOf(session.databases))
  const rows = [...session.sessions.values()].map(
    ({ id, login, query, reply, transaction }): SqlValue[] => {
      const idle = transaction ? idleStates[transaction] : 'idle'
      const waiting = reply?.done === false ? ['active', 'PgSleep'] : [idle, 'ClientRead']
      const state = id === session.client?.id ? ['active', null] : waiting
      return [id, 'client backend', query, query && 'psql', ...login, ...state]
    },
  )
  const others =
    'checkpointer,background writer,walwriter,autovacuum launcher,logical replication launcher'
  rows.push(...others.split(',').map((type, i) => [60 + i, type, '', '']))
  const names = 'pid backend_type query application_name usename datname client_addr state'
  return table(`${names} wait_event`, rows)
}

function parseTableName(session: SqlSession, parser: SqlParser): SqlTable {
  const { at } = parser.peek
  return findTable(session, parser.name(), at)
}

function columnIndex(table: SqlTable, name: string, at: number): number {
  const position = table.columns.findIndex((column) => column.name === name)
  return position < 0 ? throwSqlError({ kind: 'no column', name, at }) : position
}

function toNamedRow(table: SqlTable, row: readonly SqlValue[]): SqlRow {
  return new Map(table.columns.map((column, i) => [column.name, row[i] ?? null]))
}

function parseWhere(session: SqlSession, parser: SqlParser): (row: SqlRow) => boolean {
  if (!parser.take('where')) return () => true
  const test = new ExpressionParser(parser, session).parse()
  return (row) => Boolean(test(row, []))
}

function create(session: SqlSession, parser: SqlParser): SqlResult {
  parser.take('or', 'replace')
  parser.take('temporary')
  if (takeUser(parser)) {
    changeAccount(session, 'create', parser)
    return commandResult('CREATE ROLE')
  }
  const kind = parser.name()
  const ifNotExists = parser.take('if', 'not', 'exists')
  const qualifiedName = kind === 'table' ? parser.name() : parser.databaseName()
  if (kind === 'database' || (kind === 'schema' && session.isMysql)) {
    if (!session.databases.has(qualifiedName)) session.databases.set(qualifiedName, newDatabase())
    else if (!ifNotExists) throwSqlError({ kind: 'database exists', name: qualifiedName })
    return commandResult('CREATE DATABASE', 1)
  }
  if (kind !== 'table') return commandResult(`CREATE ${kind.toUpperCase()}`)
  const [all, name] = locateTable(session, qualifiedName)
  if (all.has(name)) {
    if (!ifNotExists) throwSqlError({ kind: 'table exists', name })
    return {
      ...commandResult('CREATE TABLE'),
      notice: `relation "${name}" already exists, skipping`,
    }
  }
  const table: SqlTable = { name, columns: [], rows: [], sequence: { last: 0 } }
  parser.expect('(')
  parser.list(() => {
    const isConstraint = /^(primary|foreign|unique|constraint|key|index|check)$/.test(
      parser.peek.text,
    )
    if (!isConstraint) {
      table.columns = [...table.columns, parseColumn(session, parser)]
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
  return commandResult('CREATE TABLE')
}

function parseColumn(session: SqlSession, parser: SqlParser): SqlColumn {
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
  const constraints = { isKey: false, isNeeded: false, counts: /serial/i.test(type) }
  let defaults: Pick<SqlColumn, 'defaultSql' | 'initial'> = {}
  for (;;) {
    if (parser.take('not', 'null')) constraints.isNeeded = true
    else if (parser.take('primary', 'key'))
      Object.assign(constraints, { isKey: true, isNeeded: true })
    else if (parser.take('default')) {
      const { at } = parser.peek
      new ExpressionParser(parser, session).parse()
      const defaultSql = parser.sql.slice(at, parser.peek.at)
      defaults = { defaultSql, initial: parseDefault(session, defaultSql) }
    } else if (parser.take('auto_increment')) constraints.counts = true
    else if (parser.take('generated')) {
      constraints.counts = true
      parser.skipTo(',', ')', 'primary', 'not')
    } else if (!parser.take('null') && !parser.take('unique')) break
  }
  parser.skipTo(',', ')')
  return { name, type: type.trim().toLowerCase(), ...constraints, ...defaults }
}

/** Returns a function that evaluates a column's `DEFAULT` expression for a new row. */
export function parseDefault(context: SqlContext, sql: string): () => SqlValue {
  const value = new ExpressionParser(new SqlParser(sql, !context.isMysql), context).parse()
  return () => value(emptyRow, [])
}

function insert(session: SqlSession, parser: SqlParser): SqlResult {
  parser.take('ignore')
  parser.expect('into')
  const table = parseTableName(session, parser)
  const columnIndexes = parser.take('(')
    ? parser.list(() => {
        const { at } = parser.peek
        return columnIndex(table, parser.name(), at)
      })
    : table.columns.map((_, i) => i)
  if (columnIndexes.length > 0 && parser.peek.text === ')') parser.next()
  if (!parser.take('values')) parser.expect('value')
  const rows = parser.list(() => {
    parser.expect('(')
    const values = parser.list(() => new ExpressionParser(parser, session).parse()(emptyRow, []))
    parser.expect(')')
    return buildRow(table, columnIndexes, values, session)
  })
  for (const row of rows) checkKeys(table, row)
  const ignoresConflicts = parser.take('on', 'conflict') && parser.take('do', 'nothing')
  if (!ignoresConflicts) table.rows = [...table.rows, ...rows]
  const returned = parser.take('returning')
    ? table.columns.filter(({ name }) => parser.take('*') || parser.take(name) || parser.take(','))
    : []
  const output = returned.length > 0 && {
    columns: returned.map(({ name }) => name),
    rows: rows.map((row) => returned.map((column) => row[table.columns.indexOf(column)] ?? null)),
  }
  return { ...commandResult(`INSERT 0 ${rows.length}`, rows.length), ...(output || {}) }
}

function buildRow(
  table: SqlTable,
  columnIndexes: readonly number[],
  values: readonly SqlValue[],
  { isMysql }: SqlSession,
): SqlValue[] {
  if (values.length > columnIndexes.length) {
    throwSqlError({
      kind: 'other',
      text: isMysql
        ? "Column count doesn't match value count at row 1"
        : 'INSERT has more expressions than target columns',
    })
  }
  const row = table.columns.map((column, i) => {
    const valueIndex = columnIndexes.indexOf(i)
    const value =
      valueIndex < 0 || valueIndex >= values.length ? undefined : (values[valueIndex] as SqlValue)
    if (column.counts && (value === undefined || value === null)) return ++table.sequence.last
    if (column.counts) table.sequence.last = Math.max(table.sequence.last, Number(value))
    return value === undefined ? (column.initial?.() ?? null) : coerce(value, column)
  })
  table.columns.forEach(({ name, isNeeded }, i) => {
    if (!isNeeded || row[i] !== null) return
    const formattedRow = row.map((value) => (value === null ? 'null' : String(value))).join(', ')
    throwSqlError({ kind: 'null', name, table: table.name, row: formattedRow })
  })
  return row
}

function coerce(value: SqlValue, { type }: SqlColumn): SqlValue {
  if (value === null || typeof value !== 'string') return value
  return /^(int|bigint|smallint|serial|numeric|decimal|float|double|real)/.test(type) &&
    value !== '' &&
    !Number.isNaN(Number(value))
    ? Number(value)
    : value
}

function checkKeys(table: SqlTable, row: readonly SqlValue[]): void {
  table.columns.forEach(({ name, isKey }, i) => {
    if (!isKey || !table.rows.some((other) => other[i] === row[i])) return
    throwSqlError({ kind: 'duplicate', key: name, value: String(row[i]), table: table.name })
  })
}

function describe(session: SqlSession, parser: SqlParser): SqlResult {
  const table = parseTableName(session, parser)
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
  port: '5432',
  shared_buffers: '128MB',
  timezone: 'Etc/UTC',
  wal_level: 'replica',
}

function show(session: SqlSession, parser: SqlParser): SqlResult {
  const list = (column: string, names: Iterable<string>): SqlResult => {
    const rows = [...names].sort().map((name) => [name])
    return { tag: 'SHOW', changed: 0, columns: [column], rows }
  }
  if (parser.take('databases') || parser.take('schemas'))
    return list('Database', session.databases.keys())
  if (parser.take('tables')) return list(`Tables_in_${session.database}`, tables(session).keys())
  const { sessions } = session
  parser.take('global')
  if (parser.take('variables') || parser.take('status')) {
    const matches = likeMatcher(/like\s+['"]([^'"]*)/i.exec(parser.sql)?.[1] ?? '%', true)
    const status = [['Threads_connected', sessions.size] as const]
    const all = /\bstatus\b/i.test(parser.sql) ? status : [...sessions.limits]
    const rows = all.filter(([name]) => matches(name)).map((row) => row.map(String))
    return { tag: 'SHOW', changed: 0, columns: ['Variable_name', 'Value'], rows }
  }
  const rows = [...sessions.values()].map(({ id, login: [user, , host] }) => [id, user, host])
  if (parser.take('processlist'))
    return { tag: 'SHOW', changed: 0, columns: ['Id', 'User', 'Host'], rows }
  const name = parser.name()
  const limit = sessions.limits.get(name)?.toString()
  const value = Object.hasOwn(settings, name) ? settings[name] : limit
  if (value === undefined)
    throwSqlError({ kind: 'other', text: `unrecognized configuration parameter "${name}"` })
  return { tag: 'SHOW', changed: 0, columns: [name], rows: [[value ?? null]] }
}

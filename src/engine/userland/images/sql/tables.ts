import type { SqlAccounts } from './accounts'
import type { SqlValue } from './values'

/** A table column. Its fields are serialized by name into the database's data file. */
export interface SqlColumn {
  readonly name: string
  /** The column's SQL type as it was declared, in lowercase. */
  readonly type: string
  readonly isKey: boolean
  /** Whether the column is `NOT NULL`. */
  readonly isNeeded: boolean
  /** Whether the column auto-increments (`SERIAL`, `AUTO_INCREMENT` or `GENERATED`). */
  readonly counts: boolean
  /** The column's `DEFAULT` expression. Undefined if the column has none. */
  readonly defaultSql?: string
  /** Evaluates `defaultSql`. */
  readonly initial?: () => SqlValue
}

/** A statement replaces the arrays and rows that it changes, because transactions share the others. */
export interface SqlTable {
  readonly name: string
  columns: readonly SqlColumn[]
  rows: readonly (readonly SqlValue[])[]
  /** The latest auto-increment value. All copies share it, so a rollback doesn't reset it. */
  readonly sequence: { last: number }
}

type StoredTable = Omit<SqlTable, 'sequence'> & SqlTable['sequence']

export type SqlDatabases = Map<string, Map<string, SqlTable>>

/** What a SQL server keeps in its data file. */
export interface Contents {
  readonly databases: SqlDatabases
  readonly accounts: SqlAccounts
}

export interface SqlResult {
  /** PostgreSQL's command tag for the statement, such as `INSERT 0 1`. */
  readonly tag: string
  /** The number of affected rows. */
  readonly changed: number
  readonly columns?: readonly string[]
  readonly rows?: readonly (readonly SqlValue[])[]
  readonly notice?: string
  /** Only psql prints it. */
  readonly warning?: string
}

export function newDatabase(): Map<string, SqlTable> {
  return new Map()
}

export function copyContents({ databases, accounts }: Contents): Contents {
  const copyTables = (tables: Map<string, SqlTable>) =>
    new Map([...tables].map(([name, table]) => [name, { ...table }]))
  return {
    databases: new Map([...databases].map(([name, tables]) => [name, copyTables(tables)])),
    accounts: new Map(accounts),
  }
}

/** Serializes databases as JSON, which leaves out the functions that evaluate defaults. */
export function dump(databases: SqlDatabases): string {
  const store = ({ sequence, ...table }: SqlTable): StoredTable => ({ ...table, ...sequence })
  return JSON.stringify(
    [...databases].map(([name, tables]) => [name, [...tables.values()].map(store)]),
  )
}

export function restore(text: string, parseDefault: (sql: string) => () => SqlValue): SqlDatabases {
  const serialized = JSON.parse(text) as readonly (readonly [string, readonly StoredTable[]])[]
  const restoreColumn = (column: SqlColumn): SqlColumn =>
    column.defaultSql ? { ...column, initial: parseDefault(column.defaultSql) } : column
  const restoreTable = ({ last, ...table }: StoredTable) =>
    [
      table.name,
      { ...table, columns: table.columns.map(restoreColumn), sequence: { last } },
    ] as const
  return new Map(serialized.map(([name, tables]) => [name, new Map(tables.map(restoreTable))]))
}

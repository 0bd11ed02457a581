import type { Value } from './values'

/** A table column. Its fields are serialized by name into the database's data file. */
export interface Column {
  readonly name: string
  /** The column's SQL type as it was declared, in lowercase. */
  readonly type: string
  readonly isKey: boolean
  /** Whether the column is `NOT NULL`. */
  readonly isNeeded: boolean
  /** Whether the column auto-increments (`SERIAL`, `AUTO_INCREMENT` or `GENERATED`). */
  readonly counts: boolean
  /** Evaluates the column's `DEFAULT` expression. Undefined if the column has none. */
  readonly initial?: () => Value
}

export interface Table {
  readonly name: string
  readonly columns: Column[]
  rows: Value[][]
  /** The table's latest auto-increment value. */
  last: number
}

export type Databases = Map<string, Map<string, Table>>

export interface Result {
  /** PostgreSQL's command tag for the statement, such as `INSERT 0 1`. */
  readonly tag: string
  /** The number of affected rows. */
  readonly changed: number
  readonly columns?: readonly string[]
  readonly rows?: readonly (readonly Value[])[]
  readonly notice?: string
}

export function newDatabase(): Map<string, Table> {
  return new Map()
}

export function dump(databases: Databases): string {
  const serialized = [...databases].map(([name, tables]) => [
    name,
    [...tables.values()].map((table) => ({
      ...table,
      columns: table.columns.map((column) => {
        const value = column.initial?.()
        return value === undefined ? column : { ...column, initial: undefined, value }
      }),
    })),
  ])
  return JSON.stringify(serialized)
}

type SerializedDatabase = readonly [
  string,
  readonly (Omit<Table, 'columns'> & { columns: (Column & { value?: Value })[] })[],
]

export function restore(text: string): Databases {
  const serialized = JSON.parse(text) as readonly SerializedDatabase[]
  return new Map(
    serialized.map(([name, tables]) => {
      const entries = tables.map((table): [string, Table] => {
        const columns = table.columns.map(({ value, ...column }) =>
          value === undefined ? column : { ...column, initial: () => value },
        )
        return [table.name, { ...table, columns }]
      })
      return [name, new Map(entries)]
    }),
  )
}

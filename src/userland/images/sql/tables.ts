import type { Value } from './values'

export interface Column {
  readonly name: string
  /** As it was written, in small letters. */
  readonly type: string
  readonly isKey: boolean
  readonly isNeeded: boolean
  /** It gives numbers to rows that bring none. */
  readonly counts: boolean
  readonly initial?: () => Value
}

export interface Table {
  readonly name: string
  readonly columns: Column[]
  rows: Value[][]
  /** The last number that was given. */
  last: number
}

export type Databases = Map<string, Map<string, Table>>

export interface Result {
  /** `INSERT 0 1`. */
  readonly tag: string
  readonly changed: number
  readonly columns?: readonly string[]
  readonly rows?: readonly (readonly Value[])[]
  readonly notice?: string
}

export function newDatabase(): Map<string, Table> {
  return new Map()
}

export function dump(databases: Databases): string {
  const plain = [...databases].map(([name, tables]) => [
    name,
    [...tables.values()].map((table) => ({
      ...table,
      columns: table.columns.map((column) => {
        const value = column.initial?.()
        return value === undefined ? column : { ...column, initial: undefined, value }
      }),
    })),
  ])
  return JSON.stringify(plain)
}

type Kept = readonly [
  string,
  readonly (Omit<Table, 'columns'> & { columns: (Column & { value?: Value })[] })[],
]

export function restore(text: string): Databases {
  const plain = JSON.parse(text) as readonly Kept[]
  return new Map(
    plain.map(([name, tables]) => {
      const own = tables.map((table): [string, Table] => {
        const columns = table.columns.map(({ value, ...column }) =>
          value === undefined ? column : { ...column, initial: () => value },
        )
        return [table.name, { ...table, columns }]
      })
      return [name, new Map(own)]
    }),
  )
}

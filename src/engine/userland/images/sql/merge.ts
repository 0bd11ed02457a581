// Applies a transaction's changes to what other clients have committed since. Real servers prevent
// a conflict with locks, for which the second writer waits. Here the open transaction fails.
import { refusedGap } from '../../../std/gap'
import { SqlError } from './error'
import { type Contents, newDatabase, type SqlTable } from './tables'

/** `own` and `committed` both descend from `base`. */
interface Versions<T> {
  readonly base: T
  readonly own: T
  readonly committed: T
}

function refuseConflict(): never {
  const gap = refusedGap(
    'operand',
    'locks',
    "Kubarium doesn't simulate locks, and another client has changed the same data",
  )
  throw new SqlError({ kind: 'transaction', text: gap.notice }, gap)
}

/** Throws a `SqlError` if both have changed the same row, table definition or user. */
export function mergeContents({ base, own, committed }: Versions<Contents>): Contents {
  const databases = new Map(committed.databases)
  for (const [name, tables] of own.databases) {
    const tablesIn = (contents: Contents) => contents.databases.get(name) ?? newDatabase()
    const versions = { base: tablesIn(base), own: tables, committed: tablesIn(committed) }
    const merged = mergeMaps(versions, isSameTable, mergeRows)
    if (databases.has(name)) databases.set(name, merged)
  }
  const accounts = { base: base.accounts, own: own.accounts, committed: committed.accounts }
  return { databases, accounts: mergeMaps(accounts, Object.is, refuseConflict) }
}

const isSameTable = (a?: SqlTable, b?: SqlTable): boolean =>
  a?.columns === b?.columns && a?.rows === b?.rows

function mergeMaps<T>(
  maps: Versions<ReadonlyMap<string, T>>,
  isSame: (a?: T, b?: T) => boolean,
  mergeValues: (values: Versions<T>) => T,
): Map<string, T> {
  const merged = new Map(maps.committed)
  for (const key of new Set([...maps.base.keys(), ...maps.own.keys()])) {
    const [base, own, committed] = [maps.base.get(key), maps.own.get(key), merged.get(key)]
    if (isSame(base, own)) continue
    if (!isSame(base, committed)) {
      if (!base || !own || !committed) refuseConflict()
      merged.set(key, mergeValues({ base, own, committed }))
    } else if (own === undefined) merged.delete(key)
    else merged.set(key, own)
  }
  return merged
}

function mergeRows({ base, own, committed }: Versions<SqlTable>): SqlTable {
  if (own.columns !== base.columns || committed.columns !== base.columns) refuseConflict()
  const [baseRows, ownRows] = [new Set(base.rows), new Set(own.rows)]
  const removed = new Set(base.rows.filter((row) => !ownRows.has(row)))
  const added = own.rows.filter((row) => !baseRows.has(row))
  const kept = committed.rows.filter((row) => !removed.has(row))
  if (kept.length + removed.size !== committed.rows.length) refuseConflict()
  for (const [index, { isKey }] of base.columns.entries()) {
    const keys = new Set(isKey ? kept.map((row) => row[index]) : [])
    if (added.some((row) => keys.has(row[index]))) refuseConflict()
  }
  return { ...committed, rows: [...kept, ...added] }
}

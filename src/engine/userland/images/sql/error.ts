import { type Gap, ProgramError, refusedGap } from '../../../std/gap'
import type { Errno } from '../../files/errno'

/**
 * The reason why a SQL statement failed. Each client formats it as its own database's error
 * message.
 */
export type SqlErrorReason =
  | { readonly kind: 'syntax'; readonly near: string; readonly rest: string; readonly at: number }
  | { readonly kind: 'no table' | 'no column'; readonly name: string; readonly at: number }
  | { readonly kind: 'no table to drop' | 'table exists'; readonly name: string }
  | { readonly kind: 'no database' | 'database exists'; readonly name: string }
  | { readonly kind: 'no database chosen' }
  | { readonly kind: 'null'; readonly name: string; readonly table: string; readonly row: string }
  | {
      readonly kind: 'duplicate'
      readonly key: string
      readonly value: string
      readonly table: string
    }
  | { readonly kind: 'write'; readonly file: string; readonly errno: Errno }
  | { readonly kind: 'transaction' | 'other'; readonly text: string }

export const abortedError: SqlErrorReason = {
  kind: 'transaction',
  text: 'current transaction is aborted, commands ignored until end of transaction block',
}

export class SqlError extends ProgramError {
  readonly reason: SqlErrorReason

  constructor(reason: SqlErrorReason, gap?: Gap) {
    super(gap ?? reason.kind)
    this.reason = reason
  }
}

/** Refuses SQL that the real server has. */
export function refuseSql(name: string): never {
  const gap = refusedGap('operand', name)
  throw new SqlError({ kind: 'other', text: gap.notice }, gap)
}

export function throwSqlError(reason: SqlErrorReason): never {
  throw new SqlError(reason)
}

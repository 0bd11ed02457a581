// The users of a SQL server. Every user has every privilege, from any host.
import { bytesToHex } from '../../../api/pki/asn1'
import { sha256Of } from '../../../api/pki/signature'
import { bytesOf } from '../../../std/bytes'
import { throwSqlError } from './error'
import type { SqlParser } from './parser'

/** The hash of each user's password, by user name. */
export type SqlAccounts = Map<string, string>

export const hashPassword = (password: string): string => bytesToHex(sha256Of(bytesOf(password)))

interface AccountSession {
  readonly accounts: SqlAccounts
  readonly isMysql: boolean
}

/** Executes the rest of `CREATE USER`, `ALTER USER` or `DROP USER`, or of their `ROLE` forms. */
export function changeAccount(
  { accounts, isMysql }: AccountSession,
  verb: 'create' | 'alter' | 'drop',
  parser: SqlParser,
): void {
  const isOptional = parser.take('if', 'not', 'exists') || parser.take('if', 'exists')
  const name = parser.next().text
  const exists = accounts.has(name)
  if (exists === (verb === 'create')) {
    // In MySQL, the same name with another host is another user.
    if (isOptional || (isMysql && exists)) return
    const text = isMysql
      ? `Operation ${verb.toUpperCase()} USER failed for '${name}'@'%'`
      : `role "${name}" ${exists ? 'already exists' : 'does not exist'}`
    throwSqlError({ kind: 'other', text })
  }
  parser.skipTo('password', 'by')
  parser.next()
  const password = parser.peek.kind === 'text' ? parser.peek.text : undefined
  if (verb === 'drop') accounts.delete(name)
  else if (password !== undefined || !exists) accounts.set(name, hashPassword(password ?? ''))
}

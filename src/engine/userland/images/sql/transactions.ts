// The transactions of one connection. A transaction writes to a copy of the server's contents, so
// its changes are lost with the connection or the server, unless it commits.
import { type GapRecorder, ignoredGap } from '../../../std/gap'
import type { TransactionStatus } from '../servers/sessions'
import { abortedError, refuseSql, throwSqlError } from './error'
import { mergeContents } from './merge'
import { type Contents, copyContents, type SqlResult } from './tables'
import { tokenizeSql } from './tokens'

export interface TransactionHost extends GapRecorder {
  readonly isMysql: boolean
  /** What all clients have committed. It is replaced, and never changed. */
  committed: Contents
}

interface Transaction {
  /** The committed contents from which `own` descends. */
  base: Contents
  own: Contents
  /** Whether it began without `BEGIN`, in a PostgreSQL query that has several statements. */
  isImplicit: boolean
  isAborted: boolean
}

// These match a statement's tokens, joined by spaces.
const reads = /^(select|show|desc|describe|set|use)\b/
const mysqlCommits = /^((create|drop)(?! temporary)|alter|truncate|grant|revoke|flush|lock)\b/
const outsideTransactions = /^(create|drop) database\b/
const unsimulatedControl =
  /^(rollback( \w+)? to|release|(commit|rollback) prepared)\b|^(begin|start|commit|rollback|set transaction)\b.*\b(read only|and chain)|^set .*global.autocommit/
const autocommitValue = /^set\b.*\bautocommit (?:: )?= (\S+)/

const isolationGap = ignoredGap(
  'operand',
  'isolation levels',
  "Kubarium doesn't simulate isolation levels, so a transaction reads what other clients commit",
)

export class Transactions {
  /** MySQL's `autocommit`. Without it, every statement begins a transaction. */
  autocommits = true
  readonly #host: TransactionHost
  #open: Transaction | undefined

  constructor(host: TransactionHost) {
    this.#host = host
  }

  get status(): TransactionStatus {
    return this.#open && (this.#open.isAborted ? 'aborted' : 'open')
  }

  /** PostgreSQL calls it before each statement of a query that has several. */
  beginImplicit(): void {
    this.#open ??= { ...this.#newTransaction(), isImplicit: true }
  }

  commitImplicit(): void {
    if (this.#open?.isImplicit) this.#commit()
  }

  /** After an error, PostgreSQL's transaction can only roll back, while MySQL's goes on. */
  noteError(): void {
    if (this.#host.isMysql || !this.#open) return
    if (this.#open.isImplicit) this.#open = undefined
    else this.#open.isAborted = true
  }

  /** Runs a statement. Unless it controls transactions, `execute` applies it to the contents. */
  run(sql: string, execute: (contents: Contents) => SqlResult): SqlResult {
    const { isMysql } = this.#host
    const tokens = tokenizeSql(sql, !isMysql)
    const words = tokens.map(({ text }) => text.toLowerCase()).join(' ')
    if (unsimulatedControl.test(words)) refuseSql(words.trim().toUpperCase())
    const ending = (isMysql ? /^(commit|rollback) / : /^(commit|rollback|end|abort) /).exec(words)
    if (ending) return this.#end(ending[1] === 'commit' || ending[1] === 'end')
    // In a script of psql, `use` stands for `\connect`, which opens another connection.
    if (!isMysql && words.startsWith('use ')) this.#open = undefined
    if (this.#open?.isAborted) throwSqlError(abortedError)
    if (/^(begin|start transaction) /.test(words))
      return this.#begin(words.startsWith('begin') ? 'BEGIN' : 'START TRANSACTION')
    const autocommit = autocommitValue.exec(words)?.[1]
    if (autocommit) this.#setAutocommit(!/^(0|off|false)$/.test(autocommit))
    if (isMysql && mysqlCommits.test(words)) this.#commit()
    else if (!this.autocommits) this.#open ??= this.#newTransaction()
    const forbidden = this.#open && outsideTransactions.exec(words)?.[0].toUpperCase()
    if (forbidden) {
      const text = `${forbidden} cannot run inside a transaction block`
      throwSqlError({ kind: 'transaction', text })
    }
    const contents = this.#visibleContents()
    if (reads.test(words)) return execute(contents)
    // A statement that fails halfway has changed only this copy.
    const changed = copyContents(contents)
    const result = execute(changed)
    if (this.#open) this.#open.own = changed
    else this.#host.committed = changed
    return result
  }

  #newTransaction(): Transaction {
    const { committed } = this.#host
    return { base: committed, own: committed, isImplicit: false, isAborted: false }
  }

  #begin(tag: string): SqlResult {
    if (this.#host.isMysql) this.#commit()
    if (this.#open?.isImplicit === false)
      return { tag, changed: 0, warning: 'there is already a transaction in progress' }
    this.#open = { ...(this.#open ?? this.#newTransaction()), isImplicit: false }
    return { tag, changed: 0 }
  }

  #end(wantsCommit: boolean): SqlResult {
    const hasBegun = this.#open?.isImplicit === false
    const commits = wantsCommit && !this.#open?.isAborted
    if (commits) this.#commit()
    this.#open = undefined
    const result = { tag: commits ? 'COMMIT' : 'ROLLBACK', changed: 0 }
    return hasBegun ? result : { ...result, warning: 'there is no transaction in progress' }
  }

  #setAutocommit(isOn: boolean): void {
    if (!this.#host.isMysql)
      throwSqlError({ kind: 'other', text: 'unrecognized configuration parameter "autocommit"' })
    if (isOn && !this.autocommits) this.#commit()
    this.autocommits = isOn
  }

  #commit(): void {
    const open = this.#open
    this.#open = undefined
    if (open) this.#host.committed = this.#rebase(open)
  }

  #visibleContents(): Contents {
    const { committed } = this.#host
    if (!this.#open) return committed
    if (this.#open.base !== committed) this.#host.recordGap(isolationGap)
    this.#open = { ...this.#open, base: committed, own: this.#rebase(this.#open) }
    return this.#open.own
  }

  /** Returns the committed contents with the transaction's changes. */
  #rebase({ base, own }: Transaction): Contents {
    const { committed } = this.#host
    if (own === base) return committed
    return base === committed ? own : mergeContents({ base, own, committed })
  }
}

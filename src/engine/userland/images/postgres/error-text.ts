import { errorText } from '../../files/errno'
import type { SqlErrorReason } from '../sql/error'

/** Returns the lines that psql prints for a statement's error. */
export function formatError(reason: SqlErrorReason, statement: string): string {
  const withCaret = (text: string, index: number) => {
    const before = statement.slice(0, index)
    const lineNumber = before.split('\n').length
    const line = statement.split('\n')[lineNumber - 1] ?? ''
    const head = `LINE ${lineNumber}: `
    const column = index - (before.lastIndexOf('\n') + 1)
    return `ERROR:  ${text}\n${head}${line}\n${' '.repeat(head.length + column)}^\n`
  }
  switch (reason.kind) {
    case 'syntax':
      return withCaret(
        reason.near === ''
          ? 'syntax error at end of input'
          : `syntax error at or near "${reason.near}"`,
        reason.at,
      )
    case 'no table':
      return withCaret(`relation "${reason.name}" does not exist`, reason.at)
    case 'no column':
      return withCaret(`column "${reason.name}" does not exist`, reason.at)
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
    case 'write':
      return `ERROR:  could not write to file "${reason.file}": ${errorText(reason.errno)}\n`
    case 'transaction':
    case 'other':
      return `ERROR:  ${reason.text}\n`
  }
}

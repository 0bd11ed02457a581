import type { SqlValue } from './values'

export interface ResultSet {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly SqlValue[])[]
}

const isNumber = (value: SqlValue | undefined) => typeof value === 'number'

function columnWidths(
  { columns, rows }: ResultSet,
  formatCell: (value: SqlValue) => string,
): number[] {
  return columns.map((name, i) =>
    Math.max(name.length, ...rows.map((row) => formatCell(row[i] ?? null).length)),
  )
}

/** Formats a result set in psql's aligned format. */
export function psqlTable(
  resultSet: ResultSet,
  formatCell: (value: SqlValue) => string,
  title = '',
): string {
  const { columns, rows } = resultSet
  const widths = columnWidths(resultSet, formatCell)
  const center = (text: string, width: number) => {
    const left = Math.floor((width - text.length) / 2)
    return text.padStart(text.length + left).padEnd(width)
  }
  const head = columns.map((name, i) => ` ${center(name, widths[i] as number)} `).join('|')
  const line = widths.map((width) => '-'.repeat(width + 2)).join('+')
  const body = rows.map((row) =>
    columns
      .map((_, i) => {
        const value = row[i] ?? null
        const width = widths[i] as number
        const text = isNumber(value) ? formatCell(value).padStart(width) : formatCell(value)
        const isLast = i === columns.length - 1
        return isLast ? ` ${text}` : ` ${text.padEnd(width)} `
      })
      .join('|'),
  )
  const titleLine =
    title === ''
      ? ''
      : `${' '.repeat(Math.max(0, Math.floor((line.length - title.length) / 2)))}${title}\n`
  const count = `(${rows.length} row${rows.length === 1 ? '' : 's'})`
  return `${titleLine}${head}\n${line}\n${body.map((row) => `${row}\n`).join('')}${count}\n\n`
}

/** Formats a result set as the bordered table that the `mysql` client prints on a terminal. */
export function mysqlTable(
  resultSet: ResultSet,
  formatCell: (value: SqlValue) => string,
  omitsHead: boolean,
): string {
  const columns = resultSet.columns.map((name) => (omitsHead ? '' : name))
  const widths = columnWidths({ ...resultSet, columns }, formatCell)
  const line = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`
  const head = resultSet.columns.map((name, i) => ` ${name.padEnd(widths[i] as number)} |`).join('')
  const body = resultSet.rows.map((row) => {
    const cells = row.map((value, i) => {
      const width = widths[i] as number
      return ` ${isNumber(value) ? formatCell(value).padStart(width) : formatCell(value).padEnd(width)} |`
    })
    return `|${cells.join('')}\n`
  })
  return `${omitsHead ? '' : `${line}|${head}\n`}${line}${body.join('')}${line}`
}

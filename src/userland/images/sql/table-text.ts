import type { Value } from './values'

export interface Sheet {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly Value[])[]
}

const isNumber = (value: Value | undefined) => typeof value === 'number'

function widths({ columns, rows }: Sheet, cell: (value: Value) => string): number[] {
  return columns.map((name, i) =>
    Math.max(name.length, ...rows.map((row) => cell(row[i] ?? null).length)),
  )
}

/** Formats a result set in psql's aligned format. */
export function psqlTable(sheet: Sheet, cell: (value: Value) => string, title = ''): string {
  const { columns, rows } = sheet
  const wide = widths(sheet, cell)
  const centred = (text: string, width: number) => {
    const left = Math.floor((width - text.length) / 2)
    return text.padStart(text.length + left).padEnd(width)
  }
  const head = columns.map((name, i) => ` ${centred(name, wide[i] as number)} `).join('|')
  const line = wide.map((width) => '-'.repeat(width + 2)).join('+')
  const body = rows.map((row) =>
    columns
      .map((_, i) => {
        const value = row[i] ?? null
        const width = wide[i] as number
        const text = isNumber(value) ? cell(value).padStart(width) : cell(value)
        const isLast = i === columns.length - 1
        return isLast ? ` ${text}` : ` ${text.padEnd(width)} `
      })
      .join('|'),
  )
  const above =
    title === ''
      ? ''
      : `${' '.repeat(Math.max(0, Math.floor((line.length - title.length) / 2)))}${title}\n`
  const count = `(${rows.length} row${rows.length === 1 ? '' : 's'})`
  return `${above}${head}\n${line}\n${body.map((row) => `${row}\n`).join('')}${count}\n\n`
}

/** Formats a result set as the bordered table that the `mysql` client prints on a terminal. */
export function mysqlTable(sheet: Sheet, cell: (value: Value) => string): string {
  const wide = widths(sheet, cell)
  const line = `+${wide.map((width) => '-'.repeat(width + 2)).join('+')}+\n`
  const head = sheet.columns.map((name, i) => ` ${name.padEnd(wide[i] as number)} |`).join('')
  const body = sheet.rows.map((row) => {
    const cells = row.map((value, i) => {
      const width = wide[i] as number
      return ` ${isNumber(value) ? cell(value).padStart(width) : cell(value).padEnd(width)} |`
    })
    return `|${cells.join('')}\n`
  })
  return `${line}|${head}\n${line}${body.join('')}${line}`
}

/** Matches control characters other than tabs and line breaks, which a terminal would interpret. */
const CONTROL = /(?![\t\r\n])\p{Cc}/gu
/** Matches text that a spreadsheet may evaluate as a formula, also after trimming it. */
const FORMULA = /^(?:[\t\r\n]|\s*[=+\-@＝＋－＠])/

/**
 * Formats rows as CSV (RFC 4180). The byte order mark makes Excel read it as UTF-8. Text is always
 * quoted, and gets a leading apostrophe where it would otherwise be a formula.
 */
export function formatCsv(rows: readonly (readonly (string | number | undefined)[])[]): string {
  return `\ufeff${rows.map((row) => `${row.map(formatCell).join(',')}\r\n`).join('')}`
}

function formatCell(cell: string | number | undefined): string {
  if (typeof cell !== 'string') return String(cell ?? '')
  const text = cell.replace(CONTROL, ' ')
  return `"${FORMULA.test(text) ? "'" : ''}${text.replaceAll('"', '""')}"`
}

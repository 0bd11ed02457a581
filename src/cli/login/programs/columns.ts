/** Aligns rows in columns, as Go's `tabwriter` does. The last cell of each row is not padded. */
export function formatColumns(
  rows: readonly (readonly string[])[],
  { widthMin, gap } = { widthMin: 20, gap: 4 },
): string {
  const widths: number[] = []
  for (const row of rows) {
    row.forEach((cell, at) => {
      widths[at] = Math.max(widths[at] ?? widthMin, cell.length + gap)
    })
  }
  const lines = rows.map((row) =>
    row.map((cell, at) => (at < row.length - 1 ? cell.padEnd(widths[at] ?? 0) : cell)).join(''),
  )
  return lines.map((line) => `${line}\n`).join('')
}

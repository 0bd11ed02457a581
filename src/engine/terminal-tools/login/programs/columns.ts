/** Aligns rows in columns, as Go's `tabwriter` does. The last cell of each row is not padded. */
export function formatColumns(
  rows: readonly (readonly string[])[],
  { widthMin, gap } = { widthMin: 20, gap: 4 },
): string {
  const widths: number[] = []
  for (const row of rows) {
    row.forEach((cell, index) => {
      widths[index] = Math.max(widths[index] ?? widthMin, cell.length + gap)
    })
  }
  const lines = rows.map((row) =>
    row
      .map((cell, index) => (index < row.length - 1 ? cell.padEnd(widths[index] ?? 0) : cell))
      .join(''),
  )
  return lines.map((line) => `${line}\n`).join('')
}

/** Formats a table with borders, as minikube prints it. The first row is the header. */
export function formatTable([header = [], ...rows]: readonly (readonly string[])[]): string {
  const widths = header.map((title, column) =>
    rows.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), title.length),
  )
  const rule = `|${widths.map((width) => '-'.repeat(width + 2)).join('|')}|\n`
  const line = (row: readonly string[]) =>
    `| ${widths.map((width, column) => (row[column] ?? '').padEnd(width)).join(' | ')} |\n`
  return rule + line(header) + rule + rows.map(line).join('') + rule
}

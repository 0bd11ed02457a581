// The formats of `--output`: Helm's `pkg/cli/output`, and its tables from gosuri/uitable.

import type { Task } from '../../sim/task'
import type { Flag } from '../../std/pflag/flags'
import { CliFailure } from '../cobra/failure'
import { compactJson } from '../kubectl/printers/json'
import { yamlText } from '../kubectl/printers/yaml'
import type { HelmCall } from './call'
import { stringFlag } from './flags'

export const outputFlag: Flag = stringFlag('output', 'the format: table, json or yaml', {
  short: 'o',
  default: 'table',
})

/** Returns the value of `--output`. Throws if it is not a format. */
export function outputFormat({ flags }: HelmCall): 'table' | 'json' | 'yaml' {
  const format = flags.text('output')
  if (format === 'table' || format === 'json' || format === 'yaml') return format
  throw new CliFailure(`invalid argument "${format}" for "-o, --output" flag: invalid format type`)
}

/** Prints JSON data in the format of `--output`. `table` is the text for the default format. */
export function* printOutput(call: HelmCall, data: unknown, table: string): Task<void> {
  const format = outputFormat(call)
  if (format === 'table') yield* call.print(table)
  else yield* call.print(format === 'json' ? `${compactJson(data)}\n` : yamlText(data))
}

/** Pads the cells of each column, and separates them with tabs. Longer cells end with `...`. */
export function formatTable(
  rows: readonly (readonly string[])[],
  widthMax = Number.POSITIVE_INFINITY,
): string {
  const widths = (rows[0] ?? []).map((_, column) =>
    rows
      .flatMap((row) => row[column]?.split('\n') ?? [])
      .reduce((width, line) => Math.min(widthMax, Math.max(width, line.length)), 0),
  )
  const lines = rows.flatMap((row) => {
    const cells = row.map((cell, column) => truncate(cell, widths[column]).split('\n'))
    const height = Math.max(...cells.map(({ length }) => length))
    return Array.from({ length: height }, (_, line) =>
      widths.map((width, column) => (cells[column]?.[line] ?? '').padEnd(width)).join('\t'),
    )
  })
  return `${lines.join('\n')}\n`
}

const truncate = (cell: string, width = 0) =>
  cell.length > width ? `${cell.slice(0, width - 3)}...` : cell

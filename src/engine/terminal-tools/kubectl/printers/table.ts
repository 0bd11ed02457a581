import type { KubeObject } from '../../../api/object'
import { labelsText, type TableColumn } from '../../../api/tables/column'
import type { Table, TableRow } from '../../../api/tables/table'

export interface TablePrintOptions {
  readonly isWide?: boolean
  readonly hasNoHeaders?: boolean
  readonly withNamespace?: boolean
  /** The kind that prefixes each object name in the table, such as `deployment.apps`. */
  readonly kind?: string
  readonly showLabels?: boolean
  /** The label keys that each get their own column (`-L`). */
  readonly labelColumns?: readonly string[]
}

/**
 * A Table from the API server, or one page or watch event of it. Later parts may omit the column
 * definitions.
 */
export type TablePart = Pick<Table, 'columnDefinitions' | 'rows'>

type PrintedColumn = Pick<TableColumn, 'name' | 'type' | 'format' | 'priority'>

/**
 * Converts the API server's Tables into lines of cells, like cli-runtime's `HumanReadablePrinter`.
 * The heading is repeated only if the columns change.
 */
export class TablePrinter {
  readonly #options: TablePrintOptions
  #columns: readonly PrintedColumn[] = []
  #isHeadingShown = false

  constructor(options: TablePrintOptions) {
    this.#options = options
  }

  /** Returns the lines for a Table. `event` is the watch event type, shown in an `EVENT` column. */
  lines({ columnDefinitions, rows }: TablePart, event?: string): string[][] {
    const columns = columnDefinitions ?? []
    const areNew = columns.length > 0 && !areSameColumns(columns, this.#columns)
    if (areNew) {
      this.#columns = columns
      this.#isHeadingShown = false
    }
    if (!rows || rows.length === 0) return []
    const lines = rows.map((row) => this.#cells(row, event))
    if (!this.#isHeadingShown && !this.#options.hasNoHeaders) lines.unshift(this.#heading(event))
    this.#isHeadingShown = true
    return lines
  }

  #heading(event: string | undefined): string[] {
    const { withNamespace, labelColumns = [], showLabels, isWide } = this.#options
    const names = this.#columns.filter(({ priority }) => isWide || priority === 0)
    return [
      ...(event === undefined ? [] : ['EVENT']),
      ...(withNamespace ? ['NAMESPACE'] : []),
      ...names.map(({ name }) => name.toUpperCase()),
      ...labelColumns.map((label) => label.slice(label.lastIndexOf('/') + 1).toUpperCase()),
      ...(showLabels ? ['LABELS'] : []),
    ]
  }

  #cells({ cells, object }: TableRow, event: string | undefined): string[] {
    const { withNamespace, labelColumns = [], showLabels, isWide, kind } = this.#options
    const metadata = (object as KubeObject | undefined)?.metadata
    const labels: { readonly [name: string]: string } = metadata?.labels ?? {}
    const nameColumn = this.#columns.findIndex(
      ({ type, format }) => type === 'string' && format === 'name',
    )
    const visibleCells = this.#columns.flatMap(({ priority }, index) => {
      if (!isWide && priority !== 0) return []
      const text = cellText(cells[index])
      return [index === nameColumn && kind ? `${kind}/${text}` : text]
    })
    return [
      ...(event === undefined ? [] : [event.padEnd(8)]),
      ...(withNamespace ? [metadata?.namespace ?? ''] : []),
      ...visibleCells,
      ...labelColumns.map((label) => labels[label] ?? ''),
      ...(showLabels ? [labelsText(labels)] : []),
    ]
  }
}

const areSameColumns = (a: readonly PrintedColumn[], b: readonly PrintedColumn[]) =>
  a === b ||
  (a.length === b.length &&
    a.every(
      ({ name, priority }, index) => name === b[index]?.name && priority === b[index]?.priority,
    ))

/**
 * Formats a cell's value: truncates it at the first line break, and neutralizes terminal escape
 * sequences.
 */
export function cellText(cell: unknown): string {
  if (cell === null || cell === undefined) return ''
  const text = String(cell)
  const end = text.search(/[\f\n\r]/)
  return withoutEscapes(end < 0 ? text : `${text.slice(0, end)}...`)
}

export const withoutEscapes = (text: string) => text.replaceAll('\x1b', '^[')

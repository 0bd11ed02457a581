// The table output of `kubectl get`. Mirrors the human-readable branch of `GetOptions.Run` in
// k8s.io/kubectl.

import type { KubeObject } from '../../../../api/object'
import type { Table, TableRow } from '../../../../api/tables/table'
import { fullKind } from '../../../../client/discovery'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { AggregateFailure } from '../../failure'
import { reportMiss, reportPrinted } from '../../listing'
import { sortByPath } from '../../printers/sort-by'
import { TabWriter } from '../../printers/tab-writer'
import { TablePrinter, type TablePrintOptions } from '../../printers/table'
import { fetchPages, tableAcceptHeader } from './fetch'
import { toTable } from './plain-table'
import { type GetTarget, resolveGetTargets } from './targets'

/** Runs `kubectl get` without `-o`, or with `-o wide`: prints one table per resource. */
export function* getTables(call: Call): Task<void> {
  const requested = yield* resolveGetTargets(call)
  const failures: CliFailure[] = []
  const found: { readonly target: GetTarget; readonly table: Table }[] = []
  const accept = call.flags.is('server-print') ? tableAcceptHeader : undefined
  for (const target of requested) {
    const pages = yield* fetchPages<Table>(call, target, failures, accept)
    found.push(...pages.map((page) => ({ target, table: toTable(page, call.env.now()) })))
  }
  const kinds = new Set(found.map(({ target: { resource } }) => resource))
  const isAllNamespaces = call.flags.is('all-namespaces')
  let withNamespace = false
  let lastPrinted = ''
  for (const group of groupByResource(found)) {
    const { resource } = (group[0] as (typeof found)[number]).target
    withNamespace ||= isAllNamespaces && resource.namespaced
    const options = tableOptions(
      call,
      withNamespace,
      kinds.size > 1 || call.flags.is('show-kind') ? fullKind(resource) : undefined,
    )
    const tables = group.map(({ table }) => table)
    const text = tableText(call, tables, options)
    if (text === '') continue
    const gap = lastPrinted && !call.flags.is('no-headers') ? '\n' : ''
    yield* call.print(gap + text)
    reportPrinted(call, resource, tables)
    lastPrinted = text
  }
  if (lastPrinted === '') reportMiss(call, requested, failures)
  if (lastPrinted === '' && failures.length === 0 && !call.flags.is('ignore-not-found')) {
    const isInNamespace = !isAllNamespaces && requested.every(({ resource }) => resource.namespaced)
    yield* call.printError(
      `No resources found${isInNamespace ? ` in ${call.namespace} namespace.` : ''}`,
    )
  }
  if (failures.length > 0) throw new AggregateFailure(failures)
}

/** Groups consecutive results for the same resource, which are printed as one table. */
function groupByResource<T extends { readonly target: GetTarget }>(
  all: readonly T[],
): readonly T[][] {
  const groups: T[][] = []
  for (const item of all) {
    const last = groups.at(-1)
    if (last?.[0]?.target.resource === item.target.resource) last.push(item)
    else groups.push([item])
  }
  return groups
}

export function tableOptions(
  { flags }: Call,
  withNamespace: boolean,
  kind: string | undefined,
): TablePrintOptions & { readonly kind?: string } {
  return {
    isWide: flags.text('output') === 'wide',
    hasNoHeaders: flags.is('no-headers'),
    withNamespace,
    showLabels: flags.is('show-labels'),
    labelColumns: flags.list('label-columns'),
    ...(kind ? { kind } : {}),
  }
}

function tableText(call: Call, tables: readonly Table[], options: TablePrintOptions): string {
  const field = call.flags.text('sort-by')
  const printer = new TablePrinter(options)
  return new TabWriter().text(
    tables.flatMap((table) => printer.lines(field ? sortTable(table, field) : table)),
  )
}

/**
 * Sorts table rows by a JSONPath field. If no object has the field, the table ends up empty, as in
 * upstream kubectl.
 */
function sortTable(table: Table, field: string): Table {
  try {
    const objectOf = ({ object }: TableRow) => object as KubeObject
    return { ...table, rows: sortByPath(table.rows ?? [], field, objectOf) }
  } catch (failure) {
    if (failure instanceof CliFailure) return { ...table, rows: [] }
    throw failure
  }
}

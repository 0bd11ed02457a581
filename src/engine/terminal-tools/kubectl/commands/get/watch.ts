// `kubectl get --watch`. Mirrors `GetOptions.watch` in k8s.io/kubectl.

import type { KubeObject } from '../../../../api/object'
import type { Table } from '../../../../api/tables/table'
import type { WatchEvent } from '../../../../client/request'
import type { Task } from '../../../../sim/task'
import { sortKeys } from '../../../../std/go-text'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { reportPrinted } from '../../listing'
import { TabWriter } from '../../printers/tab-writer'
import { TablePrinter } from '../../printers/table'
import { watchCollection } from '../../watch-collection'
import { fetchPages, selectorQuery, tableAcceptHeader } from './fetch'
import { typedItems } from './objects'
import { toTable } from './plain-table'
import { printerOf } from './printer'
import { tableOptions } from './tables'
import { type GetTarget, pathOf, resolveGetTargets } from './targets'

/**
 * Prints the initial objects and the events of a watch, either as table rows or in the `-o` format.
 */
interface WatchPrinter {
  /**
   * Prints one page of the initial get or list response. With `--watch-only`, `isShown` is false
   * and the objects are left out.
   */
  printInitial(response: Table | KubeObject, isShown: boolean): Task<unknown>
  printEvent(event: WatchEvent): Task<unknown>
}

/**
 * Runs `get --watch` or `--watch-only` until the user presses Ctrl+C or the server ends the watch.
 * Returns the exit code.
 */
export function* getAndWatch(call: Call, isTable: boolean): Task<number> {
  const { flags } = call
  if (flags.text('sort-by')) {
    yield* call.printError('warning: --watch or --watch-only requested, --sort-by will be ignored')
  }
  const targets = yield* resolveGetTargets(call)
  const [target] = targets as readonly [GetTarget, ...GetTarget[]]
  if (targets.some(({ resource }) => resource !== target.resource)) {
    throw new CliFailure('you may only specify a single resource type')
  }
  const accept = isTable && flags.is('server-print') ? tableAcceptHeader : undefined
  const failures: CliFailure[] = []
  if (targets.length > 1) {
    for (const target of targets) yield* fetchPages(call, target, failures)
    throw (
      failures[0] ??
      new CliFailure(
        'watch is only supported on individual resources and resource collections - more than 1 resource was found',
      )
    )
  }
  const pages = yield* fetchPages<Table & KubeObject>(call, target, failures, accept)
  const [failure] = failures
  if (failure) throw failure
  const watchPrinter = isTable ? tableWatchPrinter(call) : objectWatchPrinter(call, target)
  for (const page of pages) yield* watchPrinter.printInitial(page, !flags.is('watch-only'))
  if (!flags.is('watch-only')) reportPrinted(call, target.resource, pages)
  const version = pages.at(-1)?.metadata.resourceVersion ?? '0'
  return yield* watchFrom(call, target, version, accept, watchPrinter)
}

function* watchFrom(
  call: Call,
  target: GetTarget,
  version: string,
  accept: string | undefined,
  watchPrinter: WatchPrinter,
): Task<number> {
  const { name, ...collection } = target
  const request = {
    method: 'GET' as const,
    path: pathOf(call, collection),
    query: {
      ...selectorQuery(call),
      ...(name ? { fieldSelector: `metadata.name=${name}` } : {}),
      resourceVersion: version,
    },
    ...(accept ? { accept } : {}),
  }
  return yield* watchCollection(call, request, (event) => {
    reportPrinted(call, target.resource, [event.object as KubeObject])
    return watchPrinter.printEvent(event)
  })
}

function tableWatchPrinter(call: Call): WatchPrinter {
  const isAllNamespaces = call.flags.is('all-namespaces')
  const printer = new TablePrinter(tableOptions(call, isAllNamespaces, undefined))
  const writer = new TabWriter()
  const withEvents = call.flags.is('output-watch-events')
  const textOf = (response: Table | KubeObject, event: string) => {
    const table = toTable(response, call.env.now())
    return writer.text(printer.lines(table, withEvents ? event : undefined))
  }
  return {
    printInitial: (response, isShown) => {
      const table = toTable(response, call.env.now())
      return call.print(textOf(isShown ? table : { ...table, rows: [] }, 'ADDED'))
    },
    printEvent: ({ type, object }) => call.print(textOf(object as Table, type)),
  }
}

function objectWatchPrinter(call: Call, target: GetTarget): WatchPrinter {
  const print = printerOf(call)
  const withEvents = call.flags.is('output-watch-events')
  const printObject = (type: string, object: KubeObject) =>
    print(withEvents ? ({ type, object: sortKeys(object) } as unknown as KubeObject) : object)
  return {
    *printInitial(response, isShown) {
      if (!isShown) return
      const items = target.name
        ? [response as KubeObject]
        : typedItems(target, response as KubeObject)
      for (const item of items) yield* printObject('ADDED', item)
    },
    printEvent: ({ type, object }) => printObject(type, object as KubeObject),
  }
}

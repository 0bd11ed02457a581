// `kubectl get --watch`. Mirrors `GetOptions.watch` in k8s.io/kubectl.
import type { Table } from '../../../../api/machinery/table'
import type { KubeObject } from '../../../../api/object'
import type { WatchEvent } from '../../../../client/request'
import type { Task } from '../../../../sim/task'
import type { Call } from '../../call'
import { Failure } from '../../failure'
import { sortKeys } from '../../printers/json'
import { TabWriter } from '../../printers/tab-writer'
import { TablePrinter } from '../../printers/table'
import { watchCollection } from '../../watching'
import { type Asked, askedOf, pathOf } from './asked'
import { fetchAll, selectorQuery, tableType } from './fetch'
import { typedItems } from './objects'
import { plainTable } from './plain-table'
import { printerOf } from './printer'
import { tableOptions } from './tables'

/**
 * Prints the initial objects and the events of a watch, either as table rows or in the `-o` format.
 */
interface Screen {
  /**
   * Prints one page of the initial get or list response. With `--watch-only`, `isShown` is false
   * and the objects are left out.
   */
  begin(answer: Table | KubeObject, isShown: boolean): Task<unknown>
  show(event: WatchEvent): Task<unknown>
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
  const all = yield* askedOf(call)
  const [asked] = all as readonly [Asked, ...Asked[]]
  if (all.some(({ resource }) => resource !== asked.resource)) {
    throw new Failure('you may only specify a single resource type')
  }
  const accept = isTable && flags.is('server-print') ? tableType : undefined
  const failures: Failure[] = []
  if (all.length > 1) {
    for (const one of all) yield* fetchAll(call, one, failures)
    throw (
      failures[0] ??
      new Failure(
        'watch is only supported on individual resources and resource collections - more than 1 resource was found',
      )
    )
  }
  const pages = yield* fetchAll<Table & KubeObject>(call, asked, failures, accept)
  const [failure] = failures
  if (failure) throw failure
  const screen = isTable ? tableScreen(call) : objectScreen(call, asked)
  for (const page of pages) yield* screen.begin(page, !flags.is('watch-only'))
  const version = pages.at(-1)?.metadata.resourceVersion ?? '0'
  return yield* follow(call, asked, version, accept, screen)
}

function* follow(
  call: Call,
  asked: Asked,
  version: string,
  accept: string | undefined,
  screen: Screen,
): Task<number> {
  const { name, ...collection } = asked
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
  return yield* watchCollection(call, request, (event) => screen.show(event))
}

function tableScreen(call: Call): Screen {
  const isEverywhere = call.flags.is('all-namespaces')
  const printer = new TablePrinter(tableOptions(call, isEverywhere, undefined))
  const writer = new TabWriter()
  const withEvents = call.flags.is('output-watch-events')
  const textOf = (answer: Table | KubeObject, event: string) => {
    const table = plainTable(answer, call.env.now())
    return writer.text(printer.lines(table, withEvents ? event : undefined))
  }
  return {
    begin: (answer, isShown) => {
      const table = plainTable(answer, call.env.now())
      return call.print(textOf(isShown ? table : { ...table, rows: [] }, 'ADDED'))
    },
    show: ({ type, object }) => call.print(textOf(object as Table, type)),
  }
}

function objectScreen(call: Call, asked: Asked): Screen {
  const print = printerOf(call)
  const withEvents = call.flags.is('output-watch-events')
  const show = (type: string, object: KubeObject) =>
    print(withEvents ? ({ type, object: sortKeys(object) } as unknown as KubeObject) : object)
  return {
    *begin(answer, isShown) {
      if (!isShown) return
      const items = asked.name ? [answer as KubeObject] : typedItems(asked, answer as KubeObject)
      for (const item of items) yield* show('ADDED', item)
    },
    show: ({ type, object }) => show(type, object as KubeObject),
  }
}

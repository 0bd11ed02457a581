// `kubectl get` with a non-table output format. Mirrors `GetOptions.printGeneric` in
// k8s.io/kubectl.
import type { KubeObject } from '../../../../api/object'
import { groupVersionOf } from '../../../../client/discovery'
import type { Task } from '../../../../sim/task'
import type { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { AggregateFailure } from '../../failure'
import { reportMiss, reportPrinted } from '../../listing'
import { outputOf } from '../../printers/output-format'
import { sortByPath } from '../../printers/sort-by'
import { fetchPages } from './fetch'
import { printerOf } from './printer'
import { type GetTarget, resolveGetTargets } from './targets'

interface GetResponse extends KubeObject {
  readonly items?: readonly KubeObject[]
}

/**
 * Prints the object itself if the user named exactly one, and otherwise a `List` of all results.
 */
export function* getObjects(call: Call): Task<void> {
  const targets = yield* resolveGetTargets(call)
  const isSingle = targets.length === 1 && targets[0]?.name !== undefined
  const failures: CliFailure[] = []
  const found: (readonly [GetTarget, readonly KubeObject[]])[] = []
  for (const target of targets) {
    const pages = yield* fetchPages<GetResponse>(call, target, failures)
    found.push([target, target.name ? pages : pages.flatMap((page) => typedItems(target, page))])
  }
  const items = found.flatMap(([, objects]) => objects)
  if (items.length === 0) reportMiss(call, targets, failures)
  const [failure] = failures
  if (isSingle && failure) throw failure
  if (items.length === 0 && call.flags.is('ignore-not-found')) return
  const print = printerOf(call)
  if (isSingle) yield* print(items[0] as KubeObject)
  else yield* print(listOf(call, items))
  // A template may print any part of a list, such as only its first item.
  if (isSingle || !/^(jsonpath|go-template|template)/.test(outputOf(call)))
    for (const [{ resource }, objects] of found) reportPrinted(call, resource, objects)
  if (failures.length > 0) throw new AggregateFailure(failures)
}

/**
 * Returns the items of a list response with `apiVersion` and `kind` added, which the server omits
 * from list items.
 */
export function typedItems(
  { resource }: GetTarget,
  { items = [] }: GetResponse,
): readonly KubeObject[] {
  const type = { apiVersion: groupVersionOf(resource), kind: resource.kind }
  return items.map((item) => ({ ...type, ...item }))
}

function listOf({ flags }: Call, items: readonly KubeObject[]): KubeObject {
  const field = flags.text('sort-by')
  return {
    apiVersion: 'v1',
    kind: 'List',
    metadata: { resourceVersion: '' },
    items: field ? sortByPath(items, field, (item) => item) : items,
  } as unknown as KubeObject
}

// Fetches the objects that a command modifies and sends the changes as patches, like
// `CalculatePatch` in kubectl's `pkg/cmd/set`.

import type { KubeObject } from '../../../api/object'
import { mergeDiff, strategicDiff } from '../../../api/patch/strategic-diff'
import type { Task } from '../../../sim/task'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import { throwAll, tryEach } from '../failure'
import { manifestTargets, type Target, targetsOf } from '../select'
import { typeOfObject } from './local-patch'
import { withChangeCause } from './record'
import { type ObjectWriter, objectLocation } from './writing'

/**
 * An object that a command modifies, in its current state: from the API server or, with `--local`,
 * from the manifest.
 */
export interface FetchedObject {
  readonly target: Target
  readonly object: KubeObject
}

/**
 * Whether `--local` is set, so that the command works on the manifests instead of the live objects.
 */
export const isLocal = ({ flags }: Call) => flags.is('local')

const localHint = `you must specify resources by --filename when --local is set.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'`

/**
 * Resolves the arguments and flags to targets. With `--local`, each target already comes with its
 * object from the manifest.
 */
function* resolveTargets(
  call: Call,
  args: readonly string[],
): Task<readonly (FetchedObject | Target)[]> {
  if (!isLocal(call)) return yield* targetsOf(call, args)
  if (call.flags.text('dry-run') === 'server') {
    throw new CliFailure(
      'cannot specify --local and --dry-run=server - did you mean --dry-run=client?',
    )
  }
  if (args.length > 0) throw new CliFailure(localHint)
  const targets = yield* manifestTargets(call, call.flags.list('filename'))
  return targets.map((target) => ({ target, object: target.written! }))
}

/**
 * Fetches each selected object and runs `action` on it. Continues after a failure, and throws all
 * failures at the end. Returns the number of objects.
 */
export function* forEachFetched(
  call: Call,
  args: readonly string[],
  action: (fetched: FetchedObject) => Task<unknown>,
): Task<number> {
  const all = yield* resolveTargets(call, args)
  yield* tryEach(all, function* (one) {
    yield* action('object' in one ? one : yield* fetchObject(call, one))
  })
  return all.length
}

/**
 * Fetches all selected objects before the command changes any. Throws if any of them can't be
 * fetched.
 */
export function* fetchAllObjects(
  call: Call,
  args: readonly string[],
): Task<readonly FetchedObject[]> {
  const { all, failures } = yield* tryFetchObjects(call, args)
  throwAll(failures)
  return all
}

/**
 * Fetches the selected objects, and returns them together with the failures of those that couldn't
 * be fetched.
 */
export function* tryFetchObjects(
  call: Call,
  args: readonly string[],
): Task<{ readonly all: readonly FetchedObject[]; readonly failures: readonly CliFailure[] }> {
  const all: FetchedObject[] = []
  const failures: CliFailure[] = []
  for (const item of yield* resolveTargets(call, args)) {
    try {
      all.push('object' in item ? item : yield* fetchObject(call, item))
    } catch (error) {
      if (!(error instanceof CliFailure)) throw error
      failures.push(error)
    }
  }
  return { all, failures }
}

function* fetchObject(call: Call, target: Target): Task<FetchedObject> {
  const { resource, namespace, name } = target
  const subresource = call.flags.text('subresource')
  const location = { ...objectLocation(namespace, name), ...(subresource ? { subresource } : {}) }
  return { target, object: yield* call.client.get(resource, location) }
}

/**
 * Sends the difference between the fetched object and `changed` as a patch, and returns the patched
 * object. With `--local` or a client dry run, sends nothing and returns the changed object.
 */
export function* sendChange(
  call: Call,
  writer: ObjectWriter,
  { target, object }: FetchedObject,
  changed: KubeObject,
): Task<KubeObject> {
  const after = withChangeCause(call, changed)
  if (writer.dryRun === 'client' || isLocal(call)) return after
  const type = typeOfObject(object)
  const location = objectLocation(target.namespace, target.name)
  const body = type ? strategicDiff(type, object, after) : mergeDiff({ ...object }, { ...after })
  return yield* writer.patch(target.resource, location, {
    type: type ? 'strategic' : 'merge',
    body,
  })
}

import { mergeDiff, strategicDiff } from '../../../api/machinery/strategic-diff'
import type { KubeObject } from '../../../api/object'
import type { Task } from '../../../sim/task'
import type { Call } from '../call'
import { Failure, forEach, throwAll } from '../failure'
import { type Target, targetsOf, writtenTargets } from '../select'
import { typeOfObject } from './local-patch'
import { withCause } from './record'
import { placeOf, type Writing } from './writing'

/** An object that a command changes, as the server has it, or with `--local` as the file has it. */
export interface Found {
  readonly target: Target
  readonly object: KubeObject
}

/** Whether only files count: nothing is asked of the server. */
export const isLocal = ({ flags }: Call) => flags.knows('local') && flags.is('local')

const localHint = `you must specify resources by --filename when --local is set.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'`

/** The objects that the words and flags name; what cannot be had is told at the end of it all. */
function* lookedUp(call: Call, args: readonly string[]): Task<readonly (Found | Target)[]> {
  if (!isLocal(call)) return yield* targetsOf(call, args)
  if (call.flags.text('dry-run') === 'server') {
    throw new Failure(
      'cannot specify --local and --dry-run=server - did you mean --dry-run=client?',
    )
  }
  if (args.length > 0) throw new Failure(localHint)
  const written = yield* writtenTargets(call, call.flags.list('filename'))
  return written.map((target) => ({ target, object: target.written! }))
}

/** Does something to each object that the words and flags name, and goes on when one fails. */
export function* eachFound(
  call: Call,
  args: readonly string[],
  act: (found: Found) => Task<unknown>,
): Task<number> {
  const all = yield* lookedUp(call, args)
  yield* forEach(all, function* (one) {
    yield* act('object' in one ? one : yield* found(call, one))
  })
  return all.length
}

/** All of them, before anything is done: when one cannot be had, the command ends. */
export function* allFound(call: Call, args: readonly string[]): Task<readonly Found[]> {
  const { all, failures } = yield* foundAndMissing(call, args)
  throwAll(failures)
  return all
}

/** Those that are there, and why others are not. */
export function* foundAndMissing(
  call: Call,
  args: readonly string[],
): Task<{ readonly all: readonly Found[]; readonly failures: readonly Failure[] }> {
  const all: Found[] = []
  const failures: Failure[] = []
  for (const one of yield* lookedUp(call, args)) {
    try {
      all.push('object' in one ? one : yield* found(call, one))
    } catch (error) {
      if (!(error instanceof Failure)) throw error
      failures.push(error)
    }
  }
  return { all, failures }
}

function* found(call: Call, target: Target): Task<Found> {
  const { resource, namespace, name } = target
  const subresource = call.flags.knows('subresource') ? call.flags.text('subresource') : ''
  const place = { ...placeOf(namespace, name), ...(subresource ? { subresource } : {}) }
  return { target, object: yield* call.client.get(resource, place) }
}

/** Sends the difference; gives the object as the server has it now, or as it would be. */
export function* sendChange(
  call: Call,
  writing: Writing,
  { target, object }: Found,
  changed: KubeObject,
): Task<KubeObject> {
  const after = withCause(call, changed)
  if (writing.dryRun === 'client' || isLocal(call)) return after
  const type = typeOfObject(object)
  const place = placeOf(target.namespace, target.name)
  const body = type ? strategicDiff(type, object, after) : mergeDiff({ ...object }, { ...after })
  return yield* writing.patch(target.resource, place, { type: type ? 'strategic' : 'merge', body })
}

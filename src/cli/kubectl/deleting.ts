// Deletes objects and waits until they are removed, like kubectl's `DeleteOptions.DeleteResult`.
import type { Status } from '../../api/generated/meta-v1'
import type { KubeObject } from '../../api/object'
import type { Task } from '../../sim/task'
import { seconds } from '../../sim/time'
import type { Call } from './call'
import { Failure, ServerFailure } from './failure'
import { follow, timeIsOver } from './following'
import { forEachTarget } from './outcomes'
import { lookUp, type Target } from './select'
import { placeOf, sourced, type Writing } from './writing/writing'

/** The timeout that stands in for waiting indefinitely. kubectl uses one week. */
export const week = seconds(7 * 24 * 3600)

const policies: { readonly [said: string]: string } = {
  background: 'Background',
  foreground: 'Foreground',
  orphan: 'Orphan',
}

export interface Deletion {
  readonly propagationPolicy: string
  /** The grace period to request. A negative value leaves it to the object's own setting. */
  readonly gracePeriodSeconds: number
  readonly isForced: boolean
  readonly ignoresMissing: boolean
  readonly waits: boolean
}

/**
 * Parses `--cascade`, `--force`, `--now`, `--grace-period`, `--ignore-not-found` and `--wait`.
 * Prints a warning for a deprecated `--cascade` value.
 */
export function* readDeletion(call: Call): Task<Deletion> {
  const { flags } = call
  const propagationPolicy = yield* readPolicy(call)
  const isForced = flags.is('force')
  let grace = flags.number('grace-period')
  if (flags.knows('now') && flags.is('now')) {
    if (grace !== -1) throw new Failure('--now and --grace-period cannot be specified together')
    grace = 1
  }
  if (grace === 0 && !isForced) grace = 1
  if (grace < 0 && isForced) grace = 0
  const isMany = ['all', 'selector', 'field-selector'].some(
    (name) => flags.knows(name) && flags.has(name),
  )
  return {
    propagationPolicy,
    gracePeriodSeconds: grace,
    isForced,
    ignoresMissing: flags.knows('ignore-not-found')
      ? flags.has('ignore-not-found')
        ? flags.is('ignore-not-found')
        : isMany
      : true,
    waits: flags.is('wait'),
  }
}

export function* readPolicy(call: Call): Task<string> {
  const said = call.flags.text('cascade')
  const isOld = /^(1|0|t|f|true|false)$/i.test(said)
  const meant = !isOld ? said : /^(1|t|true)$/i.test(said) ? 'background' : 'orphan'
  if (isOld) {
    yield* call.tell(
      `warning: --cascade=${said} is deprecated (boolean value) and can be replaced with --cascade=${meant}.`,
    )
  }
  const policy = Object.hasOwn(policies, meant) ? policies[meant] : undefined
  if (policy) return policy
  throw new Failure(
    `invalid cascade value (${said}). Must be "background", "foreground", or "orphan"`,
  )
}

/**
 * Deletes the targets, prints a line for each, and waits for their removal unless `--wait=false`.
 * Returns the number of targets.
 */
export function* deleteAll(
  call: Call,
  writing: Writing,
  targets: readonly Target[],
  deletion: Deletion,
): Task<number> {
  const { gracePeriodSeconds: grace, propagationPolicy } = deletion
  const options = {
    ...(grace >= 0 ? { gracePeriodSeconds: grace } : {}),
    propagationPolicy,
  }
  const gone: { readonly target: Target; readonly uid: string | undefined }[] = []
  let warns = call.chosen.isNamespaceGiven && !isEverywhere(call)
  yield* forEachTarget(call, targets, function* (target) {
    if (warns && !target.resource.namespaced) {
      warns = false
      yield* call.tell(
        'Warning: deleting cluster-scoped resources, not scoped to the provided namespace',
      )
    }
    if (writing.dryRun === 'client') {
      gone.push({ target, uid: undefined })
      yield* tellOf(call, writing, target, grace)
      return { operation: 'deleted' }
    }
    const place = placeOf(target.namespace, target.name)
    try {
      const asked = writing.delete<KubeObject | Status>(target.resource, place, options)
      const answer = yield* sourced(asked, 'deleting', target.source)
      gone.push({ target, uid: uidOf(answer) })
      yield* tellOf(call, writing, target, grace)
      return { operation: 'deleted' }
    } catch (error) {
      const isGone = error instanceof ServerFailure && error.isNotFound
      if (!isGone || !deletion.ignoresMissing) throw error
      return undefined
    }
  })
  if (deletion.waits && writing.dryRun === 'none') {
    const timeout = call.flags.duration('timeout') || week
    for (const { target, uid } of gone) yield* untilGone(call, target, uid, timeout)
  }
  return targets.length
}

const isEverywhere = ({ flags }: Call) =>
  flags.knows('all-namespaces') && flags.is('all-namespaces')

function uidOf(answer: KubeObject | Status): string | undefined {
  if (answer.kind === 'Status') return (answer as Status).details?.uid
  return (answer as KubeObject).metadata.uid
}

function* tellOf(
  call: Call,
  { dryRun }: Writing,
  { resource, namespace, name }: Target,
  grace: number,
): Task<void> {
  const { kind, group } = resource
  const type = `${kind.toLowerCase()}${group ? `.${group}` : ''}`
  if (call.flags.text('output') === 'name') {
    yield* call.print(`${type}/${name}\n`)
    return
  }
  const done = grace === 0 ? 'force deleted' : 'deleted'
  const where = resource.namespaced ? ` from ${namespace} namespace` : ''
  const tried = { none: '', client: ' (dry run)', server: ' (server dry run)' }[dryRun]
  yield* call.print(`${type} "${name}" ${done}${where}${tried}\n`)
}

/**
 * Waits until the object is removed, or replaced by an object with the same name and another UID.
 * kubectl's `IsDeleted` condition.
 */
export function* untilGone(
  call: Call,
  target: Target,
  uid: string | undefined,
  timeout: number,
): Task<void> {
  const { resource, name } = target
  const isOther = (object: KubeObject) => uid !== undefined && object.metadata.uid !== uid
  const found = yield* lookUp(call, target)
  if (!found || isOther(found)) return
  if (timeout === 0) throw new Failure(`condition not met for ${resource.resource}/${name}`)
  // biome-ignore lint/correctness/useYield: the callback never blocks
  const end = yield* follow(call, target, timeout, function* ({ type, object }) {
    const isGone = type === 'DELETED' || type === 'MISSING'
    return isGone || (object && isOther(object)) ? true : undefined
  })
  if (end === timeIsOver) {
    throw new Failure(`timed out waiting for the condition on ${resource.resource}/${name}`)
  }
}

// Deletes objects and waits until they are removed, like kubectl's `DeleteOptions.DeleteResult`.
import type { Status } from '../../api/generated/meta-v1'
import type { KubeObject } from '../../api/object'
import type { Task } from '../../sim/task'
import { seconds } from '../../sim/time'
import { CliFailure } from '../cobra/failure'
import type { Call } from './call'
import { ServerFailure, unlessForbidden } from './failure'
import { forEachTarget } from './outcomes'
import { getLiveObject, type Target } from './select'
import { watchObject, watchTimedOut } from './watch-object'
import { type ObjectWriter, objectLocation, withSourceInErrors } from './writing/writing'

/** The timeout that stands in for waiting indefinitely. kubectl uses one week. */
export const oneWeek = seconds(7 * 24 * 3600)

const propagationPolicies: { readonly [said: string]: string } = {
  background: 'Background',
  foreground: 'Foreground',
  orphan: 'Orphan',
}

export interface DeletionOptions {
  readonly propagationPolicy: string
  /** The grace period to request. A negative value leaves it to the object's own setting. */
  readonly gracePeriodSeconds: number
  readonly isForced: boolean
  readonly ignoresNotFound: boolean
  readonly waits: boolean
}

/**
 * Parses `--cascade`, `--force`, `--now`, `--grace-period`, `--ignore-not-found` and `--wait`.
 * Prints a warning for a deprecated `--cascade` value.
 */
export function* parseDeletionFlags(call: Call): Task<DeletionOptions> {
  const { flags } = call
  const propagationPolicy = yield* parseCascadeFlag(call)
  const isForced = flags.is('force')
  let grace = flags.number('grace-period')
  if (flags.is('now')) {
    if (grace !== -1) throw new CliFailure('--now and --grace-period cannot be specified together')
    grace = 1
  }
  if (grace === 0 && !isForced) grace = 1
  if (grace < 0 && isForced) grace = 0
  const usesSelector = ['all', 'selector', 'field-selector'].some((name) => flags.has(name))
  return {
    propagationPolicy,
    gracePeriodSeconds: grace,
    isForced,
    ignoresNotFound: flags.defines('ignore-not-found')
      ? flags.has('ignore-not-found')
        ? flags.is('ignore-not-found')
        : usesSelector
      : true,
    waits: flags.is('wait'),
  }
}

export function* parseCascadeFlag(call: Call): Task<string> {
  const value = call.flags.text('cascade')
  const isBoolean = /^(1|0|t|f|true|false)$/i.test(value)
  const strategy = !isBoolean ? value : /^(1|t|true)$/i.test(value) ? 'background' : 'orphan'
  if (isBoolean) {
    yield* call.printError(
      `warning: --cascade=${value} is deprecated (boolean value) and can be replaced with --cascade=${strategy}.`,
    )
  }
  const policy = Object.hasOwn(propagationPolicies, strategy)
    ? propagationPolicies[strategy]
    : undefined
  if (policy) return policy
  throw new CliFailure(
    `invalid cascade value (${value}). Must be "background", "foreground", or "orphan"`,
  )
}

/**
 * Deletes the targets, prints a line for each, and waits for their removal unless `--wait=false`.
 * Returns the number of targets.
 */
export function* deleteAll(
  call: Call,
  writer: ObjectWriter,
  targets: readonly Target[],
  deletion: DeletionOptions,
): Task<number> {
  const { gracePeriodSeconds: grace, propagationPolicy } = deletion
  const options = {
    ...(grace >= 0 ? { gracePeriodSeconds: grace } : {}),
    propagationPolicy,
  }
  const deleted: { readonly target: Target; readonly uid: string | undefined }[] = []
  let shouldWarn = call.kubeContext.isNamespaceExplicit && !isAllNamespaces(call)
  yield* forEachTarget(call, targets, function* (target) {
    if (shouldWarn && !target.resource.namespaced) {
      shouldWarn = false
      yield* call.printError(
        'Warning: deleting cluster-scoped resources, not scoped to the provided namespace',
      )
    }
    if (writer.dryRun === 'client') {
      deleted.push({ target, uid: undefined })
      yield* printDeleted(call, writer, target, grace)
      return { operation: 'deleted' }
    }
    const location = objectLocation(target.namespace, target.name)
    try {
      const request = writer.delete<KubeObject | Status>(target.resource, location, options)
      const response = yield* withSourceInErrors(request, 'deleting', target.source)
      deleted.push({ target, uid: uidOf(response) })
      yield* printDeleted(call, writer, target, grace)
      return { operation: 'deleted' }
    } catch (error) {
      const isNotFound = error instanceof ServerFailure && error.isNotFound
      if (!isNotFound || !deletion.ignoresNotFound) throw error
      return undefined
    }
  })
  if (deletion.waits && writer.dryRun === 'none') {
    const timeout = call.flags.duration('timeout') || oneWeek
    for (const { target, uid } of deleted) {
      yield* unlessForbidden(waitForDeletion(call, target, uid, timeout))
    }
  }
  return targets.length
}

const isAllNamespaces = ({ flags }: Call) => flags.is('all-namespaces')

function uidOf(response: KubeObject | Status): string | undefined {
  if (response.kind === 'Status') return (response as Status).details?.uid
  return (response as KubeObject).metadata.uid
}

function* printDeleted(
  call: Call,
  { dryRun }: ObjectWriter,
  { resource, namespace, name }: Target,
  grace: number,
): Task<void> {
  const { kind, group } = resource
  const type = `${kind.toLowerCase()}${group ? `.${group}` : ''}`
  if (call.flags.text('output') === 'name') {
    yield* call.print(`${type}/${name}\n`)
    return
  }
  const operation = grace === 0 ? 'force deleted' : 'deleted'
  const namespaceSuffix = resource.namespaced ? ` from ${namespace} namespace` : ''
  const dryRunSuffix = { none: '', client: ' (dry run)', server: ' (server dry run)' }[dryRun]
  yield* call.print(`${type} "${name}" ${operation}${namespaceSuffix}${dryRunSuffix}\n`)
}

/**
 * Waits until the object is removed, or replaced by an object with the same name and another UID.
 * kubectl's `IsDeleted` condition.
 */
export function* waitForDeletion(
  call: Call,
  target: Target,
  uid: string | undefined,
  timeout: number,
): Task<void> {
  const { resource, name } = target
  const isReplacement = (object: KubeObject) => uid !== undefined && object.metadata.uid !== uid
  const found = yield* getLiveObject(call, target)
  if (!found || isReplacement(found)) return
  if (timeout === 0) throw new CliFailure(`condition not met for ${resource.resource}/${name}`)
  // biome-ignore lint/correctness/useYield: the callback never blocks
  const end = yield* watchObject(call, target, timeout, function* ({ type, object }) {
    const isDeleted = type === 'DELETED' || type === 'MISSING'
    return isDeleted || (object && isReplacement(object)) ? true : undefined
  })
  if (end === watchTimedOut) {
    throw new CliFailure(`timed out waiting for the condition on ${resource.resource}/${name}`)
  }
}

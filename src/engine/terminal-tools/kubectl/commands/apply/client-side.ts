// Client-side `kubectl apply`. Mirrors `Patcher` in k8s.io/kubectl/pkg/cmd/apply.

import { lastAppliedAnnotationKey, withLastApplied } from '../../../../api/apply/last-applied'
import type { KubeObject } from '../../../../api/object'
import { threeWayMergePatch, threeWayPatch } from '../../../../api/patch/strategic-diff'
import type { TypeNode } from '../../../../api/schema/schema'
import { type Task, wait } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { parseJson } from '../../../../std/json'
import type { Call } from '../../call'
import { parseCascadeFlag, waitForDeletion } from '../../deleting'
import { ServerFailure } from '../../failure'
import { describeTargetForError, getLiveObject, type Target } from '../../select'
import { patchLocally, typeOfObject } from '../../writing/local-patch'
import { type ObjectWriter, objectLocation, withSourceInErrors } from '../../writing/writing'

const maxPatchRetries = 5
const retryDelay = seconds(1)
const forceTimeout = seconds(300)

export interface ClientApplyResult {
  readonly object: KubeObject
  readonly operation: 'created' | 'configured' | 'unchanged' | 'serverside-applied'
  /**
   * The live object before the apply. Undefined if the object did not exist, and for server-side
   * apply.
   */
  readonly before?: KubeObject
}

/**
 * Creates the object if it does not exist. Otherwise sends a three-way patch computed from the
 * manifest, the last-applied configuration and the live object.
 */
export function* applyClientSide(
  call: Call,
  writer: ObjectWriter,
  target: Target,
): Task<ClientApplyResult> {
  const { resource, namespace, name, source } = target
  const desired = withLastApplied(target.written!)
  const location = objectLocation(namespace, name)
  const action = `retrieving current configuration of:\n${describeTargetForError(target)}\nfrom server for:`
  const live = yield* withSourceInErrors(getLiveObject(call, target), action, source)
  if (!live) {
    const object = withoutNulls(desired)
    if (writer.dryRun === 'client') return { object, operation: 'created' }
    const creation = writer.create(resource, location, object)
    return { object: yield* withSourceInErrors(creation, 'creating', source), operation: 'created' }
  }
  if (live.metadata.annotations?.[lastAppliedAnnotationKey] === undefined) {
    yield* call.printError(missingAnnotationWarning(`${resource.resource}/${name}`))
  }
  return yield* patchLive(call, writer, { target, desired, live })
}

const missingAnnotationWarning = (name: string) =>
  `Warning: resource ${name} is missing the ${lastAppliedAnnotationKey} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.`

interface PatchInput {
  readonly target: Target
  readonly desired: KubeObject
  readonly live: KubeObject
}

/** Patches the live object. After a 409 Conflict, fetches the object again and retries. */
function* patchLive(
  call: Call,
  writer: ObjectWriter,
  { target, desired, live }: PatchInput,
): Task<ClientApplyResult> {
  const { resource, namespace, name, source } = target
  const location = objectLocation(namespace, name)
  const builtIn = typeOfObject(desired)
  const { patchSchemaOf } = call.env
  const schema = patchSchemaOf ? yield* patchSchemaOf(resource, builtIn) : builtIn
  let current = live
  for (let tries = 1; ; tries++) {
    const { type, body } = computeApplyPatch(current, desired, schema)
    if (Object.keys(body).length === 0)
      return { object: current, operation: 'unchanged', before: current }
    if (writer.dryRun === 'client') {
      return { object: patchLocally(type, current, body), operation: 'configured', before: current }
    }
    try {
      const object = yield* writer.patch<KubeObject>(resource, location, { type, body })
      return { object, operation: 'configured', before: current }
    } catch (error) {
      if (!(error instanceof ServerFailure)) throw error
      const { code } = error.status
      if (code === 409 && tries <= maxPatchRetries) {
        if (tries > 1) yield* wait(call.env.sleep(retryDelay))
        current = yield* call.client.get(resource, location)
      } else if ((code === 409 || code === 422) && call.flags.is('force')) {
        return yield* deleteAndCreate(call, writer, { target, desired, live })
      } else throw describePatchFailure(error, { target, desired, live }, body, source)
    }
  }
}

/**
 * Computes the three-way patch for client-side apply: a strategic merge patch if the kind has a
 * schema for it, or else a JSON merge patch. The body is `{}` if nothing needs to change.
 */
export function computeApplyPatch(
  current: KubeObject,
  modified: KubeObject,
  type: TypeNode | undefined,
) {
  const text = current.metadata.annotations?.[lastAppliedAnnotationKey]
  const parsed = text === undefined ? undefined : parseJson(text)
  const original = parsed?.ok ? parsed.value : undefined
  const sides = { original, modified, current }
  return type
    ? ({ type: 'strategic', body: threeWayPatch(type, sides) } as const)
    : ({ type: 'merge', body: threeWayMergePatch(sides) } as const)
}

/** Deletes and recreates an object whose patch the server rejected, for `apply --force`. */
function* deleteAndCreate(
  call: Call,
  writer: ObjectWriter,
  { target, desired, live }: PatchInput,
): Task<ClientApplyResult> {
  const location = objectLocation(target.namespace, target.name)
  const grace = call.flags.number('grace-period')
  yield* writer.delete(target.resource, location, {
    ...(grace >= 0 ? { gracePeriodSeconds: grace } : {}),
    propagationPolicy: yield* parseCascadeFlag(call),
  })
  const timeout = call.flags.duration('timeout') || forceTimeout
  yield* waitForDeletion(call, target, live.metadata.uid, timeout)
  const object = yield* writer.create(target.resource, location, withoutNulls(desired))
  return { object, operation: 'configured', before: live }
}

/**
 * Adds the patch body, the target object and the source file to the error for a rejected patch.
 * Connection errors are returned unchanged.
 */
function describePatchFailure(
  error: ServerFailure,
  { target, live }: PatchInput,
  body: object,
  source = '',
): ServerFailure {
  const { status } = error
  if (status.code === 0) return error
  const reason = `error when patching "${source}": ${status.message}`
  const message = `error when applying patch:\n${JSON.stringify(body)}\nto:\n${describeTargetForError(target)}\nfor: "${source}": ${reason}`
  return live ? new ServerFailure({ ...status, message }, error.originalStatus) : error
}

function withoutNulls<T>(value: T): T {
  if (Array.isArray(value)) return value.map(withoutNulls) as T
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value).filter(([, item]) => item !== null)
  return Object.fromEntries(entries.map(([key, item]) => [key, withoutNulls(item)])) as T
}

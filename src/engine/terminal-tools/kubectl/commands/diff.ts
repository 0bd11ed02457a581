// `kubectl diff`. Mirrors `DiffOptions.Run` in k8s.io/kubectl.

import { lastAppliedAnnotationKey } from '../../../api/apply/last-applied'
import type { KubeObject } from '../../../api/object'
import type { Task } from '../../../sim/task'
import { sortKeys } from '../../../std/go-text'
import { attempt, CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { formatFailure, ServerFailure, throwAll } from '../failure'
import { interfaceOf } from '../interface/interface'
import { omitManagedFields } from '../printers/print-objects'
import { yamlText } from '../printers/yaml'
import { getLiveObject, manifestTargets, type Target } from '../select'
import { requiredFiles } from '../writing/files'
import { typeOfObject } from '../writing/local-patch'
import { temporaryName, writeText } from '../writing/temporary'
import { ObjectWriter, objectLocation } from '../writing/writing'
import { computeApplyPatch } from './apply/client-side'

export const diff: Command = {
  ...interfaceOf('diff'),
  *run(call) {
    const result = yield* attempt(compare(call))
    if (!(result instanceof CliFailure)) return result
    yield* call.printError(formatFailure(result))
    return errorExitCode
  },
}

/**
 * The exit code of `kubectl diff` after an error. Exit code 1 means that differences were found.
 */
const errorExitCode = 2

function* compare(call: Call): Task<number> {
  const { flags, env } = call
  if (call.args.length > 0) throw call.usageError(`Unexpected args: [${call.args.join(' ')}]`)
  const files = requiredFiles(call)
  if (flags.is('force-conflicts') && !flags.is('server-side')) {
    throw new CliFailure('--force-conflicts only works with --server-side')
  }
  const directories = [temporaryName(env, 'LIVE-'), temporaryName(env, 'MERGED-')] as const
  for (const directory of directories) env.files.makeDirectory(directory, 0o700)
  try {
    for (const target of yield* manifestTargets(call, files)) {
      const { live, merged } = yield* fetchLiveAndMerged(call, target)
      const sides = [live, merged].map((object) => object && omitManagedFields(call, object))
      const printable =
        target.resource.kind === 'Secret' && !flags.is('show-secrets')
          ? maskSecret(sides[0], sides[1])
          : sides
      printable.forEach((object, index) => {
        if (object)
          writeText(env, `${directories[index]}/${fileName(target)}`, yamlText(sortKeys(object)))
      })
    }
    throwAll(call.deferredFailures.splice(0))
    return yield* env.run([...diffCommand(call), ...directories])
  } finally {
    for (const directory of directories) removeDirectory(call, directory)
  }
}

function removeDirectory({ env: { files } }: Call, directory: string): void {
  const names = files.list(directory)
  for (const name of names.ok ? names.value : []) files.remove(`${directory}/${name}`)
  files.remove(directory)
}

function diffCommand({ env }: Call): readonly string[] {
  const externalDiff = env.variables.get('KUBECTL_EXTERNAL_DIFF')
  if (!externalDiff) return ['diff', '-u', '-N']
  const [program = '', ...args] = externalDiff.split(' ')
  return [program, ...args.filter((arg) => /^[a-zA-Z0-9-=]+$/.test(arg))]
}

function fileName({ resource: { group, version, kind }, namespace, name }: Target): string {
  return `${group ? `${group}.` : ''}${version}.${kind}.${namespace}.${name}`
}

interface DiffSides {
  readonly live: KubeObject | undefined
  readonly merged: KubeObject
}

const maxAttempts = 4

/**
 * Returns the live object and the result of applying the manifest to that same version. Retries if
 * the object changes between the two requests; the last attempt has no precondition.
 */
function* fetchLiveAndMerged(call: Call, target: Target): Task<DiffSides> {
  for (let tries = 1; ; tries++) {
    const live = yield* getLiveObject(call, target)
    try {
      return { live, merged: yield* dryRunApply(call, target, live, tries === maxAttempts) }
    } catch (error) {
      const isConflict = error instanceof ServerFailure && error.status.reason === 'Conflict'
      if (!isConflict || tries === maxAttempts) throw error
    }
  }
}

/**
 * Returns the object as it would be after `apply`, computed by a server-side dry run. Unless
 * `isForced` is set, a client-side patch requires the `resourceVersion` of `live`.
 */
function* dryRunApply(
  call: Call,
  target: Target,
  live: KubeObject | undefined,
  isForced: boolean,
): Task<KubeObject> {
  const { flags } = call
  const { resource, namespace, name, written } = target
  const location = objectLocation(namespace, name)
  const isServerSide = flags.is('server-side')
  const managerFlag = flags.text('field-manager')
  const fieldManager = isServerSide && !flags.has('field-manager') ? 'kubectl' : managerFlag
  const writer = new ObjectWriter(call, 'server', { dryRun: 'All', fieldManager })
  const object = written!
  const { metadata } = object
  if (isServerSide) {
    const query = { force: String(flags.is('force-conflicts')) }
    return yield* writer.patch(resource, location, { type: 'apply', body: object, query })
  }
  if (!live) return yield* writer.create(resource, location, object)
  const { [lastAppliedAnnotationKey]: _, ...annotations } = metadata.annotations ?? {}
  const modified = { ...object, metadata: { ...metadata, annotations } }
  const { type, body } = computeApplyPatch(live, modified, typeOfObject(modified))
  if (Object.keys(body).length === 0) return live
  if (isForced) return yield* writer.patch(resource, location, { type, body })
  const { resourceVersion } = live.metadata
  const locked = { ...body, metadata: { ...(body.metadata as object), resourceVersion } }
  return yield* writer.patch(resource, location, { type, body: locked })
}

interface SecretLike extends KubeObject {
  readonly data?: { readonly [key: string]: string }
}

/** Masks the values of a Secret on both sides of a diff, while still showing which keys changed. */
function maskSecret(
  from: KubeObject | undefined,
  to: KubeObject | undefined,
): readonly (KubeObject | undefined)[] {
  const [before = {}, after = {}] = [(from as SecretLike)?.data, (to as SecretLike)?.data]
  const maskValues = (data: object, side: string) =>
    Object.fromEntries(
      Object.keys(data).map((key) => {
        const isOnBothSides = Object.hasOwn(before, key) && Object.hasOwn(after, key)
        return [key, isOnBothSides && before[key] !== after[key] ? `*** (${side})` : '***']
      }),
    )
  const withData = (object: KubeObject | undefined, data: object, side: string) =>
    object && Object.keys(data).length > 0 ? { ...object, data: maskValues(data, side) } : object
  return [withData(from, before, 'before'), withData(to, after, 'after')]
}

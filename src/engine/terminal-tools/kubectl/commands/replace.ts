// `kubectl replace`. Mirrors `ReplaceOptions.Run` and `forceReplace` in k8s.io/kubectl.

import { withLastApplied } from '../../../api/apply/last-applied'
import type { KubeObject } from '../../../api/object'
import type { Task } from '../../../sim/task'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { deleteAll, parseDeletionFlags } from '../deleting'
import { tryEach } from '../failure'
import { interfaceOf } from '../interface/interface'
import { ObjectPrinter } from '../printers/print-objects'
import { manifestTargets, type Target } from '../select'
import { requiredFiles } from '../writing/files'
import { sendRaw } from '../writing/raw'
import { withChangeCause } from '../writing/record'
import {
  createObjectWriter,
  type ObjectWriter,
  objectLocation,
  withSourceInErrors,
} from '../writing/writing'

export const replace: Command = {
  ...interfaceOf('replace'),
  *run(call) {
    const { flags } = call
    const writer = yield* createObjectWriter(call)
    const isForced = flags.is('force')
    const files = requiredFiles(call)
    if (flags.text('raw')) return yield* sendRaw(call, 'PUT', files)
    if (flags.number('grace-period') >= 0 && !isForced) {
      throw new CliFailure('--grace-period must have --force specified')
    }
    if (flags.duration('timeout') !== 0 && !isForced) {
      throw new CliFailure('--timeout must have --force specified')
    }
    if (isForced && writer.dryRun !== 'none') {
      throw new CliFailure('--dry-run can not be used when --force is set')
    }
    const targets = yield* manifestTargets(call, files)
    if (targets.length === 0) throw new CliFailure('no objects passed to replace')
    if (isForced) yield* forceReplace(call, writer, targets)
    else yield* replaceAll(call, writer, targets)
  },
}

const withRequestedAnnotations = (call: Call, object: KubeObject) =>
  withChangeCause(call, call.flags.is('save-config') ? withLastApplied(object) : object)

function* replaceAll(call: Call, writer: ObjectWriter, targets: readonly Target[]): Task<void> {
  const printer = new ObjectPrinter(call, { operation: 'replaced' })
  const subresource = call.flags.text('subresource')
  yield* tryEach(targets, function* ({ resource, namespace, name, source, ...target }) {
    const object = withRequestedAnnotations(call, target.written!)
    if (writer.dryRun === 'client') {
      yield* printer.print(object)
      return
    }
    const location = { ...objectLocation(namespace, name), ...(subresource ? { subresource } : {}) }
    const replacement = replaceObject(call, writer, { resource, namespace, name }, object, location)
    yield* printer.print(yield* withSourceInErrors(replacement, 'replacing', source))
  })
}

/**
 * Replaces the live object. If the manifest has no `resourceVersion`, the live object's is used, so
 * any version is overwritten.
 */
function* replaceObject(
  call: Call,
  writer: ObjectWriter,
  { resource, namespace, name }: Target,
  object: KubeObject,
  location: ReturnType<typeof objectLocation>,
): Task<KubeObject> {
  if (object.metadata.resourceVersion) return yield* writer.replace(resource, location, object)
  const live = yield* call.client.get(resource, objectLocation(namespace, name))
  const { resourceVersion } = live.metadata
  const metadata = { ...object.metadata, resourceVersion }
  return yield* writer.replace(resource, location, { ...object, metadata } as KubeObject)
}

/**
 * Runs `replace --force`: deletes all the objects, waits until they are gone, and then creates them
 * again.
 */
function* forceReplace(call: Call, writer: ObjectWriter, targets: readonly Target[]): Task<void> {
  const requested = yield* parseDeletionFlags(call)
  // `--force` defaults the grace period to 0. Raise it so that pods get one second to terminate.
  const deletion =
    requested.gracePeriodSeconds === 0 ? { ...requested, gracePeriodSeconds: 1 } : requested
  yield* deleteAll(call, writer, targets, { ...deletion, waits: true, ignoresNotFound: true })
  const printer = new ObjectPrinter(call, { operation: 'replaced' })
  yield* tryEach(targets, function* ({ resource, namespace, name, ...target }) {
    const object = withRequestedAnnotations(call, target.written!)
    yield* printer.print(yield* writer.create(resource, objectLocation(namespace, name), object))
  })
}

// `kubectl scale`. Mirrors `ScaleOptions.RunScale` and `genericScaler.Scale` in k8s.io/kubectl.
import type { KubeObject } from '../../../api/object'
import type { Task } from '../../../sim/task'
import { wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { throwAll } from '../failure'
import { interfaceOf } from '../interface/interface'
import { ObjectPrinter } from '../printers/print-objects'
import type { Target } from '../select'
import { tryFetchObjects } from '../writing/change'
import { changeCauseOf } from '../writing/record'
import { createObjectWriter, type ObjectWriter, objectLocation } from '../writing/writing'
import { requireFlags } from './create/subcommand'

interface Scale extends KubeObject {
  readonly spec?: { readonly replicas?: number }
  readonly status?: { readonly replicas?: number }
}

export const scale: Command = {
  ...interfaceOf('scale'),
  *run(call) {
    const { flags } = call
    requireFlags(call, ['replicas'])
    const writer = yield* createObjectWriter(call)
    const replicas = flags.number('replicas')
    if (replicas < 0) {
      throw new CliFailure(
        'The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0',
      )
    }
    if (flags.number('current-replicas') < -1) {
      throw new CliFailure('The --current-replicas must specify an integer of -1 or greater')
    }
    const printer = new ObjectPrinter(call, { operation: 'scaled' })
    const { all: found, failures } = yield* tryFetchObjects(call, call.args)
    if (flags.text('resource-version') && found.length > 1) {
      throw new CliFailure('cannot use --resource-version with multiple resources')
    }
    if (found.length === 0) {
      throwAll(failures)
      throw new CliFailure('no objects passed to scale')
    }
    for (const { target, object } of found) {
      if (writer.dryRun !== 'client') yield* scaleTo(call, writer, target, replicas)
      yield* printer.print(withReplicas(object, replicas))
    }
    throwAll(failures)
  },
}

function withReplicas(object: KubeObject, replicas: number): KubeObject {
  const { spec } = object as Scale
  return { ...object, spec: { ...spec, replicas } } as KubeObject
}

/**
 * Sets the replica count through the `scale` subresource, which every scalable kind has. Checks the
 * `--current-replicas` and `--resource-version` preconditions first.
 */
export function* scaleTo(
  call: Call,
  writer: ObjectWriter,
  { resource, namespace, name }: Target,
  replicas: number,
): Task<void> {
  const { flags } = call
  const location = { ...objectLocation(namespace, name), subresource: 'scale' }
  const size = flags.number('current-replicas')
  const version = flags.text('resource-version')
  if (size !== -1 || version) {
    const current = yield* call.client.get<Scale>(resource, location)
    checkPrecondition(
      'replicas',
      size === -1 ? '' : String(size),
      String(current.spec?.replicas ?? 0),
    )
    checkPrecondition('resource version', version, current.metadata.resourceVersion ?? '')
    yield* writer.replace(resource, location, withReplicas(current, replicas))
  } else {
    yield* writer.patch(resource, location, { type: 'merge', body: { spec: { replicas } } })
  }
  const cause = changeCauseOf(call)
  if (cause !== undefined) {
    const body = { metadata: { annotations: { 'kubernetes.io/change-cause': cause } } }
    yield* writer.patch(resource, objectLocation(namespace, name), { type: 'merge', body })
  }
  if (flags.duration('timeout') > 0 && writer.dryRun === 'none') {
    yield* waitForReplicas(call, { resource, namespace, name }, replicas)
  }
}

function checkPrecondition(field: string, expected: string, actual: string): void {
  if (expected && expected !== actual) {
    throw new CliFailure(`Expected ${field} to be ${expected}, was ${actual}`)
  }
}

const pollInterval = seconds(1)

/**
 * Polls until the workload has the requested number of replicas, or until another client changes
 * `spec.replicas`. Throws after `--timeout`.
 */
function* waitForReplicas(
  call: Call,
  { resource, namespace, name }: Target,
  replicas: number,
): Task<void> {
  const location = { ...objectLocation(namespace, name), subresource: 'scale' }
  const deadline = call.env.now() + call.flags.duration('timeout')
  while (call.env.now() < deadline) {
    const { spec, status } = yield* call.client.get<Scale>(resource, location)
    if (spec?.replicas !== replicas || (status?.replicas ?? 0) === replicas) return
    yield* wait(call.env.sleep(pollInterval))
  }
  throw new CliFailure(`timed out waiting for "${name}" to be synced`)
}

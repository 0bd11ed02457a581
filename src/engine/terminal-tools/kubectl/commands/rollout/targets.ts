// Argument handling that the `kubectl rollout` subcommands share.
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { type Target, targetsOf } from '../../select'

/**
 * Resolves the objects that a `rollout` subcommand acts on. A resource type without a name selects
 * all of its objects.
 */
export function* rolloutTargets(call: Call): Task<readonly Target[]> {
  const { flags, args } = call
  if (args.length === 0 && flags.list('filename').length === 0 && !flags.text('kustomize')) {
    throw new CliFailure('required resource not specified')
  }
  return yield* targetsOf(call, args, { selectsAll: true })
}

/**
 * Formats a target's kind and API group as Go's `GroupKind.String` does: `Deployment.apps`, or
 * `Pod` for the core group.
 */
export const groupKind = ({ resource: { kind, group } }: Target) =>
  group ? `${kind}.${group}` : kind

export function* printNoResourcesFound(call: Call): Task<void> {
  yield* call.printError(`No resources found in ${call.namespace} namespace.`)
}

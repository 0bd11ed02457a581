// The patch loop that the `kubectl set` subcommands share. Mirrors `CalculatePatches` in
// k8s.io/kubectl/pkg/cmd/set.
import { semanticEqual } from '../../../../api/machinery/semantic-equal'
import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { ServerFailure, throwAll, UnprefixedFailure } from '../../failure'
import { ObjectPrinter } from '../../printers/print-objects'
import { type FetchedObject, sendChange } from '../../writing/change'
import type { ObjectWriter } from '../../writing/writing'

interface SetChange {
  readonly operation: string
  /**
   * The prefix for an error from the server, such as `failed to patch image update to pod template:
   * `.
   */
  readonly errorPrefix: string
  /** Returns the modified object. If the result equals the input, no patch is sent. */
  change(object: KubeObject): KubeObject
}

/**
 * Applies a change to each object and patches those that differ. Errors are collected and thrown
 * after all objects have been processed.
 */
export function* changeEach(
  call: Call,
  writer: ObjectWriter,
  all: readonly FetchedObject[],
  { operation, errorPrefix, change }: SetChange,
): Task<void> {
  const printer = new ObjectPrinter(call, { operation, isBuilt: true })
  const failures: CliFailure[] = []
  const changes: { readonly found: FetchedObject; readonly after: KubeObject }[] = []
  for (const found of all) {
    const { resource, name } = found.target
    const failure = catchFailure(() => changes.push({ found, after: change(found.object) }))
    if (failure instanceof UnprefixedFailure) failures.push(failure)
    else if (failure) {
      failures.push(new CliFailure(`error: ${resource.resource}/${name} ${failure.message}\n`))
    }
  }
  for (const { found, after } of changes) {
    if (semanticEqual(found.object, after)) continue
    try {
      yield* printer.print(yield* sendChange(call, writer, found, after))
    } catch (error) {
      if (!(error instanceof ServerFailure)) throw error
      failures.push(new CliFailure(errorPrefix + (error.status.message ?? '')))
    }
  }
  throwAll(failures)
}

function catchFailure(action: () => void): CliFailure | undefined {
  try {
    action()
    return undefined
  } catch (error) {
    if (error instanceof CliFailure) return error
    throw error
  }
}

export const noResourcesMessage =
  'one or more resources must be specified as <resource> <name> or <resource>/<name>'

export function validateSelection({ flags }: Call): void {
  if (!flags.is('all') || !flags.text('selector')) return
  throw new CliFailure('cannot set --all and --selector at the same time')
}

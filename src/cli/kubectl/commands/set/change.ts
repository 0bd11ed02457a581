import { semanticEqual } from '../../../../api/machinery/semantic-equal'
import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import type { Call } from '../../call'
import { BareFailure, Failure, ServerFailure, throwAll } from '../../failure'
import { ObjectPrinter } from '../../printers/print-objects'
import { type Found, sendChange } from '../../writing/change'
import type { Writing } from '../../writing/writing'

interface Change {
  readonly operation: string
  /** Before the server's refusal: `failed to patch image update to pod template: `. */
  readonly failed: string
  /** The same object when there is nothing to change. */
  change(object: KubeObject): KubeObject
}

/** Changes all objects that are named; what goes wrong with one is told after the others. */
export function* changeEach(
  call: Call,
  writing: Writing,
  all: readonly Found[],
  { operation, failed, change }: Change,
): Task<void> {
  const printer = new ObjectPrinter(call, { operation, isBuilt: true })
  const faults: Failure[] = []
  const changes: { readonly found: Found; readonly after: KubeObject }[] = []
  for (const found of all) {
    const { resource, name } = found.target
    const fault = collect(() => changes.push({ found, after: change(found.object) }))
    if (fault instanceof BareFailure) faults.push(fault)
    else if (fault) {
      faults.push(new Failure(`error: ${resource.resource}/${name} ${fault.message}\n`))
    }
  }
  for (const { found, after } of changes) {
    if (semanticEqual(found.object, after)) continue
    try {
      yield* printer.print(yield* sendChange(call, writing, found, after))
    } catch (error) {
      if (!(error instanceof ServerFailure)) throw error
      faults.push(new Failure(failed + (error.status.message ?? '')))
    }
  }
  throwAll(faults)
}

function collect(act: () => void): Failure | undefined {
  try {
    act()
    return undefined
  } catch (error) {
    if (error instanceof Failure) return error
    throw error
  }
}

export const noResources =
  'one or more resources must be specified as <resource> <name> or <resource>/<name>'

export function checkSelection({ flags }: Call): void {
  if (!flags.is('all') || !flags.text('selector')) return
  throw new Failure('cannot set --all and --selector at the same time')
}

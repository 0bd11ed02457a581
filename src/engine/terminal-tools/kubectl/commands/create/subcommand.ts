// The steps that all `kubectl create KIND` subcommands share. In k8s.io/kubectl/pkg/cmd/create,
// each subcommand's `Run` repeats them.

import { withLastApplied } from '../../../../api/apply/last-applied'
import type { KubeObject, ResourceRef } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { ServerFailure } from '../../failure'
import { interfaceOf } from '../../interface/interface'
import { ObjectPrinter } from '../../printers/print-objects'
import { createObjectWriter } from '../../writing/writing'

interface CreateSubcommandSpec {
  /** The plural name of the resource to create, such as `deployments`. */
  readonly resource: string
  readonly isClusterWide?: boolean
  /**
   * The prefix for an error from the server, such as `failed to create deployment: `. If undefined,
   * the error is reported unchanged.
   */
  readonly errorPrefix?: string
  /** The names of the flags that the subcommand requires. */
  readonly requiredFlags?: readonly string[]
  /**
   * Builds the object from the command line. Its fields must be in the order of the Go struct,
   * which JSON output preserves.
   */
  build(call: Call, name: string): KubeObject | Task<KubeObject>
}

/**
 * Defines a subcommand, such as `kubectl create deployment`, that builds one object from flags and
 * creates it.
 */
export function createSubcommand(path: string, spec: CreateSubcommandSpec): Command {
  return {
    ...interfaceOf(path),
    *run(call) {
      requireFlags(call, spec.requiredFlags ?? [])
      const name = nameFromArgs(call)
      const writer = yield* createObjectWriter(call)
      const printer = new ObjectPrinter(call, { operation: 'created', isBuilt: true })
      const built = spec.build(call, name)
      const plain = 'metadata' in built ? built : yield* built
      const object = call.flags.is('save-config') ? withLastApplied(plain) : plain
      if (writer.dryRun === 'client') {
        yield* printer.print(object)
        return
      }
      const ref = refOf(object, spec)
      const location = spec.isClusterWide ? {} : { namespace: call.namespace }
      const created = yield* withErrorPrefix(writer.create(ref, location, object), spec.errorPrefix)
      yield* printer.print(created)
    },
  }
}

export function requireFlags({ flags }: Call, names: readonly string[]): void {
  const missing = names.filter((name) => !flags.has(name)).map((name) => `"${name}"`)
  if (missing.length > 0) throw new CliFailure(`required flag(s) ${missing.join(', ')} not set`)
}

/**
 * Returns the NAME argument. Throws a usage error unless there is exactly one argument before `--`.
 */
export function nameFromArgs(call: Call): string {
  const { operands, dash = operands.length } = call.flags
  if (dash !== 1) throw call.usageError(`exactly one NAME is required, got ${dash}`)
  return operands[0] as string
}

/** Returns the arguments after NAME, which form the container's command. */
export const commandFromArgs = ({ flags }: Call): readonly string[] => flags.operands.slice(1)

/**
 * Builds the metadata of a new object: its name, plus the namespace only if the user set one
 * explicitly.
 */
export const metadataOf = ({ kubeContext }: Call, name: string) => ({
  name,
  ...(kubeContext.isNamespaceExplicit ? { namespace: kubeContext.namespace } : {}),
})

function refOf(
  { apiVersion = '', kind = '' }: KubeObject,
  spec: CreateSubcommandSpec,
): ResourceRef {
  const [group = '', version = ''] = apiVersion.includes('/')
    ? apiVersion.split('/')
    : ['', apiVersion]
  const { resource, isClusterWide = false } = spec
  return { group, version, resource, kind, namespaced: !isClusterWide }
}

/** Runs the task and puts `errorPrefix`, if there is one, before the message of a server error. */
export function* withErrorPrefix<T>(task: Task<T>, errorPrefix: string | undefined): Task<T> {
  try {
    return yield* task
  } catch (error) {
    if (!errorPrefix || !(error instanceof ServerFailure)) throw error
    throw new CliFailure(`${errorPrefix}${error.status.message ?? ''}`)
  }
}

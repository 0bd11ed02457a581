import type { KubeObject, ResourceRef } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import type { Call } from '../../call'
import type { Command } from '../../command'
import { Failure, ServerFailure } from '../../failure'
import { interfaceOf } from '../../interface/interface'
import { ObjectPrinter } from '../../printers/print-objects'
import { withLastApplied } from '../../writing/last-applied'
import { beginWriting } from '../../writing/writing'

interface Creator {
  /** Plural: `deployments`. */
  readonly resource: string
  readonly isClusterWide?: boolean
  /** Before the server's refusal: `failed to create deployment: `. */
  readonly failed?: string
  /** Its flags that must be given. */
  readonly needs?: readonly string[]
  /** The object of what the user said, its fields in the order of the Go type. */
  build(call: Call, name: string): KubeObject | Task<KubeObject>
}

/** `kubectl create deployment` and all that make one object of flags. */
export function creator(path: string, kind: Creator): Command {
  return {
    ...interfaceOf(path),
    *run(call) {
      requireFlags(call, kind.needs ?? [])
      const name = nameIn(call)
      const writing = yield* beginWriting(call)
      const printer = new ObjectPrinter(call, { operation: 'created', isBuilt: true })
      const built = kind.build(call, name)
      const plain = 'metadata' in built ? built : yield* built
      const object = call.flags.is('save-config') ? withLastApplied(plain) : plain
      if (writing.dryRun === 'client') {
        yield* printer.print(object)
        return
      }
      const ref = refOf(object, kind)
      const place = kind.isClusterWide ? {} : { namespace: call.namespace }
      const created = yield* explained(writing.create(ref, place, object), kind.failed)
      yield* printer.print(created)
    },
  }
}

export function requireFlags({ flags }: Call, names: readonly string[]): void {
  const missing = names.filter((name) => !flags.has(name)).map((name) => `"${name}"`)
  if (missing.length > 0) throw new Failure(`required flag(s) ${missing.join(', ')} not set`)
}

/** The one name before `--`. */
export function nameIn(call: Call): string {
  const { operands, dash = operands.length } = call.flags
  if (dash !== 1) throw call.misuse(`exactly one NAME is required, got ${dash}`)
  return operands[0] as string
}

/** What comes after the name: the program of a container. */
export const programIn = ({ flags }: Call): readonly string[] => flags.operands.slice(1)

/** Name and namespace; the latter only if the user gave it. */
export const metadataOf = ({ chosen }: Call, name: string) => ({
  name,
  ...(chosen.isNamespaceGiven ? { namespace: chosen.namespace } : {}),
})

function refOf({ apiVersion = '', kind = '' }: KubeObject, about: Creator): ResourceRef {
  const [group = '', version = ''] = apiVersion.includes('/')
    ? apiVersion.split('/')
    : ['', apiVersion]
  const { resource, isClusterWide = false } = about
  return { group, version, resource, kind, namespaced: !isClusterWide }
}

export function* explained<T>(task: Task<T>, failed: string | undefined): Task<T> {
  try {
    return yield* task
  } catch (error) {
    if (!failed || !(error instanceof ServerFailure)) throw error
    throw new Failure(`${failed}${error.status.message ?? ''}`)
  }
}

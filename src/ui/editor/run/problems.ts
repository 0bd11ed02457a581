import type { ObjectOutcome } from '#engine/client/connection'
import { type FieldProblem, fieldProblems, isImmutableError } from '#manifest/parse/field-path'
import { loadSchema } from '#manifest/parse/kubernetes-schema'
import { definitionIn } from '#manifest/parse/new-definitions'
import type { FieldRef } from '#manifest/protocol'
import { withHint } from './hints'
import type { EditorMessage } from './message'
import type { LocatedObject } from './objects'

export type FieldLocation = FieldRef & Pick<LocatedObject, 'file'>

interface Problem extends Pick<EditorMessage, 'typo' | 'immutablePath' | 'bareText'> {
  readonly text: string
  /** The field that caused the error. `NO_LOCATION` if no line of the manifest is at fault. */
  readonly location: FieldLocation
  /**
   * The label under which the summary counts the failed object, such as `refused`. Only an object's
   * first problem has it, so that each object counts once.
   */
  readonly outcome?: string
}

/**
 * Converts failed outcomes to one problem per invalid field, with a suggested fix if one is known.
 */
export async function problemsOf(
  failed: readonly ObjectOutcome[],
  objects: readonly LocatedObject[],
): Promise<readonly Problem[]> {
  if (failed.length === 0) return []
  const schema = await loadSchema()
  const values = objects.map(({ value }) => value)
  return failed.flatMap(({ index, name, path: objectPath, failure = {} }): readonly Problem[] => {
    const { file, document = -1, itemPath = [], value = {} } = objects[index] ?? {}
    const label = name ?? (value.metadata as { readonly name?: unknown } | undefined)?.name
    const withLabel = (message: string) => (label ? `${label}: ${message}` : message)
    if (failure.code === 0) {
      const reason = failure.message ?? 'no connection'
      const text = withLabel(
        `The API server didn't respond: ${reason}. The change may not be applied.`,
      )
      return [{ text, location: NO_LOCATION, outcome: 'unanswered' }]
    }
    const problems = fieldProblems(failure, value)
    // With any other error, the API server would also refuse the new object.
    const isImmutable =
      failure.reason === 'Invalid' && problems.every(({ message }) => isImmutableError(message))
    return problems.map((problem: FieldProblem, position) => {
      const isKindPending =
        problem.message.startsWith('no matches for kind') && definitionIn(values, value)
      const { path, message, typo } = isKindPending
        ? { ...problem, message: `${problem.message}. ${APPLY_DEFINITION}` }
        : withHint(problem, value, schema)
      const outcome = position === 0 ? { outcome: 'refused' } : {}
      return {
        text: withLabel(message),
        bareText: withLabel(problem.message),
        location: { file, document, path: [...itemPath, ...path] },
        ...outcome,
        ...(typo && { typo }),
        ...(isImmutable && position === 0 && { immutablePath: objectPath }),
      }
    })
  })
}

const APPLY_DEFINITION = 'Its CRD must be established first, and must serve this version.'

const NO_LOCATION: FieldRef = { document: -1, path: [] }

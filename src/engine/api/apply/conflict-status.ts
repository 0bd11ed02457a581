import { goQuote } from '../../std/go-text'
import type { ManagedFieldsEntry, Status } from '../generated/meta-v1'
import { failure } from '../machinery/status'
import { fieldPathsOf } from './field-set'
import type { Conflict } from './managers'

/**
 * Formats a manager for a conflict message: `"kubectl-edit" using apps/v1`. An Apply manager is
 * printed without its API version.
 */
function formatManager({ manager = '', operation, apiVersion, subresource }: ManagedFieldsEntry) {
  const name = goQuote(manager) + (subresource ? ` with subresource ${goQuote(subresource)}` : '')
  return operation === 'Update' ? `${name} using ${apiVersion}` : name
}

/**
 * The 409 Status that lists every conflicting field and its manager: `NewConflictError` in
 * apimachinery's `managedfields`.
 */
export function applyConflictStatus(conflicts: readonly Conflict[]): Status {
  const found = conflicts.flatMap(({ entry, fields }) =>
    fieldPathsOf(fields).map((path) => ({ manager: formatManager(entry), path })),
  )
  const causes = found.map(({ manager, path }) => ({
    reason: 'FieldManagerConflict',
    message: `conflict with ${manager}`,
    field: path,
  }))
  return failure(409, 'Conflict', conflictMessage(found), { causes })
}

function conflictMessage(found: readonly { readonly manager: string; readonly path: string }[]) {
  const [first] = found
  if (found.length === 1 && first) {
    return `Apply failed with 1 conflict: conflict with ${first.manager}: ${first.path}`
  }
  const managers = [...new Set(found.map(({ manager }) => manager))].sort()
  const lines = managers.flatMap((manager) => [
    `conflicts with ${manager}:`,
    ...found.filter((item) => item.manager === manager).map(({ path }) => `- ${path}`),
  ])
  return `Apply failed with ${found.length} conflicts: ${lines.join('\n')}`
}

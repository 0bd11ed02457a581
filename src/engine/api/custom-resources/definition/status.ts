// Decides a CRD's `status`: apiextensions-apiserver's `NamingConditionController`,
// `EstablishingController` and `KubernetesAPIApprovalPolicyConformantConditionController`.

import { goQuote } from '../../../std/go-text'
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionNames,
} from '../../generated/apiextensions-v1'
import { findCondition, hasCondition } from '../../machinery/conditions'
import { semanticEqual } from '../../machinery/semantic-equal'
import { approvalOf } from './api-approval'
import { type DefinitionCondition, withCondition } from './conditions'

/**
 * Returns a CRD after the next step of its controllers, or the same object if nothing is left to
 * do. Accepting the names and establishing are separate writes, as upstream. `others` are the other
 * CRDs of the group, and `now` is an RFC 3339 time.
 */
export function nextStatus(
  crd: CustomResourceDefinition,
  others: readonly CustomResourceDefinition[],
  now: string,
): CustomResourceDefinition {
  let next = withAcceptedNames(crd, others, now)
  if (next === crd && hasCondition(crd, 'NamesAccepted')) {
    next = withCondition(crd, established, now)
  }
  const approval = approvalOf(crd)
  if (!approval) return next
  const status = approval.reason === 'ApprovedAnnotation' ? 'True' : 'False'
  return withCondition(
    next,
    { type: 'KubernetesAPIApprovalPolicyConformant', status, ...approval },
    now,
  )
}

const initialNames = 'the initial names have been accepted'
const established: DefinitionCondition = {
  type: 'Established',
  status: 'True',
  reason: 'InitialNamesAccepted',
  message: initialNames,
}

function withAcceptedNames(
  crd: CustomResourceDefinition,
  others: readonly CustomResourceDefinition[],
  now: string,
): CustomResourceDefinition {
  if (semanticEqual(crd.spec.names, crd.status.acceptedNames)) return crd
  const { acceptedNames, conflict } = acceptNames(crd, others)
  const condition = conflict
    ? { status: 'False', ...conflict }
    : { status: 'True', reason: 'NoConflicts', message: 'no conflicts found' }
  let next = withCondition(crd, { type: 'NamesAccepted', ...condition }, now)
  if (next === crd && semanticEqual(acceptedNames, crd.status.acceptedNames)) return crd
  next = { ...next, status: { ...next.status, acceptedNames } }
  if (hasCondition(crd, 'Established') || (conflict && findCondition(crd, 'Established')))
    return next
  const pending = conflict
    ? { reason: 'NotAccepted', message: 'not all names are accepted' }
    : { reason: 'Installing', message: initialNames }
  return withCondition(next, { type: 'Established', status: 'False', ...pending }, now)
}

const nameFields = [
  ['plural', 'PluralConflict'],
  ['singular', 'SingularConflict'],
  ['shortNames', 'ShortNamesConflict'],
  ['kind', 'KindConflict'],
  ['listKind', 'ListKindConflict'],
] as const

/** Accepts each requested name that no other CRD has. Only the last conflict is reported. */
function acceptNames(
  { spec, status }: CustomResourceDefinition,
  others: readonly CustomResourceDefinition[],
): {
  readonly acceptedNames: CustomResourceDefinitionNames
  readonly conflict: { readonly reason: string; readonly message: string } | undefined
} {
  const taken = others.flatMap((other) => other.status.acceptedNames ?? [])
  const kinds = taken.flatMap(({ kind, listKind }) => [kind, listKind])
  const resources = taken
    .flatMap((names) => [names.plural, names.singular, names.shortNames])
    .flat()
  const before = status.acceptedNames ?? { plural: '', kind: '' }
  const accepted: { [field: string]: unknown } = { ...spec.names }
  let conflict: { readonly reason: string; readonly message: string } | undefined
  for (const [field, reason] of nameFields) {
    const used = field === 'kind' || field === 'listKind' ? kinds : resources
    const owned = [before[field]].flat()
    const messages = [spec.names[field] ?? []]
      .flat()
      .filter((name) => used.includes(name) && !owned.includes(name))
      .map((name) => `${goQuote(name)} is already in use`)
    if (messages.length === 0) continue
    conflict = {
      reason,
      message: messages.length > 1 ? `[${messages.join(', ')}]` : `${messages[0]}`,
    }
    if (before[field] === undefined) delete accepted[field]
    else accepted[field] = before[field]
  }
  return { acceptedNames: accepted as unknown as CustomResourceDefinitionNames, conflict }
}

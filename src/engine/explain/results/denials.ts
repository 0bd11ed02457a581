// Explains a Forbidden request of the user: which RBAC binding came closest to allowing it, or which quota refused it.
import type { KubeObject } from '../../api/object'
import type { UserInfo } from '../../api/rbac/access'
import { explainDenial, type RefusedRequest } from '../../api/rbac/explain'
import { grantsOf, policyOf } from '../../api/rbac/policy'
import type { Refusal } from '../../client/causes'
import type { CauseStep } from '../../sim/causes'
import { nameOf } from '../diagnosis/verdict'
import { type MaybeStatement, type Statement, statementsOf } from '../statements/statement'

const quotaPattern =
  /forbidden: (?:exceeded|failed) quota: ([^,:]+)(?:.* limited: (\S+)|: must specify (\S+))/

/** Empty unless the authorizer or a quota refused. Other refusals, as by an admission policy, explain themselves. */
export function denialsOf(
  { object, detail }: CauseStep,
  objects: () => readonly KubeObject[],
): readonly Statement[] {
  const { info, trace, status } = detail as Refusal
  const user = trace.impersonated ?? trace.authentication?.caller
  if (user && trace.authorization?.allowed === false) {
    const request = { user, access: info }
    return statementsOf([{ kind: 'forbidden', ...request }, nearestOf(request, objects())])
  }
  const [, quota, limit, field] = quotaPattern.exec(status.message ?? '') ?? []
  return quota && object ? [{ kind: 'quotaRefused', quota, object, limit, field }] : []
}

/** Undefined if RBAC would allow the request, as when the API server doesn't use RBAC. */
function nearestOf(request: RefusedRequest, objects: readonly KubeObject[]): MaybeStatement {
  const { nearMisses, allowedBy } = explainDenial(objects, request)
  if (allowedBy) return undefined
  const [miss] = nearMisses
  if (miss?.type === 'otherScope')
    return { kind: 'boundElsewhere', ...request, binding: nameOf(miss.object) }
  if (miss) return { kind: 'nearMiss', ...request, ...miss, object: nameOf(miss.object) }
  const binding = ownBinding(request.user, [request.access.namespace, ''], objects)
  if (!binding) return { kind: 'unbound', ...request }
  const role = `${binding.roleRef.kind} ${binding.roleRef.name}`
  return { kind: 'roleLacksRule', ...request, binding: nameOf(binding), role }
}

/** Returns the first binding that applies to the user, ignoring those for groups such as `system:authenticated`. */
function ownBinding(user: UserInfo, scopes: readonly string[], objects: readonly KubeObject[]) {
  const policy = policyOf(objects)
  return scopes
    .flatMap((scope) => grantsOf(policy, user, scope))
    .find(({ subject }) => subject.kind !== 'Group' || !subject.name.startsWith('system:'))?.binding
}

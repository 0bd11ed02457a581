// Why the API server has refused a pod's request.

import type { Pod } from '../../../api/generated/core-v1'
import type { Subject } from '../../../api/generated/rbac-v1'
import type { KubeObject } from '../../../api/object'
import { combinedResource } from '../../../api/rbac/access'
import {
  explainDenial,
  parseAccessDenied,
  type RefusedRequest,
  withImplicitGroups,
} from '../../../api/rbac/explain'
import { type Binding, grantsOf, policyOf, roleOf } from '../../../api/rbac/policy'
import { ruleAllows } from '../../../api/rbac/rules'
import type { FailedCall } from '../../../lab/calls/call'
import type { FieldPath, Source } from '../../../lab/diagnosis/diagnosis'
import { commandFields, type PodContainer } from '../containers/containers'
import type { DiagnosisContext } from '../context'
import { nameOf } from '../verdict'
import type { ClientFinding } from './client-settings'

const rbacKinds = ['Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding']
const accountField = ['spec', 'serviceAccountName']

const rbacObjects = ({ objects }: DiagnosisContext): readonly KubeObject[] =>
  rbacKinds.flatMap((kind) => objects.list(kind))
const titleOf = ({ kind, metadata }: KubeObject): string => `${kind} ${metadata.name}`
/** Unlike `fieldSource`, it also names a list that the API server has dropped because it is empty. */
const sourceAt = (object: KubeObject, field: FieldPath): Source => ({
  type: 'object',
  object: nameOf(object),
  field,
})

/** Undefined if RBAC allows the request by now, or if something else has refused it. */
export function forbiddenFinding(
  context: DiagnosisContext,
  container: PodContainer,
  { status, refusal = '' }: FailedCall,
): ClientFinding | undefined {
  const { pod } = container
  const { namespace } = pod.metadata
  const { serviceAccountName: name = 'default' } = pod.spec
  const ownSource = context.podSource(pod, accountField)
  if (status === 401) {
    const account = context.objects.get('ServiceAccount', `${namespace}/${name}`)
    if (account && !account.metadata.deletionTimestamp) return undefined
    return {
      reason: `ServiceAccount ${name} was deleted, so its token isn't valid.`,
      source: ownSource,
    }
  }
  const denied = parseAccessDenied(refusal)
  if (!denied) return undefined
  const { user, access } = denied
  const request = { user: withImplicitGroups(user), access }
  const { nearMisses, allowedBy } = explainDenial(context.once(rbacObjects), request)
  if (allowedBy) return undefined
  const scope = access.namespace ? `in ${access.namespace}` : 'at the cluster scope'
  const what = `may not ${access.verb} ${access.isResource ? `${combinedResource(access)} ${scope}` : access.path}.`
  if (user === 'system:anonymous') {
    const source = context.podSource(pod, ...commandFields(container))
    return { reason: `${user} ${what} The request didn't have the pod's token.`, source }
  }
  const isOwn = user === `system:serviceaccount:${namespace}:${name}`
  const [miss] = nearMisses.map(({ object, field, text }) => ({
    reason: `${titleOf(object)} ${text}`,
    source: sourceAt(object, field),
  }))
  const found = miss ?? (isOwn ? bindingMistake(context, pod, request) : undefined)
  const reason = found?.reason ?? 'No RoleBinding or ClusterRoleBinding allows that.'
  return {
    reason: `${isOwn ? `ServiceAccount ${name}` : user} ${what} ${reason}`,
    source: found?.source ?? ownSource,
  }
}

/** Finds a binding that allows the request but applies to no pod, or else the pod's role that lacks the rule. */
function bindingMistake(
  context: DiagnosisContext,
  pod: Pod,
  { user, access }: RefusedRequest,
): ClientFinding | undefined {
  const policy = policyOf(context.once(rbacObjects))
  const scopes = [...new Set([access.namespace, ''])]
  const hasRule = (binding: Binding) =>
    roleOf(policy, binding)?.rules?.some((rule) => ruleAllows(rule, access))
  for (const binding of scopes.flatMap((scope) => policy.bindings(scope)).filter(hasRule)) {
    const found = subjectMistake(context, pod, binding)
    if (found) return found
  }
  const own = scopes
    .flatMap((scope) => grantsOf(policy, user, scope))
    .find(({ subject }) => subject.kind !== 'Group')
  const role = own && roleOf(policy, own.binding)
  if (!role) return undefined
  // A built-in role is right as it is, so the binding names the wrong one.
  const isBuiltIn = role.metadata.labels?.['kubernetes.io/bootstrapping'] !== undefined
  const source = isBuiltIn ? sourceAt(own.binding, ['roleRef']) : sourceAt(role, ['rules'])
  return { reason: `Its ${titleOf(role)} has no rule for that.`, source }
}

function subjectMistake(
  context: DiagnosisContext,
  pod: Pod,
  binding: Binding,
): ClientFinding | undefined {
  const { objects } = context
  const { namespace } = pod.metadata
  const { subjects = [], metadata } = binding
  const lead = `${titleOf(binding)} has the rule, but`
  if (subjects.length === 0 && metadata.namespace)
    return { reason: `${lead} no subjects.`, source: sourceAt(binding, ['subjects']) }
  const isLocal = (subject: Subject) =>
    subject.kind === 'ServiceAccount' && (subject.namespace || metadata.namespace) === namespace
  for (const subject of subjects.filter(isLocal)) {
    const { name } = subject
    if (!objects.get('ServiceAccount', `${namespace}/${name}`)) {
      const source = sourceAt(binding, ['subjects', subjects.indexOf(subject), 'name'])
      return { reason: `${lead} is for the ServiceAccount ${name}, which doesn't exist.`, source }
    }
    const isUsed = objects
      .listIn<Pod>('Pod', namespace)
      .some(({ spec }) => spec.serviceAccountName === name)
    if (isUsed) continue
    const reason = `${lead} is for the ServiceAccount ${name}, which no pod uses. Did you mean serviceAccountName: ${name}?`
    return { reason, source: context.podSource(pod, accountField) }
  }
  return undefined
}

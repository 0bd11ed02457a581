import { describe, expect, it } from 'vitest'
import type { PolicyRule, Subject } from '../generated/rbac-v1'
import type { KubeObject } from '../object'
import { type AccessAttributes, accessDeniedStatus, pathAccess, resourceAccess } from './access'
import { permissionsMax, summarizeRules, uncoveredRules } from './coverage'
import { checkEscalation, type RbacWrite } from './escalation'
import { explainDenial, parseAccessDenied, withImplicitGroups } from './explain'
import { authorizeByPolicy, policyOf } from './policy'
import { reconcileRbac } from './reconcile'

const jane = withImplicitGroups('jane', ['dev'])
const janeSubject: Subject = { kind: 'User', name: 'jane' }

const rule = (verbs: string, resources: string, more: Partial<PolicyRule> = {}): PolicyRule => ({
  verbs: verbs.split(' '),
  apiGroups: [''],
  resources: resources.split(' '),
  ...more,
})

const role = (rules: readonly PolicyRule[], namespace = 'shop') => ({
  kind: namespace ? 'Role' : 'ClusterRole',
  metadata: { name: 'reader', namespace },
  rules,
})

const binding = (kind = 'Role', subject = janeSubject, namespace = 'shop') => ({
  kind: namespace ? 'RoleBinding' : 'ClusterRoleBinding',
  metadata: { name: 'reads', namespace },
  roleRef: { kind, name: 'reader' },
  subjects: [subject],
})

const access = (verb: string, resource: string, more: Partial<AccessAttributes> = {}) =>
  resourceAccess({ verb, resource, namespace: 'shop', ...more })

describe('authorizeByPolicy', () => {
  it('names the binding, the role and the subject that allow a request', () => {
    const account = { kind: 'ServiceAccount', name: 'till' }
    const policy = policyOf([role([rule('get', 'pods')]), binding('Role', account)])
    const user = withImplicitGroups('system:serviceaccount:shop:till')
    expect(authorizeByPolicy(policy, user, access('get', 'pods')).reason).toBe(
      'RBAC: allowed by RoleBinding "reads/shop" of Role "reader" to ServiceAccount "till/shop"',
    )
  })

  it('lists the missing roles of the bindings that apply', () => {
    const policy = policyOf([binding(), binding('ClusterRole', janeSubject, '')])
    expect(authorizeByPolicy(policy, jane, access('get', 'pods')).reason).toBe(
      'RBAC: [clusterrole.rbac.authorization.k8s.io "reader" not found, role.rbac.authorization.k8s.io "reader" not found]',
    )
  })
})

describe('uncoveredRules', () => {
  const named = { resourceNames: ['a'] }
  it.each<[string, PolicyRule, PolicyRule, boolean]>([
    ['a wildcard covers a verb', rule('*', 'pods'), rule('get', 'pods'), true],
    ['verbs never cover a wildcard', rule('get list', 'pods'), rule('*', 'pods'), false],
    ['all names cover one', rule('get', 'pods'), rule('get', 'pods', named), true],
    ['one name does not cover all', rule('get', 'pods', named), rule('get', 'pods'), false],
    ['a wildcard covers a subresource', rule('get', '*/scale'), rule('get', 'sets/scale'), true],
    [
      'a resource does not cover its subresource',
      rule('get', 'pods'),
      rule('get', 'pods/log'),
      false,
    ],
  ])('%s', (_, held, wanted, isCovered) => {
    expect(uncoveredRules([held], [wanted]).length === 0).toBe(isCovered)
  })
})

describe('checkEscalation', () => {
  const policy = policyOf([role([rule('get', 'pods')]), binding()])
  const check = (object: object, more: Partial<RbacWrite> = {}) =>
    checkEscalation(policy, {
      user: jane,
      resource: `${(object as KubeObject).kind?.toLowerCase()}s`,
      namespace: 'shop',
      name: '',
      object: object as KubeObject,
      oldObject: undefined,
      isAllowed: () => false,
      ...more,
    })?.message
  const wider = role([rule('get list watch', 'pods')])

  it('AZ3 lists the permissions that the user lacks', () => {
    expect(check(role([rule('get', 'pods')]))).toBeUndefined()
    expect(check(binding())).toBeUndefined()
    expect(check(wider)).toBe(
      'roles.rbac.authorization.k8s.io "reader" is forbidden: user "jane" (groups=["dev" "system:authenticated"]) is attempting to grant RBAC permissions not currently held:\n{APIGroups:[""], Resources:["pods"], Verbs:["list" "watch"]}',
    )
  })

  it('AZ3 is lifted by the verbs escalate and bind', () => {
    const allowing = (verb: string) => ({ isAllowed: (a: AccessAttributes) => a.verb === verb })
    expect(check(wider, allowing('escalate'))).toBeUndefined()
    expect(check(wider, allowing('bind'))).toBeDefined()
    expect(check(binding('ClusterRole'), allowing('bind'))).toBeUndefined()
    expect(check(binding('ClusterRole'))).toBe(
      'rolebindings.rbac.authorization.k8s.io "reader" not found',
    )
  })

  it('lets the garbage collector remove a finalizer', () => {
    const oldObject = { ...wider, metadata: { ...wider.metadata, finalizers: ['orphan'] } }
    expect(check(wider, { oldObject })).toBeUndefined()
  })

  it('requires every permission for an aggregation rule', () => {
    const aggregated = { ...role([], ''), aggregationRule: { clusterRoleSelectors: [{}] } }
    expect(check(aggregated)).toContain('must have cluster-admin privileges')
  })

  it('refuses a role whose lists multiply to billions of permissions', () => {
    const many = Array.from({ length: 1000 }, (_, i) => `x${i}`)
    const huge = { verbs: many, apiGroups: many, resources: many, resourceNames: many }
    expect(check(role([huge]))).toContain(`at most ${permissionsMax} permissions`)
    expect(summarizeRules([huge]).length).toBeLessThanOrEqual(permissionsMax)
  })
})

describe('reconcileRbac', () => {
  const [live, desired] = [role([rule('get delete', 'pods')]), role([rule('get list', 'pods')])]

  it('adds missing permissions, and removes extra ones only on request', () => {
    expect(reconcileRbac(live, desired).object.rules).toEqual([...live.rules, rule('list', 'pods')])
    expect(reconcileRbac(live, desired, true).object.rules).toEqual(desired.rules)
    expect(reconcileRbac(live, role([rule('get', 'pods')])).operation).toBe('none')
  })

  it('recreates a binding that refers to another role', () => {
    expect(reconcileRbac(binding(), binding('ClusterRole')).operation).toBe('recreate')
  })
})

describe('explainDenial', () => {
  const getPods = [rule('get', 'pods')]
  const bound = (...rules: PolicyRule[]) => [role(rules), binding()]
  const onNodes = [role([rule('list', 'nodes')], ''), binding('ClusterRole')]

  it.each<[readonly KubeObject[], AccessAttributes, string]>([
    [bound(...getPods), access('delete', 'pods'), 'allows get on pods, but not delete.'],
    [
      bound(...getPods),
      access('get', 'pods', { namespace: 'bank' }),
      'has the rule, but applies only in the namespace shop.',
    ],
    [
      bound(rule('get', 'deployments')),
      access('get', 'deployments', { group: 'apps' }),
      'lists deployments under the API group "", not "apps".',
    ],
    [
      bound(...getPods),
      access('get', 'pods', { subresource: 'log' }),
      'lists pods, but not pods/log. A subresource needs its own entry.',
    ],
    [
      bound(rule('get', 'Pod')),
      access('get', 'pods'),
      'lists Pod. Rules need the lowercase plural, pods.',
    ],
    [
      bound(rule('list', 'pods', { resourceNames: ['web'] })),
      access('list', 'pods'),
      'is limited to web by resourceNames. This list has no name in its URL.',
    ],
    [
      [role(getPods, ''), binding()],
      access('get', 'pods'),
      "refers to the Role reader, which doesn't exist in the namespace shop. A ClusterRole has that name, so check roleRef.kind.",
    ],
    [
      onNodes,
      access('list', 'nodes', { namespace: '' }),
      'has the rule, but applies only in the namespace shop. The resource nodes is cluster-scoped, so it needs a ClusterRoleBinding.',
    ],
    [
      [role(getPods), binding('Role', { kind: 'Group', name: 'jane' })],
      access('get', 'pods'),
      'has the rule, but is for the Group jane. That is another subject.',
    ],
    [[role(getPods)], access('get', 'pods'), 'has the rule, but no RoleBinding refers to it.'],
  ])('finds near miss %#', (objects, request, text) => {
    const isClusterScoped = request.resource === 'nodes'
    const { nearMisses } = explainDenial(objects, { user: jane, access: request, isClusterScoped })
    expect(nearMisses.map((miss) => miss.text)).toEqual([text])
  })

  it('returns a rule that allows the request once it is bound', () => {
    const request = { user: jane, access: access('patch', 'sets', { subresource: 'scale' }) }
    const before = explainDenial(bound(...getPods), request)
    expect(before).toMatchObject({ nearMisses: [], allowedBy: undefined })
    expect(explainDenial(bound(before.rule), request).allowedBy?.metadata.name).toBe('reads')
  })

  it.each([
    access('get', 'deployments', { group: 'apps', subresource: 'scale', name: 'web' }),
    access('list', 'nodes', { namespace: '' }),
    pathAccess('get', '/metrics'),
  ])('reads request %# back from its message', (request) => {
    const { message } = accessDeniedStatus(jane, request, 'a reason')
    expect(parseAccessDenied(`error: ${message}`)).toEqual({ user: 'jane', access: request })
  })
})

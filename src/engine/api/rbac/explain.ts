// Explains why RBAC refused a request. Kubernetes has no counterpart: its message names only the
// request, never the rules.
import { editDistance } from '../../std/closest-word'
import type { PolicyRule, Role, Subject } from '../generated/rbac-v1'
import type { KubeObject } from '../object'
import {
  type AccessAttributes,
  combinedResource,
  pathAccess,
  resourceAccess,
  type UserInfo,
} from './access'
import {
  type Binding,
  findGrant,
  grantsOf,
  policyOf,
  type RbacPolicy,
  roleOf,
  serviceAccountUser,
  subjectNamespace,
} from './policy'
import { matchesGroup, matchesName, matchesResource, matchesVerb, ruleAllows } from './rules'

export interface RefusedRequest {
  readonly user: UserInfo
  readonly access: AccessAttributes
  /** True if the resource is known to have no namespaces, like nodes. */
  readonly isClusterScoped?: boolean
}

/** A role or binding that comes close to allowing a request, and what keeps it from doing so. */
export interface NearMiss {
  readonly type: 'missingRole' | 'otherScope' | 'otherSubject' | 'otherRule' | 'unboundRole'
  readonly object: KubeObject
  /** The object's field that is likely wrong. */
  readonly field: readonly (string | number)[]
  /** Continues a sentence that starts with the object's kind and name. */
  readonly text: string
}

export interface DenialExplanation {
  /** The narrowest rule that would allow the request. */
  readonly rule: PolicyRule
  /** The likeliest mistakes first. */
  readonly nearMisses: readonly NearMiss[]
  /** The binding that allows the request by now. Undefined if it is still refused. */
  readonly allowedBy: Binding | undefined
}

const nearMissesMax = 3

/** `objects` are all of the cluster's roles and bindings. */
export function explainDenial(
  objects: readonly KubeObject[],
  request: RefusedRequest,
): DenialExplanation {
  const policy = policyOf(objects)
  const { user, access } = request
  const bindings = objects.filter(({ kind }) => kind?.endsWith('RoleBinding')) as Binding[]
  const namespaces = new Set(bindings.map(namespaceOf))
  const own = [...namespaces].flatMap((namespace) => grantsOf(policy, user, namespace))
  const applies = (binding: Binding) => [access.namespace, ''].includes(namespaceOf(binding))
  const grants = (binding: Binding) => roleAllows(roleOf(policy, binding), access)
  const ownBindings = own.map(({ binding }) => binding)
  const nearMisses = [
    ...ownBindings.filter(applies).flatMap((binding) => missingRole(policy, binding)),
    ...ownBindings.filter(grants).map((binding) => otherScope(binding, request)),
    ...bindings.filter((b) => applies(b) && grants(b)).flatMap((b) => similarSubject(b, user)),
    ...similarRules(new Set(ownBindings.filter(applies).map((b) => roleOf(policy, b))), access),
    ...unboundRoles(objects, bindings, access),
  ]
  const allowedBy = findGrant(policy, user, access)?.binding
  return {
    rule: ruleFor(access),
    nearMisses: allowedBy ? [] : nearMisses.slice(0, nearMissesMax),
    allowedBy,
  }
}

const namespaceOf = ({ metadata }: KubeObject) => metadata.namespace ?? ''

function roleAllows(role: Role | undefined, access: AccessAttributes): boolean {
  return role?.rules?.some((rule) => ruleAllows(rule, access)) === true
}

function ruleFor(access: AccessAttributes): PolicyRule {
  const verbs = [access.verb]
  if (!access.isResource) return { nonResourceURLs: [access.path], verbs }
  return { apiGroups: [access.group], resources: [combinedResource(access)], verbs }
}

function missingRole(policy: RbacPolicy, binding: Binding): NearMiss[] {
  if (roleOf(policy, binding)) return []
  const { kind, name } = binding.roleRef
  const isRole = kind === 'Role'
  const otherKind = policy.role(isRole ? '' : namespaceOf(binding), name)?.kind
  const where = isRole ? ` in the namespace ${namespaceOf(binding)}` : ''
  const hint = otherKind ? ` A ${otherKind} has that name, so check roleRef.kind.` : ''
  const text = `refers to the ${kind} ${name}, which doesn't exist${where}.${hint}`
  const field = ['roleRef', otherKind ? 'kind' : 'name']
  return [{ type: 'missingRole', object: binding, field, text }]
}

function otherScope(binding: Binding, { access, isClusterScoped }: RefusedRequest): NearMiss {
  const only = `has the rule, but applies only in the namespace ${namespaceOf(binding)}.`
  const miss = { type: 'otherScope', object: binding, field: ['metadata', 'namespace'] } as const
  if (access.namespace !== '') return { ...miss, text: only }
  const what = !access.isResource
    ? 'A URL is in no namespace, so it'
    : isClusterScoped
      ? `The resource ${access.resource} is cluster-scoped, so it`
      : 'A request at the cluster scope'
  const text = `${only} ${what} needs a ClusterRoleBinding.`
  return { ...miss, text }
}

/** Finds a subject that was probably meant to be the user, such as the wrong kind or namespace. */
function similarSubject(binding: Binding, { user, groups }: UserInfo): NearMiss[] {
  const shortName = user.slice(user.lastIndexOf(':') + 1)
  const names = [user, shortName, ...groups.filter((group) => !group.startsWith('system:'))]
  const isSimilar = ({ name }: Subject) => names.some((n) => n.toLowerCase() === name.toLowerCase())
  const subject = binding.subjects?.find(isSimilar)
  if (!subject) return []
  const named =
    subject.kind === 'ServiceAccount'
      ? `${subject.name} in the namespace ${subjectNamespace({ binding, subject })}`
      : subject.name
  const text = `has the rule, but is for the ${subject.kind} ${named}. That is another subject.`
  const field = ['subjects', binding.subjects?.indexOf(subject) ?? 0]
  return [{ type: 'otherSubject', object: binding, field, text }]
}

/** Finds the rules of the user's roles that differ from the request in exactly one field. */
function similarRules(roles: ReadonlySet<Role | undefined>, access: AccessAttributes): NearMiss[] {
  if (!access.isResource) return []
  const rules = [...roles].flatMap(
    (role) => role?.rules?.map((rule, index) => ({ role, rule, index })) ?? [],
  )
  const found = mismatches.flatMap(({ key, field, explain }) =>
    rules.flatMap(({ role, rule, index }) => {
      const isOnlyMismatch = fields.every(
        (matches) => matches(rule, access) === (matches !== field),
      )
      const text = isOnlyMismatch ? explain(rule, access) : undefined
      return text
        ? ({ type: 'otherRule', object: role, field: ['rules', index, key], text } as const)
        : []
    }),
  )
  return found.filter(({ object }, i) => found.findIndex((other) => other.object === object) === i)
}

const fields = [matchesGroup, matchesResource, matchesName, matchesVerb]

/** The fields of a rule, each with the description of a mismatch. Undefined if it isn't close. */
const mismatches: readonly {
  readonly key: keyof PolicyRule
  readonly field: typeof matchesGroup
  explain(rule: PolicyRule, access: AccessAttributes): string | undefined
}[] = [
  {
    key: 'apiGroups',
    field: matchesGroup,
    explain: ({ apiGroups = [], resources }, access) =>
      resources?.includes(combinedResource(access))
        ? `lists ${access.resource} under the API group ${list(apiGroups.map(quote))}, not ${quote(access.group)}.`
        : undefined,
  },
  { key: 'resources', field: matchesResource, explain: describeOtherResource },
  {
    key: 'resourceNames',
    field: matchesName,
    explain: ({ resourceNames = [] }, { name, verb }) =>
      name === ''
        ? `is limited to ${list(resourceNames)} by resourceNames. This ${verb} has no name in its URL.`
        : `is limited to ${list(resourceNames)} by resourceNames, which leaves out ${name}.`,
  },
  {
    key: 'verbs',
    field: matchesVerb,
    explain: ({ verbs }, access) =>
      `allows ${list(verbs)} on ${combinedResource(access)}, but not ${access.verb}.`,
  },
]

function describeOtherResource(rule: PolicyRule, access: AccessAttributes): string | undefined {
  const { resources = [] } = rule
  const wanted = combinedResource(access)
  const misspelled = resources.find((resource) =>
    ['', 's', 'es'].some((suffix) => resource.toLowerCase() + suffix === wanted),
  )
  if (misspelled) return `lists ${misspelled}. Rules need the lowercase plural, ${wanted}.`
  const similar = resources.find((resource) => editDistance(resource, wanted) === 1)
  if (similar) return `lists ${similar}, but not ${wanted}.`
  const related = resources.find((resource) => resource.split('/')[0] === access.resource)
  return related && `lists ${related}, but not ${wanted}. A subresource needs its own entry.`
}

/** Finds the Roles in the request's namespace that would allow it, and that no binding uses. */
function unboundRoles(
  objects: readonly KubeObject[],
  bindings: readonly Binding[],
  access: AccessAttributes,
): NearMiss[] {
  const isLocal = (object: KubeObject) => namespaceOf(object) === access.namespace
  const bound = new Set(bindings.filter(isLocal).map(({ roleRef }) => roleRef.name))
  return objects
    .filter((object) => object.kind === 'Role' && isLocal(object) && roleAllows(object, access))
    .filter(({ metadata }) => !bound.has(metadata.name))
    .map((object) => ({
      type: 'unboundRole',
      object,
      field: [],
      text: 'has the rule, but no RoleBinding refers to it.',
    }))
}

const quote = (text: string) => `"${text}"`

function list(items: readonly string[]): string {
  return items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`
}

const deniedPattern =
  /(?:"(?<name>[^"]*)" is )?forbidden: User "(?<user>[^"]*)" cannot (?<verb>\S+) (?:path "(?<path>[^"]*)"|resource "(?<resource>[^"/]*)\/?(?<subresource>[^"]*)" in API group "(?<group>[^"]*)" (?:in the namespace "(?<namespace>[^"]*)")?)/

/** Reads the user's name and the request from an authorizer's 403. Undefined for other messages. */
export function parseAccessDenied(
  message: string,
): { readonly user: string; readonly access: AccessAttributes } | undefined {
  const found = deniedPattern.exec(message)?.groups
  if (!found) return undefined
  const { user = '', verb = '', path, resource = '' } = found
  const access = path ? pathAccess(verb, path) : resourceAccess({ ...found, verb, resource })
  return { user, access }
}

/** Returns a user with the groups that the API server adds to those of its credentials. */
export function withImplicitGroups(user: string, groups: readonly string[] = []): UserInfo {
  if (user === 'system:anonymous') return { user, groups: ['system:unauthenticated'] }
  const [system, kind, namespace = '', name] = user.split(':')
  const isAccount = system === 'system' && kind === 'serviceaccount' && name !== undefined
  if (isAccount && groups.length === 0) return serviceAccountUser(namespace, name)
  return { user, groups: [...new Set([...groups, 'system:authenticated'])] }
}

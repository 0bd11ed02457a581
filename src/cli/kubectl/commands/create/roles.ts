// `kubectl create role` and `clusterrole`. Mirrors `CreateRoleOptions` and
// `CreateClusterRoleOptions` in k8s.io/kubectl.
import type { PolicyRule } from '../../../../api/generated/rbac-v1'
import { compareText } from '../../../../api/machinery/go-text'
import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import type { Call } from '../../call'
import { findResource } from '../../discovery'
import { Failure, UnprefixedFailure } from '../../failure'
import { creator, metadataOf } from './creator'

const apiVersion = 'rbac.authorization.k8s.io/v1'
const rbac = 'rbac.authorization.k8s.io'

const resourceVerbs =
  '* get delete list create update patch watch proxy deletecollection use bind escalate impersonate'.split(
    ' ',
  )
const urlVerbs = '* get put post head options delete patch'.split(' ')

/**
 * RBAC verbs that apply only to certain resources, each mapped to those resources as
 * `resource.group`.
 */
const specialVerbs: { readonly [verb: string]: readonly string[] } = {
  use: ['podsecuritypolicies.policy', 'podsecuritypolicies.extensions'],
  bind: [`roles.${rbac}`, `clusterroles.${rbac}`],
  escalate: [`roles.${rbac}`, `clusterroles.${rbac}`],
  impersonate: ['users.', 'serviceaccounts.', 'groups.', 'userextras.authentication.k8s.io'],
}

export const createRole = creator('create role', {
  resource: 'roles',
  *build(call, name) {
    const verbs = verbsIn(call)
    if (verbs.length === 0) throw new Failure('at least one verb must be specified')
    yield* warnOfVerbs(call, verbs)
    if (call.flags.list('resource').length === 0) {
      throw new Failure('at least one resource must be specified')
    }
    const rules = yield* resourceRules(call, verbs)
    return { kind: 'Role', apiVersion, metadata: metadataOf(call, name), rules } as KubeObject
  },
})

export const createClusterRole = creator('create clusterrole', {
  resource: 'clusterroles',
  isClusterWide: true,
  *build(call, name) {
    const { flags } = call
    const whole = { kind: 'ClusterRole', apiVersion, metadata: { name } }
    const verbs = verbsIn(call)
    const urls = [...new Set(flags.list('non-resource-url'))]
    const resources = flags.list('resource')
    const matchLabels = Object.fromEntries(flags.pairs('aggregation-rule'))
    if (Object.keys(matchLabels).length > 0) {
      const others = [urls, verbs, resources, flags.list('resource-name')]
      if (others.some(({ length }) => length > 0)) {
        throw new Failure(
          'aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames',
        )
      }
      const aggregationRule = { clusterRoleSelectors: [{ matchLabels }] }
      return { ...whole, rules: null, aggregationRule } as KubeObject
    }
    if (verbs.length === 0) throw new Failure('at least one verb must be specified')
    if (resources.length === 0 && urls.length === 0) {
      throw new Failure('one of resource or nonResourceURL must be specified')
    }
    if (resources.length > 0) yield* warnOfVerbs(call, verbs)
    const rules = resources.length > 0 ? yield* resourceRules(call, verbs) : []
    checkUrls(urls, verbs)
    const urlRules = urls.length > 0 ? [{ verbs, nonResourceURLs: urls }] : []
    return { ...whole, rules: [...rules, ...urlRules] } as KubeObject
  },
})

function verbsIn({ flags }: Call): readonly string[] {
  const verbs = flags.list('verb')
  return verbs.includes('*') ? ['*'] : [...new Set(verbs)]
}

function* warnOfVerbs(call: Call, verbs: readonly string[]): Task<void> {
  for (const verb of verbs) {
    if (resourceVerbs.includes(verb)) continue
    yield* call.printError(`Warning: '${verb}' is not a standard resource verb`)
  }
}

function checkUrls(urls: readonly string[], verbs: readonly string[]): void {
  if (urls.length === 0) return
  const unknown = verbs.find((verb) => !urlVerbs.includes(verb))
  if (unknown) throw new Failure(`invalid verb: '${unknown}' for nonResourceURL`)
  for (const url of urls) {
    if (url === '*') continue
    if (!url.startsWith('/')) throw new Failure('nonResourceURL should start with /')
    if (url.slice(0, -1).includes('*')) {
      throw new Failure("nonResourceURL only supports wildcard matches when '*' is at the end")
    }
  }
}

/**
 * Builds one policy rule per API group from `--resource`, using the full resource names from
 * discovery.
 */
function* resourceRules(call: Call, verbs: readonly string[]): Task<readonly PolicyRule[]> {
  const byGroup = new Map<string, string[]>()
  for (const word of call.flags.list('resource')) {
    const { resource, group } = yield* namedResource(call, word, verbs)
    const known = byGroup.get(group) ?? []
    if (!known.includes(resource)) byGroup.set(group, [...known, resource])
    if (word === '*') break
  }
  const resourceNames = [...new Set(call.flags.list('resource-name'))]
  return [...byGroup.keys()].toSorted(compareText).map((group) => ({
    verbs,
    apiGroups: [group],
    resources: byGroup.get(group) ?? [],
    ...(resourceNames.length > 0 ? { resourceNames } : {}),
  }))
}

/**
 * Resolves a `--resource` value through discovery: `deploy.apps/scale` becomes `deployments/scale`
 * in the group `apps`. Throws if a special verb does not apply to the resource.
 */
function* namedResource(
  call: Call,
  word: string,
  verbs: readonly string[],
): Task<{ readonly resource: string; readonly group: string }> {
  const slash = word.indexOf('/')
  const typed = slash < 0 ? word : word.slice(0, slash)
  const dot = typed.indexOf('.')
  const [name, typedGroup] = dot < 0 ? [typed, ''] : [typed.slice(0, dot), typed.slice(dot + 1)]
  const below = slash < 0 ? '' : word.slice(slash)
  if (name === '') throw new Failure('resource must be specified if apiGroup/subresource specified')
  if (name === '*') return { resource: `*${below}`, group: typedGroup }
  const found = findResource(yield* call.client.resources(), typed)
  const { resource, group } = found ?? { resource: name, group: typedGroup }
  for (const verb of verbs) {
    const special = Object.hasOwn(specialVerbs, verb) ? specialVerbs[verb] : undefined
    if (!special) continue
    if (special.includes(`${resource}.${group}`)) return { resource: resource + below, group }
    throw new Failure(`can not perform '${verb}' on '${resource}' in group '${group}'`)
  }
  if (!found) throw new UnprefixedFailure(`the server doesn't have a resource type "${name}"`)
  return { resource: resource + below, group }
}

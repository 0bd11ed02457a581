// `kubectl create role` and `clusterrole`. Mirrors `CreateRoleOptions` and
// `CreateClusterRoleOptions` in k8s.io/kubectl.
import type { PolicyRule } from '../../../../api/generated/rbac-v1'
import type { KubeObject } from '../../../../api/object'
import { findResource } from '../../../../client/discovery'
import type { Task } from '../../../../sim/task'
import { compareText } from '../../../../std/go-text'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { UnprefixedFailure } from '../../failure'
import { createSubcommand, metadataOf } from './subcommand'

const apiVersion = 'rbac.authorization.k8s.io/v1'
const rbacGroup = 'rbac.authorization.k8s.io'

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
  bind: [`roles.${rbacGroup}`, `clusterroles.${rbacGroup}`],
  escalate: [`roles.${rbacGroup}`, `clusterroles.${rbacGroup}`],
  impersonate: ['users.', 'serviceaccounts.', 'groups.', 'userextras.authentication.k8s.io'],
}

export const createRole = createSubcommand('create role', {
  resource: 'roles',
  *build(call, name) {
    const verbs = verbsFromFlags(call)
    if (verbs.length === 0) throw new CliFailure('at least one verb must be specified')
    yield* warnAboutUnknownVerbs(call, verbs)
    if (call.flags.list('resource').length === 0) {
      throw new CliFailure('at least one resource must be specified')
    }
    const rules = yield* resourceRules(call, verbs)
    return { kind: 'Role', apiVersion, metadata: metadataOf(call, name), rules } as KubeObject
  },
})

export const createClusterRole = createSubcommand('create clusterrole', {
  resource: 'clusterroles',
  isClusterWide: true,
  *build(call, name) {
    const { flags } = call
    const base = { kind: 'ClusterRole', apiVersion, metadata: { name } }
    const verbs = verbsFromFlags(call)
    const urls = [...new Set(flags.list('non-resource-url'))]
    const resources = flags.list('resource')
    const matchLabels = Object.fromEntries(flags.pairs('aggregation-rule'))
    if (Object.keys(matchLabels).length > 0) {
      const others = [urls, verbs, resources, flags.list('resource-name')]
      if (others.some(({ length }) => length > 0)) {
        throw new CliFailure(
          'aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames',
        )
      }
      const aggregationRule = { clusterRoleSelectors: [{ matchLabels }] }
      return { ...base, rules: null, aggregationRule } as KubeObject
    }
    if (verbs.length === 0) throw new CliFailure('at least one verb must be specified')
    if (resources.length === 0 && urls.length === 0) {
      throw new CliFailure('one of resource or nonResourceURL must be specified')
    }
    if (resources.length > 0) yield* warnAboutUnknownVerbs(call, verbs)
    const rules = resources.length > 0 ? yield* resourceRules(call, verbs) : []
    validateUrls(urls, verbs)
    const urlRules = urls.length > 0 ? [{ verbs, nonResourceURLs: urls }] : []
    return { ...base, rules: [...rules, ...urlRules] } as KubeObject
  },
})

function verbsFromFlags({ flags }: Call): readonly string[] {
  const verbs = flags.list('verb')
  return verbs.includes('*') ? ['*'] : [...new Set(verbs)]
}

function* warnAboutUnknownVerbs(call: Call, verbs: readonly string[]): Task<void> {
  for (const verb of verbs) {
    if (resourceVerbs.includes(verb)) continue
    yield* call.printError(`Warning: '${verb}' is not a standard resource verb`)
  }
}

function validateUrls(urls: readonly string[], verbs: readonly string[]): void {
  if (urls.length === 0) return
  const unknown = verbs.find((verb) => !urlVerbs.includes(verb))
  if (unknown) throw new CliFailure(`invalid verb: '${unknown}' for nonResourceURL`)
  for (const url of urls) {
    if (url === '*') continue
    if (!url.startsWith('/')) throw new CliFailure('nonResourceURL should start with /')
    if (url.slice(0, -1).includes('*')) {
      throw new CliFailure("nonResourceURL only supports wildcard matches when '*' is at the end")
    }
  }
}

/**
 * Builds one policy rule per API group from `--resource`, using the full resource names from
 * discovery.
 */
function* resourceRules(call: Call, verbs: readonly string[]): Task<readonly PolicyRule[]> {
  const byGroup = new Map<string, string[]>()
  for (const arg of call.flags.list('resource')) {
    const { resource, group } = yield* resolveResource(call, arg, verbs)
    const existing = byGroup.get(group) ?? []
    if (!existing.includes(resource)) byGroup.set(group, [...existing, resource])
    if (arg === '*') break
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
function* resolveResource(
  call: Call,
  arg: string,
  verbs: readonly string[],
): Task<{ readonly resource: string; readonly group: string }> {
  const slash = arg.indexOf('/')
  const resourceArg = slash < 0 ? arg : arg.slice(0, slash)
  const dot = resourceArg.indexOf('.')
  const [name, groupArg] =
    dot < 0 ? [resourceArg, ''] : [resourceArg.slice(0, dot), resourceArg.slice(dot + 1)]
  const subresourceSuffix = slash < 0 ? '' : arg.slice(slash)
  if (name === '')
    throw new CliFailure('resource must be specified if apiGroup/subresource specified')
  if (name === '*') return { resource: `*${subresourceSuffix}`, group: groupArg }
  const found = findResource(yield* call.client.resources(), resourceArg)
  const { resource, group } = found ?? { resource: name, group: groupArg }
  for (const verb of verbs) {
    const special = Object.hasOwn(specialVerbs, verb) ? specialVerbs[verb] : undefined
    if (!special) continue
    if (special.includes(`${resource}.${group}`))
      return { resource: resource + subresourceSuffix, group }
    throw new CliFailure(`can not perform '${verb}' on '${resource}' in group '${group}'`)
  }
  if (!found) {
    const inGroup = groupArg ? ` in group "${groupArg}"` : ''
    throw new UnprefixedFailure(`the server doesn't have a resource type "${name}"${inGroup}`)
  }
  return { resource: resource + subresourceSuffix, group }
}

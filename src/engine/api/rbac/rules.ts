// Matches a request against a PolicyRule: upstream's `RuleAllows` and `evaluation_helpers.go`.
import type { PolicyRule } from '../generated/rbac-v1'
import { type AccessAttributes, combinedResource } from './access'

export function ruleAllows(rule: PolicyRule, access: AccessAttributes): boolean {
  if (!access.isResource) return matchesPath(rule, access) && matchesVerb(rule, access)
  return (
    matchesResource(rule, access) &&
    matchesVerb(rule, access) &&
    matchesGroup(rule, access) &&
    matchesName(rule, access)
  )
}

export function matchesVerb({ verbs }: PolicyRule, { verb }: AccessAttributes): boolean {
  return includesOrWildcard(verbs, verb)
}

export function matchesGroup({ apiGroups }: PolicyRule, { group }: AccessAttributes): boolean {
  return includesOrWildcard(apiGroups, group)
}

/** A rule for `pods` doesn't match `pods/log`. A wildcard may stand for the part before the slash. */
export function matchesResource({ resources }: PolicyRule, access: AccessAttributes): boolean {
  if (includesOrWildcard(resources, combinedResource(access))) return true
  return access.subresource !== '' && resources?.includes(`*/${access.subresource}`) === true
}

/** A rule without `resourceNames` matches every name. Names have no wildcard. */
export function matchesName({ resourceNames }: PolicyRule, { name }: AccessAttributes): boolean {
  return !resourceNames?.length || resourceNames.includes(name)
}

/** A URL that ends in `*` matches every path with that prefix. */
export function matchesPath(rule: PolicyRule, { path }: AccessAttributes): boolean {
  return (rule.nonResourceURLs ?? []).some(
    (url) => url === path || (url.endsWith('*') && path.startsWith(trimWildcards(url))),
  )
}

function trimWildcards(url: string): string {
  let end = url.length
  while (url[end - 1] === '*') end--
  return url.slice(0, end)
}

function includesOrWildcard(values: readonly string[] | undefined, value: string): boolean {
  if (!values) return false
  for (const candidate of values) if (candidate === value || candidate === '*') return true
  return false
}

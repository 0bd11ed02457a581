// Compares and normalizes sets of rules: upstream's `Covers`, `BreakdownRule` and `CompactRules`.

import { compareText } from '../../std/go-text'
import type { PolicyRule } from '../generated/rbac-v1'
import { type AccessAttributes, pathAccess, resourceAccess } from './access'
import { ruleAllows } from './rules'

/**
 * The most single permissions that rules are broken down into. A rule's lists multiply, so a small
 * Role could otherwise occupy the server for hours. This limit is Kubarium's.
 */
export const permissionsMax = 10_000

/** The number of single permissions in a set of rules. */
export function countPermissions(rules: readonly PolicyRule[]): number {
  let count = 0
  for (const { verbs, apiGroups, resources, resourceNames, nonResourceURLs } of rules) {
    const objects =
      (apiGroups?.length ?? 0) * (resources?.length ?? 0) * (resourceNames?.length || 1)
    count += (verbs?.length ?? 0) * (objects + (nonResourceURLs?.length ?? 0))
  }
  return count
}

/** Returns the single permissions of `wanted` that no rule of `held` covers. */
export function uncoveredRules(
  held: readonly PolicyRule[],
  wanted: readonly PolicyRule[],
): readonly PolicyRule[] {
  return breakDown(wanted).filter((permission) => !held.some((rule) => covers(rule, permission)))
}

/** Merges the verbs of single permissions for the same object. Rules for URLs stay separate. */
export function compactRules(permissions: readonly PolicyRule[]): readonly PolicyRule[] {
  const byObject = new Map<string | PolicyRule, PolicyRule>()
  for (const rule of permissions) {
    const { apiGroups, resources, resourceNames, nonResourceURLs } = rule
    const key = nonResourceURLs ? rule : JSON.stringify([apiGroups, resources, resourceNames])
    const verbs = new Set([...(byObject.get(key)?.verbs ?? []), ...rule.verbs])
    byObject.set(key, { ...rule, verbs: [...verbs] })
  }
  return [...byObject.values()]
}

/**
 * Returns one rule per resource and name, in the order of `kubectl describe role`. It sorts by the
 * string form of the whole rule, so `pods/log` comes before `pods`.
 */
export function summarizeRules(rules: readonly PolicyRule[]): readonly PolicyRule[] {
  const keyOf = ({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: PolicyRule) =>
    [verbs, apiGroups, resources, resourceNames, nonResourceURLs]
      .map((values = []) => `[${values.join(' ')}]`)
      .join()
  return compactRules(breakDown(rules))
    .map((rule) => ({ rule, key: keyOf(rule) }))
    .sort((a, b) => compareText(a.key, b.key))
    .map(({ rule }) => rule)
}

/** Formats a summarized rule's resource as kubectl does: `deployments.apps/scale`. */
export function qualifiedResource({ resources = [], apiGroups = [] }: PolicyRule): string {
  const [name = '', ...subresource] = resources[0]?.split('/') ?? []
  return [apiGroups[0] ? `${name}.${apiGroups[0]}` : name, ...subresource].join('/')
}

/** Returns the first `permissionsMax` single permissions of a set of rules. */
function breakDown(rules: readonly PolicyRule[]): PolicyRule[] {
  const permissions: PolicyRule[] = []
  for (const rule of rules) {
    for (const permission of permissionsOf(rule)) {
      if (permissions.push(permission) === permissionsMax) return permissions
    }
  }
  return permissions
}

function* permissionsOf(rule: PolicyRule): Generator<PolicyRule> {
  const { verbs = [], apiGroups = [], resources = [], resourceNames = [] } = rule
  if (verbs.length === 0) return
  for (const group of apiGroups) {
    for (const resource of resources) {
      for (const verb of verbs) {
        const permission = { verbs: [verb], apiGroups: [group], resources: [resource] }
        if (resourceNames.length === 0) yield permission
        for (const name of resourceNames) yield { ...permission, resourceNames: [name] }
      }
    }
  }
  for (const url of rule.nonResourceURLs ?? []) {
    for (const verb of verbs) yield { verbs: [verb], nonResourceURLs: [url] }
  }
}

/** A wildcard in the permission is compared as a plain value, so only a wildcard covers it. */
function covers(rule: PolicyRule, permission: PolicyRule): boolean {
  if (rule.resourceNames?.length && !permission.resourceNames) return false
  return ruleAllows(rule, accessOf(permission))
}

function accessOf(permission: PolicyRule): AccessAttributes {
  const { verbs, apiGroups, resources, resourceNames, nonResourceURLs } = permission
  const verb = verbs[0] as string
  if (nonResourceURLs) return pathAccess(verb, nonResourceURLs[0] as string)
  const [resource = '', ...rest] = resources?.[0]?.split('/') ?? []
  const name = resourceNames?.[0]
  return resourceAccess({
    verb,
    resource,
    subresource: rest.join('/'),
    group: apiGroups?.[0],
    name,
  })
}

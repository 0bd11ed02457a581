// Describes RBAC roles and bindings: kubectl's `RoleDescriber`, `RoleBindingDescriber` and their
// cluster-scoped variants.
import type { ClusterRole, PolicyRule, RoleBinding } from '../../../api/generated/rbac-v1'
import { qualifiedResource, summarizeRules } from '../../../api/rbac/coverage'
import type { Description } from './description'

/**
 * Describes a Role or ClusterRole. Its rules are split into one row per resource, and the verbs of
 * identical rows are merged.
 */
export function addRole(to: Description, { metadata, rules }: ClusterRole): void {
  to.line(0, 'Name:', metadata.name).labels(metadata.labels).annotations(metadata.annotations)
  to.line(0, 'PolicyRule:')
    .line(1, ...ruleColumns)
    .line(1, ...ruleColumns.map((title) => '-'.repeat(title.length)))
  for (const row of ruleRows(rules ?? [])) to.line(1, ...row)
}

export const ruleColumns = ['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs']

/** Returns the rows of a rule table, as `describe role` and `auth can-i --list` print it. */
export function ruleRows(rules: readonly PolicyRule[]): string[][] {
  const list = (values: readonly string[] = []) => `[${values.join(' ')}]`
  return summarizeRules(rules).map((rule) => [
    qualifiedResource(rule),
    ...[rule.nonResourceURLs, rule.resourceNames, rule.verbs].map((values) => list(values)),
  ])
}

export function addRoleBinding(to: Description, binding: RoleBinding): void {
  const { metadata, roleRef, subjects = [] } = binding
  to.line(0, 'Name:', metadata.name).labels(metadata.labels).annotations(metadata.annotations)
  to.line(0, 'Role:').line(1, 'Kind:', roleRef.kind).line(1, 'Name:', roleRef.name)
  to.line(0, 'Subjects:').line(1, 'Kind', 'Name', 'Namespace').line(1, '----', '----', '---------')
  for (const { kind, name, namespace = '' } of subjects) to.line(1, kind, name, namespace)
}

// Describes RBAC roles and bindings: kubectl's `RoleDescriber`, `RoleBindingDescriber` and their
// cluster-scoped variants.
import type { ClusterRole, PolicyRule, RoleBinding } from '../../../api/generated/rbac-v1'
import { compareText } from '../../../api/machinery/go-text'
import type { Description } from './description'

interface RuleRow {
  readonly resource: string
  readonly group: string
  readonly url: string
  readonly name: string
  verbs: string[]
}

/**
 * Describes a Role or ClusterRole. Its rules are split into one row per resource, and the verbs of
 * identical rows are merged.
 */
export function addRole(to: Description, { metadata, rules }: ClusterRole): void {
  to.line(0, 'Name:', metadata.name).labels(metadata.labels).annotations(metadata.annotations)
  const titles = ['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs']
  to.line(0, 'PolicyRule:')
    .line(1, ...titles)
    .line(1, ...titles.map((title) => '-'.repeat(title.length)))
  const list = (value: string) => (value ? `[${value}]` : '[]')
  for (const row of splitRules(rules ?? [])) {
    to.line(1, resourceText(row), list(row.url), list(row.name), `[${row.verbs.join(' ')}]`)
  }
}

function splitRules(rules: readonly PolicyRule[]): readonly RuleRow[] {
  const rows = new Map<string, RuleRow>()
  const add = (row: Omit<RuleRow, 'verbs'>, verbs: readonly string[]) => {
    const key = JSON.stringify([row.resource, row.group, row.url, row.name])
    const existing = rows.get(key)
    if (!existing) rows.set(key, { ...row, verbs: [...verbs] })
    else existing.verbs.push(...verbs.filter((verb) => !existing.verbs.includes(verb)))
  }
  for (const { apiGroups = [], resources = [], resourceNames, nonResourceURLs, verbs } of rules) {
    for (const url of nonResourceURLs ?? []) add({ resource: '', group: '', url, name: '' }, verbs)
    for (const group of apiGroups) {
      for (const resource of resources) {
        const names = resourceNames?.length ? resourceNames : ['']
        for (const name of names) add({ resource, group, url: '', name }, verbs)
      }
    }
  }
  // kubectl sorts the rows by the string form of the whole rule, so `pods/log` comes before `pods`.
  const keyOf = ({ resource, group, url, name, verbs }: RuleRow) =>
    `${verbs.join(' ')}],[${group}],[${resource}],[${name}],[${url}]`
  return [...rows.values()].sort((a, b) => compareText(keyOf(a), keyOf(b)))
}

/** Formats a row's resource with its group and subresource, such as `deployments.apps/scale`. */
function resourceText({ resource, group }: RuleRow): string {
  const [name = '', sub] = resource.split('/')
  return `${name}${group ? `.${group}` : ''}${sub === undefined ? '' : `/${sub}`}`
}

export function addRoleBinding(to: Description, binding: RoleBinding): void {
  const { metadata, roleRef, subjects = [] } = binding
  to.line(0, 'Name:', metadata.name).labels(metadata.labels).annotations(metadata.annotations)
  to.line(0, 'Role:').line(1, 'Kind:', roleRef.kind).line(1, 'Name:', roleRef.name)
  to.line(0, 'Subjects:').line(1, 'Kind', 'Name', 'Namespace').line(1, '----', '----', '---------')
  for (const { kind, name, namespace = '' } of subjects) to.line(1, kind, name, namespace)
}

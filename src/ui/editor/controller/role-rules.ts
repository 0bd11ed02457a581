import { type Document, isSeq, type Node, visit } from 'yaml'
import type { ClusterRole, PolicyRule } from '#engine/api/generated/rbac-v1'
import type { Permission } from './permissions'

const rulesOf = (role: Document): readonly PolicyRule[] => (role.toJS() as ClusterRole).rules ?? []

/** The index of the rule that is about only this resource, or -1. */
const findOwnRule = (role: Document, { group, resource }: Permission): number =>
  rulesOf(role).findIndex(
    (rule) =>
      `${rule.apiGroups}` === group && `${rule.resources}` === resource && !rule.resourceNames,
  )

/** Creates a YAML node with each list on one line. */
export function compactNode(document: Document, value: unknown): Node {
  const node: Node = document.createNode(value)
  visit(node, { Seq: (_key, list) => void Object.assign(list, { flow: true }) })
  return node
}

/** Adds a rule to a role's YAML, unless it has the same one. */
export function addRule(role: Document, rule: PolicyRule): void {
  const keyOf = (one: PolicyRule) => JSON.stringify(Object.entries(one).sort())
  if (rulesOf(role).some((other) => keyOf(other) === keyOf(rule))) return
  if (!isSeq(role.get('rules')) || rulesOf(role).length === 0)
    role.set('rules', role.createNode([]))
  role.addIn(['rules'], compactNode(role, rule))
}

export function grant(role: Document, permission: Permission): void {
  const { group, resource, verb } = permission
  const allows = ({ apiGroups, resources, verbs, resourceNames }: PolicyRule) =>
    apiGroups?.includes(group) &&
    resources?.includes(resource) &&
    verbs?.includes(verb) &&
    !resourceNames
  if (rulesOf(role).some(allows)) return
  const index = findOwnRule(role, permission)
  if (index >= 0) role.addIn(['rules', index, 'verbs'], verb)
  else addRule(role, { apiGroups: [group], resources: [resource], verbs: [verb] })
}

/** Leaves rules about several resources alone, because only the user writes those. */
export function revoke(role: Document, permission: Permission): void {
  const index = findOwnRule(role, permission)
  const verbs = rulesOf(role)[index]?.verbs ?? []
  const position = verbs.indexOf(permission.verb)
  if (position < 0) return
  role.deleteIn(verbs.length === 1 ? ['rules', index] : ['rules', index, 'verbs', position])
}

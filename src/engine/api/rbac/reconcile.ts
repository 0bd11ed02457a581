// Brings a role or a binding up to a desired state: `component-helpers/auth/rbac/reconciliation`.
// The API server uses it for the default policy, and kubectl for `auth reconcile`.
import type { AggregationRule, PolicyRule, RoleRef, Subject } from '../generated/rbac-v1'
import { semanticEqual } from '../machinery/semantic-equal'
import type { KubeObject } from '../object'
import { uncoveredRules } from './coverage'

export interface RbacObject extends KubeObject {
  readonly rules?: readonly PolicyRule[]
  readonly aggregationRule?: AggregationRule
  readonly subjects?: readonly Subject[]
  readonly roleRef?: RoleRef
}

export interface Reconciliation {
  /** A binding is recreated if it refers to another role, because `roleRef` is immutable. */
  readonly operation: 'create' | 'update' | 'recreate' | 'none'
  readonly object: RbacObject
  /** Whether the live object opts out of reconciliation. It must then be left as it is. */
  readonly isProtected: boolean
  readonly missingRules: readonly PolicyRule[]
  readonly extraRules: readonly PolicyRule[]
  readonly missingSubjects: readonly Subject[]
  readonly extraSubjects: readonly Subject[]
}

const autoUpdateAnnotation = 'rbac.authorization.kubernetes.io/autoupdate'

/**
 * Adds the missing rules, subjects, labels and annotations to `live`, which is undefined if the
 * object doesn't exist. Extra rules and subjects stay unless `removesExtra` is set.
 */
export function reconcileRbac(
  live: RbacObject | undefined,
  desired: RbacObject,
  removesExtra = false,
): Reconciliation {
  const { rules = [], subjects = [] } = desired
  const isProtected = live?.metadata.annotations?.[autoUpdateAnnotation] === 'false'
  const none = { missingRules: [], extraRules: [], missingSubjects: [], extraSubjects: [] }
  const base = { ...none, isProtected, object: desired }
  if (!live) return { ...base, operation: 'create', missingRules: rules, missingSubjects: subjects }
  if (desired.roleRef && !isSameRole(live.roleRef, desired.roleRef)) {
    return { ...base, operation: 'recreate' }
  }
  const differences = {
    missingRules: live.rules === rules ? [] : uncoveredRules(live.rules ?? [], rules),
    extraRules: removesExtra ? uncoveredRules(rules, live.rules ?? []) : [],
    missingSubjects: subjectsNotIn(subjects, live.subjects ?? []),
    extraSubjects: removesExtra ? subjectsNotIn(live.subjects ?? [], subjects) : [],
  }
  const { missingRules, extraRules, missingSubjects, extraSubjects } = differences
  const { labels, annotations } = live.metadata
  const object: RbacObject = {
    ...live,
    metadata: {
      ...live.metadata,
      ...mergeMap('labels', desired.metadata.labels, labels),
      ...mergeMap('annotations', desired.metadata.annotations, annotations),
    },
    ...(missingRules.length + extraRules.length > 0 && {
      rules: removesExtra ? rules : [...(live.rules ?? []), ...missingRules],
    }),
    ...(missingSubjects.length + extraSubjects.length > 0 && {
      subjects: removesExtra ? subjects : [...(live.subjects ?? []), ...missingSubjects],
    }),
    ...mergeAggregation(live, desired, removesExtra),
  }
  const operation = semanticEqual(object, live) ? 'none' : 'update'
  return { ...differences, isProtected, object, operation }
}

type StringMap = { readonly [key: string]: string } | undefined

/** The live object's values win. */
function mergeMap(field: 'labels' | 'annotations', desired: StringMap, live: StringMap) {
  return desired ? { [field]: { ...desired, ...live } } : {}
}

function mergeAggregation(live: RbacObject, desired: RbacObject, removesExtra: boolean) {
  if (!desired.aggregationRule) return {}
  const wanted = desired.aggregationRule.clusterRoleSelectors ?? []
  const present = removesExtra ? [] : (live.aggregationRule?.clusterRoleSelectors ?? [])
  const missing = wanted.filter((one) => !present.some((other) => semanticEqual(one, other)))
  return { aggregationRule: { clusterRoleSelectors: [...present, ...missing] } }
}

const isSameRole = (a: RoleRef | undefined, b: RoleRef) => a?.kind === b.kind && a.name === b.name

function subjectsNotIn(subjects: readonly Subject[], others: readonly Subject[]): Subject[] {
  const keyOf = ({ kind, name, namespace = '' }: Subject) => `${kind}/${namespace}/${name}`
  const present = new Set(others.map(keyOf))
  return subjects.filter((subject) => !present.has(keyOf(subject)))
}

// Matches requests against the rules and selectors of webhooks and policies: apiserver's
// `admission/plugin/webhook/predicates`.
import type { NamedRuleWithOperations } from '../../generated/admissionregistration-v1'
import type { LabelSelector } from '../../generated/meta-v1'
import { selectorMatches } from '../../machinery/selectors'
import { notFoundStatus } from '../../machinery/status'
import type { KubeObject } from '../../object'
import { NAMESPACES } from '../../resources'
import type { KindRef } from '../custom-kind'
import { type AdmissionAttributes, type AdmissionTarget, isResource } from './attributes'
import {
  type AdmissionContext,
  type AdmissionRejection,
  groupResource,
  reject,
  type Waiting,
} from './context'

/** A webhook's rule, or a policy's, which may also list `resourceNames`. */
type Rule = NamedRuleWithOperations

const configurationResources: ReadonlySet<string> = new Set([
  'mutatingadmissionpolicies',
  'mutatingadmissionpolicybindings',
  'mutatingwebhookconfigurations',
  'validatingadmissionpolicies',
  'validatingadmissionpolicybindings',
  'validatingwebhookconfigurations',
])

/**
 * Whether a request is for a webhook configuration, a policy or a binding. Webhooks are never
 * called for these, so that a broken one can always be removed.
 */
export function isAdmissionConfiguration({ resource }: AdmissionTarget): boolean {
  return (
    resource.group === 'admissionregistration.k8s.io' &&
    configurationResources.has(resource.resource)
  )
}

/**
 * Returns the version of the request's resource that the first matching rule selects: the requested
 * one, or else another one if `matchPolicy` is `Equivalent`. Undefined if no rule matches.
 */
export function matchRules(
  match: {
    readonly rules?: readonly Rule[] | undefined
    readonly matchPolicy?: string | undefined
  },
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): KindRef | undefined {
  const { rules = [], matchPolicy } = match
  const { resource } = attributes
  let equivalent: KindRef | undefined
  for (const rule of rules) {
    if (!matchesExceptVersion(rule, attributes)) continue
    if (matchesGroupVersion(rule, resource)) return resource
    if (matchPolicy === 'Exact') continue
    equivalent ??= context
      .equivalentResources(resource)
      .find((other) => matchesGroupVersion(rule, other))
  }
  return equivalent
}

const includesOrAll = (items: readonly string[] | undefined, item: string): boolean =>
  items !== undefined && (items.includes(item) || items.includes('*'))

const matchesGroupVersion = (rule: Rule, { group, version }: KindRef): boolean =>
  includesOrAll(rule.apiGroups, group) && includesOrAll(rule.apiVersions, version)

function matchesExceptVersion(rule: Rule, attributes: AdmissionAttributes): boolean {
  const { resource, subresource, operation, name } = attributes
  const { resources = [], resourceNames, scope = '*' } = rule
  return (
    resources.some((pattern) => matchesResource(pattern, resource.resource, subresource)) &&
    includesOrAll(rule.operations, operation) &&
    (scope === '*' || (scope === 'Namespaced') === resource.namespaced) &&
    (!resourceNames?.length || resourceNames.includes(name))
  )
}

/** Matches `pods`, `pods/log`, `pods/*` or `*`. The last one matches no subresource. */
function matchesResource(pattern: string, resource: string, subresource: string): boolean {
  const slash = pattern.indexOf('/')
  if (slash < 0) return subresource === '' && (pattern === resource || pattern === '*')
  const [head, tail] = [pattern.slice(0, slash), pattern.slice(slash + 1)]
  return (head === resource || head === '*') && (tail === subresource || tail === '*')
}

interface Selectors {
  readonly namespaceSelector?: LabelSelector | undefined
  readonly objectSelector?: LabelSelector | undefined
}

const selectsAll = (selector: LabelSelector | undefined): boolean =>
  !selector?.matchExpressions?.length && Object.keys(selector?.matchLabels ?? {}).length === 0

/**
 * Whether both selectors match. The object selector may match the new or the old object. Returns a
 * rejection if the namespace's labels are needed and the namespace doesn't exist.
 */
export function matchSelectors(
  { namespaceSelector, objectSelector }: Selectors,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): boolean | AdmissionRejection {
  const selects = (object: KubeObject | undefined) =>
    object?.metadata !== undefined && selectorMatches(objectSelector, object.metadata.labels)
  const { object, oldObject } = attributes
  if (!selectsAll(objectSelector) && !selects(object) && !selects(oldObject)) return false
  return matchNamespaceSelector(namespaceSelector, attributes, context)
}

/** Matches the labels of the request's namespace. Other cluster-scoped objects always match. */
export function matchNamespaceSelector(
  selector: LabelSelector | undefined,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): boolean | AdmissionRejection {
  const { resource, subresource, object, oldObject, namespace: name } = attributes
  const isNamespace = isResource(attributes, NAMESPACES)
  if (selectsAll(selector) || !(resource.namespaced || isNamespace)) return true
  const own = isNamespace ? (subresource === '' && object) || oldObject : undefined
  const namespace = own ?? context.get(NAMESPACES, '', name)
  if (!namespace) return reject(notFoundStatus(groupResource(NAMESPACES), name))
  return selectorMatches(selector, namespace.metadata.labels)
}

/**
 * Converts a request's objects to the version that `matchRules` returned, like upstream's
 * `NewVersionedAttributes`. A subresource with a kind of its own, such as `Scale`, stays as it is.
 */
export function* convertAttributes(
  attributes: AdmissionAttributes,
  to: KindRef,
  context: AdmissionContext,
): Waiting<{ readonly ok: true; readonly attributes: AdmissionAttributes } | AdmissionRejection> {
  const { resource: from } = attributes
  if (to === from) return { ok: true, attributes }
  if (!hasResourceKind(attributes)) return { ok: true, attributes: { ...attributes, resource: to } }
  const object = attributes.object && (yield* context.convert(attributes.object, from, to))
  if (object && !object.ok) return object
  const old = attributes.oldObject && (yield* context.convert(attributes.oldObject, from, to))
  if (old && !old.ok) return old
  const converted = { resource: to, kind: to, object: object?.object, oldObject: old?.object }
  return { ok: true, attributes: { ...attributes, ...converted } }
}

/** Whether the request's object is of the resource's own kind, unlike a `Scale` or an `Eviction`. */
export function hasResourceKind({ kind, resource }: AdmissionAttributes): boolean {
  return kind.kind === resource.kind && kind.group === resource.group
}

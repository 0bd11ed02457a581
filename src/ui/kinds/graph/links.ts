// Resolves references against a set of objects.
import type { StatefulSet } from '#engine/api/generated/apps-v1'
import type { RoleBinding } from '#engine/api/generated/rbac-v1'
import { templateOf, WORKLOAD_TYPES } from '#engine/explain/references/pod-template'
import type {
  NameReference,
  Relation,
  SelectorReference,
} from '#engine/explain/references/reference'
import { referencesOf } from '#engine/explain/references/references'
import { selectorText } from '../objects/relations'
import type { GraphEdge, Presence } from './graph'
import {
  type GraphMistake,
  missingObject,
  missingPart,
  missingPermission,
  unmatchedSelector,
} from './mistakes'
import { nodeId, type ObjectIdentifier } from './node-id'
import type { GraphEntry, GraphIndex } from './object-index'

/** A resolved reference. */
export interface GraphLink extends Pick<GraphEdge, 'call' | 'origin'> {
  readonly source: GraphEntry
  readonly target: ObjectIdentifier
  readonly relation: Relation
  readonly label?: string | undefined
  /** Undefined if the target is in the index. */
  readonly absence?: Exclude<Presence, 'live' | 'draft'>
  readonly mistake?: GraphMistake | undefined
}

export interface LinkScope {
  readonly index: GraphIndex
  /** The IDs of the objects that have a node even if nothing refers to them. */
  readonly shown: ReadonlySet<string>
  /** The namespaces with a custom resource that isn't applied, whose operator may create pods. */
  readonly operated?: ReadonlySet<string>
  isLoaded(type: string, namespace: string): boolean
}

/** The objects that controllers create in every namespace. */
const NAMESPACE_DEFAULTS = ['ConfigMap kube-root-ca.crt', 'ServiceAccount default']

export function* linksOf(source: GraphEntry, scope: LinkScope): Generator<GraphLink> {
  if (!source.object) return
  for (const reference of referencesOf(source.object)) {
    if ('selector' in reference) yield* resolveSelector(source, reference, scope)
    else yield* resolveName(source, reference, scope)
  }
  if (source.type === 'StatefulSet') yield* claimLinks(source, scope.index)
  if (source.type === 'RoleBinding' || source.type === 'ClusterRoleBinding')
    yield* userLinks(source)
}

/** Links a binding to its users and groups. They are no references, because they aren't objects. */
function userLinks(source: GraphEntry): readonly GraphLink[] {
  const { subjects = [] } = source.object as RoleBinding
  return subjects
    .filter(({ kind, name }) => name && (kind === 'User' || kind === 'Group'))
    .map(({ kind: type, name }) => {
      const target = { type, namespace: '', name }
      return { source, target, relation: 'grants', absence: 'external' }
    })
}

/** Links workloads to the `default` ServiceAccount that they run as, if one of `links` binds it. */
export function defaultAccountLinks(
  sources: readonly GraphEntry[],
  links: readonly GraphLink[],
): readonly GraphLink[] {
  const grants = links.filter(({ relation }) => relation === 'grants')
  const bound = new Map(grants.map((link) => [nodeId(link.target), link]))
  return sources.flatMap((source): GraphLink[] => {
    const grant = bound.get(`ServiceAccount ${source.namespace}/default`)
    const spec = grant && source.object && templateOf(source.object)?.spec
    if (!spec || (spec.serviceAccountName || spec.serviceAccount || 'default') !== 'default')
      return []
    return [{ ...grant, source, relation: 'uses', label: 'as identity' }]
  })
}

function resolveName(
  source: GraphEntry,
  reference: NameReference,
  scope: LinkScope,
): readonly GraphLink[] {
  const { index, shown, isLoaded } = scope
  const { type, namespace = source.namespace, name = '', relation, label, path } = reference
  const target = { type, namespace, name }
  if (name === '' || (reference.isWeak && !shown.has(nodeId(target)))) return []
  const link: GraphLink = { source, target, relation, label, mistake: undefined }
  const found = index.entries.get(nodeId(target))
  if (found?.object) {
    if (reference.isOptional) return [link]
    const refusal = isLoaded('ReferenceGrant', namespace) && missingPermission(source, found, index)
    return [{ ...link, mistake: refusal ? { ...refusal, path } : missingPart(reference, [found]) }]
  }
  if (reference.isWeak) return []
  const hasNamespace = namespace === source.namespace || index.entries.has(`Namespace ${namespace}`)
  const isExpected = hasNamespace && NAMESPACE_DEFAULTS.includes(`${type} ${name}`)
  if (isExpected || !isLoaded(type, namespace)) return [{ ...link, absence: 'unchecked' }]
  if (reference.isOptional) return [{ ...link, absence: 'optional' }]
  return [{ ...link, absence: 'missing', mistake: missingObject(target, path, index) }]
}

function resolveSelector(
  source: GraphEntry,
  reference: SelectorReference,
  { index, operated, isLoaded }: LinkScope,
): readonly GraphLink[] {
  const { selector, relation, label } = reference
  const { namespace } = source
  const targets = index.select(namespace, selector)
  if (targets.length > 0) {
    const mistake = isLoaded('Pod', namespace) ? missingPart(reference, targets) : undefined
    return targets.map((target) => ({ source, target, relation, label, mistake }))
  }
  // An empty selector means every pod, so it is correct in an empty namespace.
  const name = selectorText(selector)
  if (!name) return []
  const link = { source, target: { type: '', namespace, name }, relation, label }
  const mistake = unmatchedSelector(source, reference, index)
  const isExpected = operated?.has(namespace) && !mistake.suggest?.()
  return !isExpected && WORKLOAD_TYPES.every((type) => isLoaded(type, namespace))
    ? [{ ...link, absence: 'missing', mistake }]
    : [{ ...link, absence: 'unchecked' }]
}

/** Links a StatefulSet to the claims that exist for its `volumeClaimTemplates`. */
function claimLinks(source: GraphEntry, index: GraphIndex): readonly GraphLink[] {
  const templates = (source.object as StatefulSet).spec?.volumeClaimTemplates ?? []
  return templates.flatMap(({ metadata }) => {
    const prefix = `${metadata?.name}-${source.name}-`
    return index
      .list('PersistentVolumeClaim', source.namespace)
      .filter(({ name }) => name.startsWith(prefix) && /^\d+$/.test(name.slice(prefix.length)))
      .map((target): GraphLink => ({ source, target, relation: 'uses', label: 'as files' }))
  })
}

// Converts between API objects, their API paths and the page's subjects.
import type { CustomResourceDefinition } from '#engine/api/generated/apiextensions-v1'
import { pluralOf } from '#engine/api/machinery/plural'
import { type KubeObject, keyOf, type ResourceRef, resourcePath } from '#engine/api/object'
import { builtInKinds } from '#engine/explain/references/object-type'
import type { ObjectsTarget } from '#engine/lab/lessons/stage-direction'
import type { Subject } from '../subject'

export { pluralOf }

const kindByPlural = new Map(builtInKinds.map((kind) => [pluralOf(kind), kind]))

/** A kind that a CRD defines, in the version that the page reads. */
export interface CustomKindInfo extends ResourceRef {
  readonly definition: CustomResourceDefinition
}

/**
 * The custom kinds that the page has seen, by `group/Kind`. A kind outlives its CRD here, because the
 * inspector still shows deleted objects.
 */
export const customKinds = new Map<string, CustomKindInfo>()

type TypeMeta = Pick<KubeObject, 'apiVersion' | 'kind'>

/** Returns `apps/Deployment`, or `/Pod` for a kind of the core group. */
export function groupKindOf({ apiVersion = '', kind = '' }: TypeMeta): string {
  return `${apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')))}/${kind}`
}

/** Undefined if the object is of a built-in kind. */
export function customKindFor(object: TypeMeta): CustomKindInfo | undefined {
  return customKinds.get(groupKindOf(object))
}

/** An object's key in a table that holds several kinds. */
export function typedKeyOf(object: KubeObject): string {
  return `${groupKindOf(object)} ${keyOf(object)}`
}

/**
 * The kind for a resource name: `Deployment` for `deployments`. Undefined if it is unknown. Without a
 * group, only built-in kinds are found.
 */
export function kindOfPlural(resource: string, group?: string): string | undefined {
  for (const custom of customKinds.values()) {
    if (custom.group === group && custom.resource === resource) return custom.kind
  }
  return kindByPlural.get(resource)
}

export interface PathParts {
  readonly group: string
  readonly version: string
  /** The resource name, in lowercase plural: `deployments`. */
  readonly resource: string
  readonly namespace: string
  readonly name: string
}

const PATH =
  /^\/(?:api|apis\/(?<group>[^/]+))\/(?<version>[^/]+)(?:\/namespaces\/(?<namespace>[^/]+)(?=\/[^/]+\/))?\/(?<resource>[^/]+)\/(?<name>[^/]+)$/

/** Parses the API path of a single object. Undefined for any other path. */
export function partsOfPath(path: string): PathParts | undefined {
  const found = PATH.exec(path)?.groups
  if (!found) return undefined
  const { group = '', namespace = '' } = found
  return {
    group,
    version: found.version as string,
    resource: found.resource as string,
    namespace,
    name: found.name as string,
  }
}

/** The resource to which the object at a parsed path belongs. */
export function resourceOfPath(parts: PathParts, kind: string): ResourceRef {
  const { group, version, resource, namespace } = parts
  return { group, version, resource, kind, namespaced: namespace !== '' }
}

interface Reference {
  readonly apiVersion?: string
  readonly kind?: string
  readonly namespace?: string
  readonly name: string
}

/**
 * The API path of a referenced object. A built-in kind's resource name is derived from the kind,
 * and a reference to it without a namespace is treated as cluster-scoped.
 */
export function pathOfReference({ apiVersion = 'v1', kind = '', ...location }: Reference): string {
  const slash = apiVersion.indexOf('/')
  const ref: ResourceRef = customKindFor({ apiVersion, kind }) ?? {
    group: slash < 0 ? '' : apiVersion.slice(0, slash),
    version: apiVersion.slice(slash + 1),
    resource: pluralOf(kind),
    kind,
    namespaced: location.namespace !== undefined && location.namespace !== '',
  }
  return resourcePath(ref, location)
}

/** An object's API path: `/apis/apps/v1/namespaces/default/deployments/web`. */
export function pathOf(object: KubeObject): string {
  const { apiVersion, kind, metadata } = object
  return pathOfReference({
    apiVersion,
    kind,
    namespace: metadata.namespace,
    name: metadata.name ?? '',
  })
}

/**
 * The one subject of the object at an API path, whichever version the path names. Pods, Services, Nodes
 * and Deployments have their own subject kinds, and no other code builds the kind `object`.
 * `pathOfSubject` is the inverse.
 */
export function subjectOfPath(path: string): Subject {
  const parts = partsOfPath(path)
  if (!parts) return { kind: 'object', key: path }
  const { group, resource, namespace, name } = parts
  const key = `${namespace}/${name}`
  if (group === '' && resource === 'pods') return { kind: 'pod', key }
  if (group === '' && resource === 'services') return { kind: 'service', key }
  if (group === '' && resource === 'nodes') return { kind: 'machine', key: name }
  if (group === 'apps' && resource === 'deployments') return { kind: 'deployment', key }
  const kind = kindOfPlural(resource, group) ?? ''
  // Of the built-in groups, only autoscaling has two stable versions.
  const builtIn = group === 'autoscaling' ? 'v2' : parts.version
  const version = customKinds.get(`${group}/${kind}`)?.version ?? builtIn
  return { kind: 'object', key: path.replace(`/${parts.version}/`, `/${version}/`) }
}

/** The target that names one object in a stage direction. */
export function targetOfObject({ kind = '', namespace, name }: Reference): ObjectsTarget {
  const custom = [...customKinds.values()].find((each) => each.kind === kind)
  const resource = custom && !builtInKinds.includes(kind) ? custom.resource : pluralOf(kind)
  return { type: 'objects', resource, namespace: namespace || undefined, name }
}

export function subjectOf(object: KubeObject): Subject {
  return subjectOfPath(pathOf(object))
}

/**
 * The API path of a subject; for a machine, that of its Node. Undefined for a component, a
 * network link, the provider, a draft or a loose end.
 */
export function pathOfSubject({ kind, key }: Subject): string | undefined {
  const [namespace, name = ''] = key.split('/')
  switch (kind) {
    case 'object':
      return key
    case 'pod':
      return pathOfReference({ kind: 'Pod', namespace, name })
    case 'service':
      return pathOfReference({ kind: 'Service', namespace, name })
    case 'deployment':
      return pathOfReference({ apiVersion: 'apps/v1', kind: 'Deployment', namespace, name })
    case 'machine':
      return pathOfReference({ kind: 'Node', name: key })
    case 'component':
    case 'wire':
    case 'provider':
    case 'graph':
      return undefined
  }
}

/** A subject's display name: `Deployment web`, `worker-1`, or `kubelet on worker-1`. */
export function kindTitle(subject: Subject): string {
  if (subject.kind === 'machine') return subject.key
  if (subject.kind === 'component') return subject.key.split('/').reverse().join(' on ')
  if (subject.kind === 'wire') return 'Connection'
  if (subject.kind === 'provider') return 'the provider'
  const parts = partsOfPath(pathOfSubject(subject) ?? '')
  if (!parts) return subject.key
  return `${kindOfPlural(parts.resource, parts.group) ?? parts.resource} ${parts.name}`
}

// Updates references to renamed objects, like kustomize's `nameReferenceTransformer`.
import type { KubeObject } from '../../../api/object'
import { groupBy } from '../../../std/group-by'
import { clusterScopedKinds, type KustomizeResource } from './resource'

type Fields = { readonly [field: string]: unknown }

/**
 * The kind referenced by each field whose value is an object with a `name`, such as `configMapRef:
 * {name: settings}`.
 */
const objectReferenceFields: { readonly [field: string]: string } = {
  configMap: 'ConfigMap',
  configMapRef: 'ConfigMap',
  configMapKeyRef: 'ConfigMap',
  secret: 'Secret',
  secretRef: 'Secret',
  secretKeyRef: 'Secret',
  imagePullSecrets: 'Secret',
  secrets: 'Secret',
  service: 'Service',
}
/** The kind referenced by each field whose value is the name itself, such as `secretName`. */
const nameReferenceFields: { readonly [field: string]: string } = {
  secretName: 'Secret',
  claimName: 'PersistentVolumeClaim',
  volumeName: 'PersistentVolume',
  serviceName: 'Service',
  serviceAccountName: 'ServiceAccount',
  priorityClassName: 'PriorityClass',
  storageClassName: 'StorageClass',
}
/** The manifest fields that refer to another object by both `kind` and `name`. */
const typedReferenceFields = ['scaleTargetRef', 'roleRef', 'subjects']

/**
 * Rewrites every reference to a renamed object so that it uses the new name. `before` and `after`
 * must list the same objects in the same order.
 */
export function withUpdatedReferences(
  before: readonly KustomizeResource[],
  after: readonly KustomizeResource[],
): readonly KustomizeResource[] {
  const renames = before
    .map(({ object }, index) => ({ object, newName: after[index]!.object.metadata.name }))
    .filter(({ object, newName }) => object.metadata.name !== newName)
  if (renames.length === 0) return after
  const byName = groupBy(renames, ({ object }) => `${object.kind}/${object.metadata.name}`)
  return after.map((resource) => {
    const { metadata, ...rest } = resource.object
    const resolveName: NameResolver = (kind, name, written) => {
      const namespace = written || namespaceOf(resource.object)
      const found = byName
        .get(`${kind}/${name}`)
        ?.find(({ object }) => !namespace || (namespaceOf(object) ?? namespace) === namespace)
      return found?.newName ?? name
    }
    const updated = { metadata, ...(rewriteReferences(rest, resolveName) as object) } as KubeObject
    return { ...resource, object: { ...resource.object, ...updated } }
  })
}

/** Undefined for a cluster-scoped object, whose references cross namespaces. */
const namespaceOf = ({ kind = '', metadata }: KubeObject): string | undefined =>
  clusterScopedKinds.has(kind) ? undefined : metadata.namespace || 'default'

type NameResolver = (kind: string, name: unknown, namespace?: unknown) => unknown

function rewriteReferences(value: unknown, resolveName: NameResolver): unknown {
  if (Array.isArray(value)) return value.map((item) => rewriteReferences(item, resolveName))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([field, part]) => [field, rewriteField(field, part, resolveName)]),
  )
}

function rewriteField(field: string, part: unknown, resolveName: NameResolver): unknown {
  const kindIn = (table: { readonly [field: string]: string }) =>
    Object.hasOwn(table, field) ? table[field] : undefined
  const nameKind = kindIn(nameReferenceFields)
  if (nameKind && typeof part === 'string') return resolveName(nameKind, part)
  const rewritten = rewriteReferences(part, resolveName)
  const kind = kindIn(objectReferenceFields)
  if (!kind && !typedReferenceFields.includes(field)) return rewritten
  const rename = (item: unknown) => {
    if (typeof item !== 'object' || item === null) return item
    const reference = item as Fields
    if (typeof reference.name !== 'string') return item
    // Only in subjects does `withNamespace` keep the namespace up to date.
    const namespace = field === 'subjects' ? reference.namespace : undefined
    return {
      ...reference,
      name: resolveName(kind ?? String(reference.kind), reference.name, namespace),
    }
  }
  return Array.isArray(rewritten) ? rewritten.map(rename) : rename(rewritten)
}

// Updates references to renamed objects, like kustomize's `nameReferenceTransformer`.
import type { KubeObject } from '../../../api/object'
import type { KustomizeResource } from './build'

type Parts = { readonly [field: string]: unknown }

/**
 * The kind referenced by each field whose value is an object with a `name`, such as `configMapRef:
 * {name: settings}`.
 */
const namedIn: { readonly [field: string]: string } = {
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
const names: { readonly [field: string]: string } = {
  secretName: 'Secret',
  claimName: 'PersistentVolumeClaim',
  volumeName: 'PersistentVolume',
  serviceName: 'Service',
  serviceAccountName: 'ServiceAccount',
  priorityClassName: 'PriorityClass',
  storageClassName: 'StorageClass',
}
/** The fields whose value is a reference with both a `kind` and a `name`. */
const typed = ['scaleTargetRef', 'roleRef', 'subjects']

/**
 * Rewrites every reference to a renamed object so that it uses the new name. `before` and `after`
 * must list the same objects in the same order.
 */
export function withNewNames(
  before: readonly KustomizeResource[],
  after: readonly KustomizeResource[],
): readonly KustomizeResource[] {
  const renamed = new Map<string, string>()
  before.forEach(({ object }, at) => {
    const { name } = after[at]!.object.metadata
    if (object.metadata.name !== name) renamed.set(`${object.kind}/${object.metadata.name}`, name)
  })
  if (renamed.size === 0) return after
  const newName = (kind: string, name: unknown) => renamed.get(`${kind}/${name}`) ?? name
  return after.map((one) => {
    const { metadata, ...rest } = one.object
    const linked = { metadata, ...(linkedParts(rest, newName) as object) } as KubeObject
    return { ...one, object: { ...one.object, ...linked } }
  })
}

type NewName = (kind: string, name: unknown) => unknown

function linkedParts(value: unknown, newName: NewName): unknown {
  if (Array.isArray(value)) return value.map((item) => linkedParts(item, newName))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([field, part]) => [field, linkedField(field, part, newName)]),
  )
}

function linkedField(field: string, part: unknown, newName: NewName): unknown {
  const own = (table: { readonly [field: string]: string }) =>
    Object.hasOwn(table, field) ? table[field] : undefined
  const nameKind = own(names)
  if (nameKind && typeof part === 'string') return newName(nameKind, part)
  const deep = linkedParts(part, newName)
  const kind = own(namedIn)
  if (!kind && !typed.includes(field)) return deep
  const rename = (item: unknown) => {
    if (typeof item !== 'object' || item === null) return item
    const parts = item as Parts
    if (typeof parts.name !== 'string') return item
    return { ...parts, name: newName(kind ?? String(parts.kind), parts.name) }
  }
  return Array.isArray(deep) ? deep.map(rename) : rename(deep)
}

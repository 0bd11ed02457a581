// kustomize's transformers for `namespace`, `namePrefix`, `nameSuffix`, `replicas` and `images`.
import { API_GROUPS } from '../../../api/machinery/discovery'
import type { KubeObject } from '../../../api/object'
import type { KustomizeResource } from './build'
import type { ImageRule, Kustomization } from './kustomization'

const clusterScopedKinds = new Set(
  API_GROUPS.flatMap(({ versions }) =>
    versions.flatMap(({ resources }) =>
      resources.filter(({ namespaced }) => !namespaced).map(({ kind }) => kind),
    ),
  ),
)

export function withNamespace(
  all: readonly KustomizeResource[],
  { namespace }: Kustomization,
): readonly KustomizeResource[] {
  if (!namespace) return all
  return all.map((resource) => {
    const { object } = resource
    const { kind = '', metadata } = object
    if (kind === 'Namespace') {
      return { ...resource, object: { ...object, metadata: { ...metadata, name: namespace } } }
    }
    const { subjects } = object as { readonly subjects?: readonly KubeObject[] }
    const updatedSubjects = subjects && {
      subjects: subjects.map((subject) =>
        subject.kind === 'ServiceAccount' ? { ...subject, namespace } : subject,
      ),
    }
    const updatedMetadata = clusterScopedKinds.has(kind) ? metadata : { ...metadata, namespace }
    return { ...resource, object: { ...object, ...updatedSubjects, metadata: updatedMetadata } }
  })
}

const kindsNeverRenamed = ['Namespace', 'CustomResourceDefinition', 'APIService']

export function withPrefixAndSuffix(
  all: readonly KustomizeResource[],
  { namePrefix = '', nameSuffix = '' }: Kustomization,
): readonly KustomizeResource[] {
  if (!namePrefix && !nameSuffix) return all
  return all.map((resource) => {
    const { kind = '', metadata } = resource.object
    if (kindsNeverRenamed.includes(kind)) return resource
    const name = `${namePrefix}${metadata.name}${nameSuffix}`
    return { ...resource, object: { ...resource.object, metadata: { ...metadata, name } } }
  })
}

const scalableKinds = ['Deployment', 'ReplicaSet', 'StatefulSet', 'ReplicationController']

export function withReplicas(
  all: readonly KustomizeResource[],
  { replicas = [] }: Kustomization,
): readonly KustomizeResource[] {
  return all.map((resource) => {
    const rule = replicas.find(({ name }) =>
      [resource.originalName, resource.object.metadata.name].includes(name),
    )
    if (!rule || !scalableKinds.includes(resource.object.kind ?? '')) return resource
    const { spec } = resource.object as KubeObject & { readonly spec?: object }
    const object = { ...resource.object, spec: { ...spec, replicas: rule.count } }
    return { ...resource, object }
  })
}

export function withImages(
  all: readonly KustomizeResource[],
  { images = [] }: Kustomization,
): readonly KustomizeResource[] {
  if (images.length === 0) return all
  return all.map((resource) => ({
    ...resource,
    object: replaceImages(resource.object, images) as KubeObject,
  }))
}

/** Applies the image rules to every `containers` and `initContainers` list, at any depth. */
function replaceImages(value: unknown, rules: readonly ImageRule[]): unknown {
  if (Array.isArray(value)) return value.map((item) => replaceImages(item, rules))
  if (typeof value !== 'object' || value === null) return value
  const changed = Object.entries(value).map(([field, part]) => {
    if ((field !== 'containers' && field !== 'initContainers') || !Array.isArray(part)) {
      return [field, replaceImages(part, rules)]
    }
    return [
      field,
      part.map((container: { readonly image?: string }) =>
        container.image ? { ...container, image: newImage(container.image, rules) } : container,
      ),
    ]
  })
  return Object.fromEntries(changed)
}

function newImage(image: string, rules: readonly ImageRule[]): string {
  const [, name = '', tag = ''] = /^(.+?)((?::[\w.-]+)?(?:@.+)?)$/.exec(image) ?? []
  return rules.reduce((current, rule) => {
    if (rule.name !== name) return current
    const repository = rule.newName ?? name
    if (rule.digest) return `${repository}@${rule.digest}`
    return repository + (rule.newTag === undefined ? tag : `:${rule.newTag}`)
  }, image)
}

// kustomize's transformers for `namespace`, `namePrefix`, `nameSuffix`, `replicas` and `images`.
import type { Subject } from '../../../api/generated/rbac-v1'
import { API_GROUPS } from '../../../api/machinery/discovery'
import type { KubeObject } from '../../../api/object'
import { CliFailure } from '../../cobra/failure'
import { appliesTo, kindText, withFields } from './field-specs'
import type {
  FieldSpec,
  ImageRule,
  Kustomization,
  ReplicaRule,
  TransformerConfig,
} from './kustomization'
import { withUpdatedReferences } from './references'
import type { KustomizeResource } from './resource'

const clusterScopedKinds = new Set(
  API_GROUPS.flatMap(({ versions }) =>
    versions.flatMap(({ resources }) =>
      resources.filter(({ namespaced }) => !namespaced).map(({ kind }) => kind),
    ),
  ),
)

interface NamespaceChange extends TransformerConfig {
  readonly namespace?: string | undefined
}

const namespaceFields: readonly FieldSpec[] = [
  { kind: 'Namespace', path: 'metadata/name' },
  { kind: 'APIService', path: 'spec/service/namespace', create: true },
]

export function withNamespace(
  all: readonly KustomizeResource[],
  { namespace, fieldSpecs = namespaceFields, unsetOnly, setRoleBindingSubjects }: NamespaceChange,
): readonly KustomizeResource[] {
  if (!namespace) return all
  const set = (old: unknown) => (unsetOnly && old) || namespace
  const accounts = all.filter(({ object }) => object.kind === 'ServiceAccount')
  /** A subject follows its ServiceAccount, if that is among the objects. */
  const updateSubject = (subject: Subject) => {
    const account = accounts.find(
      ({ object: { metadata } }) =>
        subject.kind === 'ServiceAccount' &&
        metadata.name === subject.name &&
        (!subject.namespace || subject.namespace === (metadata.namespace ?? 'default')),
    )
    if (account) return { ...subject, namespace: set(account.object.metadata.namespace) }
    const isSelected =
      setRoleBindingSubjects === 'allServiceAccounts'
        ? subject.kind === 'ServiceAccount'
        : setRoleBindingSubjects !== 'none' && subject.name === 'default'
    return isSelected ? { ...subject, namespace: set(subject.namespace) } : subject
  }
  const others = fieldSpecs.filter(({ path }) => !/^(metadata|subjects)\/namespace$/.test(path))
  return all.map((resource) => {
    const isNamespaced = !clusterScopedKinds.has(resource.object.kind ?? '')
    const own = isNamespaced ? [{ path: 'metadata/namespace', create: true }] : []
    return withFields(
      withFields(resource, [...own, ...others], set),
      [{ path: 'subjects' }],
      (old) => (Array.isArray(old) ? old.map(updateSubject) : old),
    )
  })
}

const kindsNeverRenamed = ['Namespace', 'CustomResourceDefinition', 'APIService']

/** Adds a prefix and a suffix to the objects' names, and updates the references to them. */
export function withAffixes(
  all: readonly KustomizeResource[],
  { prefix = '', suffix = '', fieldSpecs = [{ path: 'metadata/name' }] }: TransformerConfig,
): readonly KustomizeResource[] {
  if (!prefix && !suffix) return all
  const renamed = all.map((resource) => {
    const { object, formerNames = [] } = resource
    if (kindsNeverRenamed.includes(object.kind ?? '')) return resource
    const changed = withFields(resource, fieldSpecs, (old = '') => `${prefix}${old}${suffix}`)
    return { ...changed, formerNames: [...formerNames, object.metadata.name] }
  })
  return withUpdatedReferences(all, renamed)
}

const replicasFields = ['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController'].map(
  (kind): FieldSpec => ({ kind, path: 'spec/replicas', create: true }),
)

export function withReplicas(
  all: readonly KustomizeResource[],
  { name, count }: ReplicaRule,
  fieldSpecs: readonly FieldSpec[] = replicasFields,
): readonly KustomizeResource[] {
  const isTarget = ({ object, originalName, formerNames = [] }: KustomizeResource) =>
    [originalName, ...formerNames, object.metadata.name].includes(name) &&
    fieldSpecs.some((spec) => appliesTo(spec, object))
  if (!all.some(isTarget)) {
    throw new CliFailure(
      `resource with name ${name} does not match a config with the following GVK [${fieldSpecs.map(kindText).join(' ')}]`,
    )
  }
  return all.map((at) => (isTarget(at) ? withFields(at, fieldSpecs, () => count) : at))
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

export function newImage(image: string, rules: readonly ImageRule[]): string {
  const [, name = '', tag = ''] = /^(.+?)((?::[\w.-]+)?(?:@.+)?)$/.exec(image) ?? []
  return rules.reduce((current, rule) => {
    if (rule.name !== name) return current
    const repository = rule.newName ?? name
    if (rule.digest) return `${repository}@${rule.digest}`
    return repository + (rule.newTag === undefined ? tag : `:${rule.newTag}`)
  }, image)
}

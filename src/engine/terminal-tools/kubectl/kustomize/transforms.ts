// kustomize's transformers for `namespace`, `namePrefix`, `nameSuffix`, `replicas` and `images`.
import type { Subject } from '../../../api/generated/rbac-v1'
import type { KubeObject } from '../../../api/object'
import { compileGoRegexp } from '../../../std/regex/go-regexp'
import { CliFailure } from '../../cobra/failure'
import { appliesTo, kindText, withFields } from './field-specs'
import type { FieldSpec, ImageRule, ReplicaRule, TransformerConfig } from './kustomization'
import { withUpdatedReferences } from './references'
import { clusterScopedKinds, type KustomizeResource } from './resource'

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

const imageFields = ['spec', 'spec/template/spec'].flatMap((spec): FieldSpec[] => [
  { path: `${spec}/containers[]/image` },
  { path: `${spec}/initContainers[]/image` },
  { path: `${spec}/volumes[]/image/reference` },
])

/** Like kustomize, makes two passes, so an image in `fieldSpecs` gets its `tagSuffix` twice. */
export function withImage(
  all: readonly KustomizeResource[],
  rule: ImageRule,
  fieldSpecs: readonly FieldSpec[] = imageFields,
): readonly KustomizeResource[] {
  const set = (old: unknown) => (typeof old === 'string' ? newImage(old, rule) : old)
  return all.map((resource) => {
    if (resource.object.kind === 'CustomResourceDefinition') return resource
    const object = replaceImages(resource.object, rule) as KubeObject
    return withFields({ ...resource, object }, fieldSpecs, set)
  })
}

/** Applies the image rule to every `containers` and `initContainers` list, at any depth. */
function replaceImages(value: unknown, rule: ImageRule): unknown {
  if (Array.isArray(value)) return value.map((item) => replaceImages(item, rule))
  if (typeof value !== 'object' || value === null) return value
  const changed = Object.entries(value).map(([field, part]) => {
    if ((field !== 'containers' && field !== 'initContainers') || !Array.isArray(part)) {
      return [field, replaceImages(part, rule)]
    }
    return [
      field,
      part.map((container: { readonly image?: unknown } | null) =>
        typeof container?.image === 'string'
          ? { ...container, image: newImage(container.image, rule) }
          : container,
      ),
    ]
  })
  return Object.fromEntries(changed)
}

/** kustomize's `IsImageMatched`: the rule's name is a regular expression. */
function isImageMatched(image: string, { name = '' }: ImageRule): boolean {
  const pattern = compileGoRegexp(`^${name}(:[a-zA-Z0-9_.{}-]*)?(@sha256:[a-zA-Z0-9_.{}-]*)?$`)
  if (typeof pattern === 'string') throw new CliFailure(pattern)
  return pattern.exec(image) !== undefined
}

function newImage(image: string, rule: ImageRule): string {
  if (!isImageMatched(image, rule)) return image
  // A colon before the first slash belongs to the registry's port.
  const [, name, tag = '', digest = ''] =
    /^((?:[^/]+\/)?[^:@]*)(?::([^@]*))?(?:@(.*))?/.exec(image) ?? []
  const format = (newTag: string, newDigest = '') =>
    `${rule.newName || name}${newTag && `:${newTag}`}${newDigest && `@${newDigest}`}`
  const newTag = `${rule.newTag ?? ''}`
  if (newTag || rule.digest) return format(newTag, rule.digest ?? '')
  return rule.tagSuffix ? format(tag + rule.tagSuffix) : format(tag, digest)
}

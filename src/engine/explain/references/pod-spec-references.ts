// The references of a pod spec. Unlike `podReferences`, which authorizes kubelets, they have field
// paths, keys and `optional`.
import type { ConfigMapProjection, Container, PodSpec, Volume } from '../../api/generated/core-v1'
import type { FieldPath } from '../../lab/diagnosis/diagnosis'
import { itemsAt, type NameReference, partAt } from './reference'

const relation = 'uses'
const CONFIG_FIELDS = [
  ['ConfigMap', 'configMap'],
  ['Secret', 'secret'],
] as const

/** Yields what the pod spec at path `at` uses, except for the default ServiceAccount. */
export function* podSpecReferences(spec: PodSpec, at: FieldPath): Generator<NameReference> {
  const account = spec.serviceAccountName ? 'serviceAccountName' : 'serviceAccount'
  if (spec[account] !== 'default') {
    const path = [...at, account]
    yield { relation, type: 'ServiceAccount', name: spec[account], label: 'as identity', path }
  }
  for (const [{ name }, item] of itemsAt(spec.imagePullSecrets, ...at, 'imagePullSecrets')) {
    const path = [...item, 'name']
    // The kubelet only warns about a missing pull secret, and pulls without it.
    yield { relation, type: 'Secret', name, label: 'to pull images', path, isOptional: true }
  }
  for (const [volume, path] of itemsAt(spec.volumes, ...at, 'volumes')) {
    yield* volumeReferences(volume, path)
  }
  for (const field of ['initContainers', 'containers'] as const) {
    for (const [container, path] of itemsAt(spec[field], ...at, field)) {
      yield* variableReferences(container, path)
    }
  }
}

function* volumeReferences(volume: Volume, at: FieldPath): Generator<NameReference> {
  const { configMap, secret, projected, persistentVolumeClaim: claim, csi } = volume
  if (configMap) yield filesReference('ConfigMap', configMap, [...at, 'configMap'])
  if (secret) {
    const path = [...at, 'secret', 'secretName']
    yield { ...filesReference('Secret', secret, [...at, 'secret']), name: secret.secretName, path }
  }
  for (const [source, path] of itemsAt(projected?.sources, ...at, 'projected', 'sources')) {
    for (const [type, field] of CONFIG_FIELDS) {
      if (!source[field]) continue
      // The ServiceAccount admission plugin adds this volume to every pod.
      const isWeak = volume.name.startsWith('kube-api-access-')
      yield { ...filesReference(type, source[field], [...path, field]), isWeak }
    }
  }
  if (claim) {
    const path = [...at, 'persistentVolumeClaim', 'claimName']
    yield {
      relation,
      type: 'PersistentVolumeClaim',
      name: claim.claimName,
      label: 'as files',
      path,
    }
  }
  if (csi?.nodePublishSecretRef) {
    const { name } = csi.nodePublishSecretRef
    const path = [...at, 'csi', 'nodePublishSecretRef', 'name']
    yield { relation, type: 'Secret', name, label: 'to mount a volume', path }
  }
}

function filesReference(type: string, source: ConfigMapProjection, at: FieldPath): NameReference {
  const { name, items, optional: isOptional } = source
  const parts = itemsAt(items, ...at, 'items').flatMap(([{ key }, path]) =>
    partAt('key', key, [...path, 'key']),
  )
  return { relation, type, name, isOptional, parts, label: 'as files', path: [...at, 'name'] }
}

function* variableReferences(container: Container, at: FieldPath): Generator<NameReference> {
  for (const [type, field] of CONFIG_FIELDS) {
    const label = 'as variables'
    for (const [source, path] of itemsAt(container.envFrom, ...at, 'envFrom')) {
      const { name, optional: isOptional } = source[`${field}Ref`] ?? {}
      if (name)
        yield { relation, type, label, name, isOptional, path: [...path, `${field}Ref`, 'name'] }
    }
    for (const [{ valueFrom }, variable] of itemsAt(container.env, ...at, 'env')) {
      const { name, key, optional: isOptional } = valueFrom?.[`${field}KeyRef`] ?? {}
      if (!name && !key) continue
      const path = [...variable, 'valueFrom', `${field}KeyRef`]
      const parts = partAt('key', key, [...path, 'key'])
      yield { relation, type, label, name, isOptional, parts, path: [...path, 'name'] }
    }
  }
}

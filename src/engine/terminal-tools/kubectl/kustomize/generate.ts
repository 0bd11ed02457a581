import type { KubeObject } from '../../../api/object'
import { encodeBase64 } from '../../../std/base64'
import { type Bytes, bytesOf, textOf } from '../../../std/bytes'
import { compareText } from '../../../std/go-text'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import type { GeneratorRule, Kustomization } from './kustomization'
import type { KustomizeResource } from './resource'

interface Generated extends KubeObject {
  readonly data?: { readonly [key: string]: string }
  readonly binaryData?: { readonly [key: string]: string }
}

/**
 * Runs `configMapGenerator` and `secretGenerator`, like kustomize's generator plugins of those
 * names. A generator with `behavior: merge` or `replace` modifies the object from a base.
 */
export function generate(
  call: Call,
  directory: string,
  kustomization: Kustomization,
  before: readonly KustomizeResource[],
): readonly KustomizeResource[] {
  const rules = [
    ...(kustomization.configMapGenerator ?? []).map((rule) => ({ rule, kind: 'ConfigMap' })),
    ...(kustomization.secretGenerator ?? []).map((rule) => ({ rule, kind: 'Secret' })),
  ]
  return rules.reduce((all, { rule, kind }) => {
    const options = { ...kustomization.generatorOptions, ...rule.options }
    const needsHashSuffix = !options.disableNameSuffixHash
    const object = generateObject(call, directory, rule, kind, options)
    const { behavior = 'create' } = rule
    const isSame = (resource: KustomizeResource) =>
      resource.object.kind === kind && resource.originalName === rule.name
    const old = all.find(isSame)
    if (behavior === 'create') {
      if (!old) return all.concat({ object, originalName: rule.name, needsHashSuffix })
      throw new CliFailure(
        `id '${kind}.v1.[noGrp]/${rule.name}.[noNs]' exists; behavior must be merge or replace`,
      )
    }
    if (!old) {
      throw new CliFailure(
        `id '${kind}.v1.[noGrp]/${rule.name}.[noNs]' does not exist; cannot merge or replace`,
      )
    }
    const joined = behavior === 'merge' ? mergeGenerated(old.object, object) : object
    return all.map((resource) =>
      isSame(resource)
        ? {
            ...resource,
            object: { ...joined, metadata: { ...joined.metadata, name: old.object.metadata.name } },
          }
        : resource,
    )
  }, before)
}

function mergeGenerated(old: Generated, object: Generated): KubeObject {
  const { metadata } = object
  return {
    ...old,
    ...(old.data || object.data ? { data: { ...old.data, ...object.data } } : {}),
    ...(old.binaryData || object.binaryData
      ? { binaryData: { ...old.binaryData, ...object.binaryData } }
      : {}),
    metadata: {
      ...old.metadata,
      ...(metadata.labels ? { labels: { ...old.metadata.labels, ...metadata.labels } } : {}),
    },
  } as KubeObject
}

function generateObject(
  call: Call,
  directory: string,
  rule: GeneratorRule,
  kind: string,
  options: NonNullable<Kustomization['generatorOptions']>,
): KubeObject {
  const entries = new Map<string, Bytes>()
  for (const [key, value] of entriesOf(call, directory, rule)) {
    if (entries.has(key))
      throw new CliFailure(`cannot add key ${key}, another key by that name already exists: map`)
    entries.set(key, value)
  }
  const isSecret = kind === 'Secret'
  const isText = (value: Bytes) => bytesOf(textOf(value)) === value
  const pick = (include: (value: Bytes) => boolean, encode: (value: Bytes) => string) =>
    Object.fromEntries(
      [...entries]
        .filter(([, value]) => include(value))
        .map(([key, value]) => [key, encode(value)]),
    )
  const data = isSecret ? pick(() => true, encodeBase64) : pick(isText, textOf)
  const binaryData = isSecret ? {} : pick((value) => !isText(value), encodeBase64)
  const has = (pairs: object) => Object.keys(pairs).length > 0
  return {
    apiVersion: 'v1',
    kind,
    metadata: {
      name: rule.name,
      ...(rule.namespace ? { namespace: rule.namespace } : {}),
      ...(options.labels ? { labels: options.labels } : {}),
      ...(options.annotations ? { annotations: options.annotations } : {}),
    },
    ...(has(data) ? { data } : {}),
    ...(has(binaryData) ? { binaryData } : {}),
    ...(options.immutable ? { immutable: true } : {}),
    ...(isSecret ? { type: rule.type ?? 'Opaque' } : {}),
  } as KubeObject
}

function entriesOf(
  call: Call,
  directory: string,
  { envs = [], env, literals = [], files = [] }: GeneratorRule,
): readonly (readonly [string, Bytes])[] {
  const envFiles = [...envs, ...(env ? [env] : [])]
  const read = (path: string): Bytes => {
    const found = call.env.files.read(`${directory}/${path}`)
    if (found.ok) return found.value
    const sources = envFiles.includes(path)
      ? `env source files: [${envFiles.join(' ')}]`
      : `file sources: [${files.join(' ')}]`
    throw new CliFailure(
      `loading KV pairs: ${sources}: evalsymlink failure on '${directory}/${path}' : lstat ${directory}/${path}: no such file or directory`,
    )
  }
  const lines = envFiles.flatMap((path) =>
    textOf(read(path))
      .split('\n')
      .map((line) => line.trimStart())
      .filter((line) => line !== '' && !line.startsWith('#')),
  )
  return [
    ...lines.map(parsePair),
    ...literals.map((literal): readonly [string, Bytes] => {
      const [key, value] = parsePair(literal)
      const quoted = /^(["'])([\s\S]*)\1$/.exec(value)
      return [key, quoted ? (quoted[2] as string) : value]
    }),
    ...files.map((source): readonly [string, Bytes] => {
      const index = source.indexOf('=')
      const path = source.slice(index + 1)
      const key = index < 0 ? path.slice(path.lastIndexOf('/') + 1) : source.slice(0, index)
      return [key, read(path)]
    }),
  ]
}

function parsePair(text: string): readonly [string, Bytes] {
  const index = text.indexOf('=')
  if (index < 1) throw new CliFailure(`invalid literal source ${text}, expected key=value`)
  return [text.slice(0, index), bytesOf(text.slice(index + 1))]
}

const firstKinds = `Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount
  PodSecurityPolicy Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service
  LimitRange PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet CronJob
  PodDisruptionBudget`.split(/\s+/)
const lastKinds = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration']

/**
 * Sorts objects in kustomize's legacy order, in which kinds come before the kinds that depend on
 * them.
 */
export function sortInLegacyOrder(objects: readonly KubeObject[]): readonly KubeObject[] {
  const rankOf = (kind: string) => {
    const first = firstKinds.indexOf(kind)
    if (first >= 0) return first
    const last = lastKinds.indexOf(kind)
    return firstKinds.length + (last < 0 ? 0 : last + 1)
  }
  const sortKeyOf = ({ apiVersion = '', kind = '', metadata }: KubeObject) => {
    const [group, version] = apiVersion.includes('/') ? apiVersion.split('/') : ['~G', apiVersion]
    return `${group}_${version}_${kind}|${metadata.namespace || '~X'}|${metadata.name}`
  }
  return objects.toSorted(
    (a, b) =>
      rankOf(a.kind ?? '') - rankOf(b.kind ?? '') || compareText(sortKeyOf(a), sortKeyOf(b)),
  )
}

import { applyMergePatch } from '../../../api/machinery/merge-patch'
import { matchesLabels, parseLabelSelector } from '../../../api/machinery/selectors'
import { parseYamlDocuments } from '../../../api/machinery/yaml-text'
import type { KubeObject } from '../../../api/object'
import { textOf } from '../../../userland/files/bytes'
import { Expression } from '../../../userland/regex/expression'
import type { Call } from '../call'
import { Failure } from '../failure'
import { patchedAs, typeOfObject } from '../writing/local-patch'
import type { KustomizeResource } from './build'
import type { Kustomization, PatchRule, PatchTarget } from './kustomization'

/**
 * Applies a kustomization's `patchesStrategicMerge`, `patches` and `patchesJson6902`, in that
 * order. kustomize's `PatchTransformer` and its two deprecated variants.
 */
export function patched(
  call: Call,
  folder: string,
  own: Kustomization,
  before: readonly KustomizeResource[],
): readonly KustomizeResource[] {
  const rules: readonly PatchRule[] = [
    ...(own.patchesStrategicMerge ?? []).map((said) =>
      said.includes('\n') ? { patch: said } : { path: said },
    ),
    ...(own.patches ?? []),
    ...(own.patchesJson6902 ?? []),
  ]
  return rules.reduce((all, rule) => patchedBy(call, folder, rule, all), before)
}

function patchedBy(
  call: Call,
  folder: string,
  { path, patch, target }: PatchRule,
  all: readonly KustomizeResource[],
): readonly KustomizeResource[] {
  const text = path === undefined ? (patch ?? '') : readPatch(call, folder, path)
  const parsed = parseYamlDocuments(text)
  if (!parsed.ok) throw new Failure(`unable to parse SM or JSON patch from [${text}]`)
  return parsed.value
    .filter((value) => value !== null)
    .reduce((now: readonly KustomizeResource[], value) => {
      const isJson = Array.isArray(value)
      if (isJson && !target) {
        throw new Failure(`must specify a target for JSON patch [${text}]`)
      }
      const isMeant = target ? matcherOf(target) : namedBy(value as KubeObject)
      if (!target && !now.some(isMeant)) {
        const { kind, apiVersion = '', metadata } = value as KubeObject
        const [group, version] = apiVersion.includes('/')
          ? apiVersion.split('/')
          : ['[noGrp]', apiVersion]
        throw new Failure(
          `no resource matches strategic merge patch "${kind}.${version}.${group}/${metadata?.name}.${metadata?.namespace ?? '[noNs]'}": no matches for Id ${kind}.${version}.${group}/${metadata?.name}.${metadata?.namespace ?? '[noNs]'}; failed to find unique target for patch ${kind}.${version}.${group}/${metadata?.name}.${metadata?.namespace ?? '[noNs]'}`,
        )
      }
      return now.flatMap((one) => (isMeant(one) ? changed(one, value, isJson) : [one]))
    }, all)
}

function readPatch({ env }: Call, folder: string, path: string): string {
  const read = env.files.read(`${folder}/${path}`)
  if (read.ok) return textOf(read.value)
  throw new Failure(
    `failed to get the patch file from path(${path}): evalsymlink failure on '${folder}/${path}' : lstat ${folder}/${path}: no such file or directory`,
  )
}

/**
 * Applies a JSON patch. kustomize uses an older JSON patch library than the API server, which words
 * the error for a missing path differently.
 */
function jsonPatched(object: KubeObject, patch: unknown): KubeObject {
  try {
    return patchedAs('json', object, patch)
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    throw new Failure(error.message.replace(/missing path: "([^"]*)"/, 'missing key: $1'))
  }
}

/** Applies one patch to one object. Returns an empty list if the patch deletes the object. */
function changed(
  one: KustomizeResource,
  value: unknown,
  isJson: boolean,
): readonly KustomizeResource[] {
  const { object } = one
  if (isJson) return [{ ...one, object: jsonPatched(object, value) }]
  const patch = value as KubeObject & { readonly $patch?: string }
  if (patch.$patch === 'delete') return []
  const { name: _, ...metadata } = patch.metadata ?? {}
  const body = { ...patch, metadata }
  const after = typeOfObject(object)
    ? patchedAs('strategic', object, body)
    : (applyMergePatch(object, body) as KubeObject)
  return [{ ...one, object: after }]
}

const namedBy =
  ({ apiVersion, kind, metadata }: KubeObject) =>
  ({ object, written }: KustomizeResource) =>
    object.kind === kind &&
    object.apiVersion === apiVersion &&
    [written, object.metadata.name].includes(metadata?.name)

function matcherOf(target: PatchTarget): (one: KustomizeResource) => boolean {
  const whole = (pattern: string | undefined, ...texts: readonly string[]) => {
    if (pattern === undefined) return true
    const regex = Expression.compile(pattern, { kind: 're2', whole: 'line' })
    if (regex instanceof Expression) return texts.some((text) => regex.exec(text))
    throw new Failure(`error parsing regexp: ${regex.message}: \`^(?:${pattern})$\``)
  }
  const selects = (text: string | undefined, pairs: { readonly [key: string]: string } = {}) => {
    if (text === undefined) return true
    const parsed = parseLabelSelector(text)
    return parsed.ok && matchesLabels(parsed.selector, pairs)
  }
  return ({ object, written }) => {
    const { apiVersion = '', kind = '', metadata } = object
    const slash = apiVersion.indexOf('/')
    return (
      whole(target.kind, kind) &&
      whole(target.name, written, metadata.name) &&
      whole(target.namespace, metadata.namespace ?? 'default') &&
      whole(target.group, slash < 0 ? '' : apiVersion.slice(0, slash)) &&
      whole(target.version, apiVersion.slice(slash + 1)) &&
      selects(target.labelSelector, metadata.labels) &&
      selects(target.annotationSelector, metadata.annotations)
    )
  }
}

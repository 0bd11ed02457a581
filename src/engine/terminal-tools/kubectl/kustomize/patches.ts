import { matchesLabels, parseLabelSelector } from '../../../api/machinery/selectors'
import type { KubeObject } from '../../../api/object'
import { applyMergePatch } from '../../../api/patch/merge-patch'
import { textOf } from '../../../std/bytes'
import { Expression } from '../../../std/regex/expression'
import { parseYamlDocuments } from '../../../std/yaml-text'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import { patchLocally, typeOfObject } from '../writing/local-patch'
import { idText } from './field-specs'
import type { Kustomization, PatchRule, PatchTarget } from './kustomization'
import type { KustomizeResource } from './resource'

/**
 * Applies a kustomization's `patchesStrategicMerge`, `patches` and `patchesJson6902`, in that
 * order. kustomize's `PatchTransformer` and its two deprecated variants.
 */
export function applyKustomizePatches(
  call: Call,
  directory: string,
  kustomization: Kustomization,
  before: readonly KustomizeResource[],
): readonly KustomizeResource[] {
  const rules: readonly PatchRule[] = [
    ...(kustomization.patchesStrategicMerge ?? []).map((entry) =>
      entry.includes('\n') ? { patch: entry } : { path: entry },
    ),
    ...(kustomization.patches ?? []),
    ...(kustomization.patchesJson6902 ?? []),
  ]
  return rules.reduce((all, rule) => applyPatchRule(call, directory, rule, all), before)
}

function applyPatchRule(
  call: Call,
  directory: string,
  { path, patch, target }: PatchRule,
  all: readonly KustomizeResource[],
): readonly KustomizeResource[] {
  const text = path === undefined ? (patch ?? '') : readPatch(call, directory, path)
  const parsed = parseYamlDocuments(text)
  if (!parsed.ok) throw new CliFailure(`unable to parse SM or JSON patch from [${text}]`)
  return parsed.value
    .filter((value) => value !== null)
    .reduce((resources: readonly KustomizeResource[], value) => {
      const isJson = Array.isArray(value)
      if (isJson && !target) {
        throw new CliFailure(`must specify a target for JSON patch [${text}]`)
      }
      const isTarget = target ? matcherOfTarget(target) : matcherOfPatch(value as KubeObject)
      if (!target && !resources.some(isTarget)) {
        const id = idText(value as KubeObject)
        throw new CliFailure(
          `no resource matches strategic merge patch "${id}": no matches for Id ${id}; failed to find unique target for patch ${id}`,
        )
      }
      return resources.flatMap((resource) =>
        isTarget(resource) ? patchResource(resource, value, isJson) : [resource],
      )
    }, all)
}

export function readPatch({ env }: Call, directory: string, path: string): string {
  const read = env.files.read(`${directory}/${path}`)
  if (read.ok) return textOf(read.value)
  throw new CliFailure(
    `failed to get the patch file from path(${path}): evalsymlink failure on '${directory}/${path}' : lstat ${directory}/${path}: no such file or directory`,
  )
}

/**
 * Applies a JSON patch. kustomize uses an older JSON patch library than the API server, which words
 * the error for a missing path differently.
 */
function patchWithJson(object: KubeObject, patch: unknown): KubeObject {
  try {
    return patchLocally('json', object, patch)
  } catch (error) {
    if (!(error instanceof CliFailure)) throw error
    throw new CliFailure(error.message.replace(/missing path: "([^"]*)"/, 'missing key: $1'))
  }
}

/** Applies one patch to one object. Returns an empty list if the patch deletes the object. */
function patchResource(
  resource: KustomizeResource,
  value: unknown,
  isJson: boolean,
): readonly KustomizeResource[] {
  const { object } = resource
  if (isJson) return [{ ...resource, object: patchWithJson(object, value) }]
  const patch = value as KubeObject & { readonly $patch?: string }
  if (patch.$patch === 'delete') return []
  const { name: _, ...metadata } = patch.metadata ?? {}
  const body = { ...patch, metadata }
  const after = typeOfObject(object)
    ? patchLocally('strategic', object, body)
    : (applyMergePatch(object, body) as KubeObject)
  return [{ ...resource, object: after }]
}

const matcherOfPatch =
  ({ apiVersion, kind, metadata }: KubeObject) =>
  ({ object, originalName }: KustomizeResource) =>
    object.kind === kind &&
    object.apiVersion === apiVersion &&
    [originalName, object.metadata.name].includes(metadata?.name)

export function matcherOfTarget(target: PatchTarget): (resource: KustomizeResource) => boolean {
  const matchesFully = (pattern: string | undefined, ...values: readonly string[]) => {
    if (pattern === undefined) return true
    const regex = Expression.compile(pattern, { kind: 're2', whole: 'line' })
    if (regex instanceof Expression) return values.some((text) => regex.exec(text))
    throw new CliFailure(`error parsing regexp: ${regex.message}: \`^(?:${pattern})$\``)
  }
  const selects = (text: string | undefined, pairs: { readonly [key: string]: string } = {}) => {
    if (text === undefined) return true
    const parsed = parseLabelSelector(text)
    return parsed.ok && matchesLabels(parsed.selector, pairs)
  }
  return ({ object, originalName }) => {
    const { apiVersion = '', kind = '', metadata } = object
    const slash = apiVersion.indexOf('/')
    return (
      matchesFully(target.kind, kind) &&
      matchesFully(target.name, originalName, metadata.name) &&
      matchesFully(target.namespace, metadata.namespace ?? 'default') &&
      matchesFully(target.group, slash < 0 ? '' : apiVersion.slice(0, slash)) &&
      matchesFully(target.version, apiVersion.slice(slash + 1)) &&
      selects(target.labelSelector, metadata.labels) &&
      selects(target.annotationSelector, metadata.annotations)
    )
  }
}

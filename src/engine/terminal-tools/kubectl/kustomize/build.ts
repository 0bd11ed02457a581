import type { KubeObject } from '../../../api/object'
import type { Task } from '../../../sim/task'
import { type Bytes, bytesOf, textOf } from '../../../std/bytes'
import { refusedGap } from '../../../std/gap'
import { parseYaml } from '../../../std/yaml-text'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import { objectsInManifest } from '../manifest'
import { isUrl, readManifestUrl } from '../manifest-url'
import { nameSuffixHash } from '../writing/name-hash'
import { applyPlugin } from './builtin-plugins'
import { generate, sortInLegacyOrder } from './generate'
import { gitFailure, isGitRepository } from './git-repository'
import { type Kustomization, supportedFields, unsimulatedFields } from './kustomization'
import { withLabels } from './labels'
import { applyKustomizePatches } from './patches'
import { withUpdatedReferences } from './references'
import { applyReplacements } from './replacements'
import type { KustomizeResource } from './resource'
import { withAffixes, withImage, withNamespace, withReplicas } from './transforms'

const fileNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']
const depthMax = 50

/**
 * Builds a kustomization directory, for `kubectl kustomize DIR` and `-k`. Corresponds to
 * kustomize's `Kustomizer.Run`, which cli-runtime calls in `KustomizeVisitor`.
 */
export function* buildKustomization(call: Call, directory: string): Task<readonly KubeObject[]> {
  const { files } = call.env
  const real = files.realPath(directory)
  if (!real.ok && (isUrl(directory) || isGitRepository(directory))) throw gitFailure(directory)
  if (!real.ok) {
    const path = directory.startsWith('/') ? directory : `${files.cwd}/${directory}`
    throw new CliFailure(
      `must build at directory: not a valid directory: evalsymlink failure on '${directory}' : lstat ${path}: no such file or directory`,
    )
  }
  const built = yield* accumulate(call, real.value, 0)
  return sortInLegacyOrder(withHashSuffixes(built).map(({ object }) => object))
}

function withHashSuffixes(built: readonly KustomizeResource[]): readonly KustomizeResource[] {
  const hashed = built.map((resource) => {
    if (!resource.needsHashSuffix) return resource
    const { kind, metadata, apiVersion: _, ...content } = resource.object
    const name = `${metadata.name}-${nameSuffixHash({ kind, name: '', data: '', ...content })}`
    return { ...resource, object: { ...resource.object, metadata: { ...metadata, name } } }
  })
  return withUpdatedReferences(built, hashed)
}

/**
 * Returns all objects of one kustomization, with its generators, components and transformers
 * applied. A component starts with its parent's objects, in `inherited`.
 */
function* accumulate(
  call: Call,
  directory: string,
  depth: number,
  inherited: readonly KustomizeResource[] = [],
): Task<readonly KustomizeResource[]> {
  if (depth > depthMax) throw new CliFailure(`cycle detected: ${directory}`)
  const kustomization = readKustomization(call, directory)
  yield* warnOfDeprecatedFields(call, kustomization)
  const built = [...inherited]
  for (const path of kustomization.resources ?? []) {
    built.push(...(yield* resourcesAt(call, directory, path, depth)))
  }
  let all = generate(call, directory, kustomization, built)
  for (const path of kustomization.components ?? []) {
    const real = call.env.files.realPath(`${directory}/${path}`)
    all = yield* accumulate(call, real.ok ? real.value : `${directory}/${path}`, depth + 1, all)
  }
  all = applyFields(call, directory, kustomization, all)
  // kustomize runs the inline transformers first.
  const entries = (kustomization.transformers ?? []).map(String)
  const isInline = (entry: string) => /\bkind"?:/.test(entry)
  const plugins = entries.filter(isInline).flatMap((entry) => parseResources(bytesOf(entry), ''))
  for (const path of entries.filter((entry) => !isInline(entry))) {
    plugins.push(...(yield* resourcesAt(call, directory, path, depth)))
  }
  return plugins.reduce(
    (before, { object }) => applyPlugin({ call, directory }, before, object),
    all,
  )
}

/**
 * Applies a kustomization's own fields in kustomize's order. Patches run first, so they see the
 * names without this kustomization's prefix and suffix.
 */
function applyFields(
  call: Call,
  directory: string,
  kustomization: Kustomization,
  before: readonly KustomizeResource[],
): readonly KustomizeResource[] {
  const { namespace, namePrefix: prefix, nameSuffix: suffix, replicas = [] } = kustomization
  const patched = applyKustomizePatches(call, directory, kustomization, before)
  const renamed = withAffixes(withNamespace(patched, { namespace }), { prefix, suffix })
  const labeled = withLabels(renamed, kustomization)
  const scaled = replicas.reduce((all, rule) => withReplicas(all, rule), labeled)
  return applyReplacements(
    call,
    directory,
    kustomization.replacements,
    (kustomization.images ?? []).reduce((all, rule) => withImage(all, rule), scaled),
  )
}

function* resourcesAt(
  call: Call,
  directory: string,
  path: string,
  depth: number,
): Task<readonly KustomizeResource[]> {
  const { files } = call.env
  const absolutePath = path.startsWith('/') ? path : `${directory}/${path}`
  const found = files.stat(absolutePath)
  if (!found.ok && isGitRepository(path)) throw gitFailure(path)
  if (isUrl(path)) return parseResources(yield* readManifestUrl(call, path), path)
  if (!found.ok) {
    const cause = `evalsymlink failure on '${absolutePath}' : lstat ${absolutePath}: no such file or directory`
    throw new CliFailure(
      `accumulating resources: accumulation err='accumulating resources from '${path}': ${cause}': must build at directory: not a valid directory: ${cause}`,
    )
  }
  if (found.value.type === 'folder') {
    const real = files.realPath(absolutePath)
    return yield* accumulate(call, real.ok ? real.value : absolutePath, depth + 1)
  }
  const real = files.realPath(absolutePath)
  const isRestricted = call.flags.text('load-restrictor') !== 'LoadRestrictionsNone'
  if (isRestricted && real.ok && !real.value.startsWith(`${directory}/`)) {
    const { value } = real
    throw new CliFailure(
      `accumulating resources: accumulation err='accumulating resources from '${path}': security; file '${value}' is not in or below '${directory}'': must build at directory: '${value}': file is not directory`,
    )
  }
  const read = files.read(absolutePath)
  if (!read.ok)
    throw new CliFailure(`accumulating resources: open ${absolutePath}: permission denied`)
  return parseResources(read.value, path)
}

function parseResources(bytes: Bytes, path: string): readonly KustomizeResource[] {
  return objectsInManifest(textOf(bytes), path).map(({ object }) => ({
    object,
    originalName: object.metadata?.name ?? '',
  }))
}

function readKustomization({ env: { files } }: Call, directory: string): Kustomization {
  const name = fileNames.find((candidate) => files.exists(`${directory}/${candidate}`))
  if (!name) {
    throw new CliFailure(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${directory}'`,
    )
  }
  const read = files.read(`${directory}/${name}`)
  const parsed = parseYaml(read.ok ? textOf(read.value) : '')
  if (!parsed.ok) throw new CliFailure(`invalid Kustomization: ${parsed.error}`)
  if (parsed.value === null) throw new CliFailure(`${name} is empty`)
  const kustomization = parsed.value as Kustomization
  const unknown = Object.keys(kustomization).find((field) => !supportedFields.includes(field))
  if (unknown && unsimulatedFields.includes(unknown)) {
    throw new CliFailure(
      refusedGap(
        'field',
        unknown,
        `Kubarium doesn't simulate the field ${unknown} of a kustomization`,
      ),
    )
  }
  if (unknown) throw new CliFailure(`invalid Kustomization: json: unknown field "${unknown}"`)
  return {
    ...kustomization,
    resources: [...(kustomization.resources ?? []), ...(kustomization.bases ?? [])],
  }
}

const deprecatedFields = {
  bases: 'resources',
  commonLabels: 'labels',
  patchesJson6902: 'patches',
  patchesStrategicMerge: 'patches',
} as const

function* warnOfDeprecatedFields(call: Call, kustomization: Kustomization): Task<void> {
  for (const [old, replacement] of Object.entries(deprecatedFields)) {
    if (!Object.hasOwn(kustomization, old)) continue
    yield* call.printError(
      `# Warning: '${old}' is deprecated. Please use '${replacement}' instead. Run 'kustomize edit fix' to update your Kustomization automatically.`,
    )
  }
}

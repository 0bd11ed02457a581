import { parseYaml } from '../../../api/machinery/yaml-text'
import type { KubeObject } from '../../../api/object'
import type { Task } from '../../../sim/task'
import { textOf } from '../../../userland/files/bytes'
import type { Call } from '../call'
import { Failure } from '../failure'
import { objectsIn } from '../manifest'
import { hashOf } from '../writing/name-hash'
import { generate, inOrderOfKinds } from './generate'
import { type Kustomization, knownFields } from './kustomization'
import { withLabels } from './labels'
import { patched } from './patches'
import { withNewNames } from './references'
import { withImages, withNames, withNamespace, withReplicas } from './transforms'

/**
 * An object being built, as it passes from a base through its overlays. kustomize's
 * `resource.Resource`.
 */
export interface Built {
  readonly object: KubeObject
  /** The object's name in its source file, before any prefix or suffix. Patches can refer to it. */
  readonly written: string
  /** Whether a hash of the object's content is appended to its name. */
  readonly isHashed?: boolean
}

const fileNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']
const depthMax = 50

/**
 * Builds a kustomization directory, for `kubectl kustomize DIR` and `-k`. Corresponds to
 * kustomize's `Kustomizer.Run`, which cli-runtime calls in `KustomizeVisitor`.
 */
export function* buildFolder(call: Call, folder: string): Task<readonly KubeObject[]> {
  const { files } = call.env
  const real = files.realPath(folder)
  if (!real.ok) {
    const path = folder.startsWith('/') ? folder : `${files.cwd}/${folder}`
    throw new Failure(
      `must build at directory: not a valid directory: evalsymlink failure on '${folder}' : lstat ${path}: no such file or directory`,
    )
  }
  const built = yield* accumulate(call, real.value, 0)
  return inOrderOfKinds(withHashes(built).map(({ object }) => object))
}

function withHashes(built: readonly Built[]): readonly Built[] {
  const hashed = built.map((one) => {
    if (!one.isHashed) return one
    const { kind, metadata, apiVersion: _, ...content } = one.object
    const name = `${metadata.name}-${hashOf({ kind, name: '', data: '', ...content })}`
    return { ...one, object: { ...one.object, metadata: { ...metadata, name } } }
  })
  return withNewNames(built, hashed)
}

/**
 * Returns all objects of one kustomization, with its generators, components and transformers
 * applied.
 */
function* accumulate(call: Call, folder: string, depth: number): Task<readonly Built[]> {
  if (depth > depthMax) throw new Failure(`cycle detected: ${folder}`)
  const own = readKustomization(call, folder)
  yield* warnOfOldFields(call, own)
  const built: Built[] = []
  for (const path of own.resources ?? []) {
    built.push(...(yield* resourcesAt(call, folder, path, depth)))
  }
  let all = generate(call, folder, own, built)
  for (const path of own.components ?? []) {
    const component = readKustomization(call, `${folder}/${path}`)
    all = transformed(call, `${folder}/${path}`, component, generate(call, folder, component, all))
  }
  return transformed(call, folder, own, all)
}

/**
 * Applies a kustomization's transformers in kustomize's order. Patches run first, so they see the
 * names without this kustomization's prefix and suffix.
 */
function transformed(
  call: Call,
  folder: string,
  own: Kustomization,
  before: readonly Built[],
): readonly Built[] {
  const afterPatches = patched(call, folder, own, before)
  const renamed = withNames(withNamespace(afterPatches, own), own)
  const linked = withNewNames(afterPatches, renamed)
  return withImages(withReplicas(withLabels(linked, own), own), own)
}

function* resourcesAt(
  call: Call,
  folder: string,
  path: string,
  depth: number,
): Task<readonly Built[]> {
  const { files } = call.env
  const whole = path.startsWith('/') ? path : `${folder}/${path}`
  const found = files.stat(whole)
  if (!found.ok) {
    const why = `evalsymlink failure on '${whole}' : lstat ${whole}: no such file or directory`
    throw new Failure(
      `accumulating resources: accumulation err='accumulating resources from '${path}': ${why}': must build at directory: not a valid directory: ${why}`,
    )
  }
  if (found.value.type === 'folder') {
    const real = files.realPath(whole)
    return yield* accumulate(call, real.ok ? real.value : whole, depth + 1)
  }
  const real = files.realPath(whole)
  if (real.ok && !real.value.startsWith(`${folder}/`)) {
    const { value } = real
    throw new Failure(
      `accumulating resources: accumulation err='accumulating resources from '${path}': security; file '${value}' is not in or below '${folder}'': must build at directory: '${value}': file is not directory`,
    )
  }
  const read = files.read(whole)
  if (!read.ok) throw new Failure(`accumulating resources: open ${whole}: permission denied`)
  return objectsIn(textOf(read.value), path).map(({ object }) => ({
    object,
    written: object.metadata?.name ?? '',
  }))
}

function readKustomization({ env: { files } }: Call, folder: string): Kustomization {
  const name = fileNames.find((one) => files.exists(`${folder}/${one}`))
  if (!name) {
    throw new Failure(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${folder}'`,
    )
  }
  const read = files.read(`${folder}/${name}`)
  const parsed = parseYaml(read.ok ? textOf(read.value) : '')
  if (!parsed.ok) throw new Failure(`invalid Kustomization: ${parsed.error}`)
  if (parsed.value === null) throw new Failure(`${name} is empty`)
  const own = parsed.value as Kustomization
  const unknown = Object.keys(own).find((field) => !knownFields.includes(field))
  if (unknown) throw new Failure(`invalid Kustomization: json: unknown field "${unknown}"`)
  return { ...own, resources: [...(own.resources ?? []), ...(own.bases ?? [])] }
}

const newerFields = {
  bases: 'resources',
  commonLabels: 'labels',
  patchesJson6902: 'patches',
  patchesStrategicMerge: 'patches',
  vars: 'replacements',
} as const

function* warnOfOldFields(call: Call, own: Kustomization): Task<void> {
  for (const [old, newer] of Object.entries(newerFields)) {
    if (!Object.hasOwn(own, old)) continue
    yield* call.printError(
      `# Warning: '${old}' is deprecated. Please use '${newer}' instead. Run 'kustomize edit fix' to update your Kustomization automatically.`,
    )
  }
}

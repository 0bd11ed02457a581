// Copies a field of one object into others. kustomize's `ReplacementTransformer`.
import type { KubeObject } from '../../../api/object'
import { parseYaml } from '../../../std/yaml-text'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import type { FieldOptions, Replacement } from './kustomization'
import { matcherOfTarget, readPatch } from './patches'
import type { KustomizeResource } from './resource'

type Fields = { readonly [name: string]: unknown }

const defaultPath = 'metadata.name'

/** Applies a list of replacements, in which an entry may name a file of further ones. */
export function applyReplacements(
  call: Call,
  directory: string,
  entries: readonly Replacement[] | undefined,
  all: readonly KustomizeResource[],
): readonly KustomizeResource[] {
  const read = (path: string) => {
    const parsed = parseYaml(readPatch(call, directory, path))
    if (!parsed.ok) throw new CliFailure(parsed.error)
    return parsed.value as Replacement | Replacement[]
  }
  return (entries ?? [])
    .flatMap((entry) => (entry?.path ? read(entry.path) : entry))
    .reduce((resources, entry) => applyReplacement(resources, entry ?? {}), all)
}

export function applyReplacement(
  all: readonly KustomizeResource[],
  replacement: Replacement,
): readonly KustomizeResource[] {
  const { source, sourceValue, targets } = replacement
  if ((!source && sourceValue === undefined) || !Array.isArray(targets)) {
    throw new CliFailure('replacements must specify a source and at least one target')
  }
  const value = source ? readSource(all, source) : sourceValue
  let resources = all
  for (const target of targets as NonNullable<Replacement['targets']>) {
    const { select, reject = [], fieldPaths = [defaultPath], options = {} } = target
    if (!select) throw new CliFailure('target must specify resources to select')
    const isSelected = matcherOfTarget(select)
    resources = resources.map((resource) => {
      if (!isSelected(resource) || reject.some((rule) => matcherOfTarget(rule)(resource))) {
        return resource
      }
      let { object } = resource
      for (const path of fieldPaths) {
        object = withField(object, segmentsOf(path), { path, value, options }) as KubeObject
      }
      return { ...resource, object }
    })
  }
  return resources
}

function readSource(
  all: readonly KustomizeResource[],
  source: NonNullable<Replacement['source']>,
): unknown {
  const { kind = '[noKind]', version = '[noVer]', group = '[noGrp]', name = '[noName]' } = source
  const { namespace = '[noNs]', fieldPath = defaultPath, options = {} } = source
  const id = `${kind}.${version}.${group}/${name}.${namespace}`
  const [match, ...others] = all.filter(matcherOfTarget(source))
  const selector = source.fieldPath ? `${id}:${fieldPath}` : id
  if (!match) throw new CliFailure(`nothing selected by ${selector}`)
  if (others.length > 0) throw new CliFailure(`multiple matches for selector ${selector}`)
  const value = segmentsOf(fieldPath).reduce<unknown>((node, segment) => {
    const [key] = keysOf(node, segment)
    return key === undefined ? undefined : (node as Fields)[key]
  }, match.object)
  if (value === undefined) {
    throw new CliFailure(`fieldPath \`${fieldPath}\` is missing for replacement source ${id}`)
  }
  const { delimiter, index = 0 } = options
  const part = delimiter ? String(value).split(delimiter)[index] : value
  if (part !== undefined) return part
  throw new CliFailure(`options.index ${index} is out of bounds for value ${value}`)
}

/** Splits a field path at the dots that are neither escaped nor in brackets. */
function segmentsOf(path: string): readonly string[] {
  const segments = String(path).match(/\[[^\]]*\]|(?:\\\.|[^.])+/g) ?? []
  return segments.map((segment) => segment.replace(/^\[([^=]*)\]$/, '$1').replaceAll('\\.', '.'))
}

/** Returns the keys that a segment selects: a field, an index, `*`, or `[name=value]`. */
function keysOf(node: unknown, segment: string): readonly string[] {
  if (typeof node !== 'object' || node === null) return []
  if (Array.isArray(node) && segment === '*') return Object.keys(node)
  const [, field, wanted] = /^\[([^=]*)=(.*)\]$/.exec(segment) ?? []
  if (field === undefined) return Object.hasOwn(node, segment) ? [segment] : []
  const matches = (item: Fields) => String(field === '' ? item : item?.[field]) === wanted
  return Object.entries(node).flatMap(([key, item]) => (matches(item) ? [key] : []))
}

interface Change {
  readonly path: string
  readonly value: unknown
  readonly options: FieldOptions
}

function withField(node: unknown, [segment, ...rest]: readonly string[], change: Change): unknown {
  if (segment === undefined) return replacedValue(node, change)
  const keys = keysOf(node, segment)
  const entries = Object.entries(keys.length > 0 ? (node as Fields) : {}).map(
    ([key, item]) => [key, keys.includes(key) ? withField(item, rest, change) : item] as const,
  )
  if (keys.length > 0) {
    return Array.isArray(node) ? entries.map(([, item]) => item) : Object.fromEntries(entries)
  }
  if (!change.options.create) {
    throw new CliFailure(`unable to find field "${change.path}" in replacement target`)
  }
  const [isItem, field, wanted] = /^\d+$|^\[([^=]+)=(.*)\]$/.exec(segment) ?? []
  const added = withField(field === undefined ? undefined : { [field]: wanted }, rest, change)
  if (isItem) return [...(Array.isArray(node) ? node : []), added]
  return { ...(node as Fields), [segment]: added }
}

/** Returns a target's new value. A string stays a string, and a number a number. */
function replacedValue(old: unknown, { value, options }: Change): unknown {
  const { delimiter, index = 0 } = options
  if (delimiter) {
    const parts = String(old ?? '').split(delimiter)
    return parts.toSpliced(Math.max(0, index), index < 0 ? 0 : 1, String(value)).join(delimiter)
  }
  if (typeof value === 'object') return value
  if (typeof old === 'string') return String(value)
  return typeof old === 'number' && /^-?\d+$/.test(String(value)) ? Number(value) : value
}

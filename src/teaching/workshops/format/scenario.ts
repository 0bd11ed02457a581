// Reads the `index.json` of Killercoda, and of its predecessor Katacoda.

import { OpenError } from '#engine/import-export/app/limits'
import { baseName, isBelow, parentOf } from '#engine/import-export/app/paths'
import { joinPath } from '#engine/std/go-path'
import { compareNaturally } from '#engine/std/natural-order'
import { isPlainObject } from '#engine/std/plain-object'
import { pathMatcher } from '#engine/std/regex/glob'
import { readText, readTextOrNone } from './files'
import { findFile, MissingFileError, requireFile } from './links'
import type { Asset, Workshop, WorkshopFiles, WorkshopPage } from './workshop'

type Fields = { readonly [field: string]: unknown }

/** The total length of the assets' patterns, each of which is matched against every file. */
const patternCharactersMax = 1_000
const assetsMax = 2_000
/** Killercoda's names have the number, and Katacoda's cluster always had two nodes. */
const twoNodeImage = /2-?nodes|^kubernetes($|-cluster|:)/

const fieldsOf = (value: unknown): Fields => (isPlainObject(value) ? value : {})
const listOf = (value: unknown): readonly Fields[] =>
  Array.isArray(value) ? value.map(fieldsOf) : []
const stringOf = (value: unknown): string => (typeof value === 'string' ? value.trim() : '')

/** Returns the directories of a folder's scenarios. */
export const findScenarios = (source: WorkshopFiles): readonly string[] =>
  listScenarios(source).map(({ path }) => path)

interface ListedScenario {
  readonly path: string
  /** Empty if it has none. */
  readonly title: string
}

/** A `structure.json` orders and names the entries of its directory, and hides the others. */
export function listScenarios(source: WorkshopFiles): readonly ListedScenario[] {
  // Other programs also have an `index.json`.
  const indexes = [...source.files.keys()]
    .filter((path) => baseName(path).toLowerCase() === 'index.json')
    .filter((path) => /"(details"\s*:\s*\{|imageid")|^\s*$/.test(readTextOrNone(source, path)))
  const titles = new Map(indexes.map((path) => [parentOf(path), readFields(source, path).title]))
  const all = [...titles.keys()].sort(compareNaturally)
  const visited = new Set<string>()
  const visit = (path: string, title?: unknown): readonly ListedScenario[] => {
    if (visited.has(path)) return []
    visited.add(path)
    const below = all.filter((one) => one === path || isBelow(one, path))
    const { items } = readFields(source, joinPath(path, 'structure.json'))
    const entries: readonly Fields[] = Array.isArray(items)
      ? listOf(items)
      : below.map((one) => ({ path: one.slice(path.length).replace(/^\//, '').split('/')[0] }))
    const inner = entries.flatMap((entry) =>
      visit(joinPath('.', path, stringOf(entry.path)).replace(/^\.$/, ''), entry.title),
    )
    return titles.has(path)
      ? [{ path, title: stringOf(title ?? titles.get(path)) }, ...inner]
      : inner
  }
  const listed = visit('')
  // An outdated `structure.json` may list none of them.
  return listed.length > 0
    ? listed
    : all.map((path) => ({ path, title: stringOf(titles.get(path)) }))
}

/** Empty unless the file is a JSON object. */
function readFields(source: WorkshopFiles, path: string): Fields {
  try {
    return fieldsOf(JSON.parse(readTextOrNone(source, path)))
  } catch {
    return {}
  }
}

/** Throws an `OpenError`. */
export function readScenario(source: WorkshopFiles, scenario: string): Workshop {
  const file = findFile(source, joinPath(scenario, 'index.json')) ?? ''
  const index = parseIndex(file, readText(source, file))
  const details = fieldsOf(index.details)
  if (!Array.isArray(details.steps ?? []))
    throw new OpenError(`In ${file}, details.steps must be a list.`)
  const warnings = [...source.warnings]
  const pageOf = (fields: Fields, field: string, title: string): WorkshopPage => {
    const path = (key: string) =>
      requireFile(source, { file, field: `${field}.${key}` }, fields[key])
    const script = (...keys: string[]) => {
      const key = keys.find((one) => fields[one])
      try {
        return key && path(key)
      } catch (error) {
        if (!(error instanceof MissingFileError)) throw error
        return void warnings.push(`${error.message} The page opens without it.`)
      }
    }
    return {
      path: fields.text ? path('text') : '',
      title: stringOf(fields.title) || title,
      background: script('background', 'courseData'),
      foreground: script('foreground', 'code'),
      verify: script('verify'),
    }
  }
  const frame = (key: string, title: string) =>
    details[key] ? [pageOf(fieldsOf(details[key]), `details.${key}`, title)] : []
  const steps = listOf(details.steps).map((fields, position) => ({
    ...pageOf(fields, `details.steps[${position}]`, `Step ${position + 1}`),
    step: position + 1,
  }))
  const pages = [...frame('intro', 'Introduction'), ...steps, ...frame('finish', 'Finish')]
  if (pages.length === 0) pages.push({ path: '', title: 'Playground' })
  const image = stringOf(fieldsOf(index.backend).imageid)
  if (image && (!/kube/.test(image) || /k3s/.test(image)))
    warnings.push(`The image ${image} isn't simulated. This is a kubeadm cluster instead.`)
  return {
    ...source,
    title: stringOf(index.title) || baseName(scenario) || source.name,
    preset: /1node-4GB/i.test(image) ? 'killercoda-4gb' : 'killercoda',
    workers: twoNodeImage.test(image) ? 1 : 0,
    pages,
    scenario,
    assets: readAssets({ ...source, warnings }, file, fieldsOf(details.assets)),
    warnings,
  }
}

function parseIndex(file: string, text: string): Fields {
  try {
    return fieldsOf(JSON.parse(text))
  } catch (error) {
    const reason = (error as Error).message
      .replace(/\s+/g, ' ')
      .replace(
        / at position (\d+).*/,
        (_, at) => ` on line ${text.slice(0, at).split('\n').length}`,
      )
    throw new OpenError(`${file} isn't valid JSON: ${reason}. Correct it, and try again.`)
  }
}

/** Adds a warning for each entry that matches nothing. */
function readAssets(
  source: WorkshopFiles & { readonly warnings: string[] },
  file: string,
  hosts: Fields,
): readonly Asset[] {
  const directory = joinPath(parentOf(file), 'assets')
  const assets: Asset[] = []
  let patternCharacters = 0
  for (const [host, entries] of Object.entries(hosts)) {
    for (const entry of listOf(entries)) {
      const pattern = joinPath(stringOf(entry.file).replaceAll('\\', '/'))
      const subject = `In ${file}, the asset ${pattern}`
      if (/^(\/|\.\.(\/|$))/.test(pattern))
        throw new OpenError(`${subject} is outside the folder assets. Move the file into it.`)
      if (pattern.includes('*')) patternCharacters += pattern.length
      if (patternCharacters > patternCharactersMax)
        throw new OpenError(`In ${file}, the assets have too many wildcards. Use fewer.`)
      const found = matchFiles(source, directory, pattern)
      if (found.length === 0)
        source.warnings.push(`${subject} matches no file in the folder assets.`)
      // A relative target is in root's home directory.
      const target = stringOf(entry.target).replace(/^(~|(?!\/))/, '/root/')
      const chmod = stringOf(entry.chmod) || undefined
      const isOnWorker = /host02|node01/.test(host)
      for (const { path, name } of found)
        assets.push({ path, target: joinPath(target, name), chmod, isOnWorker })
      if (assets.length > assetsMax)
        throw new OpenError(`${file} has more than ${assetsMax} assets. Use fewer.`)
    }
  }
  return assets
}

/** Returns the files that a name or a pattern selects, each with its `name` below the directory. */
function matchFiles(source: WorkshopFiles, directory: string, pattern: string) {
  if (!pattern.includes('*')) {
    const path = findFile(source, joinPath(directory, pattern))
    return path ? [{ path, name: pattern }] : []
  }
  // On Killercoda, a lone `*` also matches the files of subdirectories.
  const matches = pathMatcher(pattern === '*' ? '**' : pattern)
  return [...source.files.keys()]
    .filter((path) => isBelow(path.toLowerCase(), directory.toLowerCase()))
    .map((path) => ({ path, name: path.slice(directory.length + 1) }))
    .filter(({ name }) => matches(name))
}

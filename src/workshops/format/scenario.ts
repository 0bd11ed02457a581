// Reads the `index.json` of Killercoda, and of its predecessor Katacoda.
import { joinPath } from '../../std/go-path'
import { compareNaturally } from '../../std/natural-order'
import { isPlainObject } from '../../std/plain-object'
import { OpenError } from '../../transfer/app/limits'
import { baseName, isBelow, parentOf } from '../../transfer/app/paths'
import { readText, readTextOrNone } from './files'
import { findFile, requireFile } from './links'
import type { Asset, Workshop, WorkshopFiles, WorkshopPage } from './workshop'

type Fields = { readonly [field: string]: unknown }

/** More wildcards in one pattern could take exponential time to match. */
const wildcardsMax = 6
const assetsMax = 2_000

const fieldsOf = (value: unknown): Fields => (isPlainObject(value) ? value : {})
const listOf = (value: unknown): readonly Fields[] =>
  Array.isArray(value) ? value.map(fieldsOf) : []
const stringOf = (value: unknown): string => (typeof value === 'string' ? value.trim() : '')

/** Returns the directories of a folder's scenarios. Other programs also have an `index.json`. */
export function findScenarios(source: WorkshopFiles): readonly string[] {
  return [...source.files.keys()]
    .filter((path) => baseName(path).toLowerCase() === 'index.json')
    .filter((path) => /"(details"\s*:\s*\{|imageid")/.test(readTextOrNone(source, path)))
    .map(parentOf)
    .sort(compareNaturally)
}

/** Throws an `OpenError`. */
export function readScenario(source: WorkshopFiles, scenario: string): Workshop {
  const file = findFile(source, joinPath(scenario, 'index.json')) ?? ''
  const index = parseIndex(file, readText(source, file))
  const details = fieldsOf(index.details)
  const pageOf = (fields: Fields, field: string, title: string): WorkshopPage => {
    const path = (key: string) =>
      requireFile(source, { file, field: `${field}.${key}` }, fields[key])
    const script = (...keys: string[]) => keys.filter((key) => fields[key]).map(path)[0]
    return {
      path: script('text') ?? '',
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
  const warnings = [...source.warnings]
  if (image && (!/kube/.test(image) || /k3s/.test(image)))
    warnings.push(`The image ${image} isn't simulated. This is a kubeadm cluster instead.`)
  return {
    ...source,
    title: stringOf(index.title) || baseName(scenario) || source.name,
    preset: 'killercoda',
    workers: /2-?nodes|^kubernetes(-cluster.*|:.*)?$/.test(image) ? 1 : 0,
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

/** Adds a warning for each pattern that matches nothing. */
function readAssets(
  { files, warnings }: WorkshopFiles & { readonly warnings: string[] },
  file: string,
  hosts: Fields,
): readonly Asset[] {
  const directory = joinPath(parentOf(file), 'assets')
  const paths = [...files.keys()].filter((path) =>
    isBelow(path.toLowerCase(), directory.toLowerCase()),
  )
  const assets: Asset[] = []
  for (const [host, entries] of Object.entries(hosts)) {
    for (const entry of listOf(entries)) {
      const pattern = joinPath(stringOf(entry.file))
      const subject = `In ${file}, the asset ${pattern}`
      if (/^(\/|\.\.(\/|$))/.test(pattern))
        throw new OpenError(`${subject} is outside the folder assets. Move the file into it.`)
      if (pattern.split(/\*+/).length > wildcardsMax + 1)
        throw new OpenError(`${subject} has more than ${wildcardsMax} wildcards. Use fewer.`)
      const matcher = globPattern(pattern)
      const found = paths.filter((path) => matcher.test(path.slice(directory.length + 1)))
      if (found.length === 0) warnings.push(`${subject} matches no file in the folder assets.`)
      const target = stringOf(entry.target).replace(/^(~|(?!\/))/, '/root/')
      for (const path of found) {
        const name = pattern.includes('*') ? path.slice(directory.length + 1) : pattern
        const chmod = stringOf(entry.chmod) || undefined
        assets.push({
          path,
          target: joinPath(target, name),
          chmod,
          isOnWorker: /host02|node01/.test(host),
        })
      }
      if (assets.length > assetsMax)
        throw new OpenError(`${file} has more than ${assetsMax} assets. Use fewer.`)
    }
  }
  return assets
}

/** On Killercoda, a lone `*` also matches the files of subdirectories. */
function globPattern(glob: string): RegExp {
  const source = (glob === '*' ? '**' : glob).replace(/\*{2,}\/?|\W/g, (token) => {
    if (!token.startsWith('*')) return `\\${token}`
    return token === '*' ? '[^/]*' : token.endsWith('/') ? '(?:.*/)?' : '.*'
  })
  return new RegExp(`^${source}$`, 'i')
}

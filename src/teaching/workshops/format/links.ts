// Resolves the paths and URLs with which a workshop refers to its own files.

import { OpenError } from '#engine/import-export/app/limits'
import { baseName, parentOf } from '#engine/import-export/app/paths'
import { parseGitHubUrl } from '#engine/std/github-url'
import { joinPath } from '#engine/std/go-path'
import type { WorkshopFiles } from './workshop'

/** What a site generator or GitHub adds to a link. */
const pageEndings = ['', '.md', '/README.md', '/index.md', '/_index.md']

/** Each folder's paths by their folded form. Without it, 500 pages of links take quadratic time. */
const foldedPathCache = new WeakMap<object, ReadonlyMap<string, string>>()
const fold = (path: string): string => path.normalize().toLowerCase()

/** Ignores letter case and the form of accents, as Windows and macOS do. */
export function findFile({ files }: WorkshopFiles, path: string): string | undefined {
  if (files.has(path)) return path
  if (!foldedPathCache.has(files))
    foldedPathCache.set(files, new Map([...files.keys()].map((one) => [fold(one), one])))
  return foldedPathCache.get(files)?.get(fold(path))
}

/** A folder doesn't record where it came from, so only the repository's name can match. */
export const isOwnRepository = ({ name }: WorkshopFiles, repository: string): boolean =>
  fold(name) === fold(repository)

/** The path in a URL of the main branch of the workshop's own repository. Undefined for any other. */
function ownPath(source: WorkshopFiles, url: string): string | undefined {
  const { name, view = '', rest = '' } = parseGitHubUrl(url) ?? {}
  const isOwn = name && /^(blob|raw|tree)$/.test(view) && isOwnRepository(source, baseName(name))
  return isOwn ? /^(?:refs\/heads\/)?(?:main|master|HEAD)(\/.*)/.exec(`${rest}/`)?.[1] : undefined
}

/** Returns the file that a URL in the page `from` refers to. Undefined if the workshop lacks it. */
export function resolveLink(source: WorkshopFiles, from: string, url: string): string | undefined {
  const address = ownPath(source, url) ?? url
  if (/^([a-z][\w+.-]*:|\/\/)/i.test(address)) return undefined
  const path = percentDecoded(address.replace(/[?#].*/s, '')).replaceAll('\\', '/')
  if (path === '') return from
  const base = joinPath('.', path.startsWith('/') ? '' : parentOf(from), path)
  const candidates = [...pageEndings.map((end) => base + end), base.replace(/\.html$/, '.md')]
  return candidates.map((one) => findFile(source, joinPath(one))).find(Boolean)
}

/** Unlike `decodeURIComponent`, this accepts a stray percent sign. */
export const percentDecoded = (text: string): string =>
  new URLSearchParams(`text=${text.replace(/[+&]/g, encodeURIComponent)}`).get('text') ?? ''

/** Returns the files that a page links to, in order. It scans, because parsing every page is slow. */
export function linkedFiles(source: WorkshopFiles, path: string, text: string): readonly string[] {
  const links = text.matchAll(/\]\(<([^>\n]{1,500})>|(?:\]\( ?|\]: +|href=["'])([^\s)"']+)/g)
  return [...new Set([...links].flatMap(([, a, b]) => resolveLink(source, path, a ?? b!) ?? []))]
}

/** Resolves a path in the field of a configuration file. Throws an `OpenError` unless it exists. */
export function requireFile(
  source: WorkshopFiles,
  { file, field }: { readonly file: string; readonly field: string },
  value: unknown,
): string {
  const fail = (problem: string) => new OpenError(`In ${file}, ${field} ${problem}.`)
  if (typeof value !== 'string' || value === '') throw fail("must be a file's name")
  const path = joinPath('.', parentOf(file), value.replaceAll('\\', '/'))
  if (/^\.\.(\/|$)/.test(path))
    throw fail(`is ${value}, which is outside the folder. Move the file into it`)
  const found = findFile(source, path)
  if (found) return found
  const advice = 'Add the file, or correct the name.'
  throw new MissingFileError(`In ${file}, ${field} is ${value}, which doesn't exist. ${advice}`)
}

export class MissingFileError extends OpenError {}

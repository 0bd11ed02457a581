// The user's `repositories.yaml`, and the cached index of each repository in it.
import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import { ProgramError, recordError } from '../../../std/gap'
import { fieldOf } from '../../../std/plain-object'
import type { HelmCall } from '../call'
import { loadValues } from '../chart/decode'
import { withContext } from '../chart/error'
import { messageOf } from '../errors'
import { toYaml } from '../templates/values'
import { readFile, writeFile } from './files'
import { fetchFile, resolveUrl } from './getter'
import { type Index, parseIndex } from './index-file'

export interface HelmRepository {
  readonly name: string
  readonly url: string
}

/** Starts the name of a dependency's repository that the user hasn't added. */
export const unmanagedPrefix = 'helm-manager-'
export const updateStarted = 'Hang tight while we grab the latest from your chart repositories...\n'
export const updateComplete = 'Update Complete. ⎈Happy Helming!⎈\n'

export const unreachable = (url: string): string =>
  `looks like "${url}" is not a valid chart repository or cannot be reached`

export function readRepositories({ env, settings }: HelmCall): readonly HelmRepository[] {
  const path = settings.HELM_REPOSITORY_CONFIG
  if (!env.files.exists(path)) return []
  const file = withContext(`failed loading file: ${path}`, () =>
    loadValues(readFile(env.files, path)),
  )
  const isRepository = (entry: unknown): entry is HelmRepository =>
    ['name', 'url'].every((field) => typeof fieldOf(entry, field) === 'string')
  return [fieldOf(file, 'repositories')].flat().filter(isRepository)
}

export function writeRepositories(call: HelmCall, repositories: readonly HelmRepository[]): void {
  const text = toYaml({ apiVersion: '', generated: '0001-01-01T00:00:00Z', repositories })
  writeFile(call.env.files, call.settings.HELM_REPOSITORY_CONFIG, bytesOf(text))
}

export const cachedIndexPath = ({ settings }: HelmCall, name: string): string =>
  `${settings.HELM_REPOSITORY_CACHE}/${name}-index.yaml`

export function readCachedIndex(call: HelmCall, name: string): Index {
  return withContext("no cached repo found. (try 'helm repo update')", () =>
    parseIndex(readFile(call.env.files, cachedIndexPath(call, name))),
  )
}

/** Downloads an index, and caches it unless the repository's name is empty. */
export function* downloadIndex(call: HelmCall, { name, url }: HelmRepository): Task<Index> {
  const bytes = yield* fetchFile(call, resolveUrl(url, 'index.yaml'))
  const index = parseIndex(bytes)
  if (name) writeFile(call.env.files, cachedIndexPath(call, name), bytes)
  return index
}

/** Downloads each index, and prints the result. Returns the URLs of those that failed. */
export function* updateIndexes(
  call: HelmCall,
  repositories: readonly HelmRepository[],
): Task<string[]> {
  const failed: string[] = []
  for (const { name, url } of repositories) {
    const isUnmanaged = name.startsWith(unmanagedPrefix)
    const update = `an update from the "${isUnmanaged ? url : name}" chart repository`
    try {
      yield* downloadIndex(call, { name, url })
      yield* call.print(`...Successfully got ${update}\n`)
    } catch (error) {
      if (error instanceof ProgramError) recordError(call.env, error)
      const address = isUnmanaged ? '' : ` (${url})`
      yield* call.print(`...Unable to get ${update}${address}:\n\t${messageOf(error)}\n`)
      failed.push(url)
    }
  }
  return failed
}

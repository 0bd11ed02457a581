// Finds the chart that an operand refers to. Helm's `LocateChart` and `ChartDownloader`.
import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import type { Flag } from '../../../std/pflag/flags'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import type { HelmCall } from '../call'
import type { Chart, ChartFile } from '../chart/chart'
import { HelmError, withContext } from '../chart/error'
import { chartFromArchive, loadChart } from '../chart/load'
import { inContext } from '../errors'
import { boolFlag, stringFlag } from '../flags'
import { builtInHint } from './built-in'
import { readFile, writeFile } from './files'
import { fetchFile, getterFlags, resolveUrl, schemeOf } from './getter'
import { type ChartVersion, digestOf, findEntry } from './index-file'
import { downloadIndex, readCachedIndex, readRepositories, unreachable } from './repositories'

export const versionFlags: readonly Flag[] = [
  stringFlag('version', "the chart's version, or a range such as ^1.2. The default is the latest"),
  boolFlag('devel', 'include prereleases, unless --version is set'),
]

export const chartPathFlags: readonly Flag[] = [
  ...versionFlags,
  stringFlag('repo', "the URL of the chart's repository"),
  ...getterFlags,
  ...defineUnreadFlags({ refused: 'verify', ignored: 'keyring= plain-http' }),
]

/** Returns the constraint of `versionFlags`. Empty if there is none. */
export const versionConstraint = ({ flags }: HelmCall): string =>
  flags.text('version').trim() || (flags.is('devel') ? '>0.0.0-0' : '')

/** Loads a directory, an archive, a URL, `REPOSITORY/NAME`, or a name in `--repo`. */
export function* locateChart(call: HelmCall, reference: string): Task<Chart> {
  const { files } = call.env
  if (!call.flags.text('repo')) {
    if (files.exists(reference)) return loadChart(files, reference)
    if (/^[./]/.test(reference)) throw new HelmError(`path "${reference}" not found`)
  }
  return chartFromArchive((yield* downloadChart(call, reference)).data)
}

/** Returns the archive of a chart that is not local. */
export function* downloadChart(call: HelmCall, reference: string): Task<ChartFile> {
  const version = versionConstraint(call)
  const url = call.flags.text('repo')
  if (url) {
    const index = yield* inContext(unreachable(url), downloadIndex(call, { name: '', url }))
    const chart = `chart "${reference}"${version && ` version "${version}"`}`
    const entry = withContext(`${chart} not found in ${url} repository`, () =>
      findEntry(index, reference, version),
    )
    return yield* downloadEntry(call, url, entry)
  }
  if (schemeOf(reference)) {
    return { name: fileNameOf(reference), data: yield* fetchFile(call, reference) }
  }
  const [, name = '', chart] = /^([^/]*)\/(.*)/.exec(reference) ?? []
  if (chart === undefined) {
    throw new HelmError(
      `non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`,
    )
  }
  const repository = readRepositories(call).find((other) => other.name === name)
  if (!repository) {
    throw new HelmError(`repo ${name} not found${name === 'kubarium' ? `\n${builtInHint}` : ''}`)
  }
  const index = readCachedIndex(call, name)
  const entry = withContext(
    `chart "${chart}" matching ${version} not found in ${name} index. (try 'helm repo update')`,
    () => findEntry(index, chart, version),
  )
  return yield* downloadEntry(call, repository.url, entry)
}

/** Returns the archive of an index entry, from Helm's content cache if it is there. */
export function* downloadEntry(
  call: HelmCall,
  repository: string,
  entry: ChartVersion,
): Task<ChartFile> {
  if (!entry.urls[0]) throw new HelmError(`chart "${entry.name}" has no downloadable URLs`)
  const { files } = call.env
  const url = resolveUrl(repository, entry.urls[0])
  const name = fileNameOf(url)
  // A shortened index has no digests.
  const key = /[\da-f]{64}$/.exec(entry.digest ?? '')?.[0] ?? digestOf(bytesOf(url))
  const path = `${call.settings.HELM_CACHE_HOME}/content/${key.slice(0, 2)}/${key}.chart`
  if (files.exists(path)) return { name, data: readFile(files, path) }
  const data = yield* fetchFile(call, url)
  // After a failed download, the user may have supplied the wrong file. That must not be cached.
  const { metadata } = withContext(url, () => chartFromArchive(data))
  if (metadata.name === entry.name && metadata.version === entry.version) {
    writeFile(files, path, data)
  }
  return { name, data }
}

const fileNameOf = (url: string): string => url.split(/[?#]/)[0]?.split('/').at(-1) ?? ''

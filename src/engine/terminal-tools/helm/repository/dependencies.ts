// Fills a chart's `charts/` directory. Helm's `downloader.Manager` and `resolver.Resolver`.

import { formatMicroTime } from '../../../api/machinery/time'
import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import { joinPath } from '../../../std/go-path'
import type { HelmCall } from '../call'
import { archiveOf } from '../chart/archive'
import type { Chart, ChartFile, Dependency } from '../chart/chart'
import { HelmError, withContext } from '../chart/error'
import { loadChart } from '../chart/load'
import { toYaml } from '../templates/values'
import { namesIn, writeFile } from './files'
import { ociError, schemeOf } from './getter'
import { archiveName, type ChartVersion, digestOf, versionMatcher } from './index-file'
import { downloadEntry } from './locate'
import { lockDigest } from './lock'
import {
  type HelmRepository,
  readCachedIndex,
  readRepositories,
  unmanagedPrefix,
  updateComplete,
  updateIndexes,
  updateStarted,
} from './repositories'

/** A dependency with the chart that satisfies it. */
interface Resolved extends Dependency {
  readonly version: string
  readonly source: Chart | ChartVersion
}

/** Downloads the newest versions that `Chart.yaml` allows, and writes `Chart.lock`. */
export function* updateDependencies(call: HelmCall, path: string): Task<void> {
  const chart = loadDirectory(call, path)
  const declared = expandAliases(call, chart)
  if (declared.length === 0) return
  yield* refresh(call, unmanagedUrls(call, declared))
  const resolved = resolveAll(call, path, declared)
  yield* saveAll(call, path, resolved)
  const dependencies = resolved.map(({ source: _, ...locked }) => locked)
  const digest = lockDigest(declared, dependencies)
  if (digest === chart.lock?.digest) return
  const lock = toYaml({ dependencies, digest, generated: formatMicroTime(call.env.now()) })
  writeFile(call.env.files, `${path}/${lockStem(chart)}.lock`, bytesOf(lock))
}

/** Downloads the versions in `Chart.lock`. Without that file, it is `updateDependencies`. */
export function* buildDependencies(call: HelmCall, path: string): Task<void> {
  const chart = loadDirectory(call, path)
  if (!chart.lock) return yield* updateDependencies(call, path)
  const { digest, dependencies = [] } = chart.lock
  if (lockDigest(expandAliases(call, chart), dependencies) !== digest) {
    const stem = lockStem(chart)
    throw new HelmError(
      `the lock file (${stem}.lock) is out of sync with the dependencies file (${stem}.yaml). Please update the dependencies with 'helm dependency update'`,
    )
  }
  const missing = unmanagedUrls(call, dependencies)
  if (missing.length > 0) {
    throw new HelmError(
      `no repository definition for ${missing.join(', ')}. Please add the missing repos via 'helm repo add'`,
    )
  }
  yield* refresh(call, [])
  yield* saveAll(call, path, resolveAll(call, path, dependencies))
}

const lockStem = ({ metadata }: Chart) => (metadata.apiVersion === 'v1' ? 'requirements' : 'Chart')
const isLocal = (repository: string) => repository === '' || schemeOf(repository) === 'file'

function loadDirectory({ env: { files } }: HelmCall, path: string): Chart {
  if (!files.exists(path)) {
    throw new HelmError(`could not find ${path}: stat ${path}: no such file or directory`)
  }
  if (!files.list(path).ok) throw new HelmError('only unpacked charts can be updated')
  return loadChart(files, path)
}

/** Returns a chart's dependencies, with the repository's URL for `@NAME` and `alias:NAME`. */
function expandAliases(call: HelmCall, { metadata }: Chart): readonly Dependency[] {
  return (metadata.dependencies ?? []).map((dependency) => {
    const { name, repository } = dependency
    if (schemeOf(repository) === 'oci') throw ociError(`${repository}/${name}`)
    if (repository === '' || schemeOf(repository)) return dependency
    const alias = /^(?:@|alias:)(.*)/.exec(repository)?.[1]
    const url = readRepositories(call).find((added) => added.name === alias)?.url
    if (url) return { ...dependency, repository: url }
    const note = alias ? '' : `\nA repository is a URL, or an alias such as "@${repository}".`
    throw new HelmError(
      `no repository definition for ${repository}. Please add them via 'helm repo add'${note}`,
    )
  })
}

function repositoryAt(call: HelmCall, url: string): HelmRepository {
  const trim = (text: string) => text.replace(/\/$/, '')
  const added = readRepositories(call).find((other) => trim(other.url) === trim(url))
  return added ?? { name: unmanagedPrefix + digestOf(bytesOf(url)), url }
}

function unmanagedUrls(call: HelmCall, dependencies: readonly Dependency[]): readonly string[] {
  return [...new Set(dependencies.map(({ repository }) => repository))].filter(
    (url) => !isLocal(url) && repositoryAt(call, url).name.startsWith(unmanagedPrefix),
  )
}

function* refresh(call: HelmCall, urls: readonly string[]): Task<void> {
  if (call.flags.has('skip-refresh') && call.flags.is('skip-refresh')) return
  const unmanaged = urls.map((url) => repositoryAt(call, url))
  if (urls.length > 0) yield* call.print('Getting updates for unmanaged Helm repositories...\n')
  yield* updateIndexes(call, unmanaged)
  const added = readRepositories(call)
  if (added.length === 0) return
  yield* call.print(updateStarted)
  yield* updateIndexes(call, added)
  yield* call.print(updateComplete)
}

function resolveAll(call: HelmCall, path: string, dependencies: readonly Dependency[]): Resolved[] {
  const resolved = dependencies.map((dependency) => resolve(call, path, dependency))
  if (resolved.every((one) => one !== undefined)) return resolved
  const missing = dependencies
    .filter((_, index) => !resolved[index])
    .map((one) => `"${one.name}" (repository "${one.repository}", version "${one.version}")`)
  throw new HelmError(
    `can't get a valid version for ${missing.length} subchart(s): ${missing.join(', ')}. Make sure a matching chart version exists in the repo, or change the version constraint in Chart.yaml`,
  )
}

/** Undefined if no version of the chart satisfies the dependency. */
function resolve(call: HelmCall, path: string, dependency: Dependency): Resolved | undefined {
  const { name, repository, version = '' } = dependency
  const matches = withContext(`dependency "${name}" has an invalid version/constraint format`, () =>
    versionMatcher(version),
  )
  if (isLocal(repository)) {
    const relative = repository.slice('file://'.length) || `charts/${name}`
    const directory = relative.startsWith('/') ? relative : joinPath(path, relative)
    if (!call.env.files.exists(directory)) throw new HelmError(`directory ${directory} not found`)
    const source = loadChart(call.env.files, directory)
    if (!matches(source.metadata)) return undefined
    return { name, repository, version: repository ? source.metadata.version : version, source }
  }
  const index = readCachedIndex(call, repositoryAt(call, repository).name)
  const versions = index.filter((entry) => entry.name === name)
  if (versions.length === 0) throw new HelmError(`${name} chart not found in repo ${repository}`)
  const source = versions.find(matches)
  return source && { name, repository, version: source.version, source }
}

/** Replaces the archives in `charts/`. A failed download leaves the directory unchanged. */
function* saveAll(call: HelmCall, path: string, dependencies: readonly Resolved[]): Task<void> {
  const { files } = call.env
  const archives: ChartFile[] = []
  yield* call.print(`Saving ${dependencies.length} charts\n`)
  for (const { name, repository, source } of dependencies) {
    if ('urls' in source) {
      yield* call.print(`Downloading ${name} from repo ${repository}\n`)
      archives.push(yield* downloadEntry(call, repository, source))
    } else if (repository) {
      archives.push({ name: archiveName(source.metadata), data: archiveOf(source, call.env.now()) })
    } else {
      yield* call.print(
        `Dependency ${name} did not declare a repository. Assuming it exists in the charts directory\n`,
      )
    }
  }
  for (const { name, data } of archives) writeFile(files, `${path}/charts/${name}`, data)
  yield* call.print('Deleting outdated charts\n')
  for (const name of namesIn(files, `${path}/charts`)) {
    const isOutdated = name.endsWith('.tgz') && !archives.some((saved) => saved.name === name)
    if (isOutdated) files.remove(`${path}/charts/${name}`)
  }
}

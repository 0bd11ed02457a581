// A repository's `index.yaml`. Helm's `repo.IndexFile`.
import { formatMicroTime } from '../../../api/machinery/time'
import { bytesToHex } from '../../../api/pki/asn1'
import { sha256Of } from '../../../api/pki/signature'
import type { Micros } from '../../../sim/time'
import { type Bytes, textOf } from '../../../std/bytes'
import { parseJsonIndex, restoreIndex } from '../../../std/chart-index'
import { refusedGap } from '../../../std/gap'
import { groupBy } from '../../../std/group-by'
import { fieldOf, isPlainObject } from '../../../std/plain-object'
import type { ChartMetadata } from '../chart/chart'
import { loadValues } from '../chart/decode'
import { HelmError } from '../chart/error'
import { chartFromArchive } from '../chart/load'
import { compareVersions, parseConstraint, parseVersion } from '../templates/semver'

/** One version of a chart. */
export interface ChartVersion
  extends Pick<ChartMetadata, 'name' | 'version' | 'appVersion' | 'description' | 'keywords'> {
  readonly urls: readonly string[]
  readonly digest?: string
  readonly created?: string
}

/** The versions of all charts, newest first. */
export type Index = readonly ChartVersion[]

/** More YAML would block the engine for seconds. A large download arrives as shortened JSON. */
const yamlBytesMax = 2 * 2 ** 20

export const digestOf = (bytes: Bytes): string => bytesToHex(sha256Of(bytes)).toLowerCase()

export const archiveName = ({ name, version }: Pick<ChartMetadata, 'name' | 'version'>): string =>
  `${name}-${version}.tgz`

/** Parses an index in YAML or JSON, and skips its invalid entries. */
export function parseIndex(bytes: Bytes): Index {
  if (bytes === '') throw new HelmError('empty index.yaml file')
  const json = parseJsonIndex(textOf(bytes))
  if (!json && bytes.length > yamlBytesMax) {
    throw new HelmError(
      refusedGap(
        'download',
        'index.yaml',
        `Kubarium can't read this index of more than ${yamlBytesMax / 2 ** 20} MiB`,
      ),
    )
  }
  const document = json ?? loadValues(bytes)
  if (!fieldOf(document, 'apiVersion')) throw new HelmError('no API version specified')
  return newestFirst(restoreIndex(document).flatMap(decodeEntry))
}

function decodeEntry(fields: unknown): ChartVersion[] {
  if (!isPlainObject(fields) || !fields.name) return []
  const entry: { [field: string]: unknown } = { urls: [], ...fields }
  const toText = (value: unknown) => (typeof value === 'object' ? '' : String(value))
  for (const name of ['name', 'version', 'appVersion', 'description', 'digest']) {
    if (name in entry) entry[name] = toText(entry[name]).replace(/\p{Cc}/gu, ' ')
  }
  for (const name of ['keywords', 'urls']) {
    if (name in entry) entry[name] = [entry[name] ?? []].flat().map(toText)
  }
  return entry.version ? [entry as unknown as ChartVersion] : []
}

function newestFirst(entries: readonly ChartVersion[]): Index {
  return entries
    .flatMap((entry) => {
      const version = parseVersion(entry.version)
      return version ? [{ entry, version }] : []
    })
    .sort((a, b) => compareVersions(b.version, a.version))
    .map(({ entry }) => entry)
}

/** Returns a test for a version constraint. Throws if the constraint is invalid. */
export function versionMatcher(constraint: string): (chart: { version: string }) => boolean {
  const allows = parseConstraint(constraint)
  if (!allows) throw new HelmError(`improper constraint: "${constraint}"`)
  return (chart) => {
    const version = parseVersion(chart.version)
    return version !== undefined && allows(version)
  }
}

/** Returns the newest version that satisfies a constraint, which may be empty. `IndexFile.Get`. */
export function findEntry(index: Index, name: string, constraint: string): ChartVersion {
  const versions = index.filter((entry) => entry.name === name)
  if (versions.length === 0) throw new HelmError('no chart name found')
  const entry =
    versions.find(({ version }) => version === constraint) ??
    versions.find(versionMatcher(constraint || '*'))
  if (!entry) throw new HelmError(`no chart version found for ${name}-${constraint}`)
  return entry
}

export const indexEntry = (archive: Bytes, url: string, now: Micros): ChartVersion => ({
  ...chartFromArchive(archive).metadata,
  urls: [url],
  digest: digestOf(archive),
  created: formatMicroTime(now),
})

export const indexDocument = (entries: readonly ChartVersion[], now: Micros): object => ({
  apiVersion: 'v1',
  entries: Object.fromEntries(groupBy(newestFirst(entries), ({ name }) => name)),
  generated: formatMicroTime(now),
})

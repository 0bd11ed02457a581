// `Chart.yaml` and `Chart.lock`: their fields, their validation, and `.Chart` in templates.

import type { Bytes } from '../../../std/bytes'
import { goQuote } from '../../../std/go-text'
import { fieldOf } from '../../../std/plain-object'
import { parseVersion } from '../templates/semver'
import type { Values } from '../templates/values'
import type { ChartMetadata, Dependency, Lock } from './chart'
import { type DecodedType, decodeStruct, fileText, type Struct } from './decode'
import { HelmError } from './error'

const strings = (names: string): Struct['fields'] =>
  Object.fromEntries(names.split(' ').map((name) => [name, 'string']))

const dependencyStruct: Struct = {
  name: 'v2.Dependency',
  fields: {
    ...strings('name version repository condition alias'),
    tags: ['string'],
    enabled: 'bool',
    'import-values': ['any'],
  },
}

export const metadataStruct: Struct = {
  name: 'v2.Metadata',
  fields: {
    ...strings('name version apiVersion appVersion description type kubeVersion'),
    ...strings('home icon condition tags'),
    sources: ['string'],
    keywords: ['string'],
    maintainers: [{ name: 'v2.Maintainer', fields: strings('name email url') }],
    deprecated: 'bool',
    annotations: 'map[string]string',
    dependencies: [dependencyStruct],
  },
}

const lockStruct: Struct = {
  name: 'v2.Lock',
  fields: { ...strings('generated digest'), dependencies: [dependencyStruct] },
}

/** Parses `Chart.yaml` or `requirements.yaml`, without validating it. */
export const parseMetadata = (data: Bytes): Partial<ChartMetadata> =>
  decodeStruct(fileText(data), metadataStruct) ?? {}

export function parseLock(data: Bytes): Lock {
  const lock = decodeStruct<Partial<Lock>>(fileText(data), lockStruct) ?? {}
  const { generated = '0001-01-01T00:00:00Z', digest = '', dependencies = [] } = lock
  return { generated, digest, dependencies: dependencies.map(withRequiredFields) }
}

function withRequiredFields(dependency: Partial<Dependency>): Dependency {
  return { name: '', repository: '', ...dependency }
}

/** Helm's `Metadata.Validate`. Returns the metadata with defaults, and its texts on one line. */
export function validateMetadata(metadata: Partial<ChartMetadata>): ChartMetadata {
  const problem = metadataProblem(metadata)
  if (problem) throw new HelmError(`validation: ${problem}`)
  const valid: Values = { apiVersion: 'v1', ...metadata }
  for (const [key, value] of Object.entries(valid)) {
    if (typeof value === 'string') valid[key] = value.replace(/\s/g, ' ').replace(/\p{C}/gu, '')
  }
  if (metadata.dependencies) valid.dependencies = metadata.dependencies.map(withRequiredFields)
  return valid as unknown as ChartMetadata
}

function metadataProblem(metadata: Partial<ChartMetadata>): string | undefined {
  const { name, version, type = 'application', maintainers = [], dependencies = [] } = metadata
  if (!name) return 'chart.metadata.name is required'
  if (/^[.\p{C}]+$/u.test(name)) return `chart.metadata.name ${goQuote(name)} is not allowed`
  if (name.includes('/')) return `chart.metadata.name ${goQuote(name)} is invalid`
  if (!version) return 'chart.metadata.version is required'
  if (!parseVersion(version)) return `chart.metadata.version ${goQuote(version)} is invalid`
  if (type !== 'application' && type !== 'library') {
    return 'chart.metadata.type must be application or library'
  }
  if (!maintainers.every(Boolean)) return 'maintainers must not contain empty or null nodes'
  if (!dependencies.every(Boolean)) return 'dependencies must not contain empty or null nodes'
  const seen = new Set<string>()
  for (const { name = '', alias = '' } of dependencies) {
    if (/[^\w-]/.test(alias)) return `dependency "${name}" has disallowed characters in the alias`
    const key = alias || name
    if (seen.has(key)) return `more than one dependency with name or alias "${key}"`
    seen.add(key)
  }
  return undefined
}

/** Returns `.Chart`, which has every field, under its Go name. Helm's `MetadataAsMap`. */
export function chartObject(metadata: ChartMetadata, isRoot: boolean): Values {
  return { ...(withGoNames(metadata, metadataStruct) as Values), IsRoot: isRoot }
}

function withGoNames(value: unknown, type: DecodedType): unknown {
  if (Array.isArray(type)) return [value ?? []].flat().map((item) => withGoNames(item, type[0]))
  if (type === 'map[string]string') return { ...(value as Values | undefined) }
  if (typeof type === 'string') return value ?? (type === 'bool' ? false : '')
  const entries = Object.entries(type.fields).map(([name, field]) => [
    name.replace(/^(api|url|.)|-./g, (start) => start.replace('-', '').toUpperCase()),
    withGoNames(fieldOf(value, name), field),
  ])
  return Object.fromEntries(entries)
}

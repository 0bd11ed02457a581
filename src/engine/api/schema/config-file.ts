// Decodes a component's configuration file, like a scheme's `UniversalDecoder`.
import { parseYaml } from '../../std/yaml-text'
import { decodeValue } from './decode-value'
import { configStruct } from './schema'

/** A mistake that stops a component at its start. The message is upstream's. */
export class ConfigError extends Error {}

/** Adds context to a `ConfigError` that `load` throws, as Go wraps errors. */
export function wrapErrors<T>(prefix: string, load: () => T, suffix = ''): T {
  try {
    return load()
  } catch (error) {
    throw error instanceof ConfigError
      ? new ConfigError(`${prefix}: ${error.message}${suffix}`)
      : error
  }
}

type Fields = Parameters<typeof configStruct>[1]
type Scalars = { string: string; bool: boolean; int64: number }
type ValueOf<F> = F extends keyof Scalars
  ? Scalars[F]
  : F extends readonly ['string']
    ? readonly string[]
    : unknown

/** The decoded value of a `configStruct`'s fields. Nested structs are `unknown`. */
export type ConfigOf<F> = { readonly [name in keyof F]?: ValueOf<F[name]> }

interface ConfigKind {
  readonly kind: string
  readonly fields: Fields
  /** Undefined if the file has no `apiVersion` and `kind`. */
  readonly apiVersions?: readonly string[]
  /** Receives the error about unknown fields. Undefined makes them fatal. */
  readonly onUnknownFields?: (message: string) => void
}

/** Decodes YAML or JSON. Throws a `ConfigError` if it isn't of the expected kind. */
export function decodeConfig<T>(text: string, expected: ConfigKind): T {
  const parsed = parseYaml(text)
  if (!parsed.ok) throw new ConfigError(parsed.error)
  const fields = { apiVersion: 'string', kind: 'string', ...expected.fields } as const
  const type = configStruct(`v1.${expected.kind}`, fields)
  const { value, error, strict } = decodeValue(type, parsed.value ?? {})
  if (error) throw new ConfigError(error)
  const { apiVersion = '', kind } = value as ConfigOf<typeof fields>
  if (expected.apiVersions) {
    const missing = kind ? 'apiVersion' : 'Kind'
    if (!kind || !apiVersion) throw new ConfigError(`Object '${missing}' is missing in '${text}'`)
    if (kind !== expected.kind || !expected.apiVersions.includes(apiVersion)) {
      throw new ConfigError(`no kind "${kind}" is registered for version "${apiVersion}"`)
    }
  }
  if (strict.length === 0) return value as T
  const message = `strict decoding error: ${strict.join(', ')}`
  if (!expected.onUnknownFields) throw new ConfigError(message)
  expected.onUnknownFields(message)
  return value as T
}

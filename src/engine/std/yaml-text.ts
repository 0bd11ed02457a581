// Parses and prints YAML as sigs.k8s.io/yaml does, with the error messages of go-yaml.
import { Document } from 'yaml'
import { YamlError } from './go-yaml/cursor'
import { readDocuments } from './go-yaml/parser'
import { parseJson } from './json'
import { parsePlainYaml } from './plain-yaml'

type Parsed<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: string }

/** Parses the first YAML document of a string into plain data, and ignores what follows it. */
export function parseYaml(text: string): Parsed<unknown> {
  const plain = parsePlainYaml(text)
  if (plain) return { ok: true, value: plain }
  const first = attempt(() => readDocuments(text).next().value)
  // Kubernetes doesn't read a JSON object as YAML, which lacks escapes such as `\/`.
  if (!first.ok) return /^\s*\{/.test(text) && parseJson(text).ok ? parseJson(text) : first
  const { value = null, conversionError: error } = first.value ?? {}
  return error === undefined ? { ok: true, value } : { ok: false, error }
}

/** Parses the YAML documents of a string into plain data. An empty document is null. */
export function parseYamlDocuments(text: string): Parsed<readonly unknown[]> {
  return attempt(() => Array.from(readDocuments(text), ({ value }) => value))
}

/** go-yaml's strict error for the keys that a mapping repeats. Undefined if none does. */
export function duplicateKeysError(text: string): string | undefined {
  const found = attempt(() => readDocuments(text).next().value?.duplicateKeys)
  if (!found.ok || !found.value?.length) return undefined
  return ['yaml: unmarshal errors:', ...found.value.slice(0, duplicateKeysMax)].join('\n  ')
}

const duplicateKeysMax = 100

function attempt<T>(parse: () => T): Parsed<T> {
  try {
    return { ok: true, value: parse() }
  } catch (error) {
    if (error instanceof YamlError) return { ok: false, error: `yaml: ${error.message}` }
    throw error
  }
}

/** Serializes YAML as the API server does: keys are sorted, and lists are not indented. */
export function toYaml(value: unknown): string {
  // Importing `stringify` would put the package's parser into the engine's first script.
  const options = { version: '1.1', aliasDuplicateObjects: false, sortMapEntries: true } as const
  return new Document(value, options).toString({ indentSeq: false, lineWidth: 0 })
}

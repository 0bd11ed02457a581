// Parses the output of `kubectl get -o yaml` or `-o json`.
import type { KubeObject } from '#engine/api/object'
import { isPlainObject } from '#engine/std/plain-object'
import { defaultLimits, parseManifest } from '#manifest/parse/parse-manifest'

/** A part of a file that can be parsed alone. `line` is the number of lines before it. */
interface Part {
  readonly text: string
  readonly line: number
}

/** The limits for one part. etcd stores at most 1.5 MB for an object, which is less in JSON. */
const partLimits = { ...defaultLimits, textLengthMax: 8 * 1024 * 1024, valuesMax: 1_000_000 }
/** A smaller YAML file is parsed whole if its parts can't be, such as when they share anchors. */
const WHOLE_LENGTH_MAX = 2 * 1024 * 1024

/**
 * Returns the objects in a text: lists, single objects, or several of either. Throws an error whose
 * message completes "Couldn't read FILE because".
 */
export function parseDump(text: string, onProgress: (fraction: number) => void): KubeObject[] {
  if (text.trim() === '') throw new Error("it's empty. Check that kubectl printed no error")
  if (/^\s*(NAMESPACE|NAME) {2,}[A-Z]/.test(text)) {
    throw new Error("it's a table. Add -o yaml to the kubectl command")
  }
  const values = /^\s*[{[]/.test(text) ? parseJsonDump(text) : parseYamlDump(text, onProgress)
  const objects = values.flatMap((value) => objectsIn(value, {}))
  if (objects.length === 0) throw new Error('it has no Kubernetes objects')
  return objects
}

/** Parses JSON values that follow each other, as the output of several commands does. */
function parseJsonDump(text: string): unknown[] {
  let line = 0
  return text.split(/(?<=^(?:\}|\{.*\})\r?\n)(?=\{)/m).flatMap((part) => {
    try {
      const value: unknown = JSON.parse(part)
      line += part.split('\n').length - 1
      return [value]
    } catch (error) {
      // The text may be YAML in flow style. That parser also reports the line of an error.
      if (part.length <= WHOLE_LENGTH_MAX) return parsePart({ text: part, line })
      throw new Error(`its JSON is incomplete or invalid (${(error as Error).message})`)
    }
  })
}

function parseYamlDump(text: string, onProgress: (fraction: number) => void): unknown[] {
  const parts = splitYaml(text)
  try {
    return parts.flatMap((part, index) => {
      if (index % 50 === 0) onProgress(index / parts.length)
      return parsePart(part)
    })
  } catch (error) {
    const whole = text.length <= WHOLE_LENGTH_MAX ? parseManifest(text) : undefined
    if (!whole || whole.errors.length > 0) throw error
    return whole.documents.map(({ value }) => value)
  }
}

function parsePart({ text, line }: Part): unknown[] {
  const { documents, errors, repeatedKeys } = parseManifest(text, partLimits)
  // Without a separator between two dumps, the second would silently replace the first.
  const repeated = documents
    .flatMap(({ index }) => repeatedKeys(index))
    .find((key) => key.isTopLevel)
  const error = errors[0] ?? (repeated && { ...repeated, message: 'Separate objects with ---' })
  if (!error) return documents.map(({ value }) => value)
  const errorLine = line + (error.range?.startLine ?? 1)
  throw new Error(`line ${errorLine} is invalid. ${error.message.replace(/\.$/, '')}`)
}

/**
 * Splits YAML into its documents, and each list into its items. The parser needs about a hundred
 * times the size of its input in memory, and reports no progress.
 */
function splitYaml(text: string): Part[] {
  const lines = text.split(/\r?\n/)
  const parts: Part[] = []
  let start = 0
  for (let end = 0; end <= lines.length; end++) {
    if (end < lines.length && !/^---(\s|$)/.test(lines[end] ?? '')) continue
    for (const part of splitDocument(lines.slice(start, end), start)) parts.push(part)
    start = end + 1
  }
  return parts
}

/** A document can have several `items`, if the output of several commands was appended to a file. */
function splitDocument(lines: readonly string[], firstLine: number): Part[] {
  const isItems = (line: string) => /^items:\s*(\[\]\s*)?$/.test(line)
  const kinds = lines.filter((line) => line.startsWith('kind:'))
  const isPlainList = kinds.every((line) => /^kind: *["']?List["']?\s*$/.test(line))
  const listCount = lines.filter(isItems).length
  if (listCount === 0 || !isPlainList) return [{ text: lines.join('\n'), line: firstLine }]
  // kubectl prints a list's `kind` after its items.
  if (kinds.length < listCount) throw new Error('it ends in the middle of a list. Save it again')
  const items: { readonly lines: string[]; readonly line: number }[] = []
  /** The indentation and dash that begin an item. Empty before the first, undefined outside a list. */
  let marker: string | undefined
  for (const [index, line] of lines.entries()) {
    if (/^[^\s#-]/.test(line)) marker = isItems(line) ? '' : undefined
    if (marker === '') marker = /^ *-(?= |$)/.exec(line)?.[0] ?? ''
    if (!marker) continue
    if (!line.startsWith(marker)) items.at(-1)?.lines.push(line)
    else items.push({ lines: [line.replace('-', ' ')], line: firstLine + index })
  }
  return items.map((item) => ({ text: `${item.lines.join('\n')}\n`, line: item.line }))
}

type TypeMeta = Pick<KubeObject, 'apiVersion' | 'kind'>

/** Flattens lists. The items of a list such as `PodList` get their `kind` from it. */
function objectsIn(value: unknown, listed: TypeMeta): KubeObject[] {
  if (Array.isArray(value)) return value.flatMap((item) => objectsIn(item, listed))
  if (!isPlainObject(value)) return []
  const { apiVersion, kind = listed.kind, items } = value
  if (typeof kind !== 'string' || kind === '') return []
  if (kind.endsWith('List') && Array.isArray(items)) {
    return objectsIn(items, { apiVersion: String(apiVersion), kind: kind.slice(0, -'List'.length) })
  }
  return isPlainObject(value.metadata) && kind !== 'List'
    ? [{ ...listed, ...value } as unknown as KubeObject]
    : []
}

// Splits a manifest into documents and parses them, like apimachinery's `YAMLOrJSONDecoder`. kubectl
// and the editor both read manifests with it.
import { parseJson } from '../../std/json'
import { parseYaml } from '../../std/yaml-text'

export interface StreamDocument {
  /** Offsets in the whole text. */
  readonly start: number
  readonly end: number
  /** Null if the document is empty or invalid. */
  readonly value: unknown
  /** Its line number is relative to the document. Undefined if the document is valid. */
  readonly error?: string
}

/** Returns the values of the documents that aren't empty, up to the first error, as kubectl does. */
export function parseDocumentStream(text: string): { values: readonly unknown[]; error?: string } {
  const values: unknown[] = []
  for (const { value, error } of streamDocuments(text)) {
    if (error !== undefined) return { values, error }
    if (value !== null) values.push(value)
  }
  return { values }
}

/** Parses concatenated JSON objects, or YAML documents separated by `---`. Continues after an error. */
export function* streamDocuments(text: string): Generator<StreamDocument> {
  if (!/^\s*\{/.test(text)) return yield* yamlStream(text, 0)
  const json = [...jsonStream(text)]
  const failed = json.at(-1)!
  // Input that starts with one JSON object may still be a YAML stream. After two or more objects it
  // must be JSON, so don't fall back to YAML.
  if (failed.error === undefined || json.length > 2) return yield* json
  yield* json.slice(0, -1)
  let hasYaml = false
  for (const document of yamlStream(text, failed.start)) {
    hasYaml ||= document.value !== null
    yield document.error === undefined || hasYaml ? document : { ...document, error: failed.error }
  }
}

/** Ends with the first invalid object, which takes the rest of the text. */
function* jsonStream(text: string): Generator<StreamDocument> {
  for (let end = 0; ;) {
    const rest = text.slice(end).trimStart()
    if (rest === '') return
    const start = text.length - rest.length
    end = start + endOfObject(rest)
    const parsed = parseJson(text.slice(start, end))
    if (!parsed.ok) {
      const error =
        parsed.error === truncatedJsonError
          ? 'unexpected EOF'
          : `json: offset ${offsetOf(rest, parsed.error)}: ${parsed.error}`
      return yield { start, end: text.length, value: null, error }
    }
    yield { start, end, value: parsed.value }
  }
}

const truncatedJsonError = 'unexpected end of JSON input'

/**
 * Finds the offset of a JSON syntax error by binary search for the shortest prefix that fails with
 * the same error.
 */
function offsetOf(text: string, error: string): number {
  let [low, high] = [0, text.length]
  while (low < high) {
    const middle = (low + high) >> 1
    const parsed = parseJson(text.slice(0, middle))
    if (!parsed.ok && parsed.error === error) high = middle
    else low = middle + 1
  }
  return low
}

/**
 * Returns the index after the bracket that closes the first bracket in `text`, or the length of
 * `text` if it is never closed.
 */
function endOfObject(text: string): number {
  let depth = 0
  for (const { 0: token, index } of text.matchAll(/"(?:\\.|[^"\\])*"|[{}[\]]/g)) {
    if (token === '{' || token === '[') depth++
    else if (token === '}' || token === ']') depth--
    if (depth === 0 && token.length === 1) return index + 1
  }
  return text.length
}

/** A separator is a line that starts with `---`, optionally followed by a comment. */
function* yamlStream(text: string, from: number): Generator<StreamDocument> {
  let start = from
  for (const { 0: line, index } of text.slice(from).matchAll(/(?<![^\n])---[^\n]*\n?/g)) {
    const end = from + index
    const trailing = line.slice(3).trim()
    if (trailing !== '' && !trailing.startsWith('#')) {
      const error = `invalid Yaml document separator: ${trailing}`
      yield { start, end: end + line.length, value: null, error }
    } else if (end > start) yield yamlDocument(text, start, end)
    // A separator with nothing before it stays in the next document, and counts as its first line.
    else continue
    start = end + line.length
  }
  yield yamlDocument(text, start, text.length)
}

function yamlDocument(text: string, start: number, end: number): StreamDocument {
  const source = text.slice(start, end).replaceAll('\r\n', '\n')
  const parsed = parseYaml(source.endsWith('\n') ? source : `${source}\n`)
  if (parsed.ok) return { start, end, value: parsed.value }
  return { start, end, value: null, error: `error converting YAML to JSON: ${parsed.error}` }
}

// Parses and prints YAML as sigs.k8s.io/yaml does, with the error messages of go-yaml.
import {
  Composer,
  type CST,
  isNode,
  isScalar,
  Lexer,
  Parser,
  stringify,
  visit,
  YAMLError,
} from 'yaml'
import { DEPTH_MAX } from './json'
import { parsePlainYaml } from './plain-yaml'
import { resolveApostrophes } from './yaml-escapes'
import { kubernetesScalars } from './yaml-scalars'

type Parsed<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: string }

/** Parses the first YAML document of a string into plain data. */
export function parseYaml(text: string): Parsed<unknown> {
  const plain = parsePlainYaml(text)
  if (plain) return { ok: true, value: plain }
  const documents = parseYamlDocuments(text, 1)
  return documents.ok ? { ok: true, value: documents.value[0] ?? null } : documents
}

/**
 * go-yaml's strict error for the keys that a document repeats within a mapping. Undefined if it
 * repeats none. The text must be valid YAML.
 */
export function duplicateKeysError(text: string): string | undefined {
  const [document] = new Composer({ uniqueKeys: false }).compose(syntaxTrees(text))
  const lines: string[] = []
  visit(document ?? null, {
    Map(_, { items }) {
      const seen = new Set<unknown>()
      for (const { key, value } of items) {
        if (!isScalar(key) || lines.length >= duplicateKeysMax) continue
        if (seen.has(key.value)) {
          const [offset] = (isNode(value) ? value : key).range ?? []
          const line = text.slice(0, offset).split('\n').length
          lines.push(`\n  line ${line}: key ${JSON.stringify(key.value)} already set in map`)
        }
        seen.add(key.value)
      }
    },
  })
  return lines.length > 0 ? `yaml: unmarshal errors:${lines.join('')}` : undefined
}

const duplicateKeysMax = 100

/**
 * Parses the YAML documents of a string into plain data, up to `max` of them. An empty document is
 * null.
 */
export function parseYamlDocuments(
  source: string,
  max = Number.POSITIVE_INFINITY,
): Parsed<readonly unknown[]> {
  // YAML and go-yaml accept CR alone as a line break; the `yaml` package does not.
  const text = source.replace(/\r(?!\n)/g, '\n')
  try {
    const composer = new Composer({
      version: '1.1',
      customTags: kubernetesScalars,
      uniqueKeys: false,
    })
    const documents = [...composer.compose(syntaxTrees(text))].slice(0, max)
    const firstError = documents.flatMap(({ errors }) => errors)[0]
    if (firstError) return { ok: false, error: goYamlMessage(text, firstError) }
    const values = documents.map((document): unknown => document.toJS() ?? null)
    // Check the depth again after parsing: YAML aliases can nest a value deeper than its source
    // text, or make it contain itself.
    if (values.some((value) => isDeeperThan(value, DEPTH_MAX))) return tooDeep
    return { ok: true, value: values }
  } catch (error) {
    if (error instanceof YAMLError) return { ok: false, error: goYamlMessage(text, error) }
    if (error instanceof RangeError) return tooDeep
    if (error instanceof ReferenceError) {
      const [, anchor] = /^Unresolved alias.*: (.*)$/.exec(error.message) ?? []
      // Apart from an unresolved alias, the `yaml` package throws a ReferenceError only for aliases
      // that expand exponentially ("billion laughs").
      if (anchor === undefined) return excessiveAliasing
      return { ok: false, error: `yaml: unknown anchor '${anchor}' referenced` }
    }
    throw error
  }
}

const tooDeep = { ok: false, error: `yaml: exceeded max depth of ${DEPTH_MAX}` } as const
const excessiveAliasing = {
  ok: false,
  error: 'yaml: document contains excessive aliasing',
} as const

/** Parses the text, and throws a RangeError at a depth that would overflow the composer's stack. */
function* syntaxTrees(text: string): Generator<CST.Token> {
  const parser = new Parser()
  for (const lexeme of new Lexer().lex(resolveApostrophes(text))) {
    yield* parser.next(lexeme)
    // The limit has 2 added because the YAML parser's stack holds the document and a scalar as well
    // as the open collections.
    if (parser.stack.length > DEPTH_MAX + 2) throw new RangeError(tooDeep.error)
  }
  yield* parser.end()
}

function isDeeperThan(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false
  return depth === 0 || Object.values(value).some((item) => isDeeperThan(item, depth - 1))
}

/** Translates an error of the `yaml` package into go-yaml's message and line number. */
function goYamlMessage(text: string, { code, message: summary, pos: [index] }: YAMLError): string {
  const line = lineOf(text, index)
  if (code === 'TAB_AS_INDENT') {
    const tabMessage = 'found a tab character that violates indentation'
    return scannerError(
      line,
      endsWithPlainScalar(text.slice(0, index)) ? tabMessage : noTokenMessage,
    )
  }
  if (code === 'BAD_SCALAR_START') return scannerError(line, noTokenMessage)
  if (code === 'BAD_DQ_ESCAPE') return scannerError(line, 'found unknown escape character')
  if (summary.startsWith('Implicit map keys need')) {
    return scannerError(nextNonBlankLine(text, index), "could not find expected ':'")
  }
  const isKey = code === 'MULTILINE_IMPLICIT_KEY' && !/^-\s/.test(text.slice(index, index + 2))
  if (isKey || summary.startsWith('Nested mappings')) {
    const colon = index + text.slice(index).search(/:(?=\s|$)/)
    return scannerError(lineOf(text, colon), 'mapping values are not allowed in this context')
  }
  if (/^Flow (map|seq)/.test(summary)) {
    const end = summary.startsWith('Flow map') ? '}' : ']'
    return parserError(line, `did not find expected ',' or '${end}'`)
  }
  if (summary.startsWith('Missing closing'))
    return scannerError(line, 'found unexpected end of stream')
  const isMisplaced = /same column|without - indicator|A block sequence|^Unexpected|single line/
  if (isMisplaced.test(summary)) {
    const expected = expectsListItem(text, index) ? "'-' indicator" : 'key'
    return parserError(line, `did not find expected ${expected}`)
  }
  return scannerError(line, summary)
}

const noTokenMessage = 'found character that cannot start any token'

/** Formats an error of go-yaml's scanner, which omits the line number on the first line. */
const scannerError = (line: number, message: string) =>
  line > 1 ? `yaml: line ${line}: ${message}` : `yaml: ${message}`

/** Formats an error of go-yaml's parser, which counts lines from 0. */
const parserError = (line: number, message: string) =>
  line > 1 ? `yaml: line ${line - 1}: ${message}` : `yaml: ${message}`

const lineOf = (text: string, index: number) => text.slice(0, index).split('\n').length

/** The number of the next non-blank line after a position, or of the last line if there is none. */
function nextNonBlankLine(text: string, at: number): number {
  const end = text.indexOf('\n', at)
  const [blank = ''] = /^\s*/.exec(text.slice(end < 0 ? text.length : end)) ?? []
  return lineOf(text, at) + blank.split('\n').length - 1
}

/** Whether YAML text ends with an unquoted scalar, which could continue on the next line. */
function endsWithPlainScalar(before: string): boolean {
  const last = before.trimEnd().split('\n').at(-1) ?? ''
  const value = last.replace(/^\s*(-\s+)*([^\s"'[{][^:]*:(\s+|$))?/, '')
  return /^[^\s"'[{|>&*!#]/.test(value) && !value.includes(' #')
}

interface Line {
  readonly indent: number
  readonly isItem: boolean
}

/**
 * Whether the YAML line that starts at `index` is indented so that only another list item would be
 * valid there.
 */
function expectsListItem(text: string, index: number): boolean {
  const start = text.lastIndexOf('\n', index - 1) + 1
  if (text.slice(start, index).trim() !== '') return false
  const column = text.slice(start).search(/\S/)
  const lines: readonly Line[] = text
    .slice(0, start)
    .split('\n')
    .filter((line) => /^\s*[^\s#]/.test(line))
    .map((line) => ({ indent: line.search(/\S/), isItem: /^\s*-(\s|$)/.test(line) }))
  const item = lines.findLast(({ indent }) => indent <= column)
  if (!item?.isItem) return false
  const owner = lines.findLast(({ indent, isItem }) => indent <= item.indent && !isItem)
  return owner?.indent !== item.indent
}

/** Serializes YAML as the API server does: keys are sorted, and lists are not indented. */
export function toYaml(value: unknown): string {
  return stringify(value, {
    version: '1.1',
    aliasDuplicateObjects: false,
    indentSeq: false,
    lineWidth: 0,
    sortMapEntries: true,
  })
}

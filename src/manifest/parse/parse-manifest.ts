import {
  type Document,
  isAlias,
  isCollection,
  isNode,
  isPair,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  parseAllDocuments,
  visit,
} from 'yaml'
import { resolveApostrophes } from '../../std/yaml-escapes'
import { kubernetesScalars } from '../../std/yaml-scalars'
import { looksTooDeep } from './depth'
import { findKeyError, findRepeatedKeys } from './key-error'
import { explainSyntaxError, NOT_AN_OBJECT, oddSpaceError } from './syntax-error'

/** The size limits for a manifest. Input that exceeds one is rejected with an error message. */
export interface ManifestLimits {
  readonly textLengthMax: number
  readonly documentsMax: number
  /** The maximum number of values in all documents together, after expanding aliases. */
  readonly valuesMax: number
  readonly depthMax: number
}

export const defaultLimits: ManifestLimits = {
  textLengthMax: 2 * 1024 * 1024,
  documentsMax: 500,
  valuesMax: 400_000,
  depthMax: 100,
}

/** A range in a text. Lines and columns are 1-based, as in editors, and the end is exclusive. */
export interface TextRange {
  readonly startLine: number
  readonly startColumn: number
  readonly endLine: number
  readonly endColumn: number
}

export interface ManifestError {
  readonly message: string
  readonly range?: TextRange
}

export interface ManifestDocument {
  /** The document's 0-based position in the text, counting empty documents. `locate` takes it. */
  readonly index: number
  readonly value: { readonly [field: string]: unknown }
  readonly range: TextRange
  /** The first and the last line of the document's content. */
  readonly lines: { readonly first: number; readonly last: number }
}

export interface ParsedManifest {
  readonly documents: readonly ManifestDocument[]
  readonly errors: readonly ManifestError[]
}

export interface RepeatedKey {
  readonly key: string
  readonly isTopLevel: boolean
  readonly range: TextRange
}

/** A parsed manifest that can map field paths to positions in its text. */
export interface Manifest extends ParsedManifest {
  /** The syntax tree of every YAML document, also of the empty ones and those with errors. */
  readonly trees: readonly Document.Parsed[]
  repeatedKeys(document: number): readonly RepeatedKey[]
  /** The range of a field, or of the longest prefix of its path that exists. */
  locate(document: number, path: readonly (string | number)[]): TextRange | undefined
}

const rejectedManifest = (message: string): Manifest => ({
  documents: [],
  errors: [{ message }],
  trees: [],
  repeatedKeys: () => [],
  locate: () => undefined,
})

/**
 * Parses multi-document YAML as kubectl does, with YAML 1.1 scalars, within size limits. Never
 * throws.
 */
export function parseManifest(text: string, limits: ManifestLimits = defaultLimits): Manifest {
  if (text.length > limits.textLengthMax) {
    return rejectedManifest(
      `The manifest is ${megabytes(text.length)}. You can apply at most ${megabytes(limits.textLengthMax)} at once, so split it.`,
    )
  }
  const separators = text.match(/^---(\s|$)/gm)?.length ?? 0
  if (separators > limits.documentsMax) return rejectedManifest(tooMany(separators + 1, limits))
  if (looksTooDeep(text, limits.depthMax)) {
    return rejectedManifest(
      `The manifest is nested too deeply. The limit is ${limits.depthMax} levels.`,
    )
  }
  return parseDocuments(text, limits)
}

function megabytes(length: number): string {
  return `${(length / 1024 / 1024).toFixed(1)} MB`
}

function tooMany(count: number, limits: ManifestLimits): string {
  return `The manifest has ${count} documents. You can apply at most ${limits.documentsMax} at once, so split it.`
}

/**
 * Parses every YAML document of a text, in the dialect that kubectl reads. Syntax errors are in
 * each document's `errors`.
 */
export function yamlDocuments(text: string, lines?: LineCounter): readonly Document.Parsed[] {
  const parsed = parseAllDocuments(resolveApostrophes(text), {
    version: '1.1',
    lineCounter: lines,
    prettyErrors: false,
    uniqueKeys: false,
    logLevel: 'silent',
    customTags: kubernetesScalars,
  })
  return Array.isArray(parsed) ? (parsed as Document.Parsed[]) : []
}

function parseDocuments(text: string, limits: ManifestLimits): Manifest {
  const lines = new LineCounter()
  const docs = yamlDocuments(text, lines)
  const documents: ManifestDocument[] = []
  const errors: ManifestError[] = []
  let valueBudget = limits.valuesMax
  docs.forEach((doc, index) => {
    // Report only a document's first error, since later ones usually follow from it.
    const [error] = doc.errors
    if (error) {
      const { message, start, end } = explainSyntaxError(error, text)
      errors.push({ message, range: rangeAt(lines, start, end) })
    }
    if (error || doc.contents === null) return
    const size = expandedSize(doc, valueBudget, limits.depthMax)
    const range = rangeOf(lines, doc.contents)
    if (typeof size !== 'number') {
      const at = size.key ? rangeOf(lines, size.key) : range
      errors.push({ message: size.message, range: at })
      return
    }
    valueBudget -= size
    const value: unknown = doc.toJS({ maxAliasCount: -1 })
    if (value === null) return
    const [start = 0, end = 0] = doc.contents.range ?? []
    if (typeof value !== 'object' || Array.isArray(value)) {
      errors.push({ message: oddSpaceError(text, start, end - 1)?.message ?? NOT_AN_OBJECT, range })
      return
    }
    const span = {
      first: lines.linePos(start).line,
      last: lines.linePos(Math.max(start, end - 1)).line,
    }
    documents.push({ index, value: value as ManifestDocument['value'], range, lines: span })
  })
  if (documents.length > limits.documentsMax)
    return rejectedManifest(tooMany(documents.length, limits))
  return {
    documents,
    errors,
    trees: docs,
    repeatedKeys: (document) => repeatedKeysIn(docs[document]?.contents ?? null, lines),
    locate: (document, path) => locate(docs[document], path, lines),
  }
}

function repeatedKeysIn(root: Node | null, lines: LineCounter): readonly RepeatedKey[] {
  const found: RepeatedKey[] = []
  visit(root, {
    Map(_, map) {
      for (const key of findRepeatedKeys(map.items)) {
        found.push({ key: String(key.value), isTopLevel: map === root, range: rangeOf(lines, key) })
      }
    },
  })
  return found
}

const ALIASES_MAX = 1000

/**
 * Counts a document's values with every alias expanded, or returns why it is rejected. Each anchor
 * is measured once, so a billion laughs attack is cheap to reject.
 */
function expandedSize(
  doc: Document.Parsed,
  valueBudget: number,
  depthMax: number,
): number | Rejection {
  const anchors = new Map<string, Measurement>()
  let aliases = 0
  let rejection: Rejection | undefined
  const measure = (node: unknown): Measurement => {
    if (isAlias(node)) {
      aliases += 1
      const target = anchors.get(node.source)
      if (!target)
        rejection ??= { message: `unknown anchor '${node.source}' referenced`, key: node }
      return target ?? { size: 1, depth: 1 }
    }
    if (isPair(node)) {
      const key = measure(node.key)
      const value = measure(node.value)
      return { size: key.size + value.size, depth: Math.max(key.depth, value.depth) }
    }
    let size = 1
    let depth = 1
    if (isCollection(node)) {
      rejection ??= findKeyError(node.items)
      for (const item of node.items) {
        const part = measure(item)
        size += part.size
        depth = Math.max(depth, part.depth + 1)
      }
    }
    const result = { size, depth }
    if (isNode(node) && !isAlias(node) && node.anchor) anchors.set(node.anchor, result)
    return result
  }
  const { size, depth } = measure(doc.contents)
  if (rejection) return rejection
  if (aliases > ALIASES_MAX)
    return { message: `The document has more than ${ALIASES_MAX} aliases.` }
  if (depth > depthMax) {
    return { message: `The document is nested too deeply. The limit is ${depthMax} levels.` }
  }
  const large =
    aliases > 0
      ? 'The document is too large once its aliases are expanded.'
      : 'The text has too many values for one tab. Move the rest to another tab.'
  return size > valueBudget ? { message: large } : size
}

interface Measurement {
  readonly size: number
  readonly depth: number
}

interface Rejection {
  readonly message: string
  readonly key?: Node
}

function rangeAt(lines: LineCounter, start: number, end: number): TextRange {
  const from = lines.linePos(start)
  const to = lines.linePos(Math.max(start + 1, end))
  return {
    startLine: Math.max(1, from.line),
    startColumn: Math.max(1, from.col),
    endLine: Math.max(1, to.line),
    endColumn: Math.max(1, to.col),
  }
}

function rangeOf(lines: LineCounter, node: Node | null): TextRange {
  const [start = 0, end = 1] = node?.range ?? []
  const range = rangeAt(lines, start, end)
  if (range.endLine === range.startLine) return range
  const nextLine = lines.lineStarts[range.startLine]
  return nextLine === undefined ? range : rangeAt(lines, start, nextLine - 1)
}

function locate(
  doc: Document.Parsed | undefined,
  path: readonly (string | number)[],
  lines: LineCounter,
): TextRange | undefined {
  if (!doc?.contents) return undefined
  const found = descend(doc, doc.contents, path) ?? doc.contents
  return rangeOf(lines, found)
}

/**
 * Finds the YAML node at a path. For a field it returns the key, so that the editor marks the
 * field's name.
 */
function descend(
  doc: Document.Parsed,
  from: unknown,
  path: readonly (string | number)[],
): Node | undefined {
  let node: unknown = isAlias(from) ? from.resolve(doc) : from
  let deepest: Node | undefined
  for (const [index, step] of path.entries()) {
    if (!isCollection(node)) return deepest
    const items: readonly unknown[] = node.items
    const pair = findPair(doc, items, String(step))
    if (isPair(pair)) {
      deepest = pair.key as Node
      node = isAlias(pair.value) ? pair.value.resolve(doc) : pair.value
    } else if (typeof step === 'number' && items[step] && !isPair(items[step])) {
      node = isAlias(items[step]) ? items[step].resolve(doc) : items[step]
      deepest = node as Node
    } else if (typeof step === 'string' && items.some((item) => !isPair(item))) {
      return firstIn(doc, items, path.slice(index)) ?? deepest
    } else return deepest
  }
  return deepest
}

/** Finds a key among a map's items, or in the maps that `<<` merges into it. */
function findPair(doc: Document.Parsed, items: readonly unknown[], key: string): unknown {
  const own = items.findLast((item) => isPair(item) && String(item.key) === key)
  const merge = own
    ? undefined
    : items.find((item) => isPair(item) && isScalar(item.key) && item.key.source === '<<')
  if (!isPair(merge)) return own
  return (isSeq(merge.value) ? merge.value.items : [merge.value])
    .map((source) => (isAlias(source) ? source.resolve(doc) : source))
    .map((map) => isCollection(map) && findPair(doc, map.items, key))
    .find(Boolean)
}

/** Finds a path in the first list item that has it, for error messages that omit the list index. */
function firstIn(
  doc: Document.Parsed,
  items: readonly unknown[],
  path: readonly (string | number)[],
): Node | undefined {
  for (const item of items) {
    const found = descend(doc, item, path)
    if (found) return found
  }
  return undefined
}

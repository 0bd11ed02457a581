import {
  type Document,
  isAlias,
  isCollection,
  isPair,
  isScalar,
  isSeq,
  type LineCounter,
  type Node,
  visit,
} from 'yaml'
import { type StreamDocument, streamDocuments } from '#engine/api/machinery/documents'
import { isPlainObject } from '#engine/std/plain-object'
import { looksTooDeep } from './depth'
import { findKeyError, findRepeatedKeys } from './key-error'
import {
  explainRefusal,
  explainSyntaxError,
  isAccepted,
  NOT_AN_OBJECT,
  oddSpaceError,
} from './syntax-error'
import { lineCounterOf, yamlDocuments } from './syntax-trees'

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
  repeatedKeys(document: number): readonly RepeatedKey[]
  /** The range of a field, or of the longest prefix of its path that exists. */
  locate(document: number, path: readonly (string | number)[]): TextRange | undefined
}

const rejectedManifest = (message: string): Manifest => ({
  documents: [],
  errors: [{ message }],
  repeatedKeys: () => [],
  locate: () => undefined,
})

/** Parses a manifest with kubectl's parser, within size limits. Never throws. */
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
  return parseDocuments(text.replace(/^\uFEFF/, ''), limits)
}

function megabytes(length: number): string {
  return `${(length / 1024 / 1024).toFixed(1)} MB`
}

function tooMany(count: number, limits: ManifestLimits): string {
  return `The manifest has ${count} documents. You can apply at most ${limits.documentsMax} at once, so split it.`
}

/** A document's syntax tree. Its offsets count from the start of the document. */
interface Positions {
  readonly tree: Document.Parsed | undefined
  rangeOf(node: Node): TextRange
}

function parseDocuments(text: string, limits: ManifestLimits): Manifest {
  const lines = lineCounterOf(text)
  const parts = [...streamDocuments(text)]
  /** Syntax trees by document index. Building a tree is slower than parsing the values, so it is done lazily. */
  const positionsCache: Positions[] = []
  const positionsOf = (index: number): Positions => {
    const { start = 0, end = 0 } = parts[index] ?? {}
    positionsCache[index] ??= {
      tree: yamlDocuments(text.slice(start, end))[0],
      rangeOf: ({ range }) => firstLineOf(lines, start + range![0], start + range![1]),
    }
    return positionsCache[index]
  }
  const findError = (part: StreamDocument, index: number): ManifestError | undefined => {
    const { tree, rangeOf } = positionsOf(index)
    // Report only a document's first error, since later ones usually follow from it.
    const [error] = tree?.errors ?? []
    const bad = tree && !error ? findKeyError(tree) : undefined
    if (bad) return { message: bad.message, range: rangeOf(bad.key) }
    if (!error && part.error === undefined) return undefined
    const [from, to] = error?.pos.map((offset) => part.start + offset) ?? []
    const { message, start, end } = error
      ? explainSyntaxError({ code: error.code, message: error.message, pos: [from!, to!] }, text)
      : explainRefusal(part, text)
    return { message, range: rangeAt(lines, start, end) }
  }
  const documents: ManifestDocument[] = []
  const errors: ManifestError[] = []
  const budget = { values: limits.valuesMax }
  for (const [index, part] of parts.entries()) {
    const { value } = part
    if (value === null && part.error === undefined) continue
    const { start, end } = contentOf(part, text)
    const range = firstLineOf(lines, start, end)
    const error = isAccepted(part) ? undefined : findError(part, index)
    const excess = findExcess(value, budget, limits.depthMax)
    if (error) errors.push(error)
    else if (excess) errors.push({ message: EXCESS[excess](limits), range })
    else if (isPlainObject(value)) {
      const span = { first: range.startLine, last: lines.linePos(end - 1).line }
      documents.push({ index, value, range, lines: span })
    } else {
      errors.push({ message: oddSpaceError(text, start, end - 1)?.message ?? NOT_AN_OBJECT, range })
    }
    if (excess === 'values') break
  }
  if (documents.length > limits.documentsMax)
    return rejectedManifest(tooMany(documents.length, limits))
  return {
    documents,
    errors,
    repeatedKeys: (document) => repeatedKeysIn(positionsOf(document)),
    locate: (document, path) => {
      const { tree, rangeOf } = positionsOf(document)
      if (!tree?.contents) return undefined
      return rangeOf(descend(tree, tree.contents, path) ?? tree.contents)
    },
  }
}

/** The offsets of a document without the comments and blank lines around it. */
function contentOf({ start, end }: StreamDocument, text: string): { start: number; end: number } {
  const lines = text.slice(start, end).split('\n')
  const isContent = (line: string) => !/^(---|[ \t\r]*(#|$))/.test(line)
  // In a block scalar, a line with `#` is text, and so is a blank line after `|+`.
  const hasBlock = (header: RegExp) => lines.some((line) => header.test(line))
  const blockText = hasBlock(/[|>]\d?\+/)
    ? /^( |\r?$)/
    : hasBlock(/[|>][-\d]*\s*(#|$)/)
      ? /^ +#/
      : undefined
  const first = Math.max(0, lines.findIndex(isContent))
  const last = lines.findLastIndex((line) => isContent(line) || blockText?.test(line))
  const above = lines.slice(0, first).reduce((sum, { length }) => sum + length + 1, 0)
  return {
    start: start + above + lines[first]!.search(/[^ ]|$/),
    end: Math.min(end, start + lines.slice(0, last + 1).join('\n').length + 1),
  }
}

function repeatedKeysIn({ tree, rangeOf }: Positions): readonly RepeatedKey[] {
  const root = tree?.contents ?? null
  const found: RepeatedKey[] = []
  visit(root, {
    Map(_, map) {
      for (const key of findRepeatedKeys(map.items)) {
        found.push({ key: String(key.value), isTopLevel: map === root, range: rangeOf(key) })
      }
    },
  })
  return found
}

const EXCESS = {
  values: () => 'The text has too many values for one tab. Move the rest to another tab.',
  depth: ({ depthMax }: ManifestLimits) =>
    `The document is nested too deeply. The limit is ${depthMax} levels.`,
}

/** Subtracts a value's size from `budget`, and returns the limit that it exceeds. Undefined if it exceeds none. */
function findExcess(
  value: unknown,
  budget: { values: number },
  depthMax: number,
): keyof typeof EXCESS | undefined {
  budget.values -= isPlainObject(value) ? 1 + Object.keys(value).length : 1
  if (budget.values < 0) return 'values'
  if (depthMax === 0) return 'depth'
  for (const child of typeof value === 'object' && value ? Object.values(value) : []) {
    const excess = findExcess(child, budget, depthMax - 1)
    if (excess) return excess
  }
  return undefined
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

function firstLineOf(lines: LineCounter, start: number, end: number): TextRange {
  const range = rangeAt(lines, start, end)
  if (range.endLine === range.startLine) return range
  const nextLine = lines.lineStarts[range.startLine]
  return nextLine === undefined ? range : rangeAt(lines, start, nextLine - 1)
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

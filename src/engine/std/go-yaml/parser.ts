// Parses YAML with the grammar and the errors of go-yaml v2, which differ from the specification.
import { DEPTH_MAX } from '../json'
import { isPlainObject } from '../plain-object'
import { resolvePlainScalar } from '../yaml-scalars'
import { YamlError } from './cursor'
import { Scanner, type TokenType } from './scanner'

/** For each position of a node, the tokens that show that the node is left out, and so null. */
const followers = {
  document: ['%', '---', '...', 'end'],
  map: ['?', ':', 'dedent'],
  list: ['-', 'dedent'],
  unindentedList: ['-', '?', ':', 'dedent'],
  flowPair: [',', ']', '}'],
  flowItem: [],
} satisfies Record<string, TokenType[]>
type Position = keyof typeof followers

const TOO_DEEP = `exceeded max depth of ${DEPTH_MAX}`
const BAD_MERGE = 'yaml: map merge requires map or sequence of maps as the value'
const CONTROL_CHARACTER = /[^\t\n -~\x85\xa0-\ufffd]/

/** Parses one document at a time, and throws a `YamlError` at an invalid one. */
export function* readDocuments(source: string): Generator<YamlDocument, undefined> {
  const text = source.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n')
  if (CONTROL_CHARACTER.test(text)) throw new YamlError('control characters are not allowed')
  const tokens = new Scanner(text)
  for (let isFirst = true; !tokens.accept('end'); isFirst = false) {
    const needsMarker = !isFirst || tokens.peek().type === '%'
    while (tokens.accept('%'));
    if (needsMarker || tokens.peek().type === '---') tokens.expect('---', '<document start>')
    yield new YamlDocument(tokens)
    while (tokens.accept('...'));
  }
}

class YamlDocument {
  readonly value: unknown
  /** The first reason why sigs.k8s.io/yaml can't convert the document to JSON, if any. */
  conversionError: string | undefined
  readonly duplicateKeys: string[] = []
  readonly #tokens: Scanner
  /** Each anchor's value, and its number of nodes. Undefined until the value is complete. */
  readonly #anchors = new Map<string, { value: unknown; size: number } | undefined>()
  #writtenNodes = 0
  #aliasedNodes = 0

  constructor(tokens: Scanner) {
    this.#tokens = tokens
    this.value = this.#node('document', 0)
    // go-yaml scans one token past the document, and reports an error in it.
    tokens.peek()
  }

  #node(position: Position, depth: number): unknown {
    const tokens = this.#tokens
    if (followers[position].some((type) => type === tokens.peek().type)) return null
    const alias = tokens.accept('*')
    if (alias) return this.#resolveAlias(alias.text, depth)
    const nodesBefore = this.#writtenNodes++ + this.#aliasedNodes
    let anchor = tokens.accept('&')
    const tag = tokens.accept('!')
    anchor ??= tokens.accept('&')
    if (anchor) this.#anchors.set(anchor.text, undefined)
    let value: unknown = this.#collection(position, depth + 1)
    if (value === undefined) {
      const scalar = tokens.accept('plain') ?? tokens.accept('string')
      if (!scalar && !anchor && !tag) tokens.expect('plain', 'node content')
      const isString = tag ? !/^!!(int|float|bool|null)$/.test(tag.text) : scalar?.type === 'string'
      value = isString ? (scalar?.text ?? '') : resolvePlainScalar(scalar?.text ?? '')
    }
    const size = this.#writtenNodes + this.#aliasedNodes - nodesBefore
    if (anchor) this.#anchors.set(anchor.text, { value, size })
    return value
  }

  /** Undefined if no collection starts at the next token. */
  #collection(position: Position, depth: number): object | undefined {
    const tokens = this.#tokens
    const { type } = tokens.peek()
    const isUnindentedList = type === '-' && position === 'map'
    if (!isUnindentedList && !['list', 'map', '[', '{'].includes(type)) return undefined
    if (depth > DEPTH_MAX) throw new YamlError(TOO_DEEP)
    const list: unknown[] = []
    const map = new Map<string, unknown>()
    if (isUnindentedList) {
      while (tokens.accept('-')) list.push(this.#node('unindentedList', depth))
    } else if (tokens.accept('list')) {
      while (tokens.accept('-')) list.push(this.#node('list', depth))
      tokens.expect('dedent', "'-' indicator")
    } else if (tokens.accept('map')) {
      while (tokens.accept('?')) this.#addPair(map, 'map', depth)
      tokens.expect('dedent', 'key')
    } else if (tokens.accept(type)) {
      const end = type === '[' ? ']' : '}'
      while (!tokens.accept(end)) {
        const isPair = tokens.accept('?') !== undefined
        if (type === '{') this.#addPair(map, isPair ? 'flowPair' : 'flowItem', depth)
        else if (!isPair) list.push(this.#node('flowItem', depth))
        else list.push(Object.fromEntries(this.#addPair(new Map(), 'flowPair', depth)))
        if (tokens.peek().type !== end) tokens.expect(',', `',' or '${end}'`)
      }
    }
    return type === 'map' || type === '{' ? Object.fromEntries(map) : list
  }

  #addPair(map: Map<string, unknown>, position: Position, depth: number): Map<string, unknown> {
    const first = this.#tokens.peek()
    const key = this.#node(position, depth)
    const colon = position === 'flowItem' ? undefined : this.#tokens.accept(':')
    const next = this.#tokens.peek()
    const value = colon ? this.#node(position, depth) : null
    if (first.type === 'plain' && key === '<<') {
      for (const source of [value].flat().reverse()) {
        if (!isPlainObject(source)) this.conversionError ??= BAD_MERGE
        else for (const [name, merged] of Object.entries(source)) map.set(name, merged)
      }
    } else if (typeof key === 'object') {
      this.conversionError ??= key
        ? `yaml: invalid map key: ${goSyntax(key)}`
        : `unsupported map key of type: %!s(<nil>), key: <nil>, value: ${goSyntax(value)}`
    } else {
      const where = `line ${(value === null ? first : next).line + 1}: key ${goSyntax(key)}`
      if (map.has(String(key))) this.duplicateKeys.push(`${where} already set in map`)
      map.set(String(key), value)
    }
    return map
  }

  #resolveAlias(name: string, depth: number): unknown {
    if (!this.#anchors.has(name)) throw new YamlError(`unknown anchor '${name}' referenced`)
    const anchor = this.#anchors.get(name)
    if (!anchor) throw new YamlError(`anchor '${name}' value contains itself`)
    this.#aliasedNodes += anchor.size
    // Aliases of aliases expand exponentially ("billion laughs").
    if (this.#aliasedNodes > Math.min(Math.max(1_000, 99 * this.#writtenNodes), 400_000)) {
      throw new YamlError('document contains excessive aliasing')
    }
    if (isDeeperThan(anchor.value, DEPTH_MAX - depth)) throw new YamlError(TOO_DEEP)
    return anchor.value
  }
}

function isDeeperThan(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false
  return depth === 0 || Object.values(value).some((item) => isDeeperThan(item, depth - 1))
}

/** Formats a value as Go's `%#v` does. */
function goSyntax(value: unknown): string {
  if (value === null) return '<nil>'
  if (typeof value !== 'object') return JSON.stringify(value)
  const inner = (item: unknown) => (item === null ? 'interface {}(nil)' : goSyntax(item))
  if (Array.isArray(value)) return `[]interface {}{${value.map(inner).join(', ')}}`
  const pairs = Object.entries(value).map(([key, item]) => `${inner(key)}:${inner(item)}`)
  return `map[interface {}]interface {}{${pairs.sort().join(', ')}}`
}

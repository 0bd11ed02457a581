// Converts YAML to jq's values, and prints results with the comments and styles of their source.

import {
  Document,
  isAlias,
  isCollection,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Node,
  Pair,
  parseAllDocuments,
  Scalar,
  visit,
  YAMLMap,
  YAMLSeq,
} from 'yaml'
import { refusedGap } from '../../../../../std/gap'
import { groupBy } from '../../../../../std/group-by'
import { parseYamlDocuments } from '../../../../../std/yaml-text'
import { isArray, isObject, JqError, type JqObject, type Json, jqRefusal } from '../jq/json'
import { originOf } from '../jq/origins'

/** This schema leaves every scalar a string, so that `0644` and `1.10` keep their spelling. */
const yamlOptions = { schema: 'failsafe', uniqueKeys: false } as const
const numberPattern = /^([-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?|0x[\da-f]+|0o[0-7]+)$/i

function resolvePlain(text: string): Json {
  if (/^(|~|null|Null|NULL)$/.test(text)) return null
  if (/^(true|True|TRUE|false|False|FALSE)$/.test(text)) return /^t/i.test(text)
  return numberPattern.test(text) ? Number(text) : text
}

const needsQuotes = (text: string): boolean =>
  resolvePlain(text) !== text || /^\d{4}-\d\d-\d\d(T[\d:.]+Z)?$/.test(text)

/** Parses a file into at least one document. */
export function parseDocuments(text: string, name: string): YqDocument[] {
  // This reports syntax errors in go-yaml's words, and bounds the depth and the aliases.
  const checked = parseYamlDocuments(text)
  if (!checked.ok) throw new JqError(`bad file '${name}': ${checked.error}`)
  const [header = ''] = /^(( *#.*|---)?\n)*/.exec(text) ?? []
  const [first, ...others] = parseAllDocuments(text.slice(header.length), yamlOptions)
  // go-yaml accepts more than the `yaml` package does, such as too little indentation in brackets.
  const isMisread = [first, ...others].some((document) => document?.errors.length)
  if (isMisread) throw jqRefusal(refusedGap('field', 'YAML that breaks the specification'))
  return [new YqDocument(first, header), ...others.map((document) => new YqDocument(document))]
}

export class YqDocument {
  readonly value: Json
  readonly #source: Document
  /** The comments and separators before a file's first document. */
  readonly #header: string
  readonly #values = new Map<unknown, Json>()
  /** The first node of each value. jq shares the collections that an expression doesn't change. */
  readonly #nodes = new Map<Json, Node>()

  constructor(source: Document = new Document(), header = '') {
    this.#source = source
    this.#header = header
    this.value = this.#read(source.contents)
  }

  #read(node: unknown): Json {
    if (!isNode(node)) return null
    // go-yaml attaches the comment above a list to its first item.
    if (isSeq(node) && isNode(node.items[0]) && node.commentBefore && !node.flow) {
      node.items[0].commentBefore = [node.commentBefore, node.items[0].commentBefore ?? []]
        .flat()
        .join('\n')
      node.commentBefore = undefined
    }
    let value: Json
    if (isAlias(node)) value = this.#values.get(node.resolve(this.#source)) ?? null
    else if (isSeq(node)) value = node.items.map((item) => this.#read(item))
    else if (isMap(node))
      value = new Map(node.items.map((pair) => [String(pair.key), this.#read(pair.value)]))
    else value = node.type === 'PLAIN' && !node.tag ? resolvePlain(String(node)) : String(node)
    if (isObject(value) && value.has('<<')) throw jqRefusal(refusedGap('field', 'merge keys (<<)'))
    this.#values.set(node, value)
    if (!this.#nodes.has(value)) this.#nodes.set(value, node)
    return value
  }

  /** Prints a result for this document. `isPretty` drops flow style and unnecessary quotes. */
  format(value: Json, indent: number, isPretty: boolean): string {
    if (!isArray(value) && !isObject(value))
      return `${(typeof value === 'number' && this.#nodes.get(value)) || value}\n`
    const isRoot = this.value === null || originOf(value) === this.value
    const output = new Document(null, yamlOptions) as Document
    output.contents = this.#build(value, isRoot ? this.#source.contents : undefined)
    visit(output, {
      Node(_, node) {
        node.spaceBefore = false
        if (isCollection(node)) node.flow = node.items.length === 0 || (node.flow && !isPretty)
        if (!isPretty || !isScalar(node) || !node.type?.startsWith('QUOTE')) return
        if (!/^(y|n|yes|no|on|off)$/i.test(String(node))) node.type = newScalar(String(node)).type
      },
    })
    const style = {
      lineWidth: 0,
      flowCollectionPadding: false,
      verifyAliasOrder: false,
      doubleQuotedAsJSON: true,
    }
    const text = output.toString({ ...style, indent: indent || 4 })
    const { commentBefore, comment } = this.#source
    return isRoot ? this.#header + commentLines(commentBefore) + text + commentLines(comment) : text
  }

  /** Prints the document if it has no content, as yq does in place of `null`. Otherwise undefined. */
  formatEmpty(): string | undefined {
    return this.value === null ? this.#header || '\n' : undefined
  }

  /** Creates the node for a value. `replaced` is the source's node at the same position, if any. */
  #build(value: Json, replaced: unknown): Node {
    const origin = this.#nodes.get(originOf(value))
    const old = isCollection(origin) && this.#values.get(replaced) !== value ? origin : replaced
    if (isNode(old) && this.#values.get(old) === value) return old.clone() as Node
    let node: Scalar | YAMLMap | YAMLSeq
    if (isObject(value)) node = this.#buildMap(value, isMap(old) ? old.items : [])
    else if (isArray(value)) node = this.#buildSequence(value, isSeq(old) ? old.items : [])
    else node = newScalar(value, old ?? origin)
    if (isCollection(node) && isCollection(old)) node.flow = old.flow && old.items.length > 0
    if (!isScalar(old) && !isCollection(old)) return node
    const { anchor, comment, commentBefore } = old
    return Object.assign(node, { anchor, comment, commentBefore })
  }

  #buildMap(value: JqObject, old: readonly Pair[]): YAMLMap {
    const pairs = new Map(old.map((pair) => [String(pair.key), pair]))
    const items = [...value].map(([key, item]) => {
      const pair = pairs.get(key)
      return new Pair(pair?.key ?? newScalar(key), this.#build(item, pair?.value))
    })
    return Object.assign(new YAMLMap(), { items })
  }

  /** Matches items with the old ones by value, and the changed ones by position. */
  #buildSequence(value: readonly Json[], old: readonly unknown[]): YAMLSeq {
    const unused = groupBy(old, (node) => this.#values.get(node))
    const matches = value.map((item) => unused.get(item)?.shift())
    const matched = new Set(matches)
    const items = value.map((item, i) =>
      this.#build(item, matches[i] ?? (matched.has(old[i]) ? undefined : old[i])),
    )
    return Object.assign(new YAMLSeq(), { items })
  }
}

const commentLines = (comment: string | null): string =>
  comment ? `${comment.replace(/^(?=.)/gm, '#')}\n` : ''

/** Creates a scalar that is quoted like `old`, or else as go-yaml would. */
function newScalar(value: Json, old?: unknown): Scalar {
  const node = new Scalar(String(value))
  if (typeof value !== 'string') return node
  if (isScalar(old) && old.type !== 'PLAIN') node.type = old.type
  else if (value.includes('\n')) node.type = 'BLOCK_LITERAL'
  else if (needsQuotes(value)) node.type = 'QUOTE_DOUBLE'
  else if (/^[ *&!|>'"%@`#,[\]{}]|: | #|[: ]$/.test(value)) node.type = 'QUOTE_SINGLE'
  return node
}

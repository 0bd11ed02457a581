// Sets one field in a manifest's text. The YAML library's own writer would reformat the rest.
import { isMap, isNode, isScalar, isSeq, type Pair, type ParsedNode } from 'yaml'
import { jsonEqual } from '../../../std/json-equal'
import { withField } from '../../../std/plain-object'
import type { FieldRef } from './manifest-protocol'
import { parseManifest, yamlDocuments } from './parse-manifest'
import { spliceValue } from './set-value'
import { indentAt, lineEnd, type Splice } from './splice'

type Field = Pair<ParsedNode, ParsedNode | null>

/**
 * Returns the text with a field set, and with the maps that lead to it added. Undefined if that
 * would change another value too, as it does behind an anchor, an alias or a merge key.
 */
export function setField(text: string, field: FieldRef, value: unknown): string | undefined {
  const documentValue = (source: string) =>
    parseManifest(source).documents.find(({ index }) => index === field.document)?.value
  const before = documentValue(text)
  if (!before) return undefined
  const root = yamlDocuments(text)[field.document]?.contents
  const splice =
    (typeof value === 'string' && spliceString(text, root, field, value)) ||
    spliceValue(text, root, field.path, value)
  if (!splice) return undefined
  const { start, end = start } = splice
  const added = text.includes('\r\n') ? splice.text.replaceAll('\n', '\r\n') : splice.text
  const result = text.slice(0, start) + added + text.slice(end)
  return jsonEqual(documentValue(result), withField(before, field.path, value)) ? result : undefined
}

function spliceString(
  text: string,
  root: unknown,
  field: FieldRef,
  value: string,
): Splice | undefined {
  let node = root
  let deepest: Field | undefined
  let isInFlow = false
  let depth = 0
  for (const step of field.path) {
    const pair = isMap(node) ? node.items.findLast(({ key }) => String(key) === step) : undefined
    if (!pair && !isSeq(node)) break
    isInFlow = isMap(node) && node.flow === true
    deepest = pair as Field | undefined
    node = isSeq(node) ? node.items[Number(step)] : pair?.value
    depth += 1
  }
  const keys = field.path.slice(depth).map(String)
  return deepest && spliceAt(text, deepest, { keys, value, isInFlow })
}

interface Addition {
  /** The keys below the deepest field that exists. Empty if the field itself exists. */
  readonly keys: readonly string[]
  readonly value: string
  readonly isInFlow: boolean
}

/** A new key comes first in its map, where no comment or block scalar can be in the way. */
function spliceAt(
  text: string,
  { key, value: node }: Field,
  addition: Addition,
): Splice | undefined {
  if (!isNode(node)) return undefined
  const { keys, value, isInFlow } = addition
  const start = node.range[0]
  const end = start + text.slice(start, node.range[1]).trimEnd().length
  const isSingleQuoted = isScalar(node) && node.type === 'QUOTE_SINGLE' && !value.includes("'")
  const quoted = isSingleQuoted ? `'${value}'` : JSON.stringify(value)
  const names = text[key.range[0]] === '"' ? keys.map((name) => JSON.stringify(name)) : keys
  const inline = names.reduceRight((inner, name) => `{${name}: ${inner}}`, quoted)
  const first = isMap(node) && keys.length > 0 ? node.items[0]?.key : undefined
  const isBlock = isMap(node) ? !node.flow : start === end && !isInFlow
  if (!first && !(isBlock && keys.length > 0)) {
    const before = text[start - 1] === ':' && start === end ? ' ' : ''
    return { start, end, text: `${before}${inline}${text[end] === '#' ? ' ' : ''}` }
  }
  const outer = indentAt(text, key.range[0])
  const indent = first ? indentAt(text, first.range[0]) : `${outer}  `
  const step = indent.slice(outer.length) || '  '
  const lines = names.map((name, depth) => `\n${indent}${step.repeat(depth)}${name}:`)
  if (isBlock) return { start: lineEnd(text, key.range[1]), text: `${lines.join('')} ${quoted}` }
  if (lineEnd(text, start) > first!.range[0]) {
    return { start: first!.range[0], text: `${inline.slice(1, -1)}, ` }
  }
  const closing = names.slice(1).map((_, depth) => `\n${indent}${step.repeat(depth)}}`)
  const entry = `${lines.join(' {')} ${quoted}${closing.reverse().join('')},`
  return { start: lineEnd(text, start), text: entry }
}

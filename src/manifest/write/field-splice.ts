// Converts the edit of one field into a splice: a range of the YAML text, and its replacement.
import { isCollection, isMap, isNode, isScalar } from 'yaml'
import type { FieldEdit, PlanPath } from '../additions/addition'
import { insertInBlock, removeFromBlock, replaceInBlock } from './block-splices'
import { type Collection, entriesAlong, keysOf, nodeOf, type YamlEntry } from './entries'
import { indexOfNewField } from './field-order'
import type { FileStyle } from './file-style'
import { insertInFlow, ownIndent, removeFromFlow } from './flow-splices'
import { entryLines, inlineText } from './new-text'
import { endOf, isBlockScalar, type Splice, startOf } from './splice'

interface Source {
  readonly text: string
  readonly root: unknown
  readonly style: FileStyle
}

/** Undefined if the edit can't be located, such as removing a missing field. The caller must verify the result. */
export function spliceField(source: Source, { path, value }: FieldEdit): Splice | undefined {
  const entries = entriesAlong(source.root, path)
  const deepest = entries.at(-1)
  const missing = path.slice(entries.length)
  if (value === undefined) return missing.length === 0 ? remove(source, entries) : undefined
  const node = deepest ? nodeOf(deepest) : source.root
  if (missing.length > 0 && isCollection(node) && node.items.length > 0) {
    const added = path.slice(0, entries.length + 1)
    return insert(source, node, { path: added, value: nested(missing.slice(1), value) })
  }
  return deepest && replace(source, deepest, nested(missing, value))
}

/** Wraps a value in the maps and lists that lead to it. */
export function nested(path: PlanPath, value: unknown): unknown {
  return path.reduceRight(
    (inner, step) => (typeof step === 'number' ? [inner] : { [step]: inner }),
    value,
  )
}

function insert({ text, style }: Source, parent: Collection, { path, value }: FieldEdit): Splice {
  const key = String(path.at(-1))
  const index = isMap(parent) ? indexOfNewField(path, keysOf(parent)) : parent.items.length
  const entry = { parent, index }
  if (!parent.flow) {
    return insertInBlock(text, entry, entryLines(isMap(parent) ? key : index, value, style))
  }
  const head = isMap(parent) ? `${inlineText(key, style)}: ` : ''
  return insertInFlow(text, entry, (indent) => head + inlineText(value, style, indent))
}

function remove(source: Source, entries: readonly YamlEntry[]): Splice | undefined {
  const [entry, holder] = entries.toReversed()
  if (!entry) return undefined
  const { parent } = entry
  if (parent.items.length === 1) return holder && replace(source, holder, isMap(parent) ? {} : [])
  return parent.flow ? removeFromFlow(source.text, entry) : removeFromBlock(source.text, entry)
}

function replace({ text, style }: Source, entry: YamlEntry, value: unknown): Splice | undefined {
  const { parent, index } = entry
  const node = nodeOf(entry)
  if (!isNode(node)) return undefined
  const [start, end] = [startOf(node), endOf(text, node)]
  const inPlace = (added: string): Splice => {
    const before = start === end && text[start - 1] === ':' ? ' ' : ''
    return { start, end, text: `${before}${added}${text[end] === '#' ? ' ' : ''}` }
  }
  const quoted = inSameQuotes(node, value)
  if (quoted) return inPlace(quoted)
  if (parent.flow) return inPlace(inlineText(value, style, ownIndent(text, entry)))
  const isFlow = isCollection(node) && node.flow && node.items.length > 0
  if (isFlow) return inPlace(inlineText(value, style))
  const isOneLine = isScalar(node) && !isBlockScalar(node) && start < end
  const [item = '', ...more] = entryLines(0, value, style)
  if (isOneLine && typeof value !== 'object' && more.length === 0) {
    return inPlace(item.slice(style.item))
  }
  const step = isMap(parent) ? (keysOf(parent)[index] ?? '') : index
  return replaceInBlock(text, entry, entryLines(step, value, style))
}

/** Writes a string in the quotes of the scalar that it replaces. Undefined if that has none. */
function inSameQuotes(node: unknown, value: unknown): string | undefined {
  if (!isScalar(node) || typeof value !== 'string' || !node.type?.startsWith('QUOTE')) {
    return undefined
  }
  const isSingle = node.type === 'QUOTE_SINGLE' && !/['\p{C}]/u.test(value)
  return isSingle ? `'${value}'` : JSON.stringify(value)
}

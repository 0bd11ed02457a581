// Finds the fields of a map and the items of a list in a document's syntax tree.
import { isCollection, isMap, isPair, isScalar, isSeq, type YAMLMap, type YAMLSeq } from 'yaml'
import type { PlanPath } from '../additions/addition'
import { endOf, nextLine, startOf, textBefore } from './splice'

export type Collection = YAMLMap | YAMLSeq

/** A field of a map, or an item of a list. */
export interface YamlEntry {
  readonly parent: Collection
  readonly index: number
}

export function keysOf(map: YAMLMap): readonly string[] {
  return map.items.map(({ key }) => (isScalar(key) ? (key.source ?? '') : ''))
}

export function nodeOf({ parent, index }: YamlEntry): unknown {
  const item = parent.items[index]
  return isPair(item) ? item.value : item
}

/** Returns an entry for each step of a path, as far as it exists. It doesn't follow aliases. */
export function entriesAlong(root: unknown, path: PlanPath): readonly YamlEntry[] {
  const entries: YamlEntry[] = []
  let parent = root
  for (const step of path) {
    if (!isCollection(parent)) break
    const index = isMap(parent) ? keysOf(parent).lastIndexOf(String(step)) : Number(step)
    if (parent.items[index] === undefined) break
    const entry = { parent, index }
    entries.push(entry)
    parent = nodeOf(entry)
  }
  return entries
}

/** Returns the offset of an entry's key or dash, or of the item of a flow list. */
export function entryStart(text: string, { parent, index }: YamlEntry): number {
  if (!isSeq(parent) || parent.flow) return startOf(parent.items[index])
  if (index === 0) return startOf(parent)
  const dash = `\n${' '.repeat(columnOf(text, parent))}-`
  const previousLineEnd = nextLine(text, entryEnd(text, { parent, index: index - 1 })) - 1
  return text.indexOf(dash, previousLineEnd) + dash.length - 1
}

export function entryEnd(text: string, { parent, index }: YamlEntry): number {
  return endOf(text, parent.items[index])
}

/** Returns the 0-based column of the keys or dashes of a block collection. */
export function columnOf(text: string, block: Collection): number {
  return textBefore(text, entryStart(text, { parent: block, index: 0 })).length
}

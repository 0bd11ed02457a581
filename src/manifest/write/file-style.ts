// Reads from a file how it is indented, so that new lines look like the old ones.
import { isCollection, isMap, isSeq } from 'yaml'
import { type Collection, columnOf, nodeOf } from './entries'
import { isFirstInLine, startOf, textBefore } from './splice'

interface Indents {
  /** The columns from a key to the keys of its map. */
  readonly map: number
  /** The columns from a key to the dashes of its list. */
  readonly dash: number
  /** The columns from a dash to its item. */
  readonly item: number
}

export interface FileStyle extends Indents {
  /** The white space of one level in JSON, which is empty in JSON on one line. Undefined for YAML. */
  readonly jsonIndent: string | undefined
  readonly lineBreak: string
}

/** Returns the first document's style. If it has no example of something, such as a list, later documents decide. */
export function styleOf(text: string, roots: readonly unknown[]): FileStyle {
  let found: Partial<Indents> = {}
  for (const indents of indentsIn(text, roots)) {
    found = { ...indents, ...found }
    if (Object.keys(found).length === 3) break
  }
  const { map = 2, dash = map, item = 2 } = found
  const jsonIndent = jsonIndentOf(text, roots.find(isMap))
  return { map, dash, item, jsonIndent, lineBreak: lineBreakOf(text) }
}

export function lineBreakOf(text: string): string {
  return /\r?\n/.exec(text)?.[0] ?? '\n'
}

function* indentsIn(text: string, nodes: readonly unknown[]): Generator<Partial<Indents>> {
  for (const parent of nodes.filter(isBlock)) {
    const children = parent.items.map((_, index) => nodeOf({ parent, index })).filter(isBlock)
    for (const child of children) {
      const columns = columnOf(text, child) - columnOf(text, parent)
      if (isMap(parent)) yield isSeq(child) ? { dash: columns } : { map: columns }
      else if (!isFirstInLine(text, startOf(child))) yield { item: columns }
    }
    yield* indentsIn(text, children)
  }
}

function isBlock(node: unknown): node is Collection {
  return isCollection(node) && !node.flow
}

function jsonIndentOf(text: string, root: unknown): string | undefined {
  if (!isMap(root) || !root.flow) return undefined
  const firstKey = startOf(root.items[0])
  if (text[firstKey] !== '"') return undefined
  return isFirstInLine(text, firstKey) ? textBefore(text, firstKey) : ''
}

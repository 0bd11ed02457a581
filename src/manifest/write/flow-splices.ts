// Adds and removes an entry of a flow collection, which is also what JSON consists of.
import { entryEnd, entryStart, type YamlEntry } from './entries'
import {
  COMMENT_OR_BLANK,
  isFirstInLine,
  lineStart,
  nextLine,
  restOfLine,
  type Splice,
  startOfRun,
  textBefore,
} from './splice'

/** Returns the indent of an entry that has its lines to itself. Undefined if it shares one. */
export function ownIndent(text: string, entry: YamlEntry): string | undefined {
  const start = entryStart(text, entry)
  const isLast = /^\s*,?\s*(#|$)/.test(restOfLine(text, entryEnd(text, entry)))
  return isLast && isFirstInLine(text, start) ? textBefore(text, start) : undefined
}

/** Puts an entry at an index of a collection that isn't empty, laid out like its neighbor. */
export function insertInFlow(
  text: string,
  { parent, index }: YamlEntry,
  write: (indent: string | undefined) => string,
): Splice {
  const neighbor = { parent, index: Math.min(index, parent.items.length - 1) }
  const indent = ownIndent(text, neighbor)
  const added = write(indent)
  if (index === neighbor.index) {
    const next = entryStart(text, neighbor)
    if (indent === undefined) return { start: next, end: next, text: `${added}, ` }
    const start = startOfRun(text, next, COMMENT_OR_BLANK)
    return { start, end: start, text: `${indent}${added},\n` }
  }
  const start = entryEnd(text, neighbor)
  if (indent === undefined) return { start, end: start, text: `, ${added}` }
  const rest = restOfLine(text, start)
  const lines = hasComma(rest) ? `${rest}\n${indent}${added},` : `,${rest}\n${indent}${added}`
  return { start, end: start + rest.length, text: lines }
}

/** Removes a field or an item, which must not be the only one in its collection. */
export function removeFromFlow(text: string, entry: YamlEntry): Splice {
  const { parent, index } = entry
  const [start, end] = [entryStart(text, entry), entryEnd(text, entry)]
  const hasOwnLines = ownIndent(text, entry) !== undefined
  if (hasOwnLines && hasComma(restOfLine(text, end))) {
    return { start: lineStart(text, start), end: nextLine(text, end), text: '' }
  }
  if (index + 1 < parent.items.length) {
    return { start, end: entryStart(text, { parent, index: index + 1 }), text: '' }
  }
  const previousEnd = entryEnd(text, { parent, index: index - 1 })
  if (!hasOwnLines) return { start: previousEnd, end, text: '' }
  const between = text.slice(previousEnd, lineStart(text, start)).replace(/^\s*,/, '')
  return { start: previousEnd, end: nextLine(text, end), text: between }
}

function hasComma(afterEntry: string): boolean {
  return afterEntry.trimStart().startsWith(',')
}

// Adds, replaces and removes an entry of a block collection.
import { isCollection, isMap } from 'yaml'
import { columnOf, entryEnd, entryStart, keysOf, nodeOf, type YamlEntry } from './entries'
import { indented, joinLines } from './new-text'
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

/** Puts `lines` before the entry at an index, and before the comments above that entry. */
export function insertInBlock(text: string, entry: YamlEntry, lines: readonly string[]): Splice {
  const { parent, index } = entry
  const first = entryStart(text, { parent, index: 0 })
  // A first field that shares its line with a dash stays first, so that its line doesn't change.
  const start =
    index === 0 && isFirstInLine(text, first)
      ? startOfRun(text, first, COMMENT_OR_BLANK)
      : lineBelow(text, { parent, index: Math.max(0, index - 1) })
  return { start, end: start, text: joinLines(indented(lines, columnOf(text, parent))) }
}

/** Returns the start of the line below an entry, and below the comments that are indented under it. */
function lineBelow(text: string, entry: YamlEntry): number {
  const column = columnOf(text, entry.parent)
  let below = nextLine(text, entryEnd(text, entry))
  for (let start = below; start < text.length; start = nextLine(text, start)) {
    const line = restOfLine(text, start)
    if (line.trim() === '') continue
    if (!COMMENT_OR_BLANK.test(line) || line.indexOf('#') <= column) break
    below = nextLine(text, start)
  }
  return below
}

/** Replaces an entry. It keeps the spelling of its key, and the comment on the key's line. */
export function replaceInBlock(text: string, entry: YamlEntry, lines: readonly string[]): Splice {
  const { parent, index } = entry
  const [start, end] = [entryStart(text, entry), entryEnd(text, entry)]
  const [first = '', ...rest] = lines
  const node = nodeOf(entry)
  const isBelow = isCollection(node) && !node.flow && isMap(parent)
  const comment = isBelow ? (/\s+#.*/.exec(restOfLine(text, start))?.[0] ?? '') : tail(text, end)
  const key = isMap(parent) ? keysOf(parent)[index] : undefined
  const quote = /["']/.test(text.charAt(start)) ? text.charAt(start) : ''
  const head = key && first.startsWith(key) ? quote + key + quote + first.slice(key.length) : first
  const body = indented(rest, columnOf(text, parent))
  return { start, end: nextLine(text, end), text: joinLines([head + comment, ...body]) }
}

/** Returns the white space and the comment after a value, which may be an empty one. */
function tail(text: string, end: number): string {
  return /[ \t]*$/.exec(textBefore(text, end))?.[0] + restOfLine(text, end)
}

/** Removes a field or an item, which must not be the only one in its collection. */
export function removeFromBlock(text: string, entry: YamlEntry): Splice {
  const first = entryStart(text, entry)
  const start = lineStart(text, first)
  const end = nextLine(text, entryEnd(text, entry))
  if (isFirstInLine(text, first)) return { start, end, text: '' }
  // The next field takes over the dash.
  const next = entryStart(text, { ...entry, index: entry.index + 1 })
  const between = text.slice(end, lineStart(text, next))
  return { start, end: next, text: between + textBefore(text, first) }
}

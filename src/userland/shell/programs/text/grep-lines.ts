import type { Task } from '../../../../sim/task'
import type { Bytes } from '../../../files/bytes'
import type { Expression } from '../../../regex/expression'
import type { Process } from '../../process'
import type { Lines } from './sources'

/** How grep selects and prints the lines of one file. */
export interface Look {
  readonly expressions: readonly Expression[]
  readonly isInverted: boolean
  readonly isCounted: boolean
  readonly isQuiet: boolean
  /** Print only the file's name: if a line matches (`l`), or if no line does (`L`). */
  readonly named: 'l' | 'L' | undefined
  readonly isOnly: boolean
  readonly hasNumbers: boolean
  readonly hasPlaces: boolean
  /** Whether to print matching lines even if the file contains a NUL byte (`-a`). */
  readonly isText: boolean
  readonly isColoured: boolean
  readonly most: number
  /** The number of context lines to print before a match (`-B`). `after` is the same for `-A`. */
  readonly before: number
  readonly after: number
  readonly mark: string
  /**
   * The terminator after a file name: NUL for `-Z`. Undefined means the default separator or
   * newline.
   */
  readonly nameEnd: string | undefined
  readonly title: string
  readonly isTitled: boolean
}

interface Kept {
  readonly line: Bytes
  readonly number: number
  readonly place: number
}

/**
 * Searches one file and prints the results. Returns whether a line matched or, for `-L`, whether
 * none did.
 */
export function* grepLines(process: Process, lines: Lines, look: Look): Task<boolean> {
  const { expressions, isInverted, named } = look
  const isSilent = look.isQuiet || look.isCounted || named !== undefined
  const before: Kept[] = []
  let count = 0
  let number = 0
  let place = 0
  let after = 0
  let lastShown = 0
  let isBinary = false
  const print = function* (kept: Kept, separator: ':' | '-'): Task<void> {
    const hasGap = lastShown > 0 && kept.number > lastShown + 1
    if (hasGap && (look.before > 0 || look.after > 0)) yield* process.write(`--${look.mark}`)
    lastShown = kept.number
    yield* printLine(process, kept, separator, look)
  }
  for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
    number++
    const kept = { line, number, place }
    place += line.length + 1
    if (line.includes('\0')) isBinary = true
    const isMatch =
      count < look.most && (firstOf(expressions, line, 0) !== undefined) !== isInverted
    if (isMatch) {
      count++
      if (look.isQuiet || named) break
      if (!isSilent && isBinary && !look.isText) {
        yield* process.print(`grep: ${look.title}: binary file matches\n`)
        return true
      }
      if (!isSilent) {
        for (const earlier of before.splice(0)) yield* print(earlier, '-')
        yield* print(kept, ':')
      }
      after = look.after
    } else if (after > 0 && !isSilent) {
      after--
      yield* print(kept, '-')
    } else if (look.before > 0) {
      before.push(kept)
      if (before.length > look.before) before.shift()
    }
    if (count >= look.most && after === 0) break
  }
  const title = look.title + (look.nameEnd ?? '')
  if (named && !look.isQuiet && count > 0 === (named === 'l')) {
    yield* process.print(title + (look.nameEnd === undefined ? '\n' : ''))
  }
  if (look.isCounted && !named && !look.isQuiet) {
    yield* process.print(`${look.isTitled ? `${title}${look.nameEnd ?? ':'}` : ''}${count}\n`)
  }
  return named === 'L' ? count === 0 : count > 0
}

function* printLine(
  process: Process,
  { line, number, place }: Kept,
  separator: ':' | '-',
  look: Look,
): Task<void> {
  const paint = (text: string, colour: string) =>
    look.isColoured && text !== '' ? `\x1b[${colour}m\x1b[K${text}\x1b[m\x1b[K` : text
  const front = (at: number) => {
    const mark = paint(separator, '36')
    const title = look.isTitled ? paint(look.title, '35') + (look.nameEnd ?? mark) : ''
    const lineNumber = look.hasNumbers ? paint(String(number), '32') + mark : ''
    return title + lineNumber + (look.hasPlaces ? paint(String(at), '32') + mark : '')
  }
  if (!look.isOnly && !(look.isColoured && separator === ':')) {
    yield* process.print(front(place))
    yield* process.write(line + look.mark)
    return
  }
  if (separator === '-' || look.isInverted) return
  let text = ''
  let at = 0
  while (at <= line.length) {
    const found = firstOf(look.expressions, line, at)
    if (!found) break
    const [begin, end] = found
    const match = line.slice(begin, end)
    if (look.isOnly && match !== '') {
      yield* process.print(front(place + begin))
      yield* process.write(paint(match, '01;31') + look.mark)
    }
    if (!look.isOnly) text += line.slice(at, begin) + paint(match, '01;31')
    if (end === begin && !look.isOnly) text += line.slice(end, end + 1)
    at = end > begin ? end : end + 1
  }
  if (look.isOnly) return
  yield* process.print(front(place))
  yield* process.write(text + line.slice(at) + look.mark)
}

type Found = readonly [number, number]

/** Returns the leftmost match of any of the expressions, and the longest if several start there. */
function firstOf(expressions: readonly Expression[], line: Bytes, from: number): Found | undefined {
  let first: Found | undefined
  for (const expression of expressions) {
    const found = expression.search(line, from)
    if (!found) continue
    const [begin, end] = found as unknown as Found
    if (!first || begin < first[0] || (begin === first[0] && end > first[1])) first = [begin, end]
  }
  return first
}

import type { Task } from '../../../../sim/task'
import { type Bytes, textOf } from '../../../files/bytes'
import type { Process } from '../../process'
import type { Input } from '../../streams'
import { Lines } from './sources'

/** Thrown for an unclosed quote in xargs' input. The message is `single` or `double`. */
export class UnmatchedQuote extends Error {}

interface Word {
  readonly text: string
  /** Whether the item is the last one on its input line. */
  readonly isLast: boolean
}

interface Splitting {
  /**
   * The item delimiter of `-0` or `-d`, which disables quoting. If undefined, blanks and newlines
   * separate items.
   */
  readonly mark: string | undefined
  /** Whether each input line is a single item, as for `-I`. */
  readonly isByLine: boolean
  /** The end-of-file string of `-E`. That item and the input after it are ignored. */
  readonly end: string | undefined
}

/** Splits the input of `xargs` into items. */
export class XargsWords {
  readonly #lines: Lines
  readonly #splitting: Splitting
  #ready: Word[] = []

  constructor(process: Process, input: Input, splitting: Splitting) {
    this.#lines = new Lines(process, input, splitting.mark)
    this.#splitting = splitting
  }

  /**
   * Returns the next item without consuming it, or undefined at the end of the input. `advance`
   * consumes it.
   */
  *peek(): Task<Word | undefined> {
    const { mark, isByLine, end } = this.#splitting
    while (this.#ready.length === 0) {
      let line = yield* this.#lines.next()
      if (line === undefined) return undefined
      if (mark !== undefined) {
        this.#ready = [{ text: textOf(line), isLast: true }]
        break
      }
      // A trailing backslash continues the line.
      while (/(?:^|[^\\])(?:\\\\)*\\$/.test(line)) {
        const more = yield* this.#lines.next()
        if (more === undefined) break
        line += `\n${more}`
      }
      const words = wordsOf(isByLine ? line.replace(/^[ \t]+/, '') : line, isByLine)
      this.#ready = words.map((text, i) => ({ text, isLast: i === words.length - 1 }))
    }
    const [word] = this.#ready
    return word?.text === end ? undefined : word
  }

  advance(): void {
    this.#ready.shift()
  }
}

function wordsOf(line: Bytes, isByLine: boolean): string[] {
  const words: string[] = []
  let word: string | undefined
  for (const [piece, plain, quoted, escaped] of line.matchAll(pieces)) {
    if (piece === '"' || piece === "'") {
      throw new UnmatchedQuote(piece === '"' ? 'double' : 'single')
    }
    if (/^[ \t]+$/.test(piece) && !isByLine) {
      if (word !== undefined) words.push(word)
      word = undefined
    } else word = (word ?? '') + (quoted?.slice(1, -1) ?? escaped ?? plain ?? piece)
  }
  if (word !== undefined) words.push(word)
  return words.map(textOf)
}

const pieces = /([^ \t\\'"]+)|('[^'\n]*'|"[^"\n]*")|\\(.)|[ \t]+|['"\\]/gs

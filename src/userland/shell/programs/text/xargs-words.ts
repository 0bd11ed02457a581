import type { Task } from '../../../../sim/task'
import { type Bytes, textOf } from '../../../files/bytes'
import type { Process } from '../../process'
import type { Input } from '../../streams'
import { Lines } from './sources'

export class UnmatchedQuote extends Error {}

interface Word {
  readonly text: string
  /** The last one of its line. */
  readonly isLast: boolean
}

interface Splitting {
  /** Words end just there, and quotes mean nothing. */
  readonly mark: string | undefined
  /** A line is one word. */
  readonly isByLine: boolean
  /** The word behind which nothing counts. */
  readonly end: string | undefined
}

/** The words that `xargs` reads, one after the other. */
export class XargsWords {
  readonly #lines: Lines
  readonly #splitting: Splitting
  #ready: Word[] = []

  constructor(process: Process, input: Input, splitting: Splitting) {
    this.#lines = new Lines(process, input, splitting.mark)
    this.#splitting = splitting
  }

  /** The next one, which stays the next until it is skipped. */
  *peek(): Task<Word | undefined> {
    const { mark, isByLine, end } = this.#splitting
    while (this.#ready.length === 0) {
      let line = yield* this.#lines.next()
      if (line === undefined) return undefined
      if (mark !== undefined) {
        this.#ready = [{ text: textOf(line), isLast: true }]
        break
      }
      // A backslash at its end takes the next line along.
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

import type { Task } from '../../../../../sim/task'
import { type Bytes, losslessTextOf } from '../../../../../std/bytes'
import type { Process } from '../../../process'
import type { Input } from '../../../streams'
import { LineReader } from '../inputs'

/** Thrown for an unclosed quote in xargs' input. The message is `single` or `double`. */
export class UnmatchedQuote extends Error {}

interface Item {
  readonly text: string
  /** Whether this xargs item is the last one on its input line. */
  readonly isLast: boolean
}

interface SplitOptions {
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
export class XargsItemReader {
  readonly #lines: LineReader
  readonly #options: SplitOptions
  #ready: Item[] = []

  constructor(process: Process, input: Input, options: SplitOptions) {
    this.#lines = new LineReader(process, input, options.mark)
    this.#options = options
  }

  /**
   * Returns the next item without consuming it, or undefined at the end of the input. `advance`
   * consumes it.
   */
  *peek(): Task<Item | undefined> {
    const { mark: delimiter, isByLine, end } = this.#options
    while (this.#ready.length === 0) {
      let line = yield* this.#lines.next()
      if (line === undefined) return undefined
      if (delimiter !== undefined) {
        this.#ready = [{ text: losslessTextOf(line), isLast: true }]
        break
      }
      // A trailing backslash continues the line.
      while (/(?:^|[^\\])(?:\\\\)*\\$/.test(line)) {
        const nextLine = yield* this.#lines.next()
        if (nextLine === undefined) break
        line += `\n${nextLine}`
      }
      const items = splitItems(isByLine ? line.replace(/^[ \t]+/, '') : line, isByLine)
      this.#ready = items.map((text, i) => ({ text, isLast: i === items.length - 1 }))
    }
    const [item] = this.#ready
    return item?.text === end ? undefined : item
  }

  advance(): void {
    this.#ready.shift()
  }
}

function splitItems(line: Bytes, isByLine: boolean): string[] {
  const items: string[] = []
  let item: string | undefined
  for (const [piece, plain, quoted, escaped] of line.matchAll(pieces)) {
    if (piece === '"' || piece === "'") {
      throw new UnmatchedQuote(piece === '"' ? 'double' : 'single')
    }
    if (/^[ \t]+$/.test(piece) && !isByLine) {
      if (item !== undefined) items.push(item)
      item = undefined
    } else item = (item ?? '') + (quoted?.slice(1, -1) ?? escaped ?? plain ?? piece)
  }
  if (item !== undefined) items.push(item)
  return items.map(losslessTextOf)
}

const pieces = /([^ \t\\'"]+)|('[^'\n]*'|"[^"\n]*")|\\(.)|[ \t]+|['"\\]/gs

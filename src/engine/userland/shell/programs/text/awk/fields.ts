import type { Bytes } from '../../../../../std/bytes'
import type { Expression } from '../../../../../std/regex/expression'
import { compileAwkRegex } from './compiler'
import { AwkRuntimeError } from './runtime-error'
import { type Scalar, StrNum, scalarToString } from './value'

/**
 * Caches compiled regular expressions by their source, up to `expressionCacheMax`. awk needs a
 * regular expression given as a string, such as FS, for every record: without this cache, 10,000
 * records take 0.3 s more CPU time.
 */
const expressionCache = new Map<string, Expression>()
const expressionCacheMax = 256

export function cachedAwkRegex(source: string): Expression {
  const cached = expressionCache.get(source)
  if (cached) return cached
  if (expressionCache.size >= expressionCacheMax) expressionCache.clear()
  const expression = compileAwkRegex(source)
  expressionCache.set(source, expression)
  return expression
}

/**
 * Splits a string into fields by the rules for FS. A space matches any run of whitespace, `''`
 * splits into characters, another single character matches itself, and anything else is a regex. In
 * paragraph mode, newlines also separate fields.
 */
export function splitFields(
  text: Bytes,
  separator: string | Expression,
  isParagraph = false,
): Bytes[] {
  if (text === '') return []
  if (separator === ' ') return text.match(/[^ \t\n]+/g) ?? []
  if (separator === '') return text.match(/[\xc2-\xf4][\x80-\xbf]+|[\s\S]/g) ?? []
  if (typeof separator === 'string' && separator.length === 1 && separator !== '\\') {
    if (!isParagraph) return text.split(separator)
    return text.split('\n').flatMap((line) => line.split(separator))
  }
  const expression = typeof separator === 'string' ? cachedAwkRegex(separator) : separator
  const parts: Bytes[] = []
  let from = 0
  let at = 0
  while (at < text.length) {
    const found = expression.search(text, at)
    if (!found) break
    const [start, end] = found as unknown as readonly [number, number]
    if (end === start) {
      at = end + 1
      continue
    }
    parts.push(text.slice(from, start))
    from = end
    at = end
  }
  parts.push(text.slice(from))
  return isParagraph ? parts.flatMap((part) => part.split('\n')) : parts
}

/**
 * The current values of FS (`input`), OFS (`output`) and CONVFMT (`format`), and whether RS is
 * empty.
 */
interface Separators {
  readonly input: string
  readonly output: string
  readonly format: string
  readonly isParagraph: boolean
}

const fieldsMax = 1 << 20

/** The current record, `$0`, and its fields. A change to either side updates the other lazily. */
export class RecordFields {
  readonly #separators: () => Separators
  #text: Bytes = ''
  #parts: Scalar[] = []
  /**
   * Which form of the awk record must be recomputed: `$0` (`text`) or its fields (`parts`).
   * Undefined if both are up to date.
   */
  #stale: 'text' | 'parts' | undefined

  constructor(separators: () => Separators) {
    this.#separators = separators
  }

  set(text: Bytes): void {
    this.#text = text
    this.#stale = 'parts'
  }

  get count(): number {
    this.#split()
    return this.#parts.length
  }

  /** Assigns to NF, which drops the extra fields or appends empty ones. */
  set count(count: number) {
    this.#split()
    const length = Math.min(Math.max(0, Math.trunc(count)), fieldsMax)
    while (this.#parts.length < length) this.#parts.push('')
    this.#parts.length = length
    this.#stale = 'text'
  }

  get(index: number): Scalar {
    if (index > 0) {
      this.#split()
      return this.#parts[index - 1]
    }
    if (this.#stale === 'text') {
      const { output, format } = this.#separators()
      this.#text = this.#parts.map((part) => scalarToString(part, format)).join(output)
      this.#stale = undefined
    }
    return new StrNum(this.#text)
  }

  put(index: number, value: Scalar): void {
    if (index === 0) {
      this.set(scalarToString(value, this.#separators().format))
      return
    }
    if (index > fieldsMax) throw new AwkRuntimeError('field index is too large')
    if (this.count < index) this.count = index
    this.#parts[index - 1] = value
    this.#stale = 'text'
  }

  #split(): void {
    if (this.#stale !== 'parts') return
    const { input, isParagraph } = this.#separators()
    this.#parts = splitFields(this.#text, input, isParagraph).map((part) => new StrNum(part))
    this.#stale = undefined
  }
}

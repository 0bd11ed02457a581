import type { Bytes } from '../../../../files/bytes'
import type { Expression } from '../../../../regex/expression'
import { expressionOf } from './compiler'
import { AwkFault } from './fault'
import { Given, type Scalar, textOfValue } from './value'

/**
 * Caches compiled regular expressions by their source, up to `expressionCacheMax`. awk needs a
 * regular expression given as a string, such as FS, for every record: without this cache, 10,000
 * records take 0.3 s more CPU time.
 */
const expressionCache = new Map<string, Expression>()
const expressionCacheMax = 256

export function knownExpression(source: string): Expression {
  const known = expressionCache.get(source)
  if (known) return known
  if (expressionCache.size >= expressionCacheMax) expressionCache.clear()
  const expression = expressionOf(source)
  expressionCache.set(source, expression)
  return expression
}

/**
 * Splits a string into fields by the rules for FS. A space matches any run of whitespace, `''`
 * splits into characters, another single character matches itself, and anything else is a regex. In
 * paragraph mode, newlines also separate fields.
 */
export function splitBy(text: Bytes, separator: string | Expression, isParagraph = false): Bytes[] {
  if (text === '') return []
  if (separator === ' ') return text.match(/[^ \t\n]+/g) ?? []
  if (separator === '') return text.match(/[\xc2-\xf4][\x80-\xbf]+|[\s\S]/g) ?? []
  if (typeof separator === 'string' && separator.length === 1 && separator !== '\\') {
    if (!isParagraph) return text.split(separator)
    return text.split('\n').flatMap((line) => line.split(separator))
  }
  const expression = typeof separator === 'string' ? knownExpression(separator) : separator
  const parts: Bytes[] = []
  let from = 0
  let at = 0
  while (at < text.length) {
    const found = expression.search(text, at)
    if (!found) break
    const [begin, end] = found as unknown as readonly [number, number]
    if (end === begin) {
      at = end + 1
      continue
    }
    parts.push(text.slice(from, begin))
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
export class Fields {
  readonly #separators: () => Separators
  #text: Bytes = ''
  #parts: Scalar[] = []
  /**
   * Which side is out of date: the record (`text`) or its fields (`parts`). Undefined if neither
   * is.
   */
  #isBehind: 'text' | 'parts' | undefined

  constructor(separators: () => Separators) {
    this.#separators = separators
  }

  set(text: Bytes): void {
    this.#text = text
    this.#isBehind = 'parts'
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
    this.#isBehind = 'text'
  }

  get(index: number): Scalar {
    if (index > 0) {
      this.#split()
      return this.#parts[index - 1]
    }
    if (this.#isBehind === 'text') {
      const { output, format } = this.#separators()
      this.#text = this.#parts.map((part) => textOfValue(part, format)).join(output)
      this.#isBehind = undefined
    }
    return new Given(this.#text)
  }

  put(index: number, value: Scalar): void {
    if (index === 0) {
      this.set(textOfValue(value, this.#separators().format))
      return
    }
    if (index > fieldsMax) throw new AwkFault('field index is too large')
    if (this.count < index) this.count = index
    this.#parts[index - 1] = value
    this.#isBehind = 'text'
  }

  #split(): void {
    if (this.#isBehind !== 'parts') return
    const { input, isParagraph } = this.#separators()
    this.#parts = splitBy(this.#text, input, isParagraph).map((part) => new Given(part))
    this.#isBehind = undefined
  }
}

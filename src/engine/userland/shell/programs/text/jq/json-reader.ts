import type { Json } from './json'

/**
 * Thrown for invalid JSON input. The message is jq's, and includes the position of a syntax error.
 */
export class JsonParseError extends Error {}

interface OpenContainer {
  readonly items: Json[] | Map<string, Json>
  /** In a JSON object that is being parsed, the key that still awaits its value. */
  key: string | undefined
}

const depthMax = 10_000
const literals = new Map<string, Json>([
  ['null', null],
  ['true', true],
  ['false', false],
  ['nan', Number.NaN],
])

/**
 * An incremental JSON parser with the error messages of jq's `jv_parse.c`. It accepts input in
 * chunks.
 */
export class JsonReader {
  /** The fully parsed top-level JSON values that the caller has not taken yet. */
  readonly ready: Json[] = []
  readonly #open: OpenContainer[] = []
  #value: Json | undefined
  /**
   * The unfinished token, which may continue in the next chunk: a literal, or a string with its
   * opening quote.
   */
  #token = ''
  #line = 1
  #column = 0

  push(text: string): void {
    let index = 0
    while (index < text.length) {
      if (this.#token.startsWith('"')) index = this.#scanString(text, index)
      else index = this.#scanOutsideString(text, index)
    }
  }

  /** Marks the end of the input. Throws if a value is unfinished. */
  end(): void {
    if (this.#token.startsWith('"')) this.#fail('Unfinished string', true)
    this.#finishLiteral(true)
    if (this.#open.length > 0) this.#fail('Unfinished JSON term', true)
    this.#emit()
  }

  #fail(message: string, isEnd = false): never {
    throw new JsonParseError(
      `${message} at ${isEnd ? 'EOF at ' : ''}line ${this.#line}, column ${this.#column}`,
    )
  }

  #advancePosition(text: string): void {
    const end = text.lastIndexOf('\n')
    if (end < 0) this.#column += text.length
    else {
      this.#line += text.split('\n').length - 1
      this.#column = text.length - end - 1
    }
  }

  /**
   * Scans a string up to its first unescaped quote or the end of the chunk. Returns the next
   * position.
   */
  #scanString(text: string, from: number): number {
    const bodyPattern = /(?:[^"\\]|\\.)*/sy
    bodyPattern.lastIndex =
      this.#token.endsWith('\\') && !hasEvenBackslashes(this.#token) ? from + 1 : from
    const found = bodyPattern.exec(text)?.[0] ?? ''
    const end = bodyPattern.lastIndex || from
    this.#token += text.slice(from, Math.max(end, from + found.length))
    this.#advancePosition(text.slice(from, end))
    if (end >= text.length) return text.length
    if (text[end] === '\\') {
      this.#token += '\\'
      this.#advancePosition('\\')
      return end + 1
    }
    this.#advancePosition('"')
    const source = this.#token.slice(1)
    this.#token = ''
    this.#setValue(this.#unescape(source))
    return end + 1
  }

  #unescape(source: string): string {
    if (/(?![\x7f-\x9f])\p{Cc}/u.test(source)) {
      this.#fail('Invalid string: control characters from U+0000 through U+001F must be escaped')
    }
    if (!source.includes('\\')) return source
    if (/\\(?!["\\/bfnrtu])/.test(source.replace(/\\\\/g, ''))) this.#fail('Invalid escape')
    try {
      return JSON.parse(`"${source}"`)
    } catch {
      // Every other escape was validated above, so the error must be in a `\u` escape.
      return this.#fail('Invalid \\uXXXX escape')
    }
  }

  #scanOutsideString(text: string, from: number): number {
    const word = /[^\s"[\]{}:,]+/y
    word.lastIndex = from
    const found = word.exec(text)?.[0]
    if (found) {
      this.#token += found
      this.#advancePosition(found)
      return from + found.length
    }
    const character = text[from] as string
    this.#advancePosition(character)
    this.#finishLiteral(false)
    if (character === '"') this.#token = '"'
    else if (/\s/.test(character)) this.#emit()
    else this.#handlePunctuation(character)
    return from + 1
  }

  /** Parses the buffered JSON token as a number or as a literal such as `true`. */
  #finishLiteral(isEnd: boolean): void {
    const word = this.#token
    if (word === '') return
    this.#token = ''
    const literal = literals.get(word === 'NaN' ? 'nan' : word)
    if (literal !== undefined) this.#setValue(literal)
    else if (/^[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?$/.test(word)) this.#setValue(Number(word))
    else if (/^[-+]?Infinity$/i.test(word))
      this.#setValue(word.startsWith('-') ? -Infinity : Infinity)
    else {
      const isName = /^(?:t|f|nu)/.test(word)
      this.#fail(isName ? 'Invalid literal' : 'Invalid numeric literal', isEnd)
    }
  }

  #setValue(value: Json): void {
    if (this.#value !== undefined) this.#fail('Expected separator between values')
    this.#value = value
  }

  /** Moves the last parsed JSON value to `ready`, unless it is inside an array or an object. */
  #emit(): void {
    if (this.#open.length > 0 || this.#value === undefined) return
    this.ready.push(this.#value)
    this.#value = undefined
  }

  #handlePunctuation(character: string): void {
    const open = this.#open.at(-1)
    const isInArray = Array.isArray(open?.items)
    switch (character) {
      case '[':
      case '{':
        if (this.#value !== undefined && !open) this.#emit()
        if (this.#value !== undefined) this.#fail('Expected separator between values')
        if (this.#open.length >= depthMax) this.#fail('Exceeds depth limit for parsing')
        this.#open.push({ items: character === '[' ? [] : new Map(), key: undefined })
        break
      case ':':
        if (this.#value === undefined) this.#fail("Expected string key before ':'")
        if (!open || isInArray) this.#fail("':' not as part of an object")
        if (typeof this.#value !== 'string') this.#fail('Object keys must be strings')
        if (open.key !== undefined) this.#fail("':' should follow a key")
        open.key = this.#value
        this.#value = undefined
        break
      case ',':
        if (this.#value === undefined) this.#fail("Expected value before ','")
        if (!open) this.#fail("',' not as part of an object or array")
        this.#add(open)
        break
      default:
        this.#close(character)
    }
  }

  #add(open: OpenContainer): void {
    const value = this.#value as Json
    this.#value = undefined
    if (Array.isArray(open.items)) open.items.push(value)
    else {
      if (open.key === undefined) this.#fail('Objects must consist of key:value pairs')
      ;(open.items as Map<string, Json>).set(open.key, value)
      open.key = undefined
    }
  }

  #close(character: string): void {
    const open = this.#open.at(-1)
    const isInArray = Array.isArray(open?.items)
    if (!open || isInArray !== (character === ']')) this.#fail(`Unmatched '${character}'`)
    const { items } = open
    const size = Array.isArray(items) ? items.length : items.size
    if (this.#value !== undefined) this.#add(open)
    else if (open.key !== undefined) this.#fail(`Unmatched '${character}'`)
    else if (size > 0) {
      this.#fail(`Expected another ${isInArray ? 'array element' : 'key-value pair'}`)
    }
    this.#open.pop()
    this.#setValue(items)
    this.#emit()
  }
}

/** Whether `text` ends with an even number of backslashes. */
const hasEvenBackslashes = (text: string) => (/\\*$/.exec(text)?.[0].length ?? 0) % 2 === 0

/** Parses a string that must contain exactly one JSON value. */
export function parseJson(text: string): Json {
  const reader = new JsonReader()
  reader.push(text)
  reader.end()
  const [value, other] = reader.ready
  if (other !== undefined) throw new JsonParseError('Unexpected extra JSON values')
  if (value === undefined) throw new JsonParseError('Expected JSON value')
  return value
}

import { goQuote } from './go-text'

/** Limits for parsing untrusted JSON. The length is counted in UTF-16 code units, not in bytes. */
interface JsonLimits {
  readonly depthMax?: number
  readonly lengthMax?: number
}

export type ParsedJson =
  | {
      readonly ok: true
      readonly value: unknown
      /** The paths of duplicate keys, such as `spec.replicas` or `spec.ports[0].name`. */
      readonly duplicates: readonly string[]
    }
  | {
      readonly ok: false
      readonly error: string
      /** The length limit that the input exceeds. Undefined for a syntax error. */
      readonly tooLarge?: number
    }

/**
 * How deeply lists and objects may nest in JSON and YAML. Go allows 10 000 levels, but the code that
 * parses, compares and prints objects here is recursive, and overflows Node's stack at about 800.
 */
export const DEPTH_MAX = 256

/** The API server's default size limit for request bodies: 3 MiB. */
export const BODY_LENGTH_MAX = 3 * 1024 * 1024

class JsonSyntaxError {
  readonly message: string
  constructor(message: string) {
    this.message = message
  }
}

/**
 * Parses JSON with the error messages of Go's `encoding/json`. Every key becomes an own property,
 * including `__proto__`. Duplicate keys are reported, and the last one wins.
 */
export function parseJson(text: string, limits: JsonLimits = {}): ParsedJson {
  const lengthMax = limits.lengthMax ?? BODY_LENGTH_MAX
  if (text.length > lengthMax) {
    return { ok: false, error: `limit is ${lengthMax}`, tooLarge: lengthMax }
  }
  const parser = new Parser(text, limits.depthMax ?? DEPTH_MAX)
  try {
    return { ok: true, value: parser.parseDocument(), duplicates: parser.duplicates }
  } catch (error) {
    if (error instanceof JsonSyntaxError) return { ok: false, error: error.message }
    throw error
  }
}

/** Sets an own property even for `__proto__`, which plain assignment would take as the prototype. */
export function setOwn(target: { [key: string]: unknown }, key: string, value: unknown): void {
  if (key === '__proto__') {
    Object.defineProperty(target, key, {
      value,
      writable: true,
      enumerable: true,
      configurable: true,
    })
  } else {
    target[key] = value
  }
}

class Parser {
  readonly duplicates: string[] = []
  readonly #text: string
  readonly #depthMax: number
  readonly #path: (string | number)[] = []
  #position = 0

  constructor(text: string, depthMax: number) {
    this.#text = text
    this.#depthMax = depthMax
  }

  parseDocument(): unknown {
    this.#skipWhitespace()
    const value = this.#parseValue(0)
    this.#skipWhitespace()
    if (this.#position < this.#text.length) this.#fail('after top-level value')
    return value
  }

  #skipWhitespace(): void {
    for (;;) {
      const code = this.#text.charCodeAt(this.#position)
      if (code !== 0x20 && code !== 0x0a && code !== 0x0d && code !== 0x09) return
      this.#position += 1
    }
  }

  #fail(context: string): never {
    const code = this.#text.codePointAt(this.#position)
    if (code === undefined) throw new JsonSyntaxError('unexpected end of JSON input')
    throw new JsonSyntaxError(
      `invalid character ${quoteChar(String.fromCodePoint(code))} ${context}`,
    )
  }

  #parseValue(depth: number): unknown {
    switch (this.#text[this.#position]) {
      case '{':
        if (depth === this.#depthMax) this.#fail('exceeded max depth')
        return this.#parseObject(depth)
      case '[':
        if (depth === this.#depthMax) this.#fail('exceeded max depth')
        return this.#parseArray(depth)
      case '"':
        return this.#parseString()
      case 't':
        return this.#parseLiteral('true', true)
      case 'f':
        return this.#parseLiteral('false', false)
      case 'n':
        return this.#parseLiteral('null', null)
      default:
        return this.#parseNumber()
    }
  }

  #parseLiteral<T>(word: string, value: T): T {
    for (let i = 1; i < word.length; i++) {
      this.#position += 1
      if (this.#text[this.#position] !== word[i]) {
        this.#fail(`in literal ${word} (expecting ${quoteChar(word[i]!)})`)
      }
    }
    this.#position += 1
    return value
  }

  #parseNumber(): number {
    const start = this.#position
    const text = this.#text
    if (text[this.#position] === '-') {
      this.#position += 1
      if (!this.#isAtDigit()) this.#fail('in numeric literal')
    } else if (!this.#isAtDigit()) {
      this.#fail('looking for beginning of value')
    }
    if (text[this.#position] === '0') this.#position += 1
    else this.#skipDigits()
    if (text[this.#position] === '.') {
      this.#position += 1
      if (!this.#isAtDigit()) this.#fail('after decimal point in numeric literal')
      this.#skipDigits()
    }
    if (text[this.#position] === 'e' || text[this.#position] === 'E') {
      this.#position += 1
      if (text[this.#position] === '+' || text[this.#position] === '-') this.#position += 1
      if (!this.#isAtDigit()) this.#fail('in exponent of numeric literal')
      this.#skipDigits()
    }
    return Number(text.slice(start, this.#position))
  }

  #isAtDigit(): boolean {
    const code = this.#text.charCodeAt(this.#position)
    return code >= 0x30 && code <= 0x39
  }

  #skipDigits(): void {
    while (this.#isAtDigit()) this.#position += 1
  }

  #parseString(): string {
    const start = this.#position + 1
    let escaped = false
    for (;;) {
      this.#position += 1
      const code = this.#text.charCodeAt(this.#position)
      if (code === 0x22) break
      if (Number.isNaN(code) || code < 0x20) this.#fail('in string literal')
      if (code === 0x5c) {
        escaped = true
        this.#skipEscape()
      }
    }
    const raw = this.#text.slice(start, this.#position)
    this.#position += 1
    return escaped ? (JSON.parse(`"${raw}"`) as string) : raw
  }

  #skipEscape(): void {
    this.#position += 1
    const char = this.#text[this.#position]
    if (char === 'u') {
      for (let i = 0; i < 4; i++) {
        this.#position += 1
        if (!/^[0-9a-fA-F]$/.test(this.#text[this.#position] ?? '')) {
          this.#fail('in \\u hexadecimal character escape')
        }
      }
    } else if (char === undefined || !'"\\/bfnrt'.includes(char)) {
      this.#fail('in string escape code')
    }
  }

  #parseArray(depth: number): unknown[] {
    const items: unknown[] = []
    this.#position += 1
    this.#skipWhitespace()
    if (this.#text[this.#position] === ']') {
      this.#position += 1
      return items
    }
    for (;;) {
      this.#path.push(items.length)
      this.#skipWhitespace()
      items.push(this.#parseValue(depth + 1))
      this.#path.pop()
      this.#skipWhitespace()
      const char = this.#text[this.#position]
      if (char !== ',' && char !== ']') this.#fail('after array element')
      this.#position += 1
      if (char === ']') return items
    }
  }

  #parseObject(depth: number): { [key: string]: unknown } {
    const object: { [key: string]: unknown } = {}
    this.#position += 1
    this.#skipWhitespace()
    if (this.#text[this.#position] === '}') {
      this.#position += 1
      return object
    }
    for (;;) {
      this.#skipWhitespace()
      if (this.#text[this.#position] !== '"')
        this.#fail('looking for beginning of object key string')
      const key = this.#parseString()
      this.#skipWhitespace()
      if (this.#text[this.#position] !== ':') this.#fail('after object key')
      this.#position += 1
      this.#skipWhitespace()
      this.#path.push(key)
      if (Object.hasOwn(object, key)) this.duplicates.push(formatPath(this.#path))
      setOwn(object, key, this.#parseValue(depth + 1))
      this.#path.pop()
      this.#skipWhitespace()
      const char = this.#text[this.#position]
      if (char !== ',' && char !== '}') this.#fail('after object key:value pair')
      this.#position += 1
      if (char === '}') return object
    }
  }
}

function formatPath(path: readonly (string | number)[]): string {
  let text = ''
  for (const part of path) {
    if (typeof part === 'number') text += `[${part}]`
    else text += text === '' ? part : `.${part}`
  }
  return text
}

function quoteChar(char: string): string {
  if (char === "'") return "'\\''"
  if (char === '"') return "'\"'"
  return `'${goQuote(char).slice(1, -1)}'`
}

import { DEPTH_MAX } from './json'

interface Line {
  readonly indent: number
  readonly text: string
  readonly isItem: boolean
}

type Plain = { [key: string]: unknown }

const entry = /^([A-Za-z][\w./-]*):(?: (.+))?$/
const integer = /^(0|[1-9]\d{0,14})$/
/**
 * Matches unquoted scalars that every YAML version parses as strings, provided that they are not
 * `reservedWords`.
 */
const text =
  /^(?:[A-Za-z/]|--[A-Za-z])(?:[\w./=*,@-]|:(?=\S)| (?=[\w./=*-]))*$|^\d+(?:m|s|Ki|Mi|Gi)$|^\d+(?:\.\d+){3}(?:[:/]\d+)?$/
const quoted = /^"([\w./:, -]*)"$/
const words = /^(?:true|false|yes|no|on|off|y|n|null)$/i

/**
 * A fast path for machine-written YAML that has only block mappings, block lists and simple
 * scalars. Many times faster than the full parser. Undefined for any other input.
 */
export function parsePlainYaml(source: string): Plain | undefined {
  const lines: Line[] = []
  for (const line of source.split('\n')) {
    if (line === '') continue
    const bare = line.trimStart()
    if (line.includes('\t') || line.includes('\r')) return undefined
    const isItem = bare === '-' || bare.startsWith('- ')
    const indent = line.length - bare.length
    // Leaves deep nesting to the full parser, which enforces the depth limit. Input with less
    // indentation cannot reach that limit.
    if (indent > DEPTH_MAX / 2) return undefined
    lines.push({ indent, text: bare, isItem })
  }
  const reader = new PlainReader(lines)
  const value = reader.mapping(0)
  return reader.isOdd || !reader.isAtEnd || lines.length === 0 ? undefined : value
}

class PlainReader {
  /** True once the input contains syntax that needs the full parser. */
  isOdd = false
  readonly #lines: Line[]
  #at = 0

  constructor(lines: Line[]) {
    this.#lines = lines
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#lines.length
  }

  mapping(indent: number): Plain {
    const map: Plain = {}
    for (;;) {
      const line = this.#lines[this.#at]
      if (this.isOdd || line?.indent !== indent || line.isItem) return map
      const [, key = '', value] = entry.exec(line.text) ?? []
      if (key === '' || words.test(key) || Object.hasOwn(map, key)) {
        this.isOdd = true
        return map
      }
      this.#at++
      map[key] = value === undefined ? this.#below(indent) : this.#scalar(value)
    }
  }

  /** Parses the block value of a key. A list may have the same indentation as its key. */
  #below(indent: number): unknown {
    const next = this.#lines[this.#at]
    if (next?.isItem && next.indent >= indent) return this.#list(next.indent)
    if (next && next.indent > indent) return this.mapping(next.indent)
    this.isOdd = true
    return undefined
  }

  #list(indent: number): unknown[] {
    const list: unknown[] = []
    for (;;) {
      const line = this.#lines[this.#at]
      if (this.isOdd || line?.indent !== indent || !line.isItem) return list
      const rest = line.text.slice(2)
      if (entry.test(rest)) {
        this.#lines[this.#at] = { indent: indent + 2, text: rest, isItem: false }
        list.push(this.mapping(indent + 2))
      } else {
        this.#at++
        list.push(this.#scalar(rest))
      }
    }
  }

  #scalar(value: string): unknown {
    if (value === 'true' || value === 'false') return value === 'true'
    if (value === '{}') return {}
    if (value === 'null') return null
    if (integer.test(value)) return Number(value)
    const literal = quoted.exec(value)?.[1]
    if (literal !== undefined) return literal
    if (!text.test(value) || words.test(value)) this.isOdd = true
    return value
  }
}

import { DEPTH_MAX } from './json'

interface Line {
  readonly indent: number
  readonly text: string
  readonly isItem: boolean
}

type Plain = { [key: string]: unknown }

const mappingEntry = /^([A-Za-z][\w./-]*):(?: (.+))?$/
const integer = /^(0|[1-9]\d{0,14})$/
/**
 * Matches unquoted scalars that every YAML version parses as strings, provided that they are not
 * `reservedWords`.
 */
const text =
  /^(?:[A-Za-z/]|--[A-Za-z])(?:[\w./=*,@-]|:(?=\S)| (?=[\w./=*-]))*$|^\d+(?:m|s|Ki|Mi|Gi)$|^\d+(?:\.\d+){3}(?:[:/]\d+)?$/
const quoted = /^"([\w./:, -]*)"$/
const reservedWords = /^(?:true|false|yes|no|on|off|y|n|null)$/i

/**
 * A fast path for machine-written YAML that has only block mappings, block lists and simple
 * scalars. Undefined for any other input. With only the `yaml` package, `bench boot` takes 18 % more
 * CPU time.
 */
export function parsePlainYaml(source: string): Plain | undefined {
  const lines: Line[] = []
  for (const line of source.split('\n')) {
    if (line === '') continue
    const trimmed = line.trimStart()
    if (line.includes('\t') || line.includes('\r')) return undefined
    const isItem = trimmed === '-' || trimmed.startsWith('- ')
    const indent = line.length - trimmed.length
    // Leave deeply indented YAML to the `yaml` package, where the depth limit is enforced. Input
    // with less indentation cannot reach that limit.
    if (indent > DEPTH_MAX / 2) return undefined
    lines.push({ indent, text: trimmed, isItem })
  }
  const parser = new PlainYamlParser(lines)
  const value = parser.parseMapping(0)
  return parser.needsFullParser || !parser.isAtEnd || lines.length === 0 ? undefined : value
}

class PlainYamlParser {
  /**
   * True once the input contains syntax that this fast path doesn't support, so that the `yaml`
   * package must parse it.
   */
  needsFullParser = false
  readonly #lines: Line[]
  #lineIndex = 0

  constructor(lines: Line[]) {
    this.#lines = lines
  }

  get isAtEnd(): boolean {
    return this.#lineIndex >= this.#lines.length
  }

  parseMapping(indent: number): Plain {
    const map: Plain = {}
    for (;;) {
      const line = this.#lines[this.#lineIndex]
      if (this.needsFullParser || line?.indent !== indent || line.isItem) return map
      const [, key = '', value] = mappingEntry.exec(line.text) ?? []
      if (key === '' || reservedWords.test(key) || Object.hasOwn(map, key)) {
        this.needsFullParser = true
        return map
      }
      this.#lineIndex++
      map[key] = value === undefined ? this.#parseBlockValue(indent) : this.#parseScalar(value)
    }
  }

  /**
   * Parses the YAML list or mapping on the lines below a key. A list may have the same indentation
   * as its key.
   */
  #parseBlockValue(indent: number): unknown {
    const next = this.#lines[this.#lineIndex]
    if (next?.isItem && next.indent >= indent) return this.#parseList(next.indent)
    if (next && next.indent > indent) return this.parseMapping(next.indent)
    this.needsFullParser = true
    return undefined
  }

  #parseList(indent: number): unknown[] {
    const list: unknown[] = []
    for (;;) {
      const line = this.#lines[this.#lineIndex]
      if (this.needsFullParser || line?.indent !== indent || !line.isItem) return list
      const rest = line.text.slice(2)
      if (mappingEntry.test(rest)) {
        this.#lines[this.#lineIndex] = { indent: indent + 2, text: rest, isItem: false }
        list.push(this.parseMapping(indent + 2))
      } else {
        this.#lineIndex++
        list.push(this.#parseScalar(rest))
      }
    }
  }

  #parseScalar(value: string): unknown {
    if (value === 'true' || value === 'false') return value === 'true'
    if (value === '{}') return {}
    if (value === 'null') return null
    if (integer.test(value)) return Number(value)
    const literal = quoted.exec(value)?.[1]
    if (literal !== undefined) return literal
    if (!text.test(value) || reservedWords.test(value)) this.needsFullParser = true
    return value
  }
}

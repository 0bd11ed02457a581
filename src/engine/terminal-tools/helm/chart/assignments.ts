// The syntax of `--set` and its variants, such as `a.b[0]=1,c={x,y}`. Helm's `strvals` package.

import { goType } from '../../../std/go-template/values'
import { goQuote } from '../../../std/go-text'
import { parseJson, setOwn } from '../../../std/json'
import { fieldOf, isPlainObject } from '../../../std/plain-object'
import type { Values } from '../templates/values'
import { HelmError } from './error'

/** Map keys and list indexes. */
type Path = readonly (string | number)[]

/** `text` has lists and escapes. `literal` has neither, and takes the rest as one value. */
type Syntax = 'text' | 'json' | 'literal'

const indexMax = 65536
const nestingMax = 30

/** Parses a flag's value. In the syntax `text`, each value is a string or a list of strings. */
export function parseAssignments(text: string, syntax: Syntax): [Path, unknown][] {
  const scanner = new Scanner(text, syntax)
  const assignments: [Path, unknown][] = []
  while (scanner.rest) assignments.push([scanner.readPath(), scanner.readValue()])
  return assignments
}

class Scanner {
  rest: string
  readonly #syntax: Syntax

  constructor(text: string, syntax: Syntax) {
    this.rest = text
    this.#syntax = syntax
  }

  readPath(): Path {
    const path: (string | number)[] = []
    for (let previous = '.'; previous !== '=';) {
      if (path.length > nestingMax) {
        throw new HelmError(
          `value name nested level is greater than maximum supported nested level of ${nestingMax}`,
        )
      }
      if (previous === '[') path.push(parseIndex(this.#readUntil(']')[0]))
      const [key, stop] = this.#readUntil(this.#syntax === 'literal' ? '=[.' : '=[.,')
      if (previous === '.') path.push(key)
      else if (key) throw new HelmError(`unexpected data at end of array index: ${goQuote(key)}`)
      if (stop === '') throw new HelmError(`key ${goQuote(key)} has no value`)
      if (stop === ',') throw new HelmError(`key ${goQuote(key)} has no value (cannot end with ,)`)
      previous = stop
    }
    return path
  }

  readValue(): unknown {
    if (this.#syntax === 'literal') return this.#readUntil('')[0]
    if (this.#syntax === 'json') return this.#readJson()
    if (!this.rest.startsWith('{')) return this.#readUntil(',')[0]
    this.rest = this.rest.slice(1)
    const items: string[] = []
    for (;;) {
      const [item, stop] = this.#readUntil(',}')
      if (stop === '') throw new HelmError("list must terminate with '}'")
      items.push(item)
      if (stop === '}') break
    }
    this.rest = this.rest.replace(/^,/, '')
    return items
  }

  /** Reads up to the first comma outside of strings and brackets. */
  #readJson(): unknown {
    let depth = 0
    const comma = [...this.rest.matchAll(/"(?:[^"\\]|\\.)*"?|[[\]{},]/g)].find(([token]) => {
      if ('[{'.includes(token)) depth += 1
      if (']}'.includes(token)) depth -= 1
      return token === ',' && depth === 0
    })
    const parsed = parseJson(this.rest.slice(0, comma?.index).trim() || 'null')
    if (!parsed.ok) throw new HelmError(parsed.error)
    this.rest = comma ? this.rest.slice(comma.index + 1) : ''
    return parsed.value
  }

  /** Returns the text before one of the characters, and that character, or '' at the end. */
  #readUntil(stops: string): [text: string, stop: string] {
    const { rest } = this
    let text = ''
    let index = 0
    for (; index < rest.length && !stops.includes(rest.charAt(index)); index++) {
      if (rest[index] === '\\' && this.#syntax !== 'literal') index += 1
      text += rest.charAt(index)
    }
    this.rest = rest.slice(index + 1)
    return [text, rest.charAt(index)]
  }
}

function parseIndex(text: string): number {
  if (!/^[-+]?\d+$/.test(text)) {
    throw new HelmError(`error parsing index: strconv.Atoi: parsing "${text}": invalid syntax`)
  }
  const index = Number(text)
  if (index < 0) throw new HelmError(`negative ${index} index not allowed`)
  if (index <= indexMax) return index
  throw new HelmError(`index of ${index} is greater than maximum supported index of ${indexMax}`)
}

/** Types a value of `--set`. Fractions and numbers with a leading zero stay strings. */
export function typedValue(text: string): unknown {
  if (/^(true|false|null)$/i.test(text)) return JSON.parse(text.toLowerCase())
  if (!/^(0|[1-9]\d*|[-+]\d+)$/.test(text)) return text
  const integer = BigInt(text)
  return BigInt.asIntN(64, integer) === integer ? integer : text
}

/** Returns a copy of `target` with the value at the path. Creates missing maps and lists. */
export function assign(target: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value
  if (typeof key === 'string' && (target === undefined || isPlainObject(target))) {
    const map: Values = { ...target }
    if (key) setOwn(map, key, assign(fieldOf(map, key), rest, value))
    return map
  }
  if (typeof key === 'number' && (target === undefined || Array.isArray(target))) {
    const list: unknown[] = [...(target ?? [])]
    while (list.length < key) list.push(null)
    const item = list[key]
    list[key] = assign(item && typeof item === 'object' ? item : undefined, rest, value)
    return list
  }
  const wanted = goType(typeof key === 'string' ? {} : [])
  throw new HelmError(
    `unable to parse key: interface conversion: interface {} is ${goType(target)}, not ${wanted}`,
  )
}

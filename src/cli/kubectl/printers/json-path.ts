import { compareText, goValue } from '../../../api/machinery/go-text'
import { bytesOf } from '../../../userland/files/bytes'
import { compactJson, jsonText } from './json'
import {
  type Filter,
  type Path,
  PathFault,
  type PathNode,
  parseJsonPath,
  type Slice,
  type TemplatePart,
} from './json-path-syntax'

export interface PathOptions {
  /** A field that is missing gives nothing instead of an error. */
  readonly allowsMissing?: boolean
}

type Values = readonly unknown[]

/** Where a template's `{range}` and `{end}` have led so far. */
interface Ranges {
  /** How many are open. */
  open: number
  /** Just begun, or just ended, by the part that was read last. */
  begun: boolean
  ended: boolean
  /** The part that ended the last one. */
  lastEnd: number
}

/** How deep `{range}` may be nested: it is evaluated recursively. */
const rangeDepthMax = 100
/** Unions, `..` and `{range}` multiply values, and a path is evaluated without letting time pass. */
const valuesMax = 20_000_000

/** What each part of a template finds in an object. Throws a `PathFault`. */
export function findByPath(
  template: string,
  object: unknown,
  options: PathOptions = {},
): readonly Values[] {
  const parts = parseJsonPath(template)
  const ranges: Ranges = { open: 0, begun: false, ended: false, lastEnd: -1 }
  return findFrom(parts, 0, object, new PathReader(options, ranges))
}

function findFrom(
  parts: readonly TemplatePart[],
  first: number,
  object: unknown,
  reader: PathReader,
): readonly Values[] {
  const { ranges } = reader
  const found: Values[] = []
  for (let at = first; at < parts.length; at++) {
    const part = parts[at] as TemplatePart
    reader.count(typeof part === 'string' ? part.length : 1)
    const values = typeof part === 'string' ? [part] : reader.read(part, [object])
    if (ranges.ended) {
      ranges.ended = false
      ranges.lastEnd = at
      break
    }
    if (!ranges.begun) {
      found.push(values)
      continue
    }
    ranges.begun = false
    if (++ranges.open > rangeDepthMax) {
      throw new PathFault(`range is nested more than ${rangeDepthMax} levels deep`)
    }
    for (const value of values) {
      for (const inner of findFrom(parts, at + 1, value, reader)) found.push(inner)
    }
    // What is inside is read even for nothing: only so its end is found.
    if (values.length === 0) findFrom(parts, at + 1, undefined, reader)
    ranges.open--
    if (ranges.lastEnd > at) at = ranges.lastEnd
  }
  return found
}

class PathReader {
  readonly ranges: Ranges
  readonly #options: PathOptions
  #values = 0

  constructor(options: PathOptions, ranges: Ranges) {
    this.#options = options
    this.ranges = ranges
  }

  read(path: Path, from: Values): Values {
    let values = from
    for (const node of path) {
      values = this.#step(node, values)
      this.count(1 + values.length)
    }
    return values
  }

  count(values: number): void {
    this.#values += values
    if (this.#values > valuesMax) {
      throw new PathFault(`the path exceeds Kubarium's limit of ${valuesMax} values`)
    }
  }

  #step(node: PathNode, values: Values): Values {
    switch (node.type) {
      case 'text':
        return [node.text]
      case 'literal':
        return values.map(() => node.value)
      case 'field':
        return this.#field(node.name, values)
      case 'slice':
        return present(values).flatMap((value) => sliced(value, node.slice))
      case 'filter':
        return values.flatMap((value) => this.#filtered(value, node.filter))
      case 'union':
        return node.paths.flatMap((path) => this.read(path, values))
      case 'wildcard':
        return present(values).flatMap(partsOf)
      case 'recursive':
        return descend(values)
      case 'word':
        return this.#word(node.word, values)
    }
  }

  #word(word: string, values: Values): Values {
    if (word === 'range') {
      this.ranges.begun = true
      return values
    }
    if (word !== 'end') throw new PathFault(`unrecognized identifier ${word}`)
    if (this.ranges.open === 0) throw new PathFault('not in range, nothing to end')
    this.ranges.ended = true
    return []
  }

  #field(name: string, values: Values): Values {
    const found = present(values).flatMap((value) =>
      isMap(value) && Object.hasOwn(value, name) ? [value[name]] : [],
    )
    if (found.length === 0 && values.length > 0 && !this.#options.allowsMissing) {
      throw new PathFault(`${name} is not found`)
    }
    return found
  }

  #filtered(value: unknown, { left, operator, right }: Filter): Values {
    if (!Array.isArray(value)) {
      throw new PathFault(`${goValue(value)} is not array or slice and cannot be filtered`)
    }
    return value.filter((item) => {
      if (operator === 'exists') return this.#exists(left, item)
      const one = this.#single(left, item)
      const other = this.#single(right, item)
      return one.length > 0 && other.length > 0 && compares(one[0], operator, other[0])
    })
  }

  #exists(path: Path, item: unknown): boolean {
    try {
      return this.read(path, [item]).length > 0
    } catch (fault) {
      if (fault instanceof PathFault) return false
      throw fault
    }
  }

  #single(path: Path, item: unknown): Values {
    const found = this.read(path, [item])
    if (found.length > 1) throw new PathFault('can only compare one element at a time')
    return found
  }
}

type GoMap = { readonly [key: string]: unknown }

const isMap = (value: unknown): value is GoMap =>
  value !== null && typeof value === 'object' && !Array.isArray(value)

const present = (values: Values) => values.filter((value) => value !== null && value !== undefined)

/** Of a map, a list or, as in Go, the bytes of a text. */
function partsOf(value: unknown): Values {
  if (Array.isArray(value)) return value
  if (typeof value === 'string') return [...bytesOf(value)].map((byte) => byte.charCodeAt(0))
  if (!isMap(value)) return []
  return Object.keys(value)
    .sort(compareText)
    .map((key) => value[key])
}

function descend(values: Values): Values {
  return present(values).flatMap((value) => {
    if (typeof value === 'string') return value === '' ? [] : [value]
    const parts = partsOf(value)
    return parts.length === 0 ? [] : [value, ...descend(parts)]
  })
}

function sliced(value: unknown, { start: from = 0, end: to, step = 1, isIndex }: Slice): Values {
  if (!Array.isArray(value)) throw new PathFault(`${typeName(value)} is not array or slice`)
  const { length } = value
  const start = from < 0 ? from + length : from
  let end = isIndex ? from + 1 : (to ?? length)
  if (end < 0 || (end === 0 && isIndex)) end += length
  if (start === end) return []
  const outOfBounds = (index: number) =>
    new PathFault(`array index out of bounds: index ${index}, length ${length}`)
  if (start >= length || start < 0) throw outOfBounds(start)
  if (end > length || end < 0) throw outOfBounds(end - 1)
  if (start > end) {
    throw new PathFault(`starting index ${start} is greater than ending index ${end}`)
  }
  if (step <= 0) throw new PathFault('step must be > 0')
  return value.slice(start, end).filter((_, at) => at % step === 0)
}

export function typeName(value: unknown): string {
  if (Array.isArray(value)) return '[]interface {}'
  if (typeof value === 'string') return 'string'
  if (typeof value === 'boolean') return 'bool'
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64'
  return 'map[string]interface {}'
}

function compares(left: unknown, operator: string, right: unknown): boolean {
  for (const value of [left, right]) {
    if (value === null || typeof value === 'object') {
      throw new PathFault('invalid type for comparison')
    }
  }
  if (typeName(left) !== typeName(right)) throw new PathFault('incompatible types for comparison')
  if (operator === '==') return left === right
  if (operator === '!=') return left !== right
  const order = orders[operator]
  if (!order) throw new PathFault(`unrecognized filter operator ${operator}`)
  if (typeof left === 'boolean') throw new PathFault('invalid type for comparison')
  const [a, b] = [left as string, right as string]
  return order(a < b ? -1 : a > b ? 1 : 0)
}

const orders: { readonly [operator: string]: (order: number) => boolean } = {
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
}

/** What `-o jsonpath=…` prints. */
export const pathText = (found: readonly Values[]) =>
  found.map((values) => values.map(valueText).join(' ')).join('')

/** What `-o jsonpath-as-json=…` prints: a list for each part. */
export const pathJson = (found: readonly Values[]) =>
  found.map((values) => `${jsonText(values)}\n`).join('')

export function valueText(value: unknown): string {
  if (value === null) return '<nil>'
  return typeof value === 'object' ? compactJson(value) : String(value)
}

/** `metadata.name`, `.metadata.name` and `{metadata.name}` mean `{.metadata.name}`. */
export function relaxedPath(text: string): string {
  if (text === '') return text
  const found = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(text)
  if (found) return `{.${found[1] ?? found[2]}}`
  throw new PathFault(
    `unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'`,
  )
}

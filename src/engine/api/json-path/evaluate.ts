// Evaluates JSONPath templates: client-go's `JSONPath.FindResults`.

import { bytesOf } from '../../std/bytes'
import { compareText, goValue } from '../../std/go-text'
import { isPlainObject } from '../../std/plain-object'
import {
  JsonPathError,
  type JsonPathNodes,
  type PathFilter,
  type PathNode,
  parseJsonPath,
  type Slice,
  type TemplatePart,
} from './syntax'

export interface PathOptions {
  /** Whether a JSONPath that refers to a missing field yields no values instead of an error. */
  readonly allowsMissing?: boolean
}

export type PathValues = readonly unknown[]

/** The state of `{range}` and `{end}` during the evaluation of a template. */
interface RangeState {
  /** The number of `{range}` blocks that are open. */
  open: number
  /** Whether the JSONPath template part that was just evaluated opened a `{range}`. */
  started: boolean
  /** Whether the JSONPath template part that was just evaluated was an `{end}`. */
  ended: boolean
  /**
   * The index of the JSONPath template part whose `{end}` closed the most recent `{range}`, or -1
   * if there is none.
   */
  lastEnd: number
}

/** The maximum nesting depth of `{range}`. A limit is needed because evaluation is recursive. */
const rangeDepthMax = 100
/**
 * The maximum number of values that one evaluation may produce. Unions, `..` and `{range}` multiply
 * values, and evaluation never yields to the simulation.
 */
const valuesMax = 20_000_000

/**
 * Evaluates a JSONPath template against an object, and returns the values of each template part.
 * Throws a `JsonPathError`.
 */
export function findByPath(
  template: string,
  object: unknown,
  options: PathOptions = {},
): readonly PathValues[] {
  const parts = parseJsonPath(template)
  const ranges: RangeState = { open: 0, started: false, ended: false, lastEnd: -1 }
  return findFrom(parts, 0, object, new PathEvaluator(options, ranges))
}

function findFrom(
  parts: readonly TemplatePart[],
  first: number,
  object: unknown,
  evaluator: PathEvaluator,
): readonly PathValues[] {
  const { ranges } = evaluator
  const found: PathValues[] = []
  for (let index = first; index < parts.length; index++) {
    const part = parts[index] as TemplatePart
    evaluator.count(typeof part === 'string' ? part.length : 1)
    const values = typeof part === 'string' ? [part] : evaluator.evaluate(part, [object])
    if (ranges.ended) {
      ranges.ended = false
      ranges.lastEnd = index
      break
    }
    if (!ranges.started) {
      found.push(values)
      continue
    }
    ranges.started = false
    if (++ranges.open > rangeDepthMax) {
      throw new JsonPathError(`range is nested more than ${rangeDepthMax} levels deep`)
    }
    for (const value of values) {
      for (const inner of findFrom(parts, index + 1, value, evaluator)) found.push(inner)
    }
    // Even if a JSONPath `{range}` has no values, evaluate its body once to find the matching
    // `{end}`.
    if (values.length === 0) findFrom(parts, index + 1, undefined, evaluator)
    ranges.open--
    if (ranges.lastEnd > index) index = ranges.lastEnd
  }
  return found
}

class PathEvaluator {
  readonly ranges: RangeState
  readonly #options: PathOptions
  #valueCount = 0

  constructor(options: PathOptions, ranges: RangeState) {
    this.#options = options
    this.ranges = ranges
  }

  evaluate(path: JsonPathNodes, from: PathValues): PathValues {
    let values = from
    for (const node of path) {
      values = this.#step(node, values)
      this.count(1 + values.length)
    }
    return values
  }

  count(values: number): void {
    this.#valueCount += values
    if (this.#valueCount > valuesMax) {
      throw new JsonPathError(`the path exceeds Kubarium's limit of ${valuesMax} values`)
    }
  }

  #step(node: PathNode, values: PathValues): PathValues {
    switch (node.type) {
      case 'text':
        return [node.text]
      case 'literal':
        return values.map(() => node.value)
      case 'field':
        return this.#field(node.name, values)
      case 'slice':
        return present(values).flatMap((value) => applySlice(value, node.slice))
      case 'filter':
        return values.flatMap((value) => this.#filter(value, node.filter))
      case 'union':
        return node.paths.flatMap((path) => this.evaluate(path, values))
      case 'wildcard':
        return present(values).flatMap(childrenOf)
      case 'recursive':
        return descend(values)
      case 'word':
        return this.#identifier(node.word, values)
    }
  }

  #identifier(word: string, values: PathValues): PathValues {
    if (word === 'range') {
      this.ranges.started = true
      return values
    }
    if (word !== 'end') throw new JsonPathError(`unrecognized identifier ${word}`)
    if (this.ranges.open === 0) throw new JsonPathError('not in range, nothing to end')
    this.ranges.ended = true
    return []
  }

  #field(name: string, values: PathValues): PathValues {
    const found = present(values).flatMap((value) =>
      isPlainObject(value) && Object.hasOwn(value, name) ? [value[name]] : [],
    )
    if (found.length === 0 && values.length > 0 && !this.#options.allowsMissing) {
      throw new JsonPathError(`${name} is not found`)
    }
    return found
  }

  #filter(value: unknown, { left, operator, right }: PathFilter): PathValues {
    if (!Array.isArray(value)) {
      throw new JsonPathError(`${goValue(value)} is not array or slice and cannot be filtered`)
    }
    return value.filter((item) => {
      if (operator === 'exists') return this.#exists(left, item)
      const values = this.#single(left, item)
      const other = this.#single(right, item)
      return (
        values.length > 0 && other.length > 0 && evaluateComparison(values[0], operator, other[0])
      )
    })
  }

  #exists(path: JsonPathNodes, item: unknown): boolean {
    try {
      return this.evaluate(path, [item]).length > 0
    } catch (error) {
      if (error instanceof JsonPathError) return false
      throw error
    }
  }

  #single(path: JsonPathNodes, item: unknown): PathValues {
    const found = this.evaluate(path, [item])
    if (found.length > 1) throw new JsonPathError('can only compare one element at a time')
    return found
  }
}

const present = (values: PathValues) =>
  values.filter((value) => value !== null && value !== undefined)

/**
 * Returns the children of a value: a list's items, a map's values in key order or, as in Go, a
 * string's bytes.
 */
function childrenOf(value: unknown): PathValues {
  if (Array.isArray(value)) return value
  if (typeof value === 'string') return [...bytesOf(value)].map((byte) => byte.charCodeAt(0))
  if (!isPlainObject(value)) return []
  return Object.keys(value)
    .sort(compareText)
    .map((key) => value[key])
}

function descend(values: PathValues): PathValues {
  return present(values).flatMap((value) => {
    if (typeof value === 'string') return value === '' ? [] : [value]
    const parts = childrenOf(value)
    return parts.length === 0 ? [] : [value, ...descend(parts)]
  })
}

function applySlice(
  value: unknown,
  { start: from = 0, end: to, step = 1, isIndex }: Slice,
): PathValues {
  if (!Array.isArray(value)) throw new JsonPathError(`${typeName(value)} is not array or slice`)
  const { length } = value
  const start = from < 0 ? from + length : from
  let end = isIndex ? from + 1 : (to ?? length)
  if (end < 0 || (end === 0 && isIndex)) end += length
  if (start === end) return []
  const outOfBounds = (index: number) =>
    new JsonPathError(`array index out of bounds: index ${index}, length ${length}`)
  if (start >= length || start < 0) throw outOfBounds(start)
  if (end > length || end < 0) throw outOfBounds(end - 1)
  if (start > end) {
    throw new JsonPathError(`starting index ${start} is greater than ending index ${end}`)
  }
  if (step <= 0) throw new JsonPathError('step must be > 0')
  return value.slice(start, end).filter((_, index) => index % step === 0)
}

export function typeName(value: unknown): string {
  if (Array.isArray(value)) return '[]interface {}'
  if (typeof value === 'string') return 'string'
  if (typeof value === 'boolean') return 'bool'
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64'
  return 'map[string]interface {}'
}

function evaluateComparison(left: unknown, operator: string, right: unknown): boolean {
  for (const value of [left, right]) {
    if (value === null || typeof value === 'object') {
      throw new JsonPathError('invalid type for comparison')
    }
  }
  if (typeName(left) !== typeName(right))
    throw new JsonPathError('incompatible types for comparison')
  if (operator === '==') return left === right
  if (operator === '!=') return left !== right
  const order = orderOperators[operator]
  if (!order) throw new JsonPathError(`unrecognized filter operator ${operator}`)
  if (typeof left === 'boolean') throw new JsonPathError('invalid type for comparison')
  const [a, b] = [left as string, right as string]
  return order(a < b ? -1 : a > b ? 1 : 0)
}

const orderOperators: { readonly [operator: string]: (order: number) => boolean } = {
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
}

// The jq builtins that are implemented in TypeScript. Upstream has them in `builtin.c`.
import { bytesOf } from '../../../../../std/bytes'
import { addValues, splitString } from './arithmetic'
import { gmtime, mktime, requireNumber, strftime, strptime } from './date-functions'
import { applyFormat, toJqString } from './formats'
import {
  compareJson,
  describeValue,
  formatJson,
  isArray,
  isObject,
  JqError,
  type Json,
  sortedKeys,
  typeOf,
} from './json'
import { JsonParseError, parseJson } from './json-reader'
import { library } from './library'
import { deletePath, indices, isJsonEqual, setPath } from './paths'
import { applyReplacements, explode, implode, matchRegex } from './string-functions'

type Native = (input: Json, ...args: readonly Json[]) => Json

function lengthOf(input: Json): Json {
  if (typeof input === 'string') return [...input].length
  if (typeof input === 'number') return Math.abs(input)
  if (input === null) return 0
  if (isArray(input)) return input.length
  if (isObject(input)) return input.size
  throw new JqError(`${describeValue(input)} has no length`)
}

function keysOf(input: Json, isSorted: boolean): Json {
  if (isArray(input)) return input.map((_, i) => i)
  if (!isObject(input)) throw new JqError(`${describeValue(input)} has no keys`)
  return isSorted ? sortedKeys(input) : [...input.keys()]
}

function has(input: Json, key: Json = null): Json {
  if (isObject(input) && typeof key === 'string') return input.has(key)
  if (isArray(input) && typeof key === 'number') return key >= 0 && key < input.length
  throw new JqError(`Cannot check whether ${typeOf(input)} has a ${typeOf(key)} key`)
}

function contains(input: Json, part: Json = null): boolean {
  if (isObject(input) && isObject(part)) {
    return [...part].every(
      ([key, value]) => input.has(key) && contains(input.get(key) as Json, value),
    )
  }
  if (isArray(input) && isArray(part)) {
    return part.every((item) =>
      input.some((other) => typeOf(other) === typeOf(item) && contains(other, item)),
    )
  }
  if (typeof input === 'string' && typeof part === 'string') return input.includes(part)
  if (typeOf(input) === typeOf(part)) return isJsonEqual(input, part)
  throw new JqError(
    `${describeValue(input)} and ${describeValue(part)} cannot have their containment checked`,
  )
}

function fromJson(input: Json): Json {
  if (typeof input !== 'string')
    throw new JqError(`${describeValue(input)} only strings can be parsed`)
  try {
    return parseJson(input)
  } catch (error) {
    if (!(error instanceof JsonParseError)) throw error
    throw new JqError(`${error.message} (while parsing '${input}')`)
  }
}

function toNumber(input: Json): Json {
  if (typeof input === 'number') return input
  if (typeof input !== 'string')
    throw new JqError(`${describeValue(input)} cannot be parsed as a number`)
  const value = fromJson(input)
  if (typeof value !== 'number')
    throw new JqError(`${describeValue(input)} cannot be parsed as a number`)
  return value
}

function requireArray(input: Json, operation: string): readonly Json[] {
  if (isArray(input)) return input
  throw new JqError(`${describeValue(input)} cannot be ${operation}, as it is not an array`)
}

/**
 * Pairs each item with its sort key, the result of `f` in `sort_by(f)`, and sorts the pairs by key.
 */
function sortByKeys(
  input: Json,
  keys: Json = [],
  operation = 'sorted',
): { item: Json; key: Json }[] {
  const keyed = requireArray(input, operation).map((item, i) => ({
    item,
    key: (keys as readonly Json[])[i] ?? null,
  }))
  return keyed.sort((a, b) => compareJson(a.key, b.key))
}

function groupByKeys(input: Json, keys: Json = []): Json {
  const groups: { readonly key: Json; readonly items: Json[] }[] = []
  for (const { item, key } of sortByKeys(input, keys, 'grouped')) {
    const last = groups.at(-1)
    if (last && compareJson(last.key, key) === 0) last.items.push(item)
    else groups.push({ key, items: [item] })
  }
  return groups.map(({ items }) => items)
}

/**
 * Returns the item with the largest key, or the smallest if `sign` is -1. Among ties, the maximum
 * is the last item and the minimum is the first.
 */
function extreme(input: Json, keys: Json = input, sign: 1 | -1 = 1): Json {
  const items = requireArray(input, 'iterated over')
  let best = 0
  for (let i = 1; i < items.length; i++) {
    const order = compareJson(
      (keys as readonly Json[])[i] as Json,
      (keys as readonly Json[])[best] as Json,
    )
    if (sign > 0 ? order >= 0 : order < 0) best = i
  }
  return items[best] ?? null
}

function flat(input: readonly Json[], depth: number): Json[] {
  return input.flatMap((item) => (isArray(item) && depth > 0 ? flat(item, depth - 1) : [item]))
}

function flatten(input: Json, depth: Json = 1_000): Json {
  if (typeof depth !== 'number' || depth < 0)
    throw new JqError('flatten depth must not be negative')
  if (!isArray(input)) throw new JqError(`Cannot iterate over ${describeValue(input)}`)
  return flat(input, depth)
}

function joinItems(input: Json, separator: Json = ''): Json {
  if (!isArray(input) && !isObject(input)) {
    throw new JqError(`Cannot iterate over ${describeValue(input)}`)
  }
  const items = [...input.values()]
  let text: Json = ''
  for (const [i, one] of items.entries()) {
    const plain =
      one === null
        ? ''
        : typeof one === 'number' || typeof one === 'boolean'
          ? formatJson(one)
          : one
    text = addValues(i === 0 ? text : addValues(text, separator), plain)
  }
  return text
}

function indicesOf(input: Json, target: Json = null): readonly Json[] | null {
  if (input === null) return null
  if (typeof input === 'string' && typeof target === 'string') {
    return indices([...input], [...target])
  }
  if (isArray(input)) return indices(input, isArray(target) ? target : [target])
  throw new JqError(`Cannot determine indices of ${typeOf(target)} in ${typeOf(input)}`)
}

function transpose(input: Json): Json {
  const rows = requireArray(input, 'transposed')
  const width = Math.max(0, ...rows.map((row) => lengthOf(row) as number))
  return Array.from({ length: width }, (_, i) =>
    rows.map((row) => (isArray(row) ? (row[i] ?? null) : null)),
  )
}

/**
 * Returns the events of jq's `tostream`: `[path, leaf]`, and `[path]` after a container's last
 * element.
 */
function streamEvents(value: Json, path: readonly Json[] = []): Json[] {
  const keys = isArray(value) ? value.map((_, i) => i) : isObject(value) ? [...value.keys()] : []
  if (keys.length === 0) return [[path, value]]
  const inner = keys.flatMap((key) => {
    const one = isObject(value)
      ? value.get(key as string)
      : (value as readonly Json[])[key as number]
    return streamEvents(one as Json, [...path, key])
  })
  return [...inner, [[...path, keys.at(-1) as Json]]]
}

function trimNative(pattern: RegExp): Native {
  return (input) => {
    if (typeof input === 'string') return input.replace(pattern, '')
    throw new JqError(`${describeValue(input)} cannot be trimmed`)
  }
}

function caseNative(change: (text: string) => string, name: string): Native {
  return (input) => {
    if (typeof input === 'string') return change(input)
    throw new JqError(`${name} input must be a string`)
  }
}

function affixNative(name: string, test: (text: string, part: string) => boolean): Native {
  return (input, part = null) => {
    if (typeof input === 'string' && typeof part === 'string') return test(input, part)
    throw new JqError(`${name}() requires string inputs`)
  }
}

/**
 * jq's `bsearch`: the index of `target` in a sorted array, or `-1 - insertionIndex` if it is
 * absent.
 */
function bsearch(input: Json, target: Json = null): Json {
  const items = requireArray(input, 'searched from')
  const position = items.findIndex((item) => compareJson(item, target) >= 0)
  const index = position < 0 ? items.length : position
  return compareJson(items[index] ?? null, target) === 0 && index < items.length
    ? index
    : -1 - index
}

const numberPredicate =
  (test: (value: number) => boolean): Native =>
  (input) =>
    test(requireNumber(input))

const all: { readonly [name: string]: Native } = {
  'length/0': lengthOf,
  'utf8bytelength/0': (input) => bytesOf(toJqString(input)).length,
  'keys/0': (input) => keysOf(input, true),
  'keys_unsorted/0': (input) => keysOf(input, false),
  'has/1': has,
  'contains/1': contains,
  'type/0': typeOf,
  'tostring/0': toJqString,
  'tonumber/0': toNumber,
  'tojson/0': (input) => formatJson(input),
  'fromjson/0': fromJson,
  'format/1': (input, format = null) => applyFormat(toJqString(format), input),
  'error/0': (input) => {
    throw new JqError(input)
  },
  'explode/0': explode,
  'implode/0': implode,
  'ascii_downcase/0': caseNative(
    (text) => text.replace(/[A-Z]+/g, (part) => part.toLowerCase()),
    'explode',
  ),
  'ascii_upcase/0': caseNative(
    (text) => text.replace(/[a-z]+/g, (part) => part.toUpperCase()),
    'explode',
  ),
  'startswith/1': affixNative('startswith', (text, part) => text.startsWith(part)),
  'endswith/1': affixNative('endswith', (text, part) => text.endsWith(part)),
  'ltrimstr/1': (input, part) =>
    typeof input === 'string' && typeof part === 'string' && input.startsWith(part)
      ? input.slice(part.length)
      : input,
  'rtrimstr/1': (input, part) =>
    typeof input === 'string' && typeof part === 'string' && part !== '' && input.endsWith(part)
      ? input.slice(0, -part.length)
      : input,
  'trim/0': trimNative(/^\s+|\s+$/g),
  'ltrim/0': trimNative(/^\s+/),
  'rtrim/0': trimNative(/\s+$/),
  'split/1': (input, separator = null) => {
    if (typeof input === 'string' && typeof separator === 'string')
      return splitString(input, separator)
    throw new JqError('split input and separator must be strings')
  },
  'join/1': joinItems,
  '_match/3': (input, pattern = null, flags = null, isTest = null) =>
    matchRegex(input, pattern, flags, isTest),
  '_edited/2': applyReplacements,
  'reverse/0': (input) => {
    if (typeof input === 'string') return [...input].reverse().join('')
    if (input === null) return []
    if (isArray(input)) return input.toReversed()
    throw new JqError(`Cannot reverse ${describeValue(input)}`)
  },
  'sort/0': (input) => [...requireArray(input, 'sorted')].sort((a, b) => compareJson(a, b)),
  '_sort_by/1': (input, keys) => sortByKeys(input, keys).map(({ item }) => item),
  '_group_by/1': groupByKeys,
  'min/0': (input) => extreme(input, input, -1),
  'max/0': (input) => extreme(input),
  '_min_by/1': (input, keys) => extreme(input, keys, -1),
  '_max_by/1': (input, keys) => extreme(input, keys),
  'flatten/0': (input) => flatten(input),
  'flatten/1': flatten,
  'transpose/0': transpose,
  'indices/1': indicesOf,
  'index/1': (input, target) => indicesOf(input, target)?.[0] ?? null,
  'rindex/1': (input, target) => indicesOf(input, target)?.at(-1) ?? null,
  'bsearch/1': bsearch,
  'setpath/2': (input, path = null, value = null) => {
    if (isArray(path)) return setPath(input, path, value)
    throw new JqError('Path must be specified as an array')
  },
  'delpaths/1': (input, paths = null) => {
    if (!isArray(paths)) throw new JqError('Paths must be specified as an array')
    // Delete the last paths first, so that a deletion does not shift the indexes of the remaining
    // paths.
    const last = [...paths].sort((a, b) => compareJson(b, a))
    return last.reduce<Json>((value, path) => {
      if (!isArray(path)) throw new JqError('Path must be specified as an array')
      return deletePath(value, path)
    }, input)
  },
  '_events/0': (input) => streamEvents(input),
  'infinite/0': () => Number.POSITIVE_INFINITY,
  'nan/0': () => Number.NaN,
  'isinfinite/0': numberPredicate((value) => Math.abs(value) === Number.POSITIVE_INFINITY),
  'isnan/0': numberPredicate(Number.isNaN),
  'isnormal/0': numberPredicate((value) => Number.isFinite(value) && Math.abs(value) >= 2 ** -1022),
  'mktime/0': mktime,
  'gmtime/0': gmtime,
  'localtime/0': gmtime,
  'strftime/1': (input, format = null) => strftime(input, format),
  'strflocaltime/1': (input, format = null) => strftime(input, format),
  'strptime/1': (input, format = null) => strptime(input, format),
  'get_search_list/0': () => [],
  'builtins/0': () =>
    [...natives.keys(), ...library.names()].filter((name) => !name.startsWith('_')),
}

const unaryMath = {
  floor: Math.floor,
  ceil: Math.ceil,
  round: (value: number) => Math.sign(value) * Math.round(Math.abs(value)),
  trunc: Math.trunc,
  sqrt: Math.sqrt,
  cbrt: Math.cbrt,
  fabs: Math.abs,
  exp: Math.exp,
  exp2: (value: number) => 2 ** value,
  exp10: (value: number) => 10 ** value,
  log: Math.log,
  log2: Math.log2,
  log10: Math.log10,
  sin: Math.sin,
  cos: Math.cos,
  tan: Math.tan,
  asin: Math.asin,
  acos: Math.acos,
  atan: Math.atan,
  sinh: Math.sinh,
  cosh: Math.cosh,
  tanh: Math.tanh,
}

const binaryMath = {
  pow: (a: number, b: number) => a ** b,
  atan2: Math.atan2,
  fmod: (a: number, b: number) => a % b,
  fmin: Math.min,
  fmax: Math.max,
  ldexp: (a: number, b: number) => a * 2 ** b,
}

/** The native builtins, by `name/arity`. */
export const natives: ReadonlyMap<string, Native> = new Map([
  ...Object.entries(all),
  ...Object.entries(unaryMath).map(([name, apply]): [string, Native] => {
    return [`${name}/0`, (input) => apply(requireNumber(input))]
  }),
  ...Object.entries(binaryMath).map(([name, apply]): [string, Native] => {
    return [`${name}/2`, (_, a = null, b = null) => apply(requireNumber(a), requireNumber(b))]
  }),
])

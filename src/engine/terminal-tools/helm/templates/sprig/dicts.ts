// Sprig's `dict.go`. Where Go's order of keys is random, they are sorted.

import { nested, spend } from '../../../../std/go-template/limits'
import { type Functions, func } from '../../../../std/go-template/signature'
import { fail } from '../../../../std/go-template/syntax'
import {
  type Dict,
  dictOf,
  type GoValue,
  goType,
  isDict,
  isNil,
  isTrue,
  keysOf,
  sortedKeys,
} from '../../../../std/go-template/values'
import { setOwn } from '../../../../std/json'
import { fieldOf } from '../../../../std/plain-object'
import { deepCopy, stringList } from '../values'
import { withMustVariants } from './must'
import { toText } from './strings'

export const dictFunctions: Functions = {
  dict: func('...any', (args) => {
    const dict: Dict = {}
    for (let i = 0; i < args.length; i += 2) {
      setOwn(dict, toText(args[i]), i + 1 < args.length ? args[i + 1] : '')
    }
    return dict
  }),
  get: func('map string', (dict, key) => (Object.hasOwn(dict, key) ? dict[key] : '')),
  set: func('map string any', (dict, key, value) => {
    setOwn(dict, key, value)
    return dict
  }),
  unset: func('map string', (dict, key) => {
    delete dict[key]
    return dict
  }),
  hasKey: func('map string', Object.hasOwn),
  pluck: func('string ...map', (key, dicts) =>
    dicts.filter((dict) => Object.hasOwn(dict, key)).map((dict) => dict[key]),
  ),
  keys: func('...map', (dicts) => stringList(dicts.flatMap(sortedKeys))),
  values: func('map', (dict) => sortedKeys(dict).map((key) => dict[key])),
  pick: func('map ...string', pick),
  omit: func('map ...string', omit),
  dig: func('...any', dig),
  ...withMustVariants({
    merge: func('map ...map', (dict, sources) =>
      sources.reduce((a, b) => merge(a, b, false), dict),
    ),
    mergeOverwrite: func('map ...map', (dict, sources) =>
      sources.reduce((a, b) => merge(a, b, true), dict),
    ),
    deepCopy: func('any', (value) =>
      deepCopy(value ?? fail('reflect: call of reflect.Value.Type on zero Value')),
    ),
  }),
}

function pick(dict: Dict, keys: readonly string[]): Dict {
  const present = keys.filter((key) => Object.hasOwn(dict, key))
  return dictOf(present, (key) => [key, dict[key]])
}

export function omit(dict: Dict, keys: readonly string[]): Dict {
  const copy = pick(dict, keysOf(dict))
  for (const key of keys) delete copy[key]
  return copy
}

function dig(args: readonly GoValue[]): GoValue {
  if (args.length < 3) fail('dig needs at least three arguments')
  let value = args.at(-1)
  for (const key of args.slice(0, -2)) {
    if (!isDict(value)) failAssertion(value, goType({}))
    if (typeof key !== 'string') failAssertion(key, 'string')
    if (!Object.hasOwn(value, key)) return args.at(-2)
    value = value[key]
  }
  return value
}

function failAssertion(value: GoValue, type: string): never {
  fail(`interface conversion: interface {} is ${isNil(value) ? 'nil' : goType(value)}, not ${type}`)
}

/**
 * Merges `source` into `target`, like mergo's `Merge`. An empty value of the target, such as
 * `false` or 0, is replaced even without `overwrites`. The result shares maps with `source`.
 */
function merge(target: Dict, source: Dict, overwrites: boolean): Dict {
  if (target === source) return target
  for (const key of keysOf(source)) {
    spend(4)
    const [old, value] = [fieldOf(target, key), source[key]]
    if (isDict(old) && isDict(value)) {
      nested(() => merge(old, value, overwrites))
      if (isTrue(old)) continue
    }
    if (overwrites || (value !== null && !isTrue(old))) setOwn(target, key, value)
  }
  return target
}

// Sprig's `list.go`. No function changes its list.

import { type Functions, func, type TemplateFunction } from '../../../../std/go-template/signature'
import { fail } from '../../../../std/go-template/syntax'
import { type GoValue, isNil, isTrue, itemsOf, kindOf } from '../../../../std/go-template/values'
import { nilSlice } from '../values'
import { withMustVariants } from './must'
import { toInt64 } from './numbers'
import { deepEqual } from './reflection'

/** Returns a list's items. For another kind of value, fails with `message` and that kind. */
function items(list: GoValue, message: string): readonly GoValue[] {
  if (isNil(list)) fail('runtime error: invalid memory address or nil pointer dereference')
  return itemsOf(list) ?? fail(message.replace('%s', kindOf(list)))
}

const reader = (name: string, read: (list: readonly GoValue[]) => GoValue): TemplateFunction =>
  func('any', (list) => read(items(list, `Cannot find ${name} on type %s`)))

const includes = (list: readonly GoValue[], value: GoValue): boolean =>
  list.some((item) => deepEqual(item, value))

const push = func('any any', (list, item) => [...items(list, 'Cannot push on type %s'), item])

export const listFunctions: Functions = {
  list: func('...any', (values) => values),
  tuple: func('...any', (values) => values),
  concat: func('...any', (lists) => {
    const all: GoValue[] = []
    for (const list of lists) {
      for (const item of items(list, 'Cannot concat type %s as list')) all.push(item)
    }
    return all.length > 0 ? all : nilSlice
  }),
  ...withMustVariants({
    push,
    append: push,
    prepend: func('any any', (list, item) => [item, ...items(list, 'Cannot prepend on type %s')]),
    first: reader('first', (list) => list[0]),
    last: reader('last', (list) => list.at(-1)),
    rest: reader('rest', (list) => (list.length > 0 ? list.slice(1) : nilSlice)),
    initial: reader('initial', (list) => (list.length > 0 ? list.slice(0, -1) : nilSlice)),
    reverse: reader('reverse', (list) => list.toReversed()),
    uniq: reader('uniq', (list) =>
      list.filter((item, index) => list.findIndex((other) => deepEqual(item, other)) === index),
    ),
    compact: func('any', (list) => items(list, 'Cannot compact on type %s').filter(isTrue)),
    without: func('any ...any', (list, omitted) =>
      items(list, 'Cannot find without on type %s').filter((item) => !includes(omitted, item)),
    ),
    has: func('any any', (item, list) =>
      includes(items(list ?? [], 'Cannot find has on type %s'), item),
    ),
    slice: func('any ...any', slice),
    chunk: func('int any', (size, list) => {
      const all = items(list, 'Cannot chunk type %s')
      if (size < 1) fail('runtime error: makeslice: len out of range')
      const length = Math.ceil(all.length / size)
      return Array.from({ length }, (_, index) => all.slice(index * size, (index + 1) * size))
    }),
  }),
}

function slice(list: GoValue, bounds: readonly GoValue[]): GoValue {
  const all = items(list, 'list should be type of slice or array but %s')
  if (all.length === 0) return null
  const [start = 0, end = all.length] = bounds.map((bound) => Number(toInt64(bound)))
  const isValid = start >= 0 && start <= end && end <= all.length
  return isValid ? all.slice(start, end) : fail('reflect.Value.Slice: slice index out of bounds')
}

// Checks an argument against its parameter's type: `evalArg` and `validateType` in `text/template`.

import { fail, type TemplateOperand } from './syntax'
import { type GoValue, goType, Int, integerOf, kindOf, namedTypeOf } from './values'

const constantNames: { readonly [type: string]: string } = {
  string: 'string',
  bool: 'bool',
  int: 'integer',
  float64: 'float',
}

/** Converts an argument for a parameter of `type`. `operand` is undefined for a piped value. */
export function convertArgument(value: GoValue, type: string, operand?: TemplateOperand): GoValue {
  if (type === 'value') return value
  if (type === 'any') return value ?? null
  const isAssignable = kindOf(value) === type && namedTypeOf(value)?.zero === undefined
  if (isAssignable) return value instanceof Int ? Number(value.value) : value
  if (goType(value) === type) return value
  const empty = type === 'map' ? {} : type === 'slice' ? [] : undefined
  const expected = empty ? goType(empty) : type
  if (operand?.type === 'nil') return empty ?? fail(`cannot assign nil to ${expected}`)
  if (value === undefined) return empty ?? fail(`invalid value; expected ${expected}`)
  if (operand?.type !== 'literal') {
    const actual = value === null ? 'interface {}' : goType(value)
    return fail(`wrong type for value; expected ${expected}; got ${actual}`)
  }
  // A number in the template's text is an untyped constant.
  if (type === 'int' && Number.isSafeInteger(value)) return value
  if (type === 'float64' && value instanceof Int) return Number(integerOf(value))
  if (!constantNames[type]) return fail(`can't handle ${operand.text} for arg of type ${expected}`)
  return fail(`expected ${constantNames[type]}; found ${operand.text}`)
}

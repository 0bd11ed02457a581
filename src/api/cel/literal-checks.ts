// The checks of literals that Kubernetes enables after type checking: cel-go's `ASTValidators`.
import { compileGoRegexp } from '../regex/go-regexp'
import type { Checker } from './checker'
import { Meter } from './meter'
import { type Element, type Expr, Issue } from './syntax/ast'
import { formatType, isSameType, unwrapOptional } from './types'
import { ErrorValue } from './values'

/** Returns the invalid durations, timestamps and patterns, and the literals of mixed types. */
export function checkLiterals(checker: Checker): readonly Issue[] {
  const issues: Issue[] = []
  /** The argument lists of `format`, which may mix types. */
  const exempt = new Set<Expr>()
  for (const expr of [...checker.nodes()].reverse()) {
    if (exempt.has(expr) || (expr.is === 'call' && expr.name === 'format')) {
      for (const child of childrenOf(expr)) exempt.add(child)
    }
    if (expr.is === 'call' && hasInvalidLiteral(expr, checker)) {
      issues.push(new Issue(`invalid ${expr.name} argument`, expr.args[0]!.at))
    }
    if (exempt.has(expr)) continue
    if (expr.is === 'list') issues.push(...mixedTypes(expr.items, checker))
    if (expr.is === 'map') {
      const keys = expr.entries.map(({ key }) => ({ value: key, isOptional: false }))
      issues.push(...mixedTypes(keys, checker), ...mixedTypes(expr.entries, checker))
    }
  }
  return issues
}

function childrenOf(expr: Expr): readonly Expr[] {
  if (expr.is === 'call') return expr.target ? [expr.target, ...expr.args] : expr.args
  if (expr.is === 'list') return expr.items.map(({ value }) => value)
  if (expr.is === 'comprehension') return [expr.range, expr.step]
  return expr.is === 'map' ? expr.entries.map(({ value }) => value) : []
}

function hasInvalidLiteral(expr: Expr & { is: 'call' }, checker: Checker): boolean {
  const [arg] = expr.args
  if (arg?.is !== 'literal' || typeof arg.value !== 'string') return false
  if (expr.name === 'matches') return typeof compileGoRegexp(arg.value) === 'string'
  if (expr.name !== 'duration' && expr.name !== 'timestamp') return false
  try {
    checker.calls.get(expr)?.overloads[0]?.run([arg.value], new Meter())
    return false
  } catch (error) {
    if (error instanceof ErrorValue) return true
    throw error
  }
}

function mixedTypes(elements: readonly Element[], checker: Checker): readonly Issue[] {
  const types = elements.map(({ value, isOptional }) => {
    const type = checker.typeOf(value)
    return (isOptional && unwrapOptional(type)) || type
  })
  const index = types.findIndex((type) => !isSameType(types[0]!, type))
  if (index < 0) return []
  const message = `expected type '${formatType(types[0]!)}' but found '${formatType(types[index]!)}'`
  return [new Issue(message, elements[index]!.value.at)]
}

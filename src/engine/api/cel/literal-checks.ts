// The checks of literals that Kubernetes enables after type checking: cel-go's `ASTValidators`.
import { compileGoRegexp } from '../../std/regex/go-regexp'
import type { Checker } from './checker'
import { plan } from './interpreter'
import { formatString, verbsOf } from './library/format-string'
import { CostMeter } from './meter'
import { type CelElement, type Expr, type ExprOf, Issue } from './syntax/ast'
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
    if (expr.is === 'call' && expr.name === 'format') issues.push(...formatIssues(expr))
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

function hasInvalidLiteral(call: ExprOf<'call'>, checker: Checker): boolean {
  const [arg] = call.args
  if (arg?.is !== 'literal' || typeof arg.value !== 'string') return false
  if (call.name === 'matches') return typeof compileGoRegexp(arg.value) === 'string'
  return (
    (call.name === 'duration' || call.name === 'timestamp') && errorOf(call, checker) !== undefined
  )
}

/** Evaluates a call without variables. Undefined if it succeeds. */
function errorOf(call: Expr, checker: Checker): string | undefined {
  try {
    plan(call, checker)({ activation: () => undefined, meter: new CostMeter(), locals: [] })
    return undefined
  } catch (error) {
    if (error instanceof ErrorValue) return error.message
    throw error
  }
}

const CONVERSION = /^(bool|bytes|double|duration|dyn|u?int|string|timestamp)$/

const isConstant = (expr: Expr): boolean =>
  expr.is === 'literal' ||
  (expr.is === 'call' && !expr.target && CONVERSION.test(expr.name) && isConstant(expr.args[0]!))

/** The error of cel-go's optimizer, which converts constants and compiles patterns in advance. */
export function constantError(checker: Checker): string | undefined {
  for (const expr of checker.nodes()) {
    if (expr.is !== 'call') continue
    const pattern = /^(find|findAll|matches)$/.test(expr.name)
      ? checker.calls.get(expr)?.operands[1]
      : undefined
    const regex = pattern?.is === 'literal' ? compileGoRegexp(String(pattern.value)) : undefined
    const error = isConstant(expr) ? errorOf(expr, checker) : regex
    if (typeof error === 'string') return error
  }
  return undefined
}

/**
 * Checks a literal format against a literal list of arguments. Only literals' types are checked.
 */
function formatIssues({ target, args: [list], at }: ExprOf<'call'>): readonly Issue[] {
  if (target?.is !== 'literal' || typeof target.value !== 'string' || list?.is !== 'list') return []
  const verbs = verbsOf(target.value)
  const { length } = list.items
  if (length < verbs.length) return [new Issue(`index ${length} out of range`, at)]
  if (length > verbs.length) {
    const counts = `expected ${verbs.length}, got ${length}`
    return [new Issue(`too many arguments supplied to string.format (${counts})`, at)]
  }
  for (const [i, { value }] of list.items.entries()) {
    try {
      if (value.is === 'literal') formatString(`%${verbs[i]}`, [value.value], new CostMeter())
    } catch (error) {
      if (error instanceof ErrorValue) return [new Issue(error.message, value.at)]
      throw error
    }
  }
  return []
}

function mixedTypes(elements: readonly CelElement[], checker: Checker): readonly Issue[] {
  const types = elements.map(({ value, isOptional }) => {
    const type = checker.typeOf(value)
    return (isOptional && unwrapOptional(type)) || type
  })
  const index = types.findIndex((type) => !isSameType(types[0]!, type))
  if (index < 0) return []
  const message = `expected type '${formatType(types[0]!)}' but found '${formatType(types[index]!)}'`
  return [new Issue(message, elements[index]!.value.at)]
}

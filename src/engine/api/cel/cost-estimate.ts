// The worst-case cost of an expression, given the sizes that a schema allows: cel-go's
// `checker.Cost` with the size estimator of apiextensions-apiserver. Its quirks are kept, because
// they decide which CRDs are accepted.
import type { Checker, ResolvedCall } from './checker'
import { CREATION_COSTS } from './interpreter'
import { type CelOperand, UNKNOWN_SIZE } from './library/overload'
import { ACCUMULATOR, type Expr, type ExprOf } from './syntax/ast'
import { type CelType, unwrapOptional } from './types'
import { sizeOf } from './values'

/** The cost of a node, and what is known about its value. */
interface Estimate {
  readonly cost: number
  /** The largest size of the value, if the expression determines it. */
  readonly size?: number | undefined
  /** The largest sizes of the keys and values of a list or map that the expression builds. */
  readonly entries?: readonly [key: number, value: number] | undefined
  /** The path of the value in the schema. The first element, a variable's name, is ignored. */
  readonly path?: readonly string[] | undefined
}

const FIXED_SIZE_TYPES = new Set(['bool', 'double', 'duration', 'int', 'timestamp', 'uint'])

/** Estimates the cost of a rule whose `self` has the type `root`. */
export function estimateCost(expr: Expr, checker: Checker, root: CelType): number {
  return Math.min(new Estimator(checker, root).estimate(expr).cost, UNKNOWN_SIZE)
}

class Estimator {
  readonly #checker: Checker
  readonly #root: CelType
  readonly #locals: (readonly [string, Omit<Estimate, 'cost'>])[] = []

  constructor(checker: Checker, root: CelType) {
    this.#checker = checker
    this.#root = root
  }

  /** Estimates a node. The size comes from the expression, or else the schema, or else the type. */
  estimate(expr: Expr): Estimate {
    const estimate = this.#estimateNode(expr)
    const { size, path } = estimate
    const type = this.#checker.typeOf(expr)
    const fixedSize = FIXED_SIZE_TYPES.has((unwrapOptional(type) ?? type).name) ? 1 : undefined
    const inferred = this.#schemaSize(path) ?? fixedSize
    const known = expr.is === 'ident' ? (inferred ?? size) : (size ?? inferred)
    return { ...estimate, size: known, cost: Math.min(estimate.cost, UNKNOWN_SIZE) }
  }

  #estimateNode(expr: Expr): Estimate {
    const global = this.#checker.globals.get(expr)
    if (global !== undefined) return { cost: 1, path: [global] }
    switch (expr.is) {
      case 'literal':
        return { cost: 0, size: sizeOf(expr.value) }
      case 'ident':
        return { ...this.#locals.findLast(([name]) => name === expr.name)?.[1], cost: 1 }
      case 'select':
        return this.#select(expr)
      case 'call':
        return this.#call(this.#checker.calls.get(expr)!)
      case 'list':
        return this.#literal(expr.is, [], expr.items)
      case 'map':
        return this.#literal(expr.is, expr.entries, expr.entries)
      case 'struct':
        return this.#literal(expr.is, [], expr.fields)
      case 'comprehension':
        return this.#comprehension(expr)
      case 'bind': {
        const value = this.estimate(expr.value)
        this.#locals.push([expr.name, value])
        const { cost, size, entries } = this.estimate(expr.body)
        this.#locals.pop()
        return { cost: value.cost + cost, size, entries }
      }
    }
  }

  #schemaSize(path: readonly string[] | undefined): number | undefined {
    if (!path?.length) return undefined
    let type: CelType | undefined = this.#root
    for (const name of path.slice(1)) {
      if (name === '@items' || name === '@values') type = type?.params.at(-1)
      else if (name === '@keys') type = type?.name === 'map' ? type.params[0] : undefined
      else type = type?.field?.(name)
    }
    return type && (type.maxSize ?? 0)
  }

  #select({ operand, field, mode }: ExprOf<'select'>): Estimate {
    const { cost, path = [] } = this.estimate(operand)
    if (mode !== 'value') return { cost: mode === 'optional' ? cost + 1 : cost }
    const type = this.#checker.typeOf(operand)
    return { cost: cost + (type.field || type.name === 'map' ? 1 : 0), path: [...path, field] }
  }

  #literal(
    kind: keyof typeof CREATION_COSTS,
    keyed: readonly { readonly key: Expr }[],
    elements: readonly { readonly value: Expr }[],
  ): Estimate {
    const keys = keyed.map(({ key }) => this.estimate(key))
    const values = elements.map(({ value }) => this.estimate(value))
    const cost = CREATION_COSTS[kind] + totalCost(keys) + totalCost(values)
    return {
      cost,
      size: values.length,
      entries: [kind === 'list' ? 1 : largest(keys), largest(values)],
    }
  }

  #call({ name, overloads, operands }: ResolvedCall): Estimate {
    const estimates = operands.map((operand) => this.estimate(operand))
    const [a, b, c] = estimates as [Estimate, Estimate, Estimate]
    const cost = totalCost(estimates)
    switch (name) {
      case '_&&_':
      case '_||_':
        return { cost }
      case 'dyn':
        return { cost: cost + 1, size: a.size, entries: a.entries }
      case '_?_:_':
        return {
          cost: a.cost + Math.max(b.cost, c.cost),
          size: largest([b, c]),
          entries: union(b, c),
        }
      case '_[_]':
        if (unwrapOptional(this.#checker.typeOf(operands[0]!))) return { cost: cost + 1 }
        return { cost: cost + 1, size: a.entries?.[1], path: [...(a.path ?? []), '@items'] }
    }
    const args = operands.map((expr, i) => this.#operand(expr, estimates[i]!)) as [
      CelOperand,
      CelOperand,
    ]
    const sizes = args.map(({ size }) => size) as [number, number]
    const costs = overloads.map((one) => one.estimate?.(...args) ?? one.cost?.(...sizes) ?? 1)
    const results = overloads.flatMap((one) => one.resultSize?.(...args) ?? [])
    return {
      cost: cost + Math.max(...costs),
      size: results.length === 0 ? undefined : Math.min(Math.max(...results), UNKNOWN_SIZE),
      entries: name === '_+_' || name === '@append' ? union(a, b) : undefined,
    }
  }

  #operand(expr: Expr, { size, path }: Estimate): CelOperand {
    return {
      type: this.#checker.typeOf(expr),
      size: size ?? UNKNOWN_SIZE,
      itemSize: this.#schemaSize(path && [...path, '@items']) ?? UNKNOWN_SIZE,
      literal: expr.is === 'literal' ? expr.value : undefined,
    }
  }

  #comprehension(expr: ExprOf<'comprehension'>): Estimate {
    const [range, initial] = [this.estimate(expr.range), this.estimate(expr.initial)]
    const isList = this.#checker.typeOf(expr.range).name === 'list'
    const variable = (part: 0 | 1, step: string): Omit<Estimate, 'cost'> => ({
      size: range.entries?.[part],
      path: [...(range.path ?? []), step],
    })
    const key = variable(0, isList ? '@indices' : '@keys')
    const value = variable(1, isList ? '@items' : '@values')
    const variables = expr.variables.length === 1 && isList ? [value] : [key, value]
    const depth = this.#locals.length
    this.#locals.push([ACCUMULATOR, initial])
    for (const [i, name] of expr.variables.entries()) this.#locals.push([name, variables[i]!])
    const [condition, step, result] = [expr.condition, expr.step, expr.result].map((part) =>
      this.estimate(part),
    ) as [Estimate, Estimate, Estimate]
    this.#locals.length = depth
    const count = range.size ?? UNKNOWN_SIZE
    const cost = totalCost([range, initial, result]) + count * (condition.cost + step.cost)
    return expr.initial.is === 'literal' ? { cost } : { cost, size: count, entries: step.entries }
  }
}

const totalCost = (estimates: readonly Estimate[]): number =>
  estimates.reduce((sum, { cost }) => sum + cost, 0)

const largest = (estimates: readonly Estimate[]): number =>
  estimates.reduce((max, { size }) => Math.max(max, size ?? UNKNOWN_SIZE), 0)

function union({ entries: a }: Estimate, { entries: b }: Estimate): Estimate['entries'] {
  return a && b && [Math.max(a[0], b[0]), Math.max(a[1], b[1])]
}

// Evaluates a checked expression and counts its cost: cel-go's `interpreter`. The tree is planned
// into closures once, and each evaluation runs them with its own `Frame`.
import type { Checker, ResolvedCall } from './checker'
import { numberIn } from './comparison'
import { acceptsArguments } from './library/overload'
import type { CostMeter } from './meter'
import { ACCUMULATOR, type CelElement, type Expr, type ExprOf } from './syntax/ast'
import {
  Boxed,
  ErrorValue,
  fail,
  isList,
  MapLiteral,
  MapValue,
  Optional,
  runtimeTypeName,
  sizeOf,
  typeNameOf,
  type Value,
} from './values'

/** Returns the value of a variable. Undefined if the variable has none. */
export type Activation = (name: string) => Value | undefined

export interface Frame {
  readonly activation: Activation
  readonly meter: CostMeter
  /** The variables of the enclosing macros, outermost first. An accumulator may hold an error. */
  readonly locals: (Value | ErrorValue)[]
}

export type CelEvaluator = (frame: Frame) => Value

/** cel-go's base costs of creating a list, a map and a struct. */
export const CREATION_COSTS = { list: 10, map: 30, struct: 40 } as const

/** Plans the evaluation of an expression that `checker` has accepted. */
export function plan(expr: Expr, checker: Checker): CelEvaluator {
  return new Planner(checker).plan(expr)
}

class Planner {
  readonly #checker: Checker
  /** The names of `Frame.locals` at the node being planned. */
  readonly #locals: string[] = []

  constructor(checker: Checker) {
    this.#checker = checker
  }

  plan(expr: Expr): CelEvaluator {
    const global = this.#checker.globals.get(expr)
    if (global !== undefined) return this.#global(expr, global)
    switch (expr.is) {
      case 'literal':
        return () => expr.value
      case 'ident':
        return readLocal(this.#locals.lastIndexOf(expr.name))
      case 'select':
        return planSelect(expr, this.plan(expr.operand))
      case 'call':
        return this.#call(this.#checker.calls.get(expr)!)
      case 'list':
        return this.#list(expr.items)
      case 'map':
        return this.#map(expr.entries.map((entry) => [this.plan(entry.key), entry]))
      case 'struct':
        return this.#map(
          expr.fields.map((field) => [() => field.name, field]),
          expr.name,
        )
      case 'comprehension':
        return this.#comprehension(expr)
      case 'bind': {
        const [slot, value] = [this.#locals.length, this.plan(expr.value)]
        const [body] = this.#planWithLocals([expr.name], [expr.body])
        return (frame) => {
          frame.locals[slot] = value(frame)
          return body!(frame)
        }
      }
    }
  }

  #planWithLocals(names: readonly string[], exprs: readonly Expr[]): CelEvaluator[] {
    this.#locals.push(...names)
    const evaluators = exprs.map((expr) => this.plan(expr))
    this.#locals.length -= names.length
    return evaluators
  }

  #global(expr: Expr, name: string): CelEvaluator {
    if (this.#checker.typeOf(expr).name === 'type') return () => new Boxed('type', name)
    return ({ activation, meter }) => {
      meter.charge(1)
      const value = activation(name)
      return value === undefined ? fail(`no such attribute(s): ${name}`) : value
    }
  }

  #call(call: ResolvedCall): CelEvaluator {
    const operands = call.operands.map((operand) => this.plan(operand))
    const [a, b, c] = operands as [CelEvaluator, CelEvaluator, CelEvaluator]
    switch (call.name) {
      case '_&&_':
      case '_||_':
        return planLogical(a, b, call.name === '_||_')
      case '_?_:_':
        return (frame) => {
          frame.meter.chargeSteps(1)
          const condition = a(frame)
          if (typeof condition !== 'boolean') return fail('no such overload')
          return condition ? b(frame) : c(frame)
        }
      case '@not_strictly_false':
        return (frame) => {
          frame.meter.charge(1)
          return attempt(a, frame) !== false
        }
      case '_[_]':
      case '_[?_]':
        return (frame) => {
          frame.meter.charge(1)
          return lookUp(a(frame), b(frame), call.name === '_[?_]')
        }
      case 'or':
      case 'orValue':
        return (frame) => {
          const optional = a(frame)
          if (!(optional instanceof Optional)) return fail('no such overload')
          if (optional.value === undefined) return b(frame)
          return call.name === 'or' ? optional : optional.value
        }
      default:
        return (frame) =>
          dispatch(
            call,
            operands.map((operand) => operand(frame)),
            frame.meter,
          )
    }
  }

  /** Plans a list, map or struct element. The result is undefined for an empty optional one. */
  #element({ value, isOptional }: CelElement): (frame: Frame) => Value | undefined {
    const evaluate = this.plan(value)
    if (!isOptional) return evaluate
    return (frame) => {
      const optional = evaluate(frame)
      return optional instanceof Optional ? optional.value : fail('no such overload')
    }
  }

  #list(items: readonly CelElement[]): CelEvaluator {
    const elements = items.map((item) => this.#element(item))
    // cel-go builds a list of constants once, so it has no cost.
    const cost = items.every(({ value }) => value.is === 'literal') ? 0 : CREATION_COSTS.list
    return (frame) => {
      frame.meter.charge(cost)
      frame.meter.chargeSteps(items.length)
      return elements.map((element) => element(frame)).filter((value) => value !== undefined)
    }
  }

  #map(
    entries: readonly (readonly [CelEvaluator, CelElement])[],
    structName?: string,
  ): CelEvaluator {
    const planned = entries.map(([key, element]) => [key, this.#element(element)] as const)
    const isConstant = entries.every(([, { value }]) => value.is === 'literal')
    const cost = structName ? CREATION_COSTS.struct : isConstant ? 0 : CREATION_COSTS.map
    return (frame) => {
      frame.meter.charge(cost)
      frame.meter.chargeSteps(4 * entries.length)
      const map = new MapLiteral(structName)
      for (const [evaluateKey, element] of planned) {
        const [key, value] = [evaluateKey(frame), element(frame)]
        if (value !== undefined) map.set(key, value)
      }
      return map
    }
  }

  #comprehension(expr: ExprOf<'comprehension'>): CelEvaluator {
    const slot = this.#locals.length
    const [range, initial] = [this.plan(expr.range), this.plan(expr.initial)]
    const [condition, step, result] = this.#planWithLocals(
      [ACCUMULATOR, ...expr.variables],
      [expr.condition, expr.step, expr.result],
    ) as [CelEvaluator, CelEvaluator, CelEvaluator]
    const hasTwoVariables = expr.variables.length === 2
    return (frame) => {
      const { locals } = frame
      const source = range(frame)
      const map = source instanceof MapValue ? source : undefined
      const items = map?.keys() ?? source
      if (!isList(items)) return fail(`got '${goTypeName(source)}', expected iterable type`)
      locals[slot] = initial(frame)
      for (let i = 0; i < items.length && condition(frame) !== false; i++) {
        const item = items[i]!
        locals[slot + 1] = hasTwoVariables && !map ? BigInt(i) : item
        if (hasTwoVariables) locals[slot + 2] = map ? map.require(item) : item
        locals[slot] = attempt(step, frame)
      }
      return result(frame)
    }
  }
}

/** The work of throwing and catching an `ErrorValue`, in the meter's steps. */
const errorSteps = 100

function attempt(evaluate: CelEvaluator, frame: Frame): Value | ErrorValue {
  try {
    return evaluate(frame)
  } catch (error) {
    if (!(error instanceof ErrorValue)) throw error
    frame.meter.chargeSteps(errorSteps)
    return error
  }
}

function readLocal(slot: number): CelEvaluator {
  return ({ locals, meter }) => {
    meter.charge(1)
    const value = locals[slot] as Value | ErrorValue
    if (value instanceof ErrorValue) throw value
    return value
  }
}

/** Plans `&&` or `||`. If either operand is `decisive`, an error in the other is ignored. */
function planLogical(left: CelEvaluator, right: CelEvaluator, decisive: boolean): CelEvaluator {
  return (frame) => {
    frame.meter.chargeSteps(1)
    const a = attempt(left, frame)
    if (a === decisive) return a
    const b = attempt(right, frame)
    if (b === decisive) return b
    const wrong = typeof a === 'boolean' ? b : a
    if (wrong instanceof ErrorValue) throw wrong
    return typeof wrong === 'boolean' ? wrong : fail('no such overload')
  }
}

function planSelect({ field, mode }: ExprOf<'select'>, operand: CelEvaluator): CelEvaluator {
  return (frame) => {
    const value = operand(frame)
    frame.meter.charge(1)
    if (mode !== 'presence') return lookUp(value, field, mode === 'optional')
    return (lookUp(value, field, true) as Optional).value !== undefined
  }
}

/** Selects a field, key or index. The result is optional if the selection or the container is. */
function lookUp(container: Value, key: Value, isOptional: boolean): Value {
  if (container instanceof Optional) {
    return container.value === undefined ? container : lookUp(container.value, key, true)
  }
  if (container instanceof MapValue) {
    return isOptional ? new Optional(container.get(key)) : container.require(key)
  }
  if (!isList(container)) return isOptional ? Optional.none : fail(`no such key: ${key}`)
  const index = Number(numberIn(key) ?? fail(`unsupported index type '${typeNameOf(key)}' in list`))
  if (!Number.isInteger(index)) return fail(`unsupported index value ${index} in list`)
  if (isOptional) return new Optional(container[index])
  return index in container ? container[index]! : fail(`index out of bounds: ${index}`)
}

/** The functions that cel-go dispatches on the first operand. Their errors name no types. */
const TRAIT_FUNCTION = /^(_.*_|[!-]_|@in|matches|contains|startsWith|endsWith)$/

function dispatch({ name, overloads }: ResolvedCall, args: Value[], meter: CostMeter): Value {
  const overload = overloads.find((candidate) => acceptsArguments(candidate, args))
  if (!overload) {
    if (name === 'size') return fail('no such overload: size')
    const types = args.map((arg) => runtimeTypeName(typeNameOf(arg))).join(', ')
    return fail(
      TRAIT_FUNCTION.test(name) ? 'no such overload' : `no such overload: ${name}(${types})`,
    )
  }
  meter.charge(overload.cost ? overload.cost(...(args.map(sizeOf) as [number, number])) : 1)
  return overload.run(args, meter)
}

function goTypeName(value: Value): string {
  const name = typeNameOf(value)
  return `types.${name[0]!.toUpperCase()}${name.slice(1)}`
}

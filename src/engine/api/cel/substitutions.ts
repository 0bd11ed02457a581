// Type inference for the checker: cel-go's `isAssignable` and `substitute`.
import { Issue } from './syntax/ast'
import { type CelType, DYN, isDynOrError, isSameType, isTypeVariable, simpleType } from './types'

/** The types that `null` is not assignable to. */
const NOT_NULLABLE = new Set('bool bytes double int uint string list map type'.split(' '))

/**
 * The most type nodes that checking one expression may visit. Each `map(x, {x: x})` in a chain
 * doubles the size of the type.
 */
const stepsMax = 1_000_000

/** The types that the checker has inferred for its type variables. */
export class Substitutions {
  readonly #types = new Map<string, CelType>()
  /** The previous entries of `#types`, for undoing an assignment that fails halfway. */
  readonly #undoLog: (readonly [string, CelType | undefined])[] = []
  #variables = 0
  #steps = 0

  newVariable(): CelType {
    return simpleType(`_var${this.#variables++}`)
  }

  /** Whether each type is assignable to its counterpart. If so, keeps what that implies. */
  assign(from: readonly CelType[], to: readonly CelType[]): boolean {
    this.#undoLog.length = 0
    if (this.#assignAll(from, to)) return true
    for (const [name, type] of this.#undoLog.reverse()) {
      if (type) this.#types.set(name, type)
      else this.#types.delete(name)
    }
    return false
  }

  /** Replaces type variables with their inferred types. Unbound ones become `unbound`, if given. */
  resolve(type: CelType, unbound?: CelType): CelType {
    this.#step()
    if (isTypeVariable(type)) {
      const bound = this.#types.get(type.name)
      return bound ? this.resolve(bound, unbound) : (unbound ?? type)
    }
    if (type.params.length === 0) return type
    return { ...type, params: type.params.map((param) => this.resolve(param, unbound)) }
  }

  #step(): void {
    if (++this.#steps > stepsMax) throw new Issue('expression is too complex to type-check')
  }

  #assignAll(from: readonly CelType[], to: readonly CelType[]): boolean {
    return from.length === to.length && from.every((type, i) => this.#assignOne(type, to[i]!))
  }

  #assignOne(from: CelType, to: CelType): boolean {
    this.#step()
    if (isTypeVariable(to)) {
      if (this.#bind(to, from)) return true
      if (this.#types.has(to.name)) return false
    }
    if (isTypeVariable(from)) return this.#bind(from, to)
    if (isDynOrError(from) || isDynOrError(to)) return true
    if (from.name === 'null') return !NOT_NULLABLE.has(to.name)
    if (to.name === 'null') return !NOT_NULLABLE.has(from.name)
    return (
      from.name === to.name && (from.name === 'type' || this.#assignAll(from.params, to.params))
    )
  }

  #bind(variable: CelType, type: CelType): boolean {
    const bound = this.#types.get(variable.name)
    if (variable.name === type.name || (bound && isSameType(bound, type))) return true
    if (bound && !this.#assignOne(type, bound)) return false
    const next = bound ? mostGeneral(type, bound) : type
    if (this.#occursIn(variable, next)) return bound !== undefined
    this.#undoLog.push([variable.name, bound])
    this.#types.set(variable.name, next)
    return true
  }

  #occursIn(variable: CelType, type: CelType): boolean {
    this.#step()
    if (variable.name === type.name) return true
    const bound = isTypeVariable(type) ? this.#types.get(type.name) : undefined
    return (bound ? [bound] : type.params).some((inner) => this.#occursIn(variable, inner))
  }
}

/** The less specific of two types that are assignable to each other. */
export const mostGeneral = (a: CelType, b: CelType): CelType => (isAtMostAsSpecific(a, b) ? a : b)

function isAtMostAsSpecific(a: CelType, b: CelType): boolean {
  if (a.name === DYN.name || isTypeVariable(a)) return true
  if (a.name !== b.name) return false
  return a.name === 'type' || a.params.every((param, i) => isAtMostAsSpecific(param, b.params[i]!))
}

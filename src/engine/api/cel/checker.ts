// Infers the type of every node and resolves overloads: cel-go's `checker`.
import type { Overload } from './library/overload'
import { mostGeneral, Substitutions } from './substitutions'
import {
  ACCUMULATOR,
  type CelElement,
  type Expr,
  type ExprOf,
  Issue,
  qualifiedName,
} from './syntax/ast'
import {
  BOOL,
  type CelType,
  DYN,
  ERROR,
  formatType,
  INT,
  isDynOrError,
  isSameType,
  isTypeVariable,
  listOf,
  mapOf,
  optionalOf,
  simpleType,
  unwrapOptional,
} from './types'
import { typeNameOf } from './values'

/** The names that an expression may use. */
export interface Declarations {
  /** The type of a variable or of a type's name. Undefined if the name isn't declared. */
  identifier(name: string): CelType | undefined
  /** Undefined if there is no such function. */
  overloads(name: string): readonly Overload[] | undefined
}

/** The overloads that a call may dispatch to, and its operands, the receiver first. */
export interface ResolvedCall {
  readonly name: string
  readonly overloads: readonly Overload[]
  readonly operands: readonly Expr[]
}

/** Type-checks one expression. After `check`, the public members describe its nodes. */
export class Checker {
  readonly issues: Issue[] = []
  readonly calls = new Map<Expr, ResolvedCall>()
  /** The nodes that name a declared variable or type, which may be qualified, and their names. */
  readonly globals = new Map<Expr, string>()
  readonly #types = new Map<Expr, CelType>()
  readonly #finalTypes = new Map<Expr, CelType>()
  readonly #declarations: Declarations
  readonly #substitutions = new Substitutions()
  readonly #locals: (readonly [string, CelType])[] = []

  constructor(declarations: Declarations) {
    this.#declarations = declarations
  }

  /** The checked nodes, children before their parents. */
  nodes(): Iterable<Expr> {
    return this.#types.keys()
  }

  /** The type of a checked node, with `dyn` for what could not be inferred. */
  typeOf(expr: Expr): CelType {
    const type =
      this.#finalTypes.get(expr) ?? this.#substitutions.resolve(this.#types.get(expr)!, DYN)
    this.#finalTypes.set(expr, type)
    return type
  }

  check(expr: Expr): CelType {
    const type = this.#infer(expr)
    this.#types.set(expr, type)
    return type
  }

  #infer(expr: Expr): CelType {
    switch (expr.is) {
      case 'literal':
        return simpleType(typeNameOf(expr.value))
      case 'ident':
        return this.#local(expr.name) ?? this.#global(expr) ?? this.#undeclared(expr, expr.name)
      case 'select':
        return this.#global(expr) ?? this.#select(expr)
      case 'call':
        return this.#call(expr)
      case 'list':
        return listOf(this.#join(expr.items.map((item) => this.#element(item))))
      case 'map': {
        const keys = this.#join(expr.entries.map(({ key }) => this.check(key)))
        return mapOf(keys, this.#join(expr.entries.map((entry) => this.#element(entry))))
      }
      case 'struct':
        return this.#struct(expr)
      case 'comprehension':
        return this.#comprehension(expr)
      case 'bind':
        return this.#withLocals([[expr.name, this.check(expr.value)]], () => this.check(expr.body))
    }
  }

  #report({ at }: { readonly at: number }, message: string): CelType {
    this.issues.push(new Issue(message, at))
    return ERROR
  }

  #undeclared(expr: Expr, name: string): CelType {
    return this.#report(expr, `undeclared reference to '${name}' (in container '')`)
  }

  #expect(expr: Expr, expected: CelType, actual: CelType): boolean {
    if (this.#substitutions.assign([expected], [actual])) return true
    this.#report(expr, `expected type '${formatType(expected)}' but found '${formatType(actual)}'`)
    return false
  }

  #local(name: string): CelType | undefined {
    return this.#locals.findLast(([local]) => local === name)?.[1]
  }

  #withLocals(locals: readonly (readonly [string, CelType])[], check: () => CelType): CelType {
    this.#locals.push(...locals)
    const type = check()
    this.#locals.length -= locals.length
    return type
  }

  #global(expr: Expr): CelType | undefined {
    const name = qualifiedName(expr)
    const type = name === undefined ? undefined : this.#declarations.identifier(name)
    if (type) this.globals.set(expr, name!)
    return type
  }

  #select(expr: ExprOf<'select'>): CelType {
    const operand = this.#substitutions.resolve(this.check(expr.operand))
    const inner = unwrapOptional(operand)
    const target = inner ?? operand
    let type = DYN
    if (target.name === 'map') type = target.params[1]!
    else if (target.field) {
      type = target.field(expr.field) ?? this.#report(expr, `undefined field '${expr.field}'`)
    } else if (isTypeVariable(target)) this.#substitutions.assign([DYN], [target])
    else if (!isDynOrError(target)) {
      this.#report(expr, `type '${formatType(target)}' does not support field selection`)
    }
    if (expr.mode === 'presence') return BOOL
    return inner || expr.mode === 'optional' ? optionalOf(type) : type
  }

  #call(expr: ExprOf<'call'>): CelType {
    const types = expr.args.map((arg) => this.check(arg))
    const prefix = expr.target && qualifiedName(expr.target)
    const isQualified = prefix && this.#declarations.overloads(`${prefix}.${expr.name}`)
    const name = isQualified ? `${prefix}.${expr.name}` : expr.name
    const target = isQualified ? undefined : expr.target
    if (target) types.unshift(this.check(target))
    const operands = target ? [target, ...expr.args] : expr.args
    if (name === '_&&_' || name === '_||_') {
      const results = operands.map((operand, i) => this.#expect(operand, BOOL, types[i]!))
      this.calls.set(expr, { name, overloads: [], operands })
      return results.every(Boolean) ? BOOL : ERROR
    }
    const candidates = this.#declarations.overloads(name)
    if (!candidates) return this.#undeclared(expr, name)
    let result: CelType | undefined
    const overloads = candidates.filter((overload) => {
      const type = overload.isMethod === (target !== undefined) && this.#apply(overload, types)
      if (type) result = !result || isSameType(result, type) ? type : DYN
      return type
    })
    this.calls.set(expr, { name, overloads, operands })
    if (result) return result
    const names = types.map((type) => formatType(this.#substitutions.resolve(type, DYN)))
    const signature = `${target ? `${names.shift()}.` : ''}(${names.join(', ')})`
    return this.#report(expr, `found no matching overload for '${name}' applied to '${signature}'`)
  }

  /** The result type of an overload for these operand types. Undefined if it doesn't take them. */
  #apply(overload: Overload, types: readonly CelType[]): CelType | undefined {
    const variables = new Map<string, CelType>()
    const instantiate = (type: CelType): CelType => {
      if (!isTypeVariable(type)) {
        return type.params.length === 0 ? type : { ...type, params: type.params.map(instantiate) }
      }
      if (!variables.has(type.name)) variables.set(type.name, this.#substitutions.newVariable())
      return variables.get(type.name)!
    }
    if (!this.#substitutions.assign(types, overload.params.map(instantiate))) return undefined
    return this.#substitutions.resolve(instantiate(overload.result))
  }

  #element({ value, isOptional }: CelElement): CelType {
    const type = this.check(value)
    if (!isOptional || isDynOrError(type)) return type
    const message = `expected type '${formatType(optionalOf(type))}' but found '${formatType(type)}'`
    return unwrapOptional(type) ?? this.#report(value, message)
  }

  #join(types: readonly CelType[]): CelType {
    if (types.length === 0) return this.#substitutions.newVariable()
    return types.reduce((a, b) => (this.#substitutions.assign([a], [b]) ? mostGeneral(a, b) : DYN))
  }

  #struct(expr: ExprOf<'struct'>): CelType {
    const declared = this.#declarations.identifier(expr.name)
    if (!declared) return this.#undeclared(expr, expr.name)
    if (declared.name !== 'type')
      return this.#report(expr, `'${formatType(declared)}' is not a type`)
    const type = declared.params[0]!
    if (!type.field) return this.#report(expr, `'${type.name}' is not a message type`)
    for (const field of expr.fields) {
      const actual = this.#element(field)
      const expected =
        type.field(field.name) ?? this.#report(field, `undefined field '${field.name}'`)
      if (this.#substitutions.assign([expected], [actual])) continue
      const types = `is '${formatType(expected)}' but provided type is '${formatType(actual)}'`
      this.#report(field, `expected type of field '${field.name}' ${types}`)
    }
    return type
  }

  #comprehension(expr: ExprOf<'comprehension'>): CelType {
    const types = this.#variableTypes(expr)
    const accumulator = this.check(expr.initial)
    const variables = expr.variables.map((name, i) => [name, types[i]!] as const)
    return this.#withLocals([[ACCUMULATOR, accumulator], ...variables], () => {
      this.check(expr.condition)
      this.#expect(expr.step, accumulator, this.check(expr.step))
      return this.#substitutions.resolve(this.check(expr.result))
    })
  }

  #variableTypes({ range, variables }: ExprOf<'comprehension'>): readonly CelType[] {
    const type = this.#substitutions.resolve(this.check(range))
    if (type.name === 'list') return variables.length === 2 ? [INT, ...type.params] : type.params
    if (type.name === 'map') return type.params
    if (isDynOrError(type) || isTypeVariable(type)) {
      this.#substitutions.assign([DYN], [type])
      return [DYN, DYN]
    }
    const hint = 'cannot be range of a comprehension (must be list, map, or dynamic)'
    return [this.#report(range, `expression of type '${formatType(type)}' ${hint}`), ERROR]
  }
}

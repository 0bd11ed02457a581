// Compiles a lesson's check. Unlike `api/cel/program.ts`, it accepts lists of mixed types.
import { Checker } from '../../api/cel/checker'
import { plan } from '../../api/cel/interpreter'
import { overloadsOf, typeNamed } from '../../api/cel/library/library'
import { define, type Overload } from '../../api/cel/library/overload'
import { constantError } from '../../api/cel/literal-checks'
import { CostLimitExceeded, CostMeter } from '../../api/cel/meter'
import { type Expr, type ExprOf, Issue, qualifiedName } from '../../api/cel/syntax/ast'
import { parse } from '../../api/cel/syntax/parser'
import { type CelType, DYN, formatType } from '../../api/cel/types'
import { ErrorValue, fail, typeNameOf } from '../../api/cel/values'
import type { CheckStatus } from '../lessons/lesson-step'
import { type CheckSources, convenienceFunctions, sourceFunctions } from './functions'
import { CheckHistory, type CheckResult, historyFunctions } from './history'
import { queries } from './queries'
import { validateField, validateNames } from './validate-names'

interface CompiledCheck {
  readonly type: CelType
  readonly readsOnlyObjects: boolean
  evaluate(): CheckResult
}

/** A type checker that also expands the history functions and cel-go's `cel.bind(name, value, body)`. */
class MacroChecker extends Checker {
  readonly #sources: CheckSources
  readonly #functions: Overload[]
  /** The variables of the enclosing macros, each with the expression that it ranges over. */
  readonly #scopes: { readonly name: string | undefined; readonly source: Expr }[] = []

  constructor(sources: CheckSources) {
    const functions = [...sourceFunctions(sources), ...convenienceFunctions()]
    super({
      identifier: (name) => (name === 'lab' ? DYN : typeNamed(name)),
      overloads(name) {
        const own = functions.filter((overload) => overload.name === name)
        return own.length > 0 ? [...(overloadsOf(name) ?? []), ...own] : overloadsOf(name)
      },
    })
    this.#sources = sources
    this.#functions = functions
  }

  override check(expr: Expr): CelType {
    const isBind = expr.is === 'call' && expr.name === 'bind' && expr.args.length === 3
    if (isBind && expr.target && qualifiedName(expr.target) === 'cel') {
      const [variable, value, body] = expr.args
      if (variable?.is === 'ident')
        Object.assign(expr, { is: 'bind', name: variable.name, value, body })
    }
    if (expr.is === 'call' && !expr.target) this.#expandHistory(expr)
    if (expr.is === 'select') {
      const scope = this.#scopes.findLast(({ name }) => name === qualifiedName(expr.operand))
      validateField(scope?.source ?? expr.operand, expr.field)
    }
    const depth = this.#scopes.length
    if (expr.is === 'bind') this.#scopes.push({ name: expr.name, source: expr.value })
    if (expr.is === 'comprehension')
      this.#scopes.push({ name: expr.variables.at(-1), source: expr.range })
    const type = super.check(expr)
    this.#scopes.length = depth
    return type
  }

  /** Compiles a history function's argument separately, and makes the call read its history. */
  #expandHistory(call: ExprOf<'call'>): void {
    const name = historyFunctions.find((each) => each === call.name)
    if (!name) return
    if (call.args.length !== 1) throw new Issue(`${name}() takes one expression`, call.at)
    const key = JSON.stringify(call, (field, value) =>
      field === 'at' ? undefined : typeof value === 'bigint' ? [String(value)] : value,
    )
    const hint = this.#scopes.length > 0 ? `; ${name}() can't use variables from outside it` : ''
    const argument = compileOrThrow(call.args[0]!, this.#sources, hint)
    const error = name === 'atStart' ? undefined : typeError(argument)
    if (error) throw new Issue(error, call.at)
    const history = this.#sources.track(key, new CheckHistory(name, argument))
    const reader = `@${name}${call.at}`
    const result = name === 'atStart' ? 'dyn' : 'bool'
    this.#functions.push(define(`${reader}() ${result}`, () => history.read()))
    Object.assign(call, { name: reader, args: [] })
  }
}

/** Returns the reason if the expression can never be evaluated. */
export function compileCheck(source: string, sources: CheckSources): CompiledCheck | string {
  try {
    return compileOrThrow(parse(source), sources)
  } catch (error) {
    if (error instanceof ErrorValue) return error.message
    if (!(error instanceof Issue)) throw error
    const { message } = error
    return error.at === undefined ? message : `${message} (at character ${error.at + 1})`
  }
}

/** `hint` is added to the error for an undeclared name. */
function compileOrThrow(expr: Expr, sources: CheckSources, hint = ''): CompiledCheck {
  const checker = new MacroChecker(sources)
  checker.check(expr)
  const [issue] = checker.issues
  if (issue) throw new Issue(issue.message.replace(" (in container '')", hint), issue.at)
  for (const node of checker.nodes()) validateNames(node, checker)
  const error = constantError(checker)
  if (error !== undefined) fail(error)
  const evaluator = plan(expr, checker)
  return {
    type: checker.typeOf(expr),
    readsOnlyObjects:
      ![...checker.globals.values()].includes('lab') &&
      ![...checker.calls.values()].some(
        ({ name }) => name === 'ran' || queries.get(name)?.readsMachines,
      ),
    evaluate() {
      try {
        return {
          value: evaluator({ activation: () => sources.lab(), meter: new CostMeter(), locals: [] }),
        }
      } catch (error) {
        if (error instanceof ErrorValue || error instanceof CostLimitExceeded) {
          return { error: error.message }
        }
        throw error
      }
    },
  }
}

const notBoolean = (type: string) => `a check must be true or false, but this is of type ${type}`

const typeError = ({ type }: CompiledCheck): string | undefined =>
  ['bool', 'dyn'].includes(type.name) ? undefined : notBoolean(formatType(type))

/** Evaluates a check. An error makes it false. */
export function statusOf(check: CompiledCheck | string): CheckStatus {
  const result = typeof check === 'string' ? { error: check } : check.evaluate()
  if ('error' in result) return { holds: false, error: result.error }
  const { value } = result
  if (typeof value === 'boolean') return { holds: value }
  return { holds: false, error: notBoolean(typeNameOf(value)) }
}

const noCluster = (): never => fail('there is no cluster')

/** Returns why a check can never hold, without a cluster. Undefined if it is well-formed. */
export function validateCheck(source: string): string | undefined {
  const sources: CheckSources = {
    query: noCluster,
    track: (_, history) => history,
    ran: noCluster,
    lab: noCluster,
  }
  const check = compileCheck(source, sources)
  return typeof check === 'string' ? check : typeError(check)
}

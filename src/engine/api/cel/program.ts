// Compiles and evaluates one expression in Kubernetes' base environment: cel-go's `cel.Env` and
// `cel.Program`.
import { Checker, type Declarations } from './checker'
import { estimateCost } from './cost-estimate'
import { type Activation, plan } from './interpreter'
import { overloadsOf, typeNamed } from './library/library'
import { checkLiterals, constantError } from './literal-checks'
import { CostLimitExceeded, CostMeter } from './meter'
import { formatIssues, Issue } from './syntax/ast'
import { parse } from './syntax/parser'
import type { CelType } from './types'
import { ErrorValue, type Value } from './values'

/** Returns the type of a variable. Undefined if there is no such variable. */
export type VariableTypes = (name: string) => CelType | undefined

export interface CelProgram {
  readonly type: CelType
  /** The names of the variables that the expression reads. */
  readonly variables: ReadonlySet<string>
  /** The worst-case cost, if `self` has the given type. */
  estimateCost(self: CelType): number
  evaluate(activation: Activation): Evaluation
}

export type Evaluation = { readonly cost: number } & (
  | { readonly value: Value; readonly error?: undefined }
  | { readonly value?: undefined; readonly error: string }
)

/** Compiles an expression. Returns the API server's error text if it is invalid. */
export function compile(source: string, variables: VariableTypes): CelProgram | string {
  try {
    return compileOrThrow(source, {
      identifier: (name) => variables(name) ?? typeNamed(name),
      // `jsonpatch.escapeKey` is declared together with the type.
      overloads: (name) =>
        name.startsWith('jsonpatch.') && !variables('JSONPatch') ? undefined : overloadsOf(name),
    })
  } catch (error) {
    if (error instanceof Issue) return `compilation failed: ${formatIssues(source, [error])}`
    throw error
  }
}

function compileOrThrow(source: string, declarations: Declarations): CelProgram | string {
  // Only the environment of device selectors has `cel.bind`.
  const expr = parse(source, declarations.identifier('device') !== undefined)
  const checker = new Checker(declarations)
  checker.check(expr)
  const issues = checker.issues.length > 0 ? checker.issues : checkLiterals(checker)
  if (issues.length > 0) return `compilation failed: ${formatIssues(source, issues)}`
  // Resolving a type can throw an `Issue`, so that must happen here and not in `estimateCost`.
  for (const node of checker.nodes()) checker.typeOf(node)
  const error = constantError(checker)
  if (error !== undefined) return `program instantiation failed: ${error}`
  const evaluator = plan(expr, checker)
  return {
    type: checker.typeOf(expr),
    variables: new Set(checker.globals.values()),
    estimateCost: (self) => estimateCost(expr, checker, self),
    evaluate(activation) {
      const meter = new CostMeter()
      try {
        return { value: evaluator({ activation, meter, locals: [] }), cost: meter.cost }
      } catch (error) {
        if (!(error instanceof ErrorValue || error instanceof CostLimitExceeded)) throw error
        return { error: error.message, cost: meter.cost }
      }
    },
  }
}

/** The API server's `MaxEvaluatedMessageExpressionSizeBytes`. */
const messageLengthMax = 5 * 1024

/** The result of a `messageExpression`. Undefined unless it is one short line of text. */
export function usableMessage(value: Value | undefined): string | undefined {
  const text = typeof value === 'string' ? value.trim() : ''
  return text === '' || text.length > messageLengthMax || text.includes('\n') ? undefined : text
}

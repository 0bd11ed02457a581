// The syntax tree of a CEL expression after macro expansion: cel-go's `common/ast`.
import type { Value } from '../values'

/** `at` is the offset in the source that an error about the node points to. */
export type Expr = { readonly at: number } & (
  | { readonly is: 'literal'; readonly value: Value }
  | { readonly is: 'ident'; readonly name: string }
  | Select
  | Call
  | { readonly is: 'list'; readonly items: readonly CelElement[] }
  | { readonly is: 'map'; readonly entries: readonly (CelElement & { readonly key: Expr })[] }
  | { readonly is: 'struct'; readonly name: string; readonly fields: readonly FieldElement[] }
  | Comprehension
  | { readonly is: 'bind'; readonly name: string; readonly value: Expr; readonly body: Expr }
)

export type ExprOf<Kind extends Expr['is']> = Extract<Expr, { readonly is: Kind }>

/** A field selection: `a.b`, `a.?b` or `has(a.b)`. */
interface Select {
  readonly is: 'select'
  readonly operand: Expr
  readonly field: string
  readonly mode: 'value' | 'optional' | 'presence'
}

/** A function call. Operators are calls too, under cel-go's names, such as `_+_`. */
interface Call {
  readonly is: 'call'
  readonly name: string
  /** The receiver. Undefined for a global function. */
  readonly target?: Expr
  readonly args: readonly Expr[]
}

/** A value in a list, map or struct literal. An optional one, `?x`, is omitted if it is empty. */
export interface CelElement {
  readonly value: Expr
  readonly isOptional: boolean
}

interface FieldElement extends CelElement {
  readonly name: string
  readonly at: number
}

/** The loop that `all`, `map` and the other macros expand to. */
interface Comprehension {
  readonly is: 'comprehension'
  readonly range: Expr
  /** The item or key, or else the index or key and then the value. */
  readonly variables: readonly string[]
  readonly initial: Expr
  readonly condition: Expr
  readonly step: Expr
  readonly result: Expr
}

/** The name of a comprehension's accumulator. Users can't write it. */
export const ACCUMULATOR = '@result'

/** A compile error and the offset in the source that it refers to. */
export class Issue extends Error {
  /** Undefined if the error concerns the whole expression. */
  readonly at: number | undefined

  constructor(message: string, at?: number) {
    super(message)
    this.at = at
  }
}

/** The dotted name that an expression spells, such as `sets`. Undefined if it isn't a name. */
export function qualifiedName(expr: Expr): string | undefined {
  if (expr.is === 'ident') return expr.name
  if (expr.is !== 'select' || expr.mode !== 'value') return undefined
  const prefix = qualifiedName(expr.operand)
  return prefix === undefined ? undefined : `${prefix}.${expr.field}`
}

/** Formats compile errors with their source lines, like cel-go's `Errors.ToDisplayString`. */
export function formatIssues(source: string, issues: readonly Issue[]): string {
  const sorted = issues.toSorted((a, b) => (a.at ?? -1) - (b.at ?? -1))
  const lines = sorted.slice(0, issuesMax).map((issue) => formatIssue(source, issue))
  if (issues.length > issuesMax)
    lines.push(`${issues.length - issuesMax} more errors were truncated`)
  return lines.join('\n')
}

const issuesMax = 100
const snippetLengthMax = 16_384

function formatIssue(source: string, { message, at }: Issue): string {
  if (at === undefined) return `ERROR: <input>:-1:0: ${message}`
  const before = source.slice(0, at).split('\n')
  const column = [...before.at(-1)!]
  const head = `ERROR: <input>:${before.length}:${column.length + 1}: ${message}`
  const line = source.split('\n')[before.length - 1]!
  if (source === '' || line.length > snippetLengthMax) return head
  const dots = column.map((character) => (character > '\x7f' ? '\uff0e' : '.')).join('')
  const caret = (source[at] ?? '') > '\x7f' ? '\uff3e' : '^'
  return `${head}\n | ${line.replaceAll('\t', ' ')}\n | ${dots}${caret}`
}

// The syntax tree of an awk program.

/** An expression that can be assigned to: a variable, an array element or a field. */
export type LValue =
  | { readonly is: 'name'; readonly name: string }
  | { readonly is: 'element'; readonly array: string; readonly keys: readonly AwkExpr[] }
  | { readonly is: 'field'; readonly index: AwkExpr }

export type AwkBinaryOperator =
  '+' | '-' | '*' | '/' | '%' | '^' | '<' | '<=' | '==' | '!=' | '>' | '>='

/** An awk expression. `step` is `++` or `--`, `join` is concatenation, and `choice` is `?:`. */
export type AwkExpr =
  | LValue
  | { readonly is: 'number'; readonly value: number }
  | { readonly is: 'string'; readonly value: string }
  | { readonly is: 'regex'; readonly source: string }
  | {
      readonly is: 'assign'
      readonly target: LValue
      readonly operator: AwkBinaryOperator | undefined
      readonly value: AwkExpr
    }
  | {
      readonly is: 'step'
      readonly target: LValue
      readonly by: 1 | -1
      readonly isPostfix: boolean
    }
  | {
      readonly is: 'binary'
      readonly operator: AwkBinaryOperator
      readonly left: AwkExpr
      readonly right: AwkExpr
    }
  | { readonly is: 'join'; readonly left: AwkExpr; readonly right: AwkExpr }
  | {
      readonly is: 'match'
      readonly isNegated: boolean
      readonly left: AwkExpr
      readonly right: AwkExpr
    }
  | {
      readonly is: 'logic'
      readonly operator: '&&' | '||'
      readonly left: AwkExpr
      readonly right: AwkExpr
    }
  | { readonly is: 'unary'; readonly operator: '+' | '-' | '!'; readonly operand: AwkExpr }
  | { readonly is: 'choice'; readonly test: AwkExpr; readonly yes: AwkExpr; readonly no: AwkExpr }
  | { readonly is: 'in'; readonly keys: readonly AwkExpr[]; readonly array: string }
  | { readonly is: 'call'; readonly name: string; readonly args: readonly AwkExpr[] }
  | { readonly is: 'builtin'; readonly name: string; readonly args: readonly AwkExpr[] }
  | {
      readonly is: 'getline'
      readonly from: 'main' | 'file' | 'command'
      readonly source: AwkExpr | undefined
      readonly target: LValue | undefined
    }
  /** A parenthesized list, `(a, b)`. It is valid only before `in` and after `print` or `printf`. */
  | { readonly is: 'group'; readonly items: readonly AwkExpr[] }

export interface Redirection {
  readonly to: '>' | '>>' | '|'
  readonly target: AwkExpr
}

/** An awk statement. `each` is `for (name in array)`. */
export type AwkStatement =
  | { readonly is: 'block'; readonly body: readonly AwkStatement[] }
  | { readonly is: 'expression'; readonly expression: AwkExpr }
  | {
      readonly is: 'print'
      readonly isFormatted: boolean
      readonly items: readonly AwkExpr[]
      readonly redirection: Redirection | undefined
    }
  | {
      readonly is: 'if'
      readonly test: AwkExpr
      readonly yes: AwkStatement
      readonly no?: AwkStatement
    }
  | { readonly is: 'while'; readonly test: AwkExpr; readonly body: AwkStatement }
  | { readonly is: 'do'; readonly test: AwkExpr; readonly body: AwkStatement }
  | {
      readonly is: 'for'
      readonly first: AwkStatement | undefined
      readonly test: AwkExpr | undefined
      readonly after: AwkStatement | undefined
      readonly body: AwkStatement
    }
  | {
      readonly is: 'each'
      readonly name: string
      readonly array: string
      readonly body: AwkStatement
    }
  | { readonly is: 'delete'; readonly array: string; readonly keys: readonly AwkExpr[] | undefined }
  | { readonly is: 'exit' | 'return'; readonly value: AwkExpr | undefined }
  | { readonly is: 'next' | 'nextfile' | 'break' | 'continue' }

export interface AwkRule {
  /** The rule's pattern. An empty list matches every record, and two expressions form a range. */
  readonly pattern: 'BEGIN' | 'END' | readonly AwkExpr[]
  /** The rule's action. Undefined means the default action, which prints the record. */
  readonly action: AwkStatement | undefined
}

/** A user-defined awk function. */
export interface Routine {
  readonly name: string
  readonly parameters: readonly string[]
  readonly body: AwkStatement
}

export interface AwkProgram {
  readonly rules: readonly AwkRule[]
  readonly routines: readonly Routine[]
}

/** A syntax error in an awk program, with its line number. `message` is in mawk's wording. */
export class AwkSyntaxError extends Error {
  readonly line: number
  readonly busyboxMessage: string

  constructor(message: string, line: number, busyboxMessage = 'Unexpected token') {
    super(message)
    this.line = line
    this.busyboxMessage = busyboxMessage
  }
}

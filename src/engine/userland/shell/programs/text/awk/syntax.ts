// The syntax tree of an awk program.

/** An expression that can be assigned to: a variable, an array element or a field. */
export type LValue =
  | { readonly is: 'name'; readonly name: string }
  | { readonly is: 'element'; readonly array: string; readonly keys: readonly Expr[] }
  | { readonly is: 'field'; readonly index: Expr }

export type AwkBinaryOperator =
  '+' | '-' | '*' | '/' | '%' | '^' | '<' | '<=' | '==' | '!=' | '>' | '>='

/** An awk expression. `step` is `++` or `--`, `join` is concatenation, and `choice` is `?:`. */
export type Expr =
  | LValue
  | { readonly is: 'number'; readonly value: number }
  | { readonly is: 'string'; readonly value: string }
  | { readonly is: 'regex'; readonly source: string }
  | {
      readonly is: 'assign'
      readonly target: LValue
      readonly operator: AwkBinaryOperator | undefined
      readonly value: Expr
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
      readonly left: Expr
      readonly right: Expr
    }
  | { readonly is: 'join'; readonly left: Expr; readonly right: Expr }
  | { readonly is: 'match'; readonly isNegated: boolean; readonly left: Expr; readonly right: Expr }
  | {
      readonly is: 'logic'
      readonly operator: '&&' | '||'
      readonly left: Expr
      readonly right: Expr
    }
  | { readonly is: 'unary'; readonly operator: '+' | '-' | '!'; readonly operand: Expr }
  | { readonly is: 'choice'; readonly test: Expr; readonly yes: Expr; readonly no: Expr }
  | { readonly is: 'in'; readonly keys: readonly Expr[]; readonly array: string }
  | { readonly is: 'call'; readonly name: string; readonly args: readonly Expr[] }
  | { readonly is: 'builtin'; readonly name: string; readonly args: readonly Expr[] }
  | {
      readonly is: 'getline'
      readonly from: 'main' | 'file' | 'command'
      readonly source: Expr | undefined
      readonly target: LValue | undefined
    }
  /** A parenthesized list, `(a, b)`. It is valid only before `in` and after `print` or `printf`. */
  | { readonly is: 'group'; readonly items: readonly Expr[] }

export interface Redirection {
  readonly to: '>' | '>>' | '|'
  readonly target: Expr
}

/** An awk statement. `each` is `for (name in array)`. */
export type Statement =
  | { readonly is: 'block'; readonly body: readonly Statement[] }
  | { readonly is: 'expression'; readonly expression: Expr }
  | {
      readonly is: 'print'
      readonly isFormatted: boolean
      readonly items: readonly Expr[]
      readonly redirection: Redirection | undefined
    }
  | { readonly is: 'if'; readonly test: Expr; readonly yes: Statement; readonly no?: Statement }
  | { readonly is: 'while'; readonly test: Expr; readonly body: Statement }
  | { readonly is: 'do'; readonly test: Expr; readonly body: Statement }
  | {
      readonly is: 'for'
      readonly first: Statement | undefined
      readonly test: Expr | undefined
      readonly after: Statement | undefined
      readonly body: Statement
    }
  | { readonly is: 'each'; readonly name: string; readonly array: string; readonly body: Statement }
  | { readonly is: 'delete'; readonly array: string; readonly keys: readonly Expr[] | undefined }
  | { readonly is: 'exit' | 'return'; readonly value: Expr | undefined }
  | { readonly is: 'next' | 'nextfile' | 'break' | 'continue' }

export interface Rule {
  /** The rule's pattern. An empty list matches every record, and two expressions form a range. */
  readonly pattern: 'BEGIN' | 'END' | readonly Expr[]
  /** The rule's action. Undefined means the default action, which prints the record. */
  readonly action: Statement | undefined
}

/** A user-defined awk function. */
export interface Routine {
  readonly name: string
  readonly parameters: readonly string[]
  readonly body: Statement
}

export interface AwkProgram {
  readonly rules: readonly Rule[]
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

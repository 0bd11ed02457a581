// The syntax tree of a jq filter.
import type { Json } from './json'

/** A position in a jq filter's source. */
export interface FilterPosition {
  readonly line: number
  readonly column: number
}

export type JqPattern =
  | { readonly is: 'variable'; readonly name: string }
  | { readonly is: 'array'; readonly items: readonly JqPattern[] }
  | {
      readonly is: 'object'
      readonly entries: readonly {
        /** The variable that is also bound to the entry's value, in `{$name}` and `{$name: …}`. */
        readonly variable?: string
        readonly key: Node
        readonly value?: JqPattern
      }[]
    }

/** A jq function definition, `def name(parameters): body;`. */
export interface JqDefinition {
  readonly name: string
  readonly parameters: readonly string[]
  readonly body: Node
}

export type JqOperator = '+' | '-' | '*' | '/' | '%' | '==' | '!=' | '<' | '<=' | '>' | '>='

/**
 * A jq filter, which produces zero or more results for an input. `each` is `.[]`, `else` is `//`,
 * `text` is an interpolated string, and `bind` is `source as $x | body`.
 */
export type Node =
  | { readonly is: 'identity' }
  | { readonly is: 'value'; readonly value: Json }
  | { readonly is: 'variable'; readonly name: string; readonly token: FilterPosition }
  | { readonly is: 'index'; readonly of: Node; readonly key: Node; readonly isOptional?: boolean }
  | {
      readonly is: 'slice'
      readonly of: Node
      readonly from: Node
      readonly to: Node
      /** Whether the access has a `?` suffix, which suppresses its errors. */
      readonly isOptional?: boolean
    }
  | { readonly is: 'each'; readonly of: Node; readonly isOptional?: boolean }
  | { readonly is: 'text'; readonly format: string; readonly parts: readonly (string | Node)[] }
  | { readonly is: 'format'; readonly format: string }
  | { readonly is: 'array'; readonly items: Node | undefined }
  | { readonly is: 'object'; readonly entries: readonly (readonly [Node, Node])[] }
  | { readonly is: 'minus'; readonly of: Node }
  | {
      readonly is: 'pipe' | 'comma' | 'and' | 'or'
      readonly left: Node
      readonly right: Node
    }
  | {
      readonly is: 'binary'
      readonly operator: JqOperator
      readonly left: Node
      readonly right: Node
    }
  | { readonly is: 'else'; readonly left: Node; readonly right: Node }
  | { readonly is: 'if'; readonly test: Node; readonly yes: Node; readonly no: Node }
  | { readonly is: 'try'; readonly body: Node; readonly handler: Node | undefined }
  | {
      readonly is: 'reduce' | 'foreach'
      readonly source: Node
      readonly pattern: JqPattern
      readonly first: Node
      readonly update: Node
      readonly extract: Node
    }
  | {
      readonly is: 'bind'
      readonly source: Node
      readonly patterns: readonly JqPattern[]
      readonly body: Node
    }
  | {
      readonly is: 'label' | 'break'
      readonly name: string
      readonly body: Node
      readonly token: FilterPosition
    }
  | { readonly is: 'define'; readonly definition: JqDefinition; readonly body: Node }
  | {
      readonly is: 'call'
      readonly name: string
      readonly args: readonly Node[]
      readonly token: FilterPosition
    }

export const identity: Node = { is: 'identity' }

/** A compile error in a jq filter, with its position. */
export class JqCompileError extends Error {
  readonly line: number
  readonly column: number

  constructor(message: string, line: number, column: number) {
    super(message)
    this.line = line
    this.column = column
  }
}

/** A part of an action, and where it stands: errors name it. */
interface Placed {
  readonly at: number
  /** As Go writes it again. */
  readonly text: string
}

export type Word = Placed &
  (
    | { readonly type: 'dot' | 'nil' }
    | { readonly type: 'literal'; readonly value: unknown }
    | { readonly type: 'field'; readonly names: readonly string[] }
    | { readonly type: 'variable'; readonly name: string; readonly names: readonly string[] }
    | { readonly type: 'function'; readonly name: string }
    | { readonly type: 'pipe'; readonly pipe: Pipe; readonly names: readonly string[] }
  )

export interface Command extends Placed {
  readonly words: readonly [Word, ...Word[]]
}

/** `$x := .a | len` */
export interface Pipe extends Placed {
  readonly variables: readonly string[]
  /** `=` instead of `:=`. */
  readonly isAssignment: boolean
  readonly commands: readonly Command[]
}

export type TemplateNode =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'print'; readonly pipe: Pipe }
  | {
      readonly type: 'if' | 'with' | 'range'
      readonly pipe: Pipe
      readonly body: Nodes
      readonly otherwise: Nodes
    }
  | {
      readonly type: 'template'
      readonly name: string
      readonly pipe: Pipe | undefined
      readonly place: Placed
    }
  | { readonly type: 'break' | 'continue' }

export type Nodes = readonly TemplateNode[]

/** The template itself and what it defines. */
export interface ParsedTemplate {
  readonly text: string
  readonly main: Nodes
  readonly defined: ReadonlyMap<string, Nodes>
}

/** What is wrong with a template, with Go's words before it. */
export class TemplateFault extends Error {}

// The syntax tree of a Go template, modelled on the nodes of `text/template/parse`.

/** A syntax node's offset in the template and its source text, for error messages. */
export interface Positioned {
  readonly at: number
  /** The node's source text, normalized like Go's `Node.String`. */
  readonly text: string
}

export type TemplateOperand = Positioned &
  (
    | { readonly type: 'dot' | 'nil' }
    | { readonly type: 'literal'; readonly value: unknown }
    | { readonly type: 'field'; readonly names: readonly string[] }
    | { readonly type: 'variable'; readonly name: string; readonly names: readonly string[] }
    | { readonly type: 'function'; readonly name: string }
    | { readonly type: 'pipe'; readonly pipe: TemplatePipe; readonly names: readonly string[] }
  )

export interface TemplateCommand extends Positioned {
  readonly operands: readonly [TemplateOperand, ...TemplateOperand[]]
}

/** A pipeline of commands, optionally assigned to variables: `$x := .a | len`. */
export interface TemplatePipe extends Positioned {
  readonly variables: readonly string[]
  /**
   * Whether the pipeline assigns to existing variables (`=`) instead of declaring new ones (`:=`).
   */
  readonly isAssignment: boolean
  readonly commands: readonly TemplateCommand[]
}

export type TemplateNode =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'print'; readonly pipe: TemplatePipe }
  | {
      readonly type: 'if' | 'with' | 'range'
      readonly pipe: TemplatePipe
      readonly body: Nodes
      readonly elseBody: Nodes
    }
  | {
      readonly type: 'template'
      readonly name: string
      readonly pipe: TemplatePipe | undefined
      readonly position: Positioned
    }
  | { readonly type: 'break' | 'continue' }

export type Nodes = readonly TemplateNode[]

/** The text of a template file, and the name that errors give it. */
export interface TemplateSource {
  readonly name: string
  readonly text: string
}

/** The body of a file, or of a `define` or `block` in it: Go's `parse.Tree`. */
export interface Template {
  readonly name: string
  readonly source: TemplateSource
  readonly nodes: Nodes
}

/** Whether a template has only white space. Such a definition never replaces another. */
export const isBlank = ({ nodes }: Template): boolean =>
  nodes.every((node) => node.type === 'text' && node.text.trim() === '')

/** An error in parsing or executing a template, with Go's message. */
export class TemplateError extends Error {}

export function fail(message: string): never {
  throw new TemplateError(message)
}

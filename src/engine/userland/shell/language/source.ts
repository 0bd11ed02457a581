import { forEachChild, type HereDoc, parse, type Statement, type SyntaxNode } from 'unbash'
import { findBashism } from './bashisms'
import type { Dialect } from './messages'
import { firstSyntaxError, type ShellSyntaxError } from './syntax'

/** Shell source code: a script, a typed line or the argument of `eval`. */
export class ShellSource {
  readonly text: string
  /**
   * The number of input lines before this piece of shell code, which error messages add to their
   * line numbers.
   */
  readonly linesBefore: number
  /** The file's path if the `source` builtin read it, otherwise undefined. */
  readonly path: string | undefined

  constructor(text: string, linesBefore = 0, path?: string) {
    this.text = text
    this.linesBefore = linesBefore
    this.path = path
  }

  lineAt(position: number): number {
    let line = this.linesBefore + 1
    for (let index = this.text.indexOf('\n'); index >= 0 && index < position; line++) {
      index = this.text.indexOf('\n', index + 1)
    }
    return line
  }
}

/**
 * The statements of a source before the first line with a syntax error, and that error, if there is
 * one.
 */
export interface ParsedSource {
  readonly statements: readonly Statement[]
  readonly syntaxError: ShellSyntaxError | undefined
}

export function parseSource(source: ShellSource, dialect: Dialect): ParsedSource {
  const { text } = source
  const script = parse(text)
  const bashism = findBashism(dialect, script.commands, text)
  const syntaxError = bashism ? { ...bashism, quote: undefined } : firstSyntaxError(script, text)
  if (!syntaxError) return { statements: script.commands, syntaxError }
  const { position } = syntaxError
  // Find the statement with the syntax error. The shell parser reports an unfinished statement with
  // `end` equal to `pos`.
  const broken = script.commands.find(
    ({ pos, end }) => end === pos || (pos <= position && end >= position),
  )
  const lineStart = text.lastIndexOf('\n', Math.min(broken?.pos ?? position, position) - 1) + 1
  const complete = script.commands.filter(({ pos, end }) => end > pos && end <= lineStart)
  return { statements: complete, syntaxError }
}

/**
 * Whether the text is a complete command. False if the shell must read more lines, as after `if
 * true`.
 */
export function isComplete(text: string): boolean {
  if (/(^|[^\\])(\\\\)*\\\n?$/.test(text)) return false
  const script = parse(text)
  const syntaxError = firstSyntaxError(script, text)
  if (syntaxError) return syntaxError.token !== undefined
  return !text.includes('<<') || script.commands.every(isClosed)
}

function isClosed(node: SyntaxNode): boolean {
  if (node.type === 'HereDoc') return (node as HereDoc).closing !== undefined
  let closed = true
  forEachChild(node, (child) => {
    closed &&= isClosed(child)
  })
  return closed
}

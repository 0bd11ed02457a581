import { forEachChild, type HereDoc, parse, type Statement, type SyntaxNode } from 'unbash'
import { findBashism } from './foreign'
import { faultOf, type SyntaxFault } from './syntax'
import type { Dialect } from './words'

/** Shell source code: a script, a typed line or the argument of `eval`. */
export class Source {
  readonly text: string
  /** The number of lines that precede this source, for line numbers in messages. */
  readonly before: number
  /** The file's path if the `source` builtin read it, otherwise undefined. */
  readonly path: string | undefined

  constructor(text: string, before = 0, path?: string) {
    this.text = text
    this.before = before
    this.path = path
  }

  lineAt(position: number): number {
    let line = this.before + 1
    for (let at = this.text.indexOf('\n'); at >= 0 && at < position; line++) {
      at = this.text.indexOf('\n', at + 1)
    }
    return line
  }
}

/**
 * The statements of a source before the first line with a syntax error, and that error, if there is
 * one.
 */
export interface Reading {
  readonly statements: readonly Statement[]
  readonly fault: SyntaxFault | undefined
}

export function readSource(source: Source, dialect: Dialect): Reading {
  const { text } = source
  const script = parse(text)
  const foreign = findBashism(dialect, script.commands, text)
  const fault = foreign ? { ...foreign, quote: undefined } : faultOf(script, text)
  if (!fault) return { statements: script.commands, fault }
  const { position } = fault
  // The parser gives an unfinished statement an empty range.
  const broken = script.commands.find(
    ({ pos, end }) => end === pos || (pos <= position && end >= position),
  )
  const lineStart = text.lastIndexOf('\n', Math.min(broken?.pos ?? position, position) - 1) + 1
  const whole = script.commands.filter(({ pos, end }) => end > pos && end <= lineStart)
  return { statements: whole, fault }
}

/**
 * Whether the text is a complete command. False if the shell must read more lines, as after `if
 * true`.
 */
export function isComplete(text: string): boolean {
  if (/(^|[^\\])(\\\\)*\\\n?$/.test(text)) return false
  const script = parse(text)
  const fault = faultOf(script, text)
  if (fault) return fault.token !== undefined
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

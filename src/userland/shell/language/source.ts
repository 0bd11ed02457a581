import { forEachChild, type HereDoc, parse, type Statement, type SyntaxNode } from 'unbash'
import { findForeign } from './foreign'
import { faultOf, type SyntaxFault } from './syntax'
import type { Dialect } from './words'

/** A text that is run: a script, a line that somebody typed, what `eval` got. */
export class Source {
  readonly text: string
  /** Lines that came before it. */
  readonly before: number
  /** Of a file that `source` reads. */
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

/** What a text says, up to the first line that says nothing. */
export interface Reading {
  readonly statements: readonly Statement[]
  readonly fault: SyntaxFault | undefined
}

export function readSource(source: Source, dialect: Dialect): Reading {
  const { text } = source
  const script = parse(text)
  const foreign = findForeign(dialect, script.commands, text)
  const fault = foreign ? { ...foreign, quote: undefined } : faultOf(script, text)
  if (!fault) return { statements: script.commands, fault }
  const { position } = fault
  // One that is not finished ends where it begins.
  const broken = script.commands.find(
    ({ pos, end }) => end === pos || (pos <= position && end >= position),
  )
  const lineStart = text.lastIndexOf('\n', Math.min(broken?.pos ?? position, position) - 1) + 1
  const whole = script.commands.filter(({ pos, end }) => end > pos && end <= lineStart)
  return { statements: whole, fault }
}

/** Whether more lines may come: `if true` says nothing yet. */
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

import { forEachChild, type Statement, type SyntaxNode } from 'unbash'
import type { Dialect } from './messages'

/** Bash-only syntax that is a syntax error in ash or dash. */
export interface Bashism {
  readonly position: number
  readonly token: string
  /**
   * The token that would have closed the enclosing construct, such as `fi`. Undefined at the top
   * level.
   */
  readonly expected: string | undefined
}

/**
 * Finds the first bash-only construct in a script for ash or dash, which the bash parser has
 * accepted. Undefined if there is none.
 */
export function findBashism(
  dialect: Dialect,
  statements: readonly Statement[],
  text: string,
): Bashism | undefined {
  if (dialect === 'bash') return undefined
  for (const statement of statements) {
    const found = search({ dialect, text }, statement, undefined)
    if (found) return found
  }
  return undefined
}

interface SearchContext {
  readonly dialect: Dialect
  readonly text: string
}

function search(
  context: SearchContext,
  node: SyntaxNode,
  enclosingCloser: string | undefined,
): Bashism | undefined {
  const token = tokenOf(context, node)
  if (token !== undefined) return { position: node.pos, token, expected: enclosingCloser }
  const expected = closers[node.type] ?? enclosingCloser
  let found: Bashism | undefined
  forEachChild(node, (child) => {
    found ??= search(context, child, expected)
  })
  return found
}

const closers: { readonly [type: string]: string } = {
  BraceGroup: '}',
  CommandExpansion: ')',
  For: 'done',
  If: 'fi',
  Subshell: ')',
  While: 'done',
}

function tokenOf({ dialect, text }: SearchContext, node: SyntaxNode): string | undefined {
  switch (node.type) {
    case 'ArrayValue':
      return '('
    case 'HereString':
      return 'redirection'
    case 'Select':
      return 'do'
    case 'ArithmeticFor':
      return 'for'
    case 'Pipeline':
      return node.operators.includes('|&') ? '&' : undefined
    case 'Function': {
      // Dash treats `function` as a command name.
      if (dialect !== 'dash' || node.name.pos === node.pos) return undefined
      return text.slice(node.name.end, node.body.pos).includes('(') ? '(' : '}'
    }
    case 'ProcessSubstitution':
      return dialect === 'dash' ? '(' : undefined
    default:
      return undefined
  }
}

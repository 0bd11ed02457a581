import { forEachChild, type Statement, type SyntaxNode } from 'unbash'
import type { Dialect } from './words'

/** What bash has and another shell stumbles over. */
export interface Foreign {
  readonly position: number
  readonly token: string
  /** The word that would have ended what is around it. */
  readonly expected: string | undefined
}

/** Finds the first of it: a parser for bash takes it as it is. */
export function findForeign(
  dialect: Dialect,
  statements: readonly Statement[],
  text: string,
): Foreign | undefined {
  if (dialect === 'bash') return undefined
  for (const statement of statements) {
    const found = search({ dialect, text }, statement, undefined)
    if (found) return found
  }
  return undefined
}

interface Reader {
  readonly dialect: Dialect
  readonly text: string
}

function search(reader: Reader, node: SyntaxNode, around: string | undefined): Foreign | undefined {
  const token = tokenOf(reader, node)
  if (token !== undefined) return { position: node.pos, token, expected: around }
  const expected = ends[node.type] ?? around
  let found: Foreign | undefined
  forEachChild(node, (child) => {
    found ??= search(reader, child, expected)
  })
  return found
}

const ends: { readonly [type: string]: string } = {
  BraceGroup: '}',
  CommandExpansion: ')',
  For: 'done',
  If: 'fi',
  Subshell: ')',
  While: 'done',
}

function tokenOf({ dialect, text }: Reader, node: SyntaxNode): string | undefined {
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
      // Dash takes `function` for a command.
      if (dialect !== 'dash' || node.name.pos === node.pos) return undefined
      return text.slice(node.name.end, node.body.pos).includes('(') ? '(' : '}'
    }
    case 'ProcessSubstitution':
      return dialect === 'dash' ? '(' : undefined
    default:
      return undefined
  }
}

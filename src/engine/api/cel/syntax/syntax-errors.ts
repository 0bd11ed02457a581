import type { ParseError } from '@marcbachmann/cel-js'
import { Issue } from './ast'
import { type CelToken, DEPTH_MAX } from './tokens'

const OPERAND_START =
  "'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER"
const CLOSERS = new Map(Object.entries({ RPAREN: ')', RBRACKET: ']', RBRACE: '}', COLON: ':' }))

/**
 * Words a cel-js parse error as cel-go's ANTLR parser does. ANTLR recovers and may report more
 * errors; this is its first.
 */
export function syntaxIssue(error: ParseError, tokens: readonly CelToken[], source: string): Issue {
  if (error.code === 'limit_exceeded') {
    return new Issue(`expression recursion limit exceeded: ${DEPTH_MAX}`)
  }
  const start = error.range?.start ?? source.length
  const index = tokens.findIndex(({ at, text }) => at + text.length > start)
  const [token, next] = index < 0 ? [] : tokens.slice(index, index + 2)
  const text = token?.text ?? '<EOF>'
  const issue = (message: string, at = token?.at ?? source.length): Issue =>
    new Issue(`Syntax error: ${message}`, at)
  const unexpected = (isExtra: boolean, expected: string): Issue =>
    issue(`${isExtra ? 'extraneous' : 'mismatched'} input '${text}' expecting ${expected}`)
  if (text === '.' && next?.text === '.')
    return issue("no viable alternative at input '..'", next.at)
  if (error.code === 'unexpected_token')
    return unexpected(startsOperand(next), `{${OPERAND_START}}`)
  if (error.code === 'unexpected_character') return unexpected(next === undefined, '<EOF>')
  if (error.code !== 'expected_token') {
    const invalid = text.slice(0, start - (token?.at ?? 0) + 2)
    return issue(`token recognition error at: '${invalid}'`)
  }
  const closer = CLOSERS.get(/Expected (\w+)/.exec(error.message)?.[1] ?? '')
  if (!closer) return issue(`no viable alternative at input '.${token?.text ?? ''}'`)
  if (closer === ':' ? startsOperand(token) : closer === ')' && !token) {
    return issue(`missing '${closer}' at '${text}'`)
  }
  const expected = closer === ']' || closer === '}' ? `{'${closer}', ','}` : `'${closer}'`
  return unexpected(next?.text === closer, expected)
}

function startsOperand(token: CelToken | undefined): boolean {
  return (
    token !== undefined && (token.kind !== 'symbol' || OPERAND_START.includes(`'${token.text}'`))
  )
}

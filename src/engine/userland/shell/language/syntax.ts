// Translates the parser's errors into the syntax error messages of ash, dash and bash.
import type { ParsedScript } from 'unbash'
import type { Dialect } from './messages'

export interface ShellSyntaxError {
  readonly position: number
  /** The token at which parsing of the script failed. Undefined if the input ends too early. */
  readonly token: string | undefined
  /** The token that would have closed the open construct, such as `fi`. */
  readonly expected: string | undefined
  /** The quote or bracket that was not closed. Undefined for other errors. */
  readonly quote: string | undefined
}

const quotes: readonly (readonly [start: string, quote: string])[] = [
  ['unterminated double', '"'],
  ['unterminated single', "'"],
  ['unterminated backtick', '`'],
  ['unterminated parameter', '}'],
  // An unclosed array assignment, `x=(`, is reported by the parser as an unterminated extended
  // glob.
  ['unterminated extended glob', '('],
  ['unterminated', ')'],
]

const reserved = /^(if|then|else|elif|fi|for|while|until|do|done|case|esac|in|\{|\}|!)$/
const closers = /(?:^|[\s;&|()])(then|else|elif|fi|do|done|esac|\})$/

/**
 * Returns the first syntax error of a parsed script, as a shell would locate it. Undefined if there
 * is none.
 */
export function firstSyntaxError(script: ParsedScript, text: string): ShellSyntaxError | undefined {
  const [error] = script.errors ?? []
  if (!error) return undefined
  const { message } = error
  const end = text.trimEnd().length
  const position = Math.min(error.pos, end)
  const expected = script.errors
    ?.map((error) => /^expected '([^']+)'/.exec(error.message)?.[1])
    .find((word) => word !== undefined)
  const quote = quotes.find(([start]) => message.startsWith(start))?.[1]
  if (quote !== undefined) return { position, token: undefined, expected, quote }
  // Report an unexpected end of input for a compound command that lacks its closing token, such as
  // `fi`, even if the parser's first error is about an empty part of that command.
  const isOpen = script.errors?.some(
    (error) => error.message.includes("' to close ") && error.pos >= end,
  )
  if (isOpen && !message.startsWith('unexpected')) {
    return { position: end, token: undefined, expected, quote }
  }
  if (message === 'expected redirect target') {
    const next = text.slice(position).trimStart()[0]
    const token = next === '<' || next === '>' ? next : 'newline'
    return { position, token, expected: undefined, quote }
  }
  const opening = / in (brace group|subshell)$/.exec(message)?.[1]
  if (opening) {
    const token = opening === 'subshell' ? ')' : '}'
    const index = text.indexOf(token, position)
    if (index >= 0) return { position: index, token, expected: undefined, quote }
  }
  // If `then` or `do` is missing, the parser reports the position after the unexpected word, so
  // search backwards for that word.
  const before = text.slice(0, position).trimEnd()
  const isKeywordMissing = /^expected '(then|do)'/.test(message)
  const unexpected = isKeywordMissing
    ? position < end
      ? /[^\s;&|()]+$/.exec(before)?.[0]
      : closers.exec(before)?.[1]
    : undefined
  if (unexpected)
    return { position: before.length - unexpected.length, token: unexpected, expected, quote }
  if (position >= end && !message.startsWith('unexpected')) {
    return { position, token: undefined, expected, quote }
  }
  const rest = text.slice(position).trimStart()
  const token = /^(;;&|;;|;&|&&|\|\||[;&|()<>]|[^\s;&|()<>]+)/.exec(rest)?.[0] ?? 'newline'
  const word = token === ')' && /\S\s*\(\s*([^\s()]+)[^()]*$/.exec(before)?.[1]
  if (word) return { position, token: word, expected: ')', quote }
  return { position, token, expected, quote }
}

/** Formats a syntax error as a shell prints it, without the prefix with the shell's name. */
export function formatSyntaxError(dialect: Dialect, error: ShellSyntaxError): string {
  const { token, expected, quote } = error
  if (dialect === 'bash') {
    const open = quote === '(' ? ')' : quote
    if (open !== undefined) return `unexpected EOF while looking for matching \`${open}'`
    if (token === undefined) return 'syntax error: unexpected end of file'
    return `syntax error near unexpected token \`${token}'`
  }
  const isAsh = dialect === 'ash'
  const start = isAsh ? 'syntax error: ' : 'Syntax error: '
  const upper = (text: string) => (isAsh ? text : text.charAt(0).toUpperCase() + text.slice(1))
  if (quote === '}') return `${start}${upper("missing '}'")}`
  if (quote === '`') return `${start}EOF in backquote substitution`
  if (quote === '"' || quote === "'") return `${start}${upper('unterminated quoted string')}`
  if (token === 'for' && expected !== 'do') return `${start}${upper('bad for loop variable')}`
  const closer = quote === ')' ? ')' : expected
  const expecting = closer === undefined ? '' : ` (expecting "${closer}")`
  const unexpected = quote === '(' ? '(' : token
  const what = unexpected === undefined ? 'end of file' : describeToken(unexpected)
  return `${start}${isAsh ? `unexpected ${what}` : `${what} unexpected`}${expecting}`
}

function describeToken(token: string): string {
  if (token === 'newline' || token === 'redirection') return token
  if (token === '<' || token === '>') return 'redirection'
  return reserved.test(token) || /^[;&|()]/.test(token) ? `"${token}"` : 'word'
}

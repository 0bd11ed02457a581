import { goQuote } from '../../../../api/machinery/go-text'

export interface Token {
  readonly type:
    | 'text'
    | 'open'
    | 'close'
    | 'space'
    | 'string'
    | 'char'
    | 'number'
    | 'field'
    | 'variable'
    | 'word'
    | 'sign'
    | 'end'
  readonly text: string
  readonly at: number
}

type Complain = (at: number, message: string) => Error

const inside: readonly (readonly [Token['type'], RegExp])[] = [
  ['space', /\s+/y],
  ['string', /"(?:[^"\\\n]|\\.)*"|`[^`]*`/y],
  ['char', /'(?:[^'\\\n]|\\.)+'/y],
  [
    'number',
    /[-+]?(?:0[xX][\da-fA-F_]+|0[bB][01_]+|0[oO][0-7_]+|(?:\d[\d_]*\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)/y,
  ],
  ['field', /\.[\p{L}_][\p{L}\p{N}_]*/uy],
  ['variable', /\$[\p{L}\p{N}_]*/uy],
  ['word', /[\p{L}_][\p{L}\p{N}_]*/uy],
  ['sign', /:=|[=|().,]/y],
]

/**
 * Splits a template into tokens, like the lexer of Go's `text/template/parse`. `{{-` and `-}}` trim
 * the adjacent whitespace from text tokens.
 */
export function tokensOf(template: string, complain: Complain): readonly Token[] {
  const tokens: Token[] = []
  let at = 0
  let trims = false
  while (at < template.length) {
    const open = template.indexOf('{{', at)
    const end = open < 0 ? template.length : open
    const trimsBefore = /^\{\{-\s/.test(template.slice(open, open + 4)) && open >= 0
    let text = template.slice(at, end)
    if (trims) text = text.trimStart()
    if (trimsBefore) text = text.trimEnd()
    if (text !== '') tokens.push({ type: 'text', text, at })
    if (open < 0) break
    const start = open + (trimsBefore ? 3 : 2)
    const comment = /^\s*\/\*/.exec(template.slice(start))
    if (comment) {
      const close = /\*\/(\s+-)?\}\}/g
      close.lastIndex = start
      const found = close.exec(template)
      if (!found) throw complain(open, 'unclosed comment')
      trims = found[1] !== undefined
      at = close.lastIndex
      continue
    }
    tokens.push({ type: 'open', text: '{{', at: open })
    const action = readAction(template, start, tokens, complain)
    trims = action.trims
    at = action.at
  }
  tokens.push({ type: 'end', text: '', at: template.length })
  return tokens
}

function readAction(template: string, start: number, tokens: Token[], complain: Complain) {
  let at = start
  let depth = 0
  for (;;) {
    const close = /(\s+-)?\}\}/y
    close.lastIndex = at
    const closing = close.exec(template)
    if (closing) {
      if (depth > 0) throw complain(at, 'unclosed left paren')
      tokens.push({ type: 'close', text: '}}', at })
      return { at: close.lastIndex, trims: closing[1] !== undefined }
    }
    if (at >= template.length) throw complain(at, 'unclosed action')
    const token = readToken(template, at, complain)
    if (token.text === '(') depth++
    if (token.text === ')' && depth-- === 0) throw complain(at, 'unexpected right paren')
    tokens.push(token)
    at += token.text.length
  }
}

function readToken(template: string, at: number, complain: Complain): Token {
  for (const [type, form] of inside) {
    form.lastIndex = at
    const text = form.exec(template)?.[0]
    if (text === undefined) continue
    const next = template[at + text.length] ?? ''
    if (type === 'number' && /[\p{L}\p{N}_]/u.test(next)) {
      throw complain(at, `bad number syntax: ${goQuote(text + next)}`)
    }
    return { type, text, at }
  }
  const char = template[at] as string
  if (char === '"') throw complain(at, 'unterminated quoted string')
  if (char === '`') throw complain(at, 'unterminated raw quoted string')
  if (char === "'") throw complain(at, 'unterminated character constant')
  const code = (template.codePointAt(at) as number).toString(16).toUpperCase().padStart(4, '0')
  throw complain(at, `bad character U+${code} '${char}'`)
}

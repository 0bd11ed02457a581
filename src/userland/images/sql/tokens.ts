/** A word, a sign or a value of a statement, and where it stands. */
export interface Token {
  readonly kind: 'word' | 'text' | 'number' | 'sign' | 'end'
  /** Words in small letters, unless they were quoted. */
  readonly text: string
  readonly raw: string
  readonly at: number
}

const pattern =
  /\s+|--[^\n]*|#[^\n]*|\/\*[\s\S]*?\*\/|('(?:[^']|'')*')|("[^"]*"|`[^`]*`)|(\d+(?:\.\d+)?)|([A-Za-z_][\w$]*(?:\.[A-Za-z_][\w$]*)?(?:\.\*)?)|(<>|!=|<=|>=|::|\|\||[^\s\w])/g

/** `isAnsi`: double quotes are for names, and not for text as MySQL has it. */
export function tokensOf(sql: string, isAnsi: boolean): readonly Token[] {
  const tokens: Token[] = []
  for (const match of sql.matchAll(pattern)) {
    const [raw, text, quoted, number, word, sign] = match
    const at = match.index
    if (text) tokens.push({ kind: 'text', text: text.slice(1, -1).replaceAll("''", "'"), raw, at })
    else if (quoted) {
      const isName = isAnsi || quoted.startsWith('`')
      tokens.push({ kind: isName ? 'word' : 'text', text: quoted.slice(1, -1), raw, at })
    } else if (number) tokens.push({ kind: 'number', text: number, raw, at })
    else if (word) tokens.push({ kind: 'word', text: word.toLowerCase(), raw, at })
    else if (sign) tokens.push({ kind: 'sign', text: sign, raw, at })
  }
  return [...tokens, { kind: 'end', text: '', raw: '', at: sql.length }]
}

/** The statements of a text, without the semicolons between them. */
export function statementsOf(sql: string): readonly string[] {
  const parts = sql.match(/(?:'(?:[^']|'')*'|"[^"]*"|--[^\n]*|\$\$[\s\S]*?\$\$|[^;'"])+/g) ?? []
  return parts
    .map((part) => part.trim())
    .filter((part) => part.replace(/--[^\n]*/g, '').trim() !== '')
}

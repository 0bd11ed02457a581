/**
 * A token of a SQL statement (a keyword or identifier, a literal or a symbol), with its offset in
 * the statement.
 */
export interface SqlToken {
  readonly kind: 'word' | 'text' | 'number' | 'sign' | 'end'
  /** The token's text without quotes. Unquoted keywords and identifiers are lowercased. */
  readonly text: string
  readonly raw: string
  readonly at: number
}

const pattern =
  /\s+|--[^\n]*|#[^\n]*|\/\*[\s\S]*?\*\/|('(?:[^']|'')*')|("[^"]*"|`[^`]*`)|(\d+(?:\.\d+)?)|([A-Za-z_][\w$]*(?:\.[A-Za-z_][\w$]*)?(?:\.\*)?)|(<>|!=|<=|>=|::|\|\||[^\s\w])/g

/**
 * Splits a SQL statement into tokens. With `isAnsi`, double quotes delimit identifiers. Otherwise
 * they delimit strings, as in MySQL.
 */
export function tokenizeSql(sql: string, isAnsi: boolean): readonly SqlToken[] {
  const tokens: SqlToken[] = []
  for (const match of sql.matchAll(pattern)) {
    const [raw, text, quoted, number, word, symbol] = match
    const at = match.index
    if (text) tokens.push({ kind: 'text', text: text.slice(1, -1).replaceAll("''", "'"), raw, at })
    else if (quoted) {
      const isIdentifier = isAnsi || quoted.startsWith('`')
      tokens.push({ kind: isIdentifier ? 'word' : 'text', text: quoted.slice(1, -1), raw, at })
    } else if (number) tokens.push({ kind: 'number', text: number, raw, at })
    else if (word) tokens.push({ kind: 'word', text: word.toLowerCase(), raw, at })
    else if (symbol) tokens.push({ kind: 'sign', text: symbol, raw, at })
  }
  return [...tokens, { kind: 'end', text: '', raw: '', at: sql.length }]
}

/** Matches a statement. Strings, comments and the bodies of routines may contain semicolons. */
const statementPattern =
  /(?:'[^']*'|"[^"]*"|(?:--|^#)[^\n]*|\/\*[\s\S]*?\*\/|(\$\w*\$)[\s\S]*?\1|^ *delimiter [\s\S]*?^ *delimiter |[^;'"])+/gim

/** Splits a SQL script into its statements, without the separating semicolons. */
export function splitStatements(sql: string): readonly string[] {
  return (sql.match(statementPattern) ?? [])
    .map((part) => part.trim())
    .filter((part) => tokenizeSql(part, true).length > 1)
}

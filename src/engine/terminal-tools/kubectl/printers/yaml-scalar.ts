/** Long scalars are folded at the first space after this column. */
const widthMax = 80

/**
 * The plain scalars that YAML 1.1 parses as null, a boolean or a special float instead of as a
 * string.
 */
const reservedScalars = new Set([
  '',
  '~',
  'null',
  'Null',
  'NULL',
  'y',
  'Y',
  'yes',
  'Yes',
  'YES',
  'true',
  'True',
  'TRUE',
  'on',
  'On',
  'ON',
  'n',
  'N',
  'no',
  'No',
  'NO',
  'false',
  'False',
  'FALSE',
  'off',
  'Off',
  'OFF',
  '.nan',
  '.NaN',
  '.NAN',
  '.inf',
  '.Inf',
  '.INF',
  '+.inf',
  '+.Inf',
  '+.INF',
  '-.inf',
  '-.Inf',
  '-.INF',
])
const integer = /^[-+]?(0[xX][\da-fA-F]+|0[oO]?[0-7]+|0[bB][01]+|0|[1-9]\d*)$/
const float = /^[-+]?(\.\d+|\d+(\.\d*)?)([eE][-+]?\d+)?$/
const base60 = /^[-+]?\d[\d_]*(:[0-5]?\d)+(\.[\d_]*)?$/
const datePattern = /^\d{4}-\d{1,2}-\d{1,2}$/
const timestampPattern =
  /^\d{4}-\d{1,2}-\d{1,2}([Tt]| )\d{1,2}:\d{1,2}:\d{1,2}(\.\d+)?(Z|[-+]\d{2}:\d{2})?$/

function parsesAsString(text: string): boolean {
  if (reservedScalars.has(text)) return false
  return !/^[-+.\d]/.test(text) || (!parsesAsYamlNumber(text) && !parsesAsYamlTime(text))
}

export function parsesAsYamlNumber(text: string): boolean {
  const plain = text.replace(/_/g, '')
  return integer.test(plain) || float.test(plain) || base60.test(text)
}

export const parsesAsYamlTime = (text: string) =>
  datePattern.test(text) || timestampPattern.test(text)

/**
 * Matches the characters that go-yaml escapes: control characters other than newline, the byte
 * order mark, and everything outside the Basic Multilingual Plane.
 */
const unprintable = /[^\n\x20-\x7e\u00a0-\ud7ff\ue000-\ufefe\uff00-\ufffd]/
const breaks = /[\r\n\u0085\u2028\u2029]/
const startsWithIndicator = /^([#,[\]{}&*!|>'"%@`]|[-?:]([ \t\r\n]|$)|---|\.\.\.)/
const containsIndicator = /:([ \t\r\n]|$)|[ \t\r\n]#/

export interface ScalarPosition {
  /** The output column at which the YAML scalar starts. */
  readonly column: number
  /** The indentation of the scalar's continuation lines. */
  readonly indent: number
  /** Whether the scalar is a map key. Keys are never folded or written as blocks. */
  readonly isKey?: boolean
}

/**
 * Formats a string like go-yaml's emitter: as a plain scalar if possible, and otherwise quoted or
 * as a literal block.
 */
export function scalarText(text: string, position: ScalarPosition): string {
  if (/^[A-Za-z][\w./-]*$/.test(text) && !reservedScalars.has(text)) return text
  if (text.includes('\n')) {
    const isBlock = !position.isKey && !unprintable.test(text) && !/ (\n|$)/.test(text)
    return isBlock ? blockText(text, position.indent) : doubleQuote(text, position)
  }
  if (!parsesAsString(text)) return doubleQuote(text, position)
  if (unprintable.test(text) || breaks.test(text)) return doubleQuote(text, position)
  const isPlain =
    !/^ | $/.test(text) && !startsWithIndicator.test(text) && !containsIndicator.test(text)
  return isPlain ? fold(text, position) : singleQuote(text, position)
}

function blockText(text: string, indent: number): string {
  const start = /^[ \n]/.test(text) ? '2' : ''
  const end = !text.endsWith('\n') ? '-' : text === '\n' || text.endsWith('\n\n') ? '+' : ''
  const lines = text.replace(/\n$/, '').split('\n')
  const margin = ' '.repeat(indent)
  return `|${start}${end}\n${lines.map((line) => (line === '' ? '' : `${margin}${line}`)).join('\n')}`
}

function singleQuote(text: string, position: ScalarPosition): string {
  return `'${fold(text, { ...position, column: position.column + 1 }, true)}'`
}

/**
 * Folds a long scalar by replacing the first single space after column `widthMax` on each line with
 * a line break.
 */
function fold(text: string, { column, indent, isKey }: ScalarPosition, isQuoted = false): string {
  const unfolded = isQuoted ? text.replace(/'/g, "''") : text
  if (isKey || column + unfolded.length <= widthMax) return unfolded
  let out = ''
  let at = column
  const last = text.length - 1
  for (let i = 0; i < text.length; i++) {
    const char = text[i] as string
    const isSingle = char === ' ' && text[i - 1] !== ' ' && text[i + 1] !== ' '
    if (isSingle && at > widthMax && (!isQuoted || (i > 0 && i < last))) {
      out += `\n${' '.repeat(indent)}`
      at = indent
    } else {
      const encoded = isQuoted && char === "'" ? "''" : char
      out += encoded
      at += encoded.length
    }
  }
  return out
}

const escapes: { readonly [char: string]: string } = {
  '\0': '0',
  '\x07': 'a',
  '\b': 'b',
  '\t': 't',
  '\n': 'n',
  '\v': 'v',
  '\f': 'f',
  '\r': 'r',
  '\x1b': 'e',
  '"': '"',
  '\\': '\\',
  '\u0085': 'N',
  '\u2028': 'L',
  '\u2029': 'P',
}

function escapeCharacter(char: string): string {
  const escapeCode = escapes[char]
  if (escapeCode !== undefined) return `\\${escapeCode}`
  if (!unprintable.test(char)) return char
  const code = (char.codePointAt(0) as number).toString(16).toUpperCase()
  if (code.length <= 2) return `\\x${code.padStart(2, '0')}`
  return code.length <= 4 ? `\\u${code.padStart(4, '0')}` : `\\U${code.padStart(8, '0')}`
}

function doubleQuote(text: string, { column, indent, isKey }: ScalarPosition): string {
  const chars = [...text]
  let out = '"'
  let at = column + 1
  let wasSpace = false
  chars.forEach((char, i) => {
    const isInside = i > 0 && i < chars.length - 1
    if (char === ' ' && !wasSpace && !isKey && at > widthMax && isInside) {
      // YAML ignores a space at the start of a continuation line unless it is escaped.
      const next = chars[i + 1] === ' ' ? '\\' : ''
      out += `\n${' '.repeat(indent)}${next}`
      at = indent + next.length
    } else {
      const encoded = escapeCharacter(char)
      out += encoded
      at += encoded.length
    }
    wasSpace = char === ' '
  })
  return `${out}"`
}

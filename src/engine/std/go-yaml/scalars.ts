// Finds the end of a scalar by go-yaml's rules. The `yaml` package then unescapes and folds it.
import { CST } from 'yaml'
import type { YamlCursor } from './cursor'

export const DOCUMENT_MARKER = /(?<![^\n])(?:---|\.\.\.)(?![^ \t\n])/y
const BLOCK_WORD = /(?!#)(?:[^ \t\n:]|:(?=[^ \t\n]))+/y
const FLOW_WORD = /(?!#)(?:[^ \t\n:,?[\]{}]|:(?=[^ \t\n]))+/y
const ESCAPE = /\\(?:[0abtnvfre \t\n"'\\N_LP]|x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8})/y
const NO_CODE_POINT = /\\(?:(?:u|U0000)[dD][89a-fA-F]|U(?!000|0010)[\da-fA-F]{8})/y

/** go-yaml allows less indentation than the `yaml` package does, so its errors are ignored. */
const decode = (token: CST.FlowScalar | CST.BlockScalar): string =>
  CST.resolveAsScalar(token, false, () => {}).value

/** Reads an unquoted scalar, which continues on each line that is indented by more than `indent`. */
export function readPlain(cursor: YamlCursor, indent: number, isFlow: boolean): string {
  let source = ''
  for (let gap = ''; !cursor.isAt(DOCUMENT_MARKER);) {
    const word = cursor.take(isFlow ? FLOW_WORD : BLOCK_WORD)
    if (word === '') break
    source += gap + word
    gap = cursor.take(/[ \t]*/y)
    while (cursor.character === '\n') {
      gap += cursor.take(/\n */y)
      if (cursor.column > indent) gap += cursor.take(/[ \t]*/y)
      else if (cursor.isAt(/\t/y)) cursor.fail('found a tab character that violates indentation')
    }
    if (!isFlow && cursor.column <= indent) break
  }
  return source.includes('\n') ? decode({ type: 'scalar', offset: 0, indent, source }) : source
}

/** Reads a quoted scalar, which continues up to the closing quote at any indentation. */
export function readQuoted(cursor: YamlCursor): string {
  const quote = cursor.take(/./y)
  let source = quote
  while (cursor.character !== quote || cursor.isAt(/''/y)) {
    if (cursor.character === '') cursor.fail('found unexpected end of stream')
    if (cursor.isAt(DOCUMENT_MARKER)) cursor.fail('found unexpected document indicator')
    if (quote === "'") source += cursor.take(/''|[^'\n]+|\n/y)
    else source += cursor.take(/[^"\\\n]+|\n/y) || readEscape(cursor)
  }
  const type = quote === "'" ? 'single-quoted-scalar' : 'double-quoted-scalar'
  return decode({ type, offset: 0, indent: 0, source: source + cursor.take(/./y) })
}

function readEscape(cursor: YamlCursor): string {
  if (cursor.isAt(NO_CODE_POINT)) cursor.fail('found invalid Unicode character escape code')
  if (cursor.isAt(ESCAPE)) return cursor.take(ESCAPE).replace("\\'", "'")
  if (cursor.isAt(/\\[xuU]/y)) cursor.fail('did not find expected hexdecimal number')
  return cursor.fail('found unknown escape character')
}

/** Reads a scalar that starts with `|` or `>`, in a collection that is indented by `indent`. */
export function readBlock(cursor: YamlCursor, indent: number): string {
  const header = cursor.take(/.(?:[+-]\d?|\d[+-]?)?/y)
  if (header.includes('0')) cursor.fail('found an indentation indicator equal to 0')
  cursor.take(/[ \t]*(?:#[^\n]*)?/y)
  if (!cursor.take(/\n/y) && cursor.character !== '') {
    cursor.fail('did not find expected comment or line break')
  }
  const parent = Math.max(indent, 0)
  const stated = Number(header.replace(/\D/g, ''))
  // Unless the header states it, the indentation is that of the first line with text.
  let source = stated ? '' : cursor.take(/[ \n]*/y)
  const widest = source.split('\n').reduce((max, { length }) => Math.max(max, length), parent + 1)
  const width = stated ? parent + stated : widest
  for (let isInside = stated > 0 || cursor.character !== '\t'; isInside;) {
    while (cursor.column < width && cursor.isAt(/[ \n]/y)) source += cursor.take(/./sy)
    isInside = cursor.column === width && cursor.character !== ''
    if (isInside) source += cursor.take(/[^\n]*\n?/y)
  }
  if (cursor.character === '\t') {
    cursor.fail('found a tab character where an indentation space is expected')
  }
  const props = [{ type: 'block-scalar-header', offset: 0, indent, source: header } as const]
  source = source.replace(/(?<![^\n]) +$/, '')
  return decode({ type: 'block-scalar', offset: 0, indent: parent, props, source })
}

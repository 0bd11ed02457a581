// The ex commands of vi, which are typed after `:`.

import { bytesOf, textOf } from '../../../../../std/bytes'
import { refusedGap } from '../../../../../std/gap'
import { errorText } from '../../../../files/errno'
import { parseReplacement } from '../../text/sed/parser'
import { substitute as substituteIn } from '../../text/sed/substitute'
import { shift } from './operators'
import { compilePattern, patternNotFound } from './search'
import type { ViSession } from './session'
import { expandTabs, setOptions } from './settings'
import { type Rows, TextBuffer, ViError, viGap } from './text-buffer'

interface ExCall {
  readonly rows: Rows
  /** Whether the name is followed by `!`. */
  readonly isForced: boolean
  readonly argument: string
  /** Whether `:global` has chosen a line. Undefined outside `:global`. */
  readonly isChosen?: (line: string) => boolean
}

/** The commands by their names in Vim's help, in which the part in brackets may be cut short. */
const commands: { readonly [names: string]: (session: ViSession, call: ExCall) => void } = {
  'q[uit] qa[ll]': (session, call) => {
    checkWritten(session, call)
    session.exitCode = 0
  },
  'cq[uit]': (session) => {
    session.exitCode = 1
  },
  'w[rite] wa[ll]': writeFile,
  'wq wqa[ll]': (session, call) => {
    writeFile(session, call)
    session.exitCode = 0
  },
  'x[it] xa[ll]': (session, call) => {
    if (session.text.isChanged) writeFile(session, call)
    session.exitCode = 0
  },
  'e[dit]': (session, call) => {
    if (call.argument) throw new ViError(viGap(':e FILE', 'Editing a second file'))
    checkWritten(session, call)
    session.text.revert()
  },
  'r[ead]': insertFile,
  'y[ank]': yank,
  'd[elete]': (session, call) => {
    yank(session, call)
    session.text.replaceLines(call.rows, [])
    session.text.moveToRow(call.rows.first)
  },
  '>': (session, { rows, argument }) => shift(session, rows, argument.split('>').length),
  '<': (session, { rows, argument }) => shift(session, rows, -argument.split('<').length),
  's[ubstitute]': substitute,
  'g[lobal]': (session, call) => runGlobal(session, call, !call.isForced),
  'v[global]': (session, call) => runGlobal(session, call, false),
  'ret[ab]': ({ text, settings }, { rows }) => {
    const expanded = text.linesIn(rows).map((line) => expandTabs(line, settings))
    if (settings.expandtab) text.replaceLines(rows, expanded)
  },
  'se[t] setl[ocal]': ({ settings }, { argument }) => setOptions(settings, argument.trim()),
  'u[ndo]': ({ text }) => text.undo(),
  'red[o]': ({ text }) => text.redo(),
  // Matches and syntax are never highlighted.
  'noh[lsearch] sy[ntax]': () => {},
}

/** Runs an ex command such as `w`, `q!` or `%s/a/b/`. Throws `ViError` if it fails. */
export function runExCommand(session: ViSession, line: string): void {
  const [, range = '', name = '', bang, argument = ''] =
    /^[:\s]*((?:[\d.$%,+-]|'[<>])*)\s*([a-z]+|[<>]|)(!?)\s*(.*)$/s.exec(line) ?? []
  const rows = parseRange(session, range || (/^([wxgv]|ret)/.test(name) ? '%' : '.'))
  if (name + argument === '') {
    session.text.moveToRow(rows.last)
    return
  }
  const [, run] = Object.entries(commands).find(([names]) => isAbbreviation(name, names)) ?? []
  if (!run || argument.startsWith('!')) throw new ViError(viGap(line.trim()))
  if (rows.last >= session.text.lines.length) throw new ViError('E16: Invalid range')
  run(session, { rows, isForced: bang === '!', argument })
}

function isAbbreviation(typed: string, names: string): boolean {
  return names.split(' ').some((name) => {
    const [required = '', optional = ''] = name.split(/[[\]]/)
    return typed.startsWith(required) && (required + optional).startsWith(typed)
  })
}

/** Parses a range such as `%`, `2,$`, `.,+3` or `'<,'>`. */
function parseRange({ text, selectedRows }: ViSession, range: string): Rows {
  const named = { $: text.lines.length - 1, "'<": selectedRows?.first, "'>": selectedRows?.last }
  const rows = (range === '%' ? '1,$' : range).split(',', 2).map((address) => {
    const [, digits, name, sign, offset] = /^(\d*)(\$|'.)?\.?([+-]?)(\d*)/.exec(address) ?? []
    const row = name ? named[name as keyof typeof named] : digits ? Number(digits) - 1 : text.row
    if (row === undefined) throw new ViError('E20: Mark not set')
    return Math.max(0, row + (sign ? Number(sign + (offset || 1)) : 0))
  })
  return { first: Math.min(...rows), last: Math.max(...rows) }
}

function checkWritten({ text }: ViSession, { isForced }: ExCall): void {
  if (text.isChanged && !isForced)
    throw new ViError('E37: No write since last change (add ! to override)')
}

function writeFile(session: ViSession, { rows, argument, isForced }: ExCall): void {
  const { text, files, settings } = session
  const path = argument.trim() || session.path
  if (path === undefined) throw new ViError('E32: No file name')
  if (text.linesIn(rows).length < text.lines.length)
    throw new ViError(viGap(':RANGE w', 'Writing a range of lines'))
  if (path === session.path && settings.readonly && !isForced)
    throw new ViError("E45: 'readonly' option is set (add ! to override)")
  const content = bytesOf(text.content)
  const written = files.write(path, content)
  if (!written.ok)
    throw new ViError(`E212: Can't open file for writing: ${errorText(written.error)}`)
  session.path ??= path
  if (path === session.path) text.markWritten()
  session.message = `"${path}" ${text.lines.length}L, ${content.length}B written`
}

function insertFile({ text, files }: ViSession, { rows, argument }: ExCall): void {
  const content = files.read(argument.trim())
  if (!content.ok) throw new ViError(`E484: Can't open file ${argument}`)
  text.insertLines(rows.last + 1, new TextBuffer(textOf(content.value)).lines)
  text.moveToRow(rows.last + 1)
}

function yank(session: ViSession, { rows }: ExCall): void {
  session.register = { text: session.text.linesIn(rows).join('\n'), isLinewise: true }
}

/** `:g/pattern/d` and `:g/pattern/s/a/b/`, on the lines that match or on those that don't. */
function runGlobal(session: ViSession, call: ExCall, isMatchWanted: boolean): void {
  const { text } = session
  const { rows, argument } = call
  const [pattern = ''] = splitAtDelimiter(argument)
  const command = afterPattern(argument).trim()
  const [, name = '', rest = ''] = /^([a-z]*)\s*(.*)$/s.exec(command) ?? []
  const isDelete = isAbbreviation(command, 'd[elete]')
  if (!isDelete && !isAbbreviation(name, 's[ubstitute]'))
    throw new ViError(refusedGap('program', 'vi :g', 'After :g or :v, only d and s are simulated'))
  const expression = compilePattern(session, pattern)
  const isChosen = (line: string) => Boolean(expression.search(bytesOf(line), 0)) === isMatchWanted
  const lines = text.linesIn(rows)
  const lastChosen = lines.findLastIndex(isChosen)
  if (lastChosen < 0) {
    const problem = isMatchWanted ? 'not found' : 'found in every line'
    throw new ViError(`Pattern ${problem}: ${session.lastSearch.pattern}`)
  }
  if (!isDelete) {
    substitute(session, { ...call, argument: rest, isChosen })
    return
  }
  const kept = lines.filter((line) => !isChosen(line))
  session.register = { text: lines[lastChosen] ?? '', isLinewise: true }
  text.replaceLines(rows, kept)
  text.moveToRow(rows.first + lastChosen + 1 - (lines.length - kept.length))
}

/** Returns what follows the second delimiter, such as `d` for `/a\/b/d`. */
function afterPattern(argument: string): string {
  const [, end] = [...argument.matchAll(/\\?./gsu)].filter(([token]) => token === argument[0])
  return end ? argument.slice(end.index + 1) : ''
}

function substitute(session: ViSession, { rows, argument, isChosen }: ExCall): void {
  const { text } = session
  const [pattern = '', replacement = '', flags = ''] = splitAtDelimiter(argument)
  if (/[^gie ]/.test(flags))
    throw new ViError(
      refusedGap('option', flags, `The flags "${flags}" are not simulated: use g or i`),
    )
  const expression = compilePattern(session, pattern, flags.includes('i'))
  const withLineBreaks = replacement.replace(/\\./g, (pair) => (pair === '\\r' ? '\n' : pair))
  const pieces = parseReplacement(withLineBreaks, true)
  const substitution = { pieces, number: 1, isGlobal: flags.includes('g') }
  const lines: string[] = []
  let lastRow: number | undefined
  for (const line of text.linesIn(rows)) {
    const isSkipped = isChosen?.(line) === false
    const replaced = isSkipped ? undefined : substituteIn(bytesOf(line), substitution, expression)
    if (replaced === undefined) lines.push(line)
    else
      for (const part of textOf(replaced).split('\n')) lastRow = rows.first + lines.push(part) - 1
  }
  if (lastRow === undefined) throw patternNotFound(session)
  text.replaceLines(rows, lines)
  text.moveToRow(lastRow)
}

/** Splits `/a\/b/c/g` at its first character, except where that is escaped. */
function splitAtDelimiter(argument: string): readonly string[] {
  const [delimiter] = argument
  const parts: string[] = []
  for (const [token] of argument.matchAll(/\\?./gsu)) {
    if (token === delimiter) parts.push('')
    else parts.push((parts.pop() ?? '') + (token === `\\${delimiter}` ? delimiter : token))
  }
  return parts
}

// The ex commands of vi, which are typed after `:`.

import { bytesOf, textOf } from '../../../../../std/bytes'
import { Expression } from '../../../../../std/regex/expression'
import { errorText } from '../../../../files/errno'
import type { UserFiles } from '../../../../files/file-system'
import { parseReplacement } from '../../text/sed/parser'
import { substitute as substituteIn } from '../../text/sed/substitute'
import type { TextBuffer } from './text-buffer'

export interface ViSession {
  readonly files: UserFiles
  readonly text: TextBuffer
  /** The path of the file being edited. Undefined if the buffer has no file name yet. */
  path: string | undefined
  /** A message that replaces the status line until the next keystroke. */
  message: string
  hasQuit: boolean
}

/** Runs an ex command such as `w`, `q!` or `%s/a/b/`, given without its colon. */
export function runExCommand(session: ViSession, line: string): void {
  const { text } = session
  const command = line.trim()
  if (/^\d+$/.test(command)) text.moveTo({ row: Number(command) - 1, column: 0 })
  else if (command === '$') text.moveTo({ row: text.lines.length, column: 0 })
  else if (/^(q|quit)$/.test(command)) {
    if (text.isChanged) session.message = 'No write since last change (:q! overrides)'
    else session.hasQuit = true
  } else if (/^q(uit)?!$/.test(command)) session.hasQuit = true
  else if (/^(x|wq)!?$/.test(command))
    session.hasQuit = command[0] === 'x' && !text.isChanged ? true : writeFile(session)
  else if (/^w(rite)?!?(\s|$)/.test(command)) writeFile(session, command.split(/\s+/)[1])
  else if (/^r(ead)?\s/.test(command)) insertFile(session, command.split(/\s+/)[1] ?? '')
  else if (/^%?s(\W)/.test(command) || /^\d+,(\d+|\$)s\W/.test(command))
    substitute(session, command)
  else if (/^(\d+|%)?(,(\d+|\$))?d(elete)?$/.test(command)) {
    const [first, last] = parseRange(session, command)
    text.saveUndoPoint()
    text.cutLines(first, last)
  } else if (command !== '' && !/^set?\b/.test(command)) {
    session.message = `':${command}' is not implemented`
  }
}

function writeFile(session: ViSession, name = session.path): boolean {
  const { text, files } = session
  if (name === undefined) {
    session.message = 'No current filename'
    return false
  }
  const content = bytesOf(text.content)
  const written = files.write(name, content)
  if (!written.ok) {
    session.message = `'${name}' ${errorText(written.error)}`
    return false
  }
  session.path ??= name
  text.isChanged = false
  session.message = `'${name}' ${text.lines.length}L, ${content.length}C`
  return true
}

function insertFile(session: ViSession, name: string): void {
  const { text, files } = session
  const content = files.read(name)
  if (!content.ok) {
    session.message = `'${name}' ${errorText(content.error)}`
    return
  }
  text.saveUndoPoint()
  text.lines.splice(text.row + 1, 0, ...textOf(content.value).replace(/\n$/, '').split('\n'))
  text.isChanged = true
}

/**
 * Parses an ex command's line range (`%`, `2,5`, or none for the cursor's line) into inclusive
 * zero-based rows.
 */
function parseRange({ text }: ViSession, command: string): readonly [number, number] {
  const end = text.lines.length - 1
  if (command.startsWith('%')) return [0, end]
  const [, first, , last] = /^(\d+)(,(\d+|\$))?/.exec(command) ?? []
  if (first === undefined) return [text.row, text.row]
  const until = last === '$' ? end : Number(last ?? first) - 1
  return [Math.max(0, Number(first) - 1), Math.min(end, until)]
}

/** Runs an ex substitution such as `%s/old/new/g`. */
function substitute(session: ViSession, command: string): void {
  const { text } = session
  const [first, last] = parseRange(session, command)
  const body = command.replace(/^(%|\d+(,(\d+|\$))?)?s/, '')
  const [, pattern = '', replacement = '', flags = ''] = body.split(body[0] as string)
  const regex = Expression.compile(pattern, { kind: 'basic', ignoreCase: flags.includes('i') })
  if (!(regex instanceof Expression)) {
    session.message = `bad search pattern '${pattern}'`
    return
  }
  text.saveUndoPoint()
  const substitution = {
    pieces: parseReplacement(replacement, true),
    number: 1,
    isGlobal: flags.includes('g'),
  }
  const changed = text.lines.slice(first, last + 1).map((line) => {
    const replaced = substituteIn(bytesOf(line), substitution, regex)
    return replaced === undefined ? line : textOf(replaced)
  })
  const hasChanged = changed.some((line, i) => line !== text.lines[first + i])
  text.lines.splice(first, changed.length, ...changed.flatMap((line) => line.split('\n')))
  if (hasChanged) text.isChanged = true
  else session.message = `No match`
}

// Word expansion, as POSIX specifies it, plus bash's brace expansion and process substitution.
import { parse, type Word, type WordPart } from 'unbash'
import type { Task } from '../../../sim/task'
import { expandBraces } from './braces'
import { substituteCommand } from './capture'
import { type Field, Fields } from './fields'
import { pathsOf } from './glob'
import { expandParameter } from './parameter'
import { openProcess } from './process-substitution'
import type { Shell } from './shell'

/** The quoting context in which a part of a word is expanded. */
export interface Setting {
  readonly isQuoted: boolean
  /** Whether literal text is also subject to field splitting, as inside `${x:-…}`. */
  readonly isSplit?: boolean
}

const plain: Setting = { isQuoted: false }
const quoted: Setting = { isQuoted: true }

/** Expands words into a command's arguments, with field splitting and pathname expansion. */
export function* expandWords(shell: Shell, words: readonly Word[]): Task<string[]> {
  const done: string[] = []
  for (const word of words) {
    for (const one of bracesOf(shell, word)) {
      if (!one.parts && !/[\\~]/.test(one.text)) {
        done.push(one.text)
        continue
      }
      const fields = new Fields(shell.separators)
      // Bash also expands `~` in an argument that has the form of an assignment.
      const isAssigned = shell.dialect === 'bash' && /^\w+=~/.test(one.text)
      yield* expandInto(shell, one, fields, plain, isAssigned)
      let characters = 0
      for (const field of fields.end()) {
        characters += field.text.length
        if (shell.options.has('noglob')) done.push(field.text)
        else if (field.isPattern) for (const path of pathsOf(shell, field)) done.push(path)
        else done.push(field.text)
      }
      if (characters > 1_000) yield* shell.rest(characters >> 3)
    }
  }
  return done
}

/**
 * Expands a word to a single string, without field splitting, as for an assignment, a redirection
 * or `case`.
 */
export function* expandText(shell: Shell, word: Word, isAssigned = false): Task<string> {
  return (yield* expandWhole(shell, word, isAssigned)).text
}

/** Expands a word to a pattern, in which quoted characters match literally. */
export function* expandPattern(shell: Shell, word: Word): Task<string> {
  return (yield* expandWhole(shell, word, false)).pattern
}

/**
 * Performs the expansions in a string in which quotes have no special meaning, as in a
 * here-document or in `$((…))`.
 */
export function* expandInner(shell: Shell, text: string): Task<string> {
  if (!/[$`\\]/.test(text)) return text
  const [statement] = parse(`x <<E_O_T\n${text}\nE_O_T\n`).commands
  const command = statement?.command
  const [redirect] = command?.type === 'Command' ? command.redirects : []
  if (redirect?.type !== 'HereDoc' || !redirect.body.parts) return text.replace(/\\([$`\\])/g, '$1')
  return (yield* expandParts(shell, redirect.body.parts)).replace(/\n$/, '')
}

export function* expandParts(shell: Shell, parts: readonly WordPart[]): Task<string> {
  const fields = new Fields('', false)
  for (const part of parts) yield* expandPart(shell, part, fields, quoted)
  return fields.whole().text
}

function* expandWhole(shell: Shell, word: Word, isAssigned: boolean): Task<Field> {
  const fields = new Fields('', false)
  yield* expandInto(shell, word, fields, plain, isAssigned)
  return fields.whole()
}

export function* expandInto(
  shell: Shell,
  word: Word,
  fields: Fields,
  setting = plain,
  isAssigned = false,
): Task<void> {
  if (!word.parts) {
    if (setting.isQuoted) fields.quoted(word.value)
    else addPlain(shell, word.text, fields, { setting, isFirst: true, isLast: true, isAssigned })
    return
  }
  const last = word.parts.length - 1
  for (const [position, part] of word.parts.entries()) {
    if (part.type === 'Literal' && !setting.isQuoted) {
      const isFirst = position === 0
      const place = { setting, isFirst, isLast: position === last, isAssigned }
      addPlain(shell, part.text, fields, place)
    } else yield* expandPart(shell, part, fields, setting)
  }
}

function* expandPart(shell: Shell, part: WordPart, fields: Fields, setting: Setting): Task<void> {
  switch (part.type) {
    case 'Literal':
      if (setting.isQuoted) fields.quoted(part.value)
      else fields.plain(part.text)
      return
    case 'SingleQuoted':
      fields.quoted(part.value)
      return
    case 'AnsiCQuoted':
      fields.quoted(shell.dialect === 'dash' ? `$${part.text.slice(2, -1)}` : part.value)
      return
    case 'DoubleQuoted':
    case 'LocaleString':
      if (part.parts.length === 0 || !part.parts.every(isList)) fields.quoted('')
      for (const inner of part.parts) yield* expandPart(shell, inner, fields, quoted)
      return
    case 'SimpleExpansion':
    case 'ParameterExpansion':
      yield* expandParameter(shell, part, fields, setting)
      return
    case 'CommandExpansion':
      fields.value(yield* substituteCommand(shell, part), setting.isQuoted)
      return
    case 'ArithmeticExpansion':
      fields.value(String(yield* shell.calculate(part.text.slice(3, -2))), setting.isQuoted)
      return
    case 'ProcessSubstitution':
      fields.quoted(openProcess(shell, part))
      return
    case 'Glob':
      if (part.kind !== 'bracket') fields.plain(part.text)
      else yield* expandBetween(shell, ['[', ']'], part.parts, fields)
      return
    case 'ExtendedGlob':
      if (!part.parts) fields.plain(part.text)
      else yield* expandBetween(shell, [`${part.operator}(`, ')'], part.parts, fields)
      return
    case 'BraceExpansion':
      if (!part.parts) fields.plain(part.text)
      else yield* expandBetween(shell, ['{', '}'], part.parts, fields)
  }
}

function* expandBetween(
  shell: Shell,
  [open, close]: readonly [string, string],
  parts: readonly WordPart[],
  fields: Fields,
): Task<void> {
  fields.plain(open)
  for (const part of parts) yield* expandPart(shell, part, fields, plain)
  fields.plain(close)
}

/**
 * Whether a part is `$@` or `${array[@]}`, which even in quotes expands to no word if the list is
 * empty.
 */
function isList(part: WordPart): boolean {
  if (part.type === 'SimpleExpansion') return part.text === '$@'
  if (part.type !== 'ParameterExpansion' || part.prefix === '#') return false
  return part.parameter === '@' || part.index?.text === '@'
}

interface TextPlace {
  readonly setting: Setting
  readonly isFirst: boolean
  readonly isLast: boolean
  readonly isAssigned: boolean
}

/** Adds unquoted literal text, with tilde expansion and backslash escapes. */
function addPlain(shell: Shell, text: string, fields: Fields, place: TextPlace): void {
  const add = (part: string) => (place.setting.isSplit ? fields.expanded(part) : fields.plain(part))
  let rest = text
  if (rest.includes('~')) {
    const pattern = place.isAssigned ? /(^|:|^\w+=)(~[^/\\:]*)(?=[/:]|$)/g : /^()(~[^/\\]*)(?=\/|$)/
    rest = rest.replace(pattern, (whole, before: string, name: string, at: number) => {
      if (at === 0 && before === '' && !place.isFirst) return whole
      if (at + whole.length === text.length && !place.isLast) return whole
      const home = shell.homeOf(name.slice(1))
      return home === undefined ? whole : before + home.replace(/\\/g, '\\\\')
    })
  }
  for (let at = rest.indexOf('\\'); at >= 0; at = rest.indexOf('\\')) {
    add(rest.slice(0, at))
    if (at + 1 === rest.length) {
      fields.quoted('\\')
      return
    }
    if (rest[at + 1] !== '\n') fields.quoted(rest[at + 1] as string)
    rest = rest.slice(at + 2)
  }
  add(rest)
}

function bracesOf(shell: Shell, word: Word): readonly Word[] {
  if (shell.dialect !== 'bash' || !word.parts?.some(({ type }) => type === 'BraceExpansion')) {
    return [word]
  }
  const texts = expandBraces(word.text)
  if (texts.length === 1 && texts[0] === word.text) return [word]
  return texts.flatMap((text) => {
    const command = parse(`x ${text}`).commands[0]?.command
    return command?.type === 'Command' ? command.args.filter((arg) => arg.type === 'Word') : []
  })
}

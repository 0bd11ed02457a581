// Word expansion, as POSIX specifies it, plus bash's brace expansion and process substitution.
import { parse, type Word, type WordPart } from 'unbash'
import type { Task } from '../../../sim/task'
import { losslessTextOf } from '../../../std/bytes'
import { interpretEscapes } from '../programs/shell/escapes'
import { expandBraces } from './braces'
import { substituteCommand } from './command-substitution'
import { FieldBuilder, type ShellField } from './fields'
import { expandPathnames } from './glob'
import { expandParameter } from './parameter'
import { openProcessSubstitution } from './process-substitution'
import type { Shell } from './shell'

/** The quoting context in which a part of a word is expanded. */
export interface ExpansionContext {
  readonly isQuoted: boolean
  /** Whether literal text is also subject to field splitting, as inside `${x:-…}`. */
  readonly isSplit?: boolean
}

const unquoted: ExpansionContext = { isQuoted: false }
const quoted: ExpansionContext = { isQuoted: true }

/** Expands words into a command's arguments, with field splitting and pathname expansion. */
export function* expandWords(shell: Shell, words: readonly Word[]): Task<string[]> {
  const args: string[] = []
  for (const word of words) {
    for (const braceWord of bracesOf(shell, word)) {
      if (!braceWord.parts && !/[\\~]/.test(braceWord.text)) {
        args.push(braceWord.text)
        continue
      }
      const fields = new FieldBuilder(shell.separators)
      // Bash also expands `~` in an argument that has the form of an assignment.
      const isAssignment = shell.dialect === 'bash' && /^\w+=~/.test(braceWord.text)
      yield* expandInto(shell, braceWord, fields, unquoted, isAssignment)
      let characters = 0
      for (const field of fields.end()) {
        characters += field.text.length
        if (shell.options.has('noglob')) args.push(field.text)
        else if (field.isPattern) for (const path of expandPathnames(shell, field)) args.push(path)
        else args.push(field.text)
      }
      if (characters > 1_000) yield* shell.consumeCpu(characters >> 3)
    }
  }
  return args
}

/**
 * Expands a word to a single string, without field splitting, as for an assignment, a redirection
 * or `case`.
 */
export function* expandText(shell: Shell, word: Word, isAssignment = false): Task<string> {
  return (yield* expandToField(shell, word, isAssignment)).text
}

/** Expands a word to a pattern, in which quoted characters match literally. */
export function* expandPattern(shell: Shell, word: Word): Task<string> {
  return (yield* expandToField(shell, word, false)).pattern
}

/**
 * Performs the expansions in a string in which quotes have no special meaning, as in a
 * here-document or in `$((…))`.
 */
export function* expandHereText(shell: Shell, text: string): Task<string> {
  if (!/[$`\\]/.test(text)) return text
  const [statement] = parse(`x <<\x01\n${text}\n\x01\n`).commands
  const command = statement?.command
  const [redirect] = command?.type === 'Command' ? command.redirects : []
  if (redirect?.type !== 'HereDoc' || !redirect.body.parts)
    return text.replace(/\\(?:\n|([$`\\]))/g, '$1')
  return (yield* expandParts(shell, redirect.body.parts)).replace(/\n$/, '')
}

export function* expandParts(shell: Shell, parts: readonly WordPart[]): Task<string> {
  const fields = new FieldBuilder('', false)
  for (const part of parts) yield* expandPart(shell, part, fields, quoted)
  return fields.currentField().text
}

function* expandToField(shell: Shell, word: Word, isAssignment: boolean): Task<ShellField> {
  const fields = new FieldBuilder('', false)
  yield* expandInto(shell, word, fields, unquoted, isAssignment)
  return fields.currentField()
}

export function* expandInto(
  shell: Shell,
  word: Word,
  fields: FieldBuilder,
  context = unquoted,
  isAssignment = false,
): Task<void> {
  if (!word.parts) {
    if (context.isQuoted) fields.addQuoted(word.value)
    else
      addLiteralText(shell, word.text, fields, {
        setting: context,
        isFirst: true,
        isLast: true,
        isAssignment,
      })
    return
  }
  const last = word.parts.length - 1
  for (const [position, part] of word.parts.entries()) {
    if (part.type === 'Literal' && !context.isQuoted) {
      const isFirst = position === 0
      const options = { setting: context, isFirst, isLast: position === last, isAssignment }
      addLiteralText(shell, part.text, fields, options)
    } else yield* expandPart(shell, part, fields, context)
  }
}

function* expandPart(
  shell: Shell,
  part: WordPart,
  fields: FieldBuilder,
  context: ExpansionContext,
): Task<void> {
  switch (part.type) {
    case 'Literal':
      if (context.isQuoted) fields.addQuoted(part.value)
      else fields.addLiteral(part.text)
      return
    case 'SingleQuoted':
      // In `"${x:-'a'}"`, single quotes are ordinary characters.
      fields.addQuoted(context.isQuoted && context.isSplit ? part.text : part.value)
      return
    case 'AnsiCQuoted':
      fields.addQuoted(shell.dialect === 'dash' ? `$${part.text.slice(2, -1)}` : ansiCText(part))
      return
    case 'DoubleQuoted':
    case 'LocaleString':
      if (part.parts.length === 0 || !part.parts.every(isList)) fields.addQuoted('')
      for (const inner of part.parts) yield* expandPart(shell, inner, fields, quoted)
      return
    case 'SimpleExpansion':
    case 'ParameterExpansion':
      yield* expandParameter(shell, part, fields, context)
      return
    case 'CommandExpansion':
      fields.addValue(yield* substituteCommand(shell, part), context.isQuoted)
      return
    case 'ArithmeticExpansion': {
      const text = part.text[1] === '[' ? part.text.slice(2, -1) : part.text.slice(3, -2)
      fields.addValue(String(yield* shell.calculate(text)), context.isQuoted)
      return
    }
    case 'ProcessSubstitution':
      fields.addQuoted(openProcessSubstitution(shell, part))
      return
    case 'Glob':
      if (part.kind !== 'bracket') fields.addLiteral(part.text)
      else yield* expandBetween(shell, ['[', ']'], part.parts, fields)
      return
    case 'ExtendedGlob':
      if (!part.parts) fields.addLiteral(part.text)
      else yield* expandBetween(shell, [`${part.operator}(`, ')'], part.parts, fields)
      return
    case 'BraceExpansion':
      if (!part.parts) fields.addLiteral(part.text)
      else yield* expandBetween(shell, ['{', '}'], part.parts, fields)
  }
}

function* expandBetween(
  shell: Shell,
  [open, close]: readonly [string, string],
  parts: readonly WordPart[],
  fields: FieldBuilder,
): Task<void> {
  fields.addLiteral(open)
  for (const part of parts) yield* expandPart(shell, part, fields, unquoted)
  fields.addLiteral(close)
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

interface LiteralOptions {
  readonly setting: ExpansionContext
  readonly isFirst: boolean
  readonly isLast: boolean
  readonly isAssignment: boolean
}

/** Adds unquoted literal text, with tilde expansion and backslash escapes. */
function addLiteralText(
  shell: Shell,
  text: string,
  fields: FieldBuilder,
  options: LiteralOptions,
): void {
  const add = (part: string) =>
    options.setting.isSplit ? fields.addExpanded(part) : fields.addLiteral(part)
  let rest = text
  if (rest.includes('~')) {
    const pattern = options.isAssignment
      ? /(^|:|^\w+=)(~[^/\\:]*)(?=[/:]|$)/g
      : /^()(~[^/\\]*)(?=\/|$)/
    rest = rest.replace(pattern, (whole, before: string, name: string, at: number) => {
      if (at === 0 && before === '' && !options.isFirst) return whole
      if (at + whole.length === text.length && !options.isLast) return whole
      const home = shell.homeOf(name.slice(1))
      return home === undefined ? whole : before + home.replace(/\\/g, '\\\\')
    })
  }
  for (let index = rest.indexOf('\\'); index >= 0; index = rest.indexOf('\\')) {
    add(rest.slice(0, index))
    if (index + 1 === rest.length) {
      fields.addQuoted('\\')
      return
    }
    if (rest[index + 1] !== '\n') fields.addQuoted(rest[index + 1] as string)
    rest = rest.slice(index + 2)
  }
  add(rest)
}

function bracesOf(shell: Shell, word: Word): readonly Word[] {
  if (shell.dialect !== 'bash' || !word.parts?.some(({ type }) => type === 'BraceExpansion')) {
    return [word]
  }
  const expansions = expandBraces(word.text)
  if (expansions.length === 1 && expansions[0] === word.text) return [word]
  return expansions.flatMap((text) => {
    const command = parse(`x ${text}`).commands[0]?.command
    return command?.type === 'Command' ? command.args.filter((arg) => arg.type === 'Word') : []
  })
}

/** Returns the value of `$'…'`. The parser replaces invalid UTF-8, which is restored here. */
function ansiCText({ text, value }: { readonly text: string; readonly value: string }): string {
  if (!value.includes('\ufffd')) return value
  return losslessTextOf(interpretEscapes(text.slice(2, -1), { zero: false, hex: true }).bytes)
}

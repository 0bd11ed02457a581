import { bytesOf } from '../../../../../std/bytes'
import { BadExpression, Expression } from '../../../../../std/regex/expression'
import type { ReplacementPiece, SedAddress, SedCommand, Substitution } from './command'

/**
 * A syntax error in a sed script, in GNU's and busybox's wording. `offset` is its position in the
 * script, or -1 for an undefined label.
 */
export class SedSyntaxError extends Error {
  readonly offset: number
  readonly busyboxMessage: string

  constructor(message: string, offset: number, busyboxMessage = message) {
    super(message)
    this.offset = offset
    this.busyboxMessage = busyboxMessage
  }
}

/** The escape sequences that stand for one character in regexes, replacements and `y` strings. */
const escapes = { a: '\x07', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' } as const
const escapesByLetter: Readonly<Record<string, string>> = escapes

/** Parses a sed script into commands, like `compile.c` in GNU sed. Throws `SedSyntaxError`. */
export class SedParser {
  readonly #source: string
  readonly #isExtended: boolean
  readonly #isGnu: boolean
  #at = 0
  readonly #commands: SedCommand[] = []
  readonly #openBlocks: SedCommand[] = []

  constructor(source: string, { isExtended, isGnu }: { isExtended: boolean; isGnu: boolean }) {
    this.#source = source
    this.#isExtended = isExtended
    this.#isGnu = isGnu
  }

  parse(): SedCommand[] {
    for (;;) {
      this.#consume(/[\s;]*/y)
      if (this.#at >= this.#source.length) break
      this.#command()
    }
    if (this.#openBlocks.length > 0 && this.#isGnu) throw new SedSyntaxError("unmatched `{'", 0)
    for (const command of this.#openBlocks) command.target = this.#commands.length
    this.#resolveLabels()
    return this.#commands
  }

  #resolveLabels(): void {
    const labels = new Map<string, number>()
    this.#commands.forEach((command, i) => {
      if (command.name === ':') labels.set(command.text, i)
    })
    for (const command of this.#commands) {
      if (!/^[btT]$/.test(command.name)) continue
      const target = command.text === '' ? this.#commands.length : labels.get(command.text)
      if (target === undefined) {
        const text = "can't find label for jump to"
        throw new SedSyntaxError(`${text} \`${command.text}'`, -1, `${text} '${command.text}'`)
      }
      command.target = target
    }
  }

  #fail(message: string, busyboxMessage?: string): never {
    throw new SedSyntaxError(message, this.#at, busyboxMessage)
  }

  /**
   * Consumes and returns the text that a sticky pattern matches at the current position, or `''`.
   */
  #consume(pattern: RegExp): string {
    pattern.lastIndex = this.#at
    const [found = ''] = pattern.exec(this.#source) ?? []
    this.#at += found.length
    return found
  }

  #command(): void {
    const first = this.#address()
    if (first?.is === 'lines after' || (first?.is === 'step' && first.first < 0)) {
      this.#fail('invalid usage of +N or ~N as first address', 'unsupported command +')
    }
    this.#consume(/[ \t]*/y)
    let second: SedAddress | undefined
    if (first && this.#source[this.#at] === ',') {
      this.#at++
      this.#consume(/[ \t]*/y)
      second = this.#address()
      if (!second) {
        if (this.#at < this.#source.length) this.#at++
        this.#fail("unexpected `,'", 'no address after comma')
      }
    }
    if (first?.is === 'line' && first.line === 0 && second?.is !== 'match' && this.#isGnu) {
      this.#at++
      this.#fail('invalid usage of line address 0')
    }
    this.#consume(/[ \t]*/y)
    const isNegated = this.#consume(/(?:![ \t]*)*/y) !== ''
    const name = this.#source[this.#at++]
    if (name === undefined) this.#fail('missing command')
    const command = this.#arguments({ first, second, isNegated, name, text: '', target: 0 })
    if (command) this.#commands.push(command)
  }

  #address(): SedAddress | undefined {
    const number = this.#consume(/\d+/y)
    if (number !== '') {
      const step = this.#isGnu ? this.#consume(/[ \t]*~[ \t]*\d*/y) : ''
      if (step === '') return { is: 'line', line: Number(number) }
      return { is: 'step', first: Number(number), step: Number(step.replace(/\D/g, '')) }
    }
    const [character, next] = [this.#source[this.#at], this.#source[this.#at + 1] ?? '']
    if (character === '$') {
      this.#at++
      return { is: 'last' }
    }
    if ((character === '+' || (character === '~' && this.#isGnu)) && /\d/.test(next)) {
      this.#at++
      const count = Number(this.#consume(/\d+/y))
      return character === '+'
        ? { is: 'lines after', lines: count }
        : { is: 'step', first: -1, step: count }
    }
    if (character !== '/' && character !== '\\') return undefined
    this.#at += character === '\\' ? 2 : 1
    const delimiter = character === '\\' ? next : '/'
    const source = this.#readUntil(delimiter, true, 'unterminated address regex')
    const flags = this.#isGnu ? this.#consume(/[IM]*/y) : ''
    return { is: 'match', expression: this.#expression(source, flags) }
  }

  /**
   * Reads one part of a sed command up to its closing delimiter. Skips escaped delimiters and, in a
   * regex, delimiters inside bracket expressions.
   */
  #readUntil(delimiter: string, isExpression: boolean, errorMessage: string): string {
    let text = ''
    for (;;) {
      const character = this.#source[this.#at]
      if (
        character === undefined ||
        (character === '\n' && isExpression && delimiter !== '\n' && !this.#isGnu)
      ) {
        this.#fail(errorMessage, `unmatched '${delimiter}'`)
      }
      this.#at++
      if (character === delimiter) return text
      if (character === '\\') {
        const next = this.#source[this.#at++] ?? ''
        // In sed, an escaped delimiter is a literal character. Keep the backslash only if the
        // delimiter is a regex metacharacter.
        const isSpecial = isExpression && /[.*[\]^$]/.test(delimiter)
        text += next === delimiter ? (isSpecial ? `\\${delimiter}` : delimiter) : `\\${next}`
      } else if (character === '[' && isExpression) {
        const rest = this.#source.slice(this.#at - 1)
        const [bracket] = /^\[\^?\]?(?:\[[.:=].*?[.:=]\]|[^\]])*\]/.exec(rest) ?? []
        if (!bracket) this.#at = this.#source.length
        text += bracket ?? character
        this.#at += (bracket?.length ?? 1) - 1
      } else text += character
    }
  }

  #expression(source: string, flags: string): Expression | undefined {
    if (source === '') return undefined
    try {
      return new Expression(source, {
        kind: this.#isExtended ? 'extended' : 'basic',
        ignoreCase: /i/i.test(flags),
        isMultiline: /m/i.test(flags),
        escapes,
      })
    } catch (error) {
      if (!(error instanceof BadExpression)) throw error
      this.#fail(error.message, `bad regex '${source}': ${error.message}`)
    }
  }

  /**
   * Parses the arguments after a command's name. Returns undefined for `#` and `}`, which add no
   * command.
   */
  #arguments(command: SedCommand): SedCommand | undefined {
    const { name } = command
    switch (name) {
      case '#':
        this.#consume(/.*/y)
        return undefined
      case '{':
        this.#openBlocks.push(command)
        return command
      case '}': {
        const block = this.#openBlocks.pop()
        if (!block && this.#isGnu) this.#fail("unexpected `}'")
        if (block) block.target = this.#commands.length
        this.#endOfCommand()
        return undefined
      }
      case ':': {
        const text = this.#consume(/[ \t]*[^\s;]*/y).trim()
        if (text === '') this.#fail('":" lacks a label')
        return { ...command, text }
      }
      case 'b':
      case 't':
      case 'T':
        return { ...command, text: this.#consume(/[ \t]*[^\s;}]*/y).trim() }
      case 'a':
      case 'i':
      case 'c':
        return { ...command, text: this.#text() }
      case 'r':
      case 'R':
      case 'w':
      case 'W': {
        const text = this.#consume(/[ \t]*.*/y).trim()
        if (text === '') this.#fail('missing filename in r/R/w/W commands', 'empty filename')
        return { ...command, text }
      }
      case 's':
        return { ...command, substitution: this.#substitution() }
      case 'y':
        return { ...command, map: this.#transliteration() }
      case 'q':
      case 'Q':
      case 'l':
      case 'L': {
        if (name === 'Q' && !this.#isGnu) break
        const text = this.#isGnu ? this.#consume(/[ \t]*\d*/y).trim() : ''
        this.#endOfCommand()
        return { ...command, text }
      }
      default:
        if (!/[=dDgGhHnNpPx]/.test(name) && !(this.#isGnu && /[Fz]/.test(name))) break
        this.#endOfCommand()
        return command
    }
    return this.#fail(`unknown command: \`${name}'`, `unsupported command ${name}`)
  }

  #endOfCommand(): void {
    this.#consume(/[ \t]*/y)
    const character = this.#source[this.#at]
    if (character === undefined || /[\n;}#]/.test(character)) return
    if (!this.#isGnu) return
    this.#at++
    this.#fail('extra characters after command')
  }

  /**
   * Parses the text of `a`, `i` or `c`: the rest of the line, or the next line after `a\`. A
   * trailing backslash continues the text on the following line.
   */
  #text(): string {
    this.#consume(/[ \t]*/y)
    if (this.#at >= this.#source.length) this.#fail("expected \\ after `a', `c' or `i'")
    // Spaces after the backslash belong to the text, unless the text starts on the next line.
    this.#consume(/\\(?:[ \t]*\n)?/y)
    const text = this.#consume(/(?:[^\\\n]|\\.)*/sy)
    return `${text.replace(/\\(.)/gs, '$1')}\n`
  }

  #substitution(): Substitution {
    const delimiter = this.#source[this.#at++] ?? ''
    const errorMessage = "unterminated `s' command"
    const source = this.#readUntil(delimiter, true, errorMessage)
    const replacement = this.#readUntil(delimiter, false, errorMessage)
    let number = 0
    let flags = ''
    let file: string | undefined
    for (;;) {
      const digits = this.#consume(/\d+/y)
      if (digits !== '') {
        number = Number(digits)
        if (number === 0 && this.#isGnu) this.#fail("number option to `s' command may not be zero")
        continue
      }
      const flag = this.#consume(/[gpiImMew]/y)
      if (flag === '') break
      if (/[gp]/.test(flag) && flags.includes(flag) && this.#isGnu) {
        this.#fail(`multiple \`${flag}' options to \`s' command`)
      }
      flags += flag
      if (flag === 'w') {
        file = this.#consume(/.*/y).trim()
        if (file === '') this.#fail('missing filename in r/R/w/W commands', 'empty filename')
      }
    }
    this.#consume(/[ \t]*/y)
    const character = this.#source[this.#at]
    if (character !== undefined && !/[\n;}#]/.test(character)) {
      this.#at++
      this.#fail("unknown option to `s'", 'bad option in substitution expression')
    }
    const expression = this.#expression(source, flags)
    const pieces = parseReplacement(replacement, this.#isGnu)
    const invalidReference = pieces.find(
      (piece) => typeof piece === 'number' && piece > (expression?.groups ?? 9),
    )
    if (invalidReference !== undefined && this.#isGnu) {
      this.#fail(`invalid reference \\${invalidReference} on \`s' command's RHS`)
    }
    const isGlobal = flags.includes('g')
    return {
      expression,
      pieces,
      number: number || 1,
      isGlobal,
      isPrinted: flags.includes('p'),
      file,
    }
  }

  #transliteration(): ReadonlyMap<string, string> {
    const delimiter = this.#source[this.#at++] ?? ''
    const errorMessage = "unterminated `y' command"
    const [from, to] = [
      this.#readUntil(delimiter, false, errorMessage),
      this.#readUntil(delimiter, false, errorMessage),
    ].map((set) =>
      [...set.matchAll(/\\(.)|./gsu)].map(([all, letter]) =>
        letter === undefined ? all : (escapesByLetter[letter] ?? letter),
      ),
    ) as [string[], string[]]
    if (from.length !== to.length) this.#fail("strings for `y' command are different lengths")
    this.#endOfCommand()
    return new Map(from.map((item, i) => [item, to[i] as string]))
  }
}

/**
 * Splits the replacement of an `s` command into literals, group references and case conversions.
 */
export function parseReplacement(replacement: string, isGnu: boolean): ReplacementPiece[] {
  const pieces: ReplacementPiece[] = []
  for (const [all, letter] of replacement.matchAll(/\\(.)|&|[^\\&]+/gsu)) {
    if (letter === undefined) pieces.push(all === '&' ? 0 : bytesOf(all))
    else if (/\d/.test(letter)) pieces.push(Number(letter))
    else if (isGnu && /[ULulE]/.test(letter)) pieces.push({ to: letter as 'U' })
    else pieces.push(bytesOf(escapesByLetter[letter] ?? letter))
  }
  return pieces
}

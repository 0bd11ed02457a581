import { bytesOf } from '../../../../files/bytes'
import { BadExpression, Expression } from '../../../../regex/expression'
import type { Address, Command, ReplacementPiece, Substitution } from './command'

/**
 * A syntax error in a sed script, in GNU's and busybox's wording. `offset` is its position in the
 * script, or -1 for an undefined label.
 */
export class BadScript extends Error {
  readonly at: number
  readonly busybox: string

  constructor(message: string, at: number, busybox = message) {
    super(message)
    this.at = at
    this.busybox = busybox
  }
}

/** The escape sequences that stand for one character in regexes, replacements and `y` strings. */
const escapes = { a: '\x07', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' } as const
const plain: Readonly<Record<string, string>> = escapes

/** Parses a sed script into commands, like `compile.c` in GNU sed. Throws `SedSyntaxError`. */
export class ScriptReader {
  readonly #source: string
  readonly #isExtended: boolean
  readonly #isGnu: boolean
  #at = 0
  readonly #commands: Command[] = []
  readonly #open: Command[] = []

  constructor(source: string, { isExtended, isGnu }: { isExtended: boolean; isGnu: boolean }) {
    this.#source = source
    this.#isExtended = isExtended
    this.#isGnu = isGnu
  }

  read(): Command[] {
    for (;;) {
      this.#skip(/[\s;]*/y)
      if (this.#at >= this.#source.length) break
      this.#command()
    }
    if (this.#open.length > 0 && this.#isGnu) throw new BadScript("unmatched `{'", 0)
    for (const command of this.#open) command.target = this.#commands.length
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
        throw new BadScript(`${text} \`${command.text}'`, -1, `${text} '${command.text}'`)
      }
      command.target = target
    }
  }

  #fail(message: string, busybox?: string): never {
    throw new BadScript(message, this.#at, busybox)
  }

  /**
   * Consumes and returns the text that a sticky pattern matches at the current position, or `''`.
   */
  #skip(pattern: RegExp): string {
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
    this.#skip(/[ \t]*/y)
    let second: Address | undefined
    if (first && this.#source[this.#at] === ',') {
      this.#at++
      this.#skip(/[ \t]*/y)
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
    this.#skip(/[ \t]*/y)
    const isNegated = this.#skip(/(?:![ \t]*)*/y) !== ''
    const name = this.#source[this.#at++]
    if (name === undefined) this.#fail('missing command')
    const command = this.#rest({ first, second, isNegated, name, text: '', target: 0 })
    if (command) this.#commands.push(command)
  }

  #address(): Address | undefined {
    const number = this.#skip(/\d+/y)
    if (number !== '') {
      const step = this.#isGnu ? this.#skip(/[ \t]*~[ \t]*\d*/y) : ''
      if (step === '') return { is: 'line', line: Number(number) }
      return { is: 'step', first: Number(number), step: Number(step.replace(/\D/g, '')) }
    }
    const [here, next] = [this.#source[this.#at], this.#source[this.#at + 1] ?? '']
    if (here === '$') {
      this.#at++
      return { is: 'last' }
    }
    if ((here === '+' || (here === '~' && this.#isGnu)) && /\d/.test(next)) {
      this.#at++
      const count = Number(this.#skip(/\d+/y))
      return here === '+'
        ? { is: 'lines after', lines: count }
        : { is: 'step', first: -1, step: count }
    }
    if (here !== '/' && here !== '\\') return undefined
    this.#at += here === '\\' ? 2 : 1
    const mark = here === '\\' ? next : '/'
    const source = this.#until(mark, true, 'unterminated address regex')
    const flags = this.#isGnu ? this.#skip(/[IM]*/y) : ''
    return { is: 'match', expression: this.#expression(source, flags) }
  }

  /**
   * Reads up to the next delimiter that is not escaped or, in a regex, inside a bracket expression.
   */
  #until(mark: string, isExpression: boolean, fault: string): string {
    let text = ''
    for (;;) {
      const here = this.#source[this.#at]
      if (here === undefined || (here === '\n' && isExpression && mark !== '\n' && !this.#isGnu)) {
        this.#fail(fault, `unmatched '${mark}'`)
      }
      this.#at++
      if (here === mark) return text
      if (here === '\\') {
        const next = this.#source[this.#at++] ?? ''
        // An escaped delimiter is a literal character, so keep the backslash if it is special in a
        // regex.
        const isSpecial = isExpression && /[.*[\]^$]/.test(mark)
        text += next === mark ? (isSpecial ? `\\${mark}` : mark) : `\\${next}`
      } else if (here === '[' && isExpression) {
        const rest = this.#source.slice(this.#at - 1)
        const [bracket] = /^\[\^?\]?(?:\[[.:=].*?[.:=]\]|[^\]])*\]/.exec(rest) ?? []
        if (!bracket) this.#at = this.#source.length
        text += bracket ?? here
        this.#at += (bracket?.length ?? 1) - 1
      } else text += here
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
  #rest(command: Command): Command | undefined {
    const { name } = command
    switch (name) {
      case '#':
        this.#skip(/.*/y)
        return undefined
      case '{':
        this.#open.push(command)
        return command
      case '}': {
        const begin = this.#open.pop()
        if (!begin && this.#isGnu) this.#fail("unexpected `}'")
        if (begin) begin.target = this.#commands.length
        this.#end()
        return undefined
      }
      case ':': {
        const text = this.#skip(/[ \t]*[^\s;]*/y).trim()
        if (text === '') this.#fail('":" lacks a label')
        return { ...command, text }
      }
      case 'b':
      case 't':
      case 'T':
        return { ...command, text: this.#skip(/[ \t]*[^\s;}]*/y).trim() }
      case 'a':
      case 'i':
      case 'c':
        return { ...command, text: this.#text() }
      case 'r':
      case 'R':
      case 'w':
      case 'W': {
        const text = this.#skip(/[ \t]*.*/y).trim()
        if (text === '') this.#fail('missing filename in r/R/w/W commands', 'empty filename')
        return { ...command, text }
      }
      case 's':
        return { ...command, substitution: this.#substitution() }
      case 'y':
        return { ...command, map: this.#map() }
      case 'q':
      case 'Q':
      case 'l':
      case 'L': {
        if (name === 'Q' && !this.#isGnu) break
        const text = this.#isGnu ? this.#skip(/[ \t]*\d*/y).trim() : ''
        this.#end()
        return { ...command, text }
      }
      default:
        if (!/[=dDgGhHnNpPx]/.test(name) && !(this.#isGnu && /[Fz]/.test(name))) break
        this.#end()
        return command
    }
    return this.#fail(`unknown command: \`${name}'`, `unsupported command ${name}`)
  }

  #end(): void {
    this.#skip(/[ \t]*/y)
    const here = this.#source[this.#at]
    if (here === undefined || /[\n;}#]/.test(here)) return
    if (!this.#isGnu) return
    this.#at++
    this.#fail('extra characters after command')
  }

  /**
   * Parses the text of `a`, `i` or `c`: the rest of the line, or the next line after `a\`. A
   * trailing backslash continues the text on the following line.
   */
  #text(): string {
    this.#skip(/[ \t]*/y)
    if (this.#at >= this.#source.length) this.#fail("expected \\ after `a', `c' or `i'")
    const isBelow = this.#skip(/\\[ \t]*\n/y) !== ''
    if (!isBelow) this.#skip(/\\[ \t]*/y)
    const text = this.#skip(/(?:[^\\\n]|\\.)*/sy)
    return `${text.replace(/\\(.)/gs, '$1')}\n`
  }

  #substitution(): Substitution {
    const mark = this.#source[this.#at++] ?? ''
    const fault = "unterminated `s' command"
    const source = this.#until(mark, true, fault)
    const replacement = this.#until(mark, false, fault)
    let number = 0
    let flags = ''
    let file: string | undefined
    for (;;) {
      const digits = this.#skip(/\d+/y)
      if (digits !== '') {
        number = Number(digits)
        if (number === 0 && this.#isGnu) this.#fail("number option to `s' command may not be zero")
        continue
      }
      const flag = this.#skip(/[gpiImMew]/y)
      if (flag === '') break
      if (/[gp]/.test(flag) && flags.includes(flag) && this.#isGnu) {
        this.#fail(`multiple \`${flag}' options to \`s' command`)
      }
      flags += flag
      if (flag === 'w') {
        file = this.#skip(/.*/y).trim()
        if (file === '') this.#fail('missing filename in r/R/w/W commands', 'empty filename')
      }
    }
    this.#skip(/[ \t]*/y)
    const here = this.#source[this.#at]
    if (here !== undefined && !/[\n;}#]/.test(here)) {
      this.#at++
      this.#fail("unknown option to `s'", 'bad option in substitution expression')
    }
    const expression = this.#expression(source, flags)
    const pieces = piecesOf(replacement, this.#isGnu)
    const wrong = pieces.find(
      (piece) => typeof piece === 'number' && piece > (expression?.groups ?? 9),
    )
    if (wrong !== undefined && this.#isGnu) {
      this.#fail(`invalid reference \\${wrong} on \`s' command's RHS`)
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

  #map(): ReadonlyMap<string, string> {
    const mark = this.#source[this.#at++] ?? ''
    const fault = "unterminated `y' command"
    const [from, to] = [this.#until(mark, false, fault), this.#until(mark, false, fault)].map(
      (set) =>
        [...set.matchAll(/\\(.)|./gsu)].map(([all, letter]) =>
          letter === undefined ? all : (plain[letter] ?? letter),
        ),
    ) as [string[], string[]]
    if (from.length !== to.length) this.#fail("strings for `y' command are different lengths")
    this.#end()
    return new Map(from.map((one, i) => [one, to[i] as string]))
  }
}

/**
 * Splits the replacement of an `s` command into literals, group references and case conversions.
 */
export function piecesOf(replacement: string, isGnu: boolean): ReplacementPiece[] {
  const pieces: ReplacementPiece[] = []
  for (const [all, letter] of replacement.matchAll(/\\(.)|&|[^\\&]+/gsu)) {
    if (letter === undefined) pieces.push(all === '&' ? 0 : bytesOf(all))
    else if (/\d/.test(letter)) pieces.push(Number(letter))
    else if (isGnu && /[ULulE]/.test(letter)) pieces.push({ to: letter as 'U' })
    else pieces.push(bytesOf(plain[letter] ?? letter))
  }
  return pieces
}

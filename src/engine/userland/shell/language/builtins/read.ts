// The `read` and `mapfile` builtins.

import { type Future, firstOf, type Task } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { type Bytes, bytesOf, losslessTextOf } from '../../../../std/bytes'
import { reportUnsimulated } from '../../options'
import type { SharedInput } from '../descriptors'
import type { Shell } from '../shell'
import type { Applet } from './applet'
import { type Builtin, failWith } from './builtin'

interface ReadLineOptions {
  readonly isRaw: boolean
  readonly delimiter: Bytes
  readonly count: number
  readonly timeout?: Future<unknown> | undefined
}

interface ReadLineResult {
  /**
   * The line that was read. Each character that a backslash escaped is preceded by `escapeMark`, so
   * that it never separates fields.
   */
  readonly text: string
  readonly isComplete: boolean
  readonly isTimedOut: boolean
}

const usage =
  'read: usage: read [-ers] [-a array] [-d delim] [-i text] [-n nchars] [-N nchars] [-p prompt] [-t timeout] [-u fd] [name ...]\n'

const supportedOptions = { ash: 'rspntdu', dash: 'rp', bash: 'rsepntdauiN' }

interface Options {
  readonly values: ReadonlyMap<string, string>
  readonly names: readonly string[]
  readonly invalidOption: string | undefined
}

function optionsOf(words: readonly string[], letters: string, flags: string): Options {
  const values = new Map<string, string>()
  const rest = [...words]
  while (/^-./.test(rest[0] ?? '')) {
    const word = rest.shift() as string
    if (word === '--') break
    for (let index = 1; index < word.length; index++) {
      const letter = word[index] as string
      if (!letters.includes(letter)) return { values, names: rest, invalidOption: letter }
      const isFlag = flags.includes(letter)
      values.set(letter, isFlag ? '' : word.slice(index + 1) || (rest.shift() ?? ''))
      if (!isFlag) break
    }
  }
  return { values, names: rest, invalidOption: undefined }
}

const delimiterOf = (values: Options['values']): Bytes =>
  bytesOf(values.get('d') ?? '\n').slice(0, 1) || '\0'

export const read: { readonly [name: string]: Builtin } = {
  *read(shell, process) {
    const { values, names, invalidOption } = optionsOf(
      process.args.slice(1),
      supportedOptions[shell.dialect],
      'rse',
    )
    if (invalidOption !== undefined) {
      const code = yield* failWith(shell, process, ['badOption', `-${invalidOption}`, 2])
      if (shell.dialect === 'bash') yield* shell.printError(usage)
      return code
    }
    if (names.length === 0 && shell.dialect === 'dash') {
      yield* shell.reportError('arg count', 'read')
      return 2
    }
    const bad = names.find((name) => !/^[A-Za-z_]\w*(\[.*\])?$/.test(name))
    if (bad !== undefined) {
      if (shell.dialect === 'ash') {
        yield* shell.reportError(`read: '${bad}': bad variable name`)
        return 1
      }
      return yield* failWith(shell, process, ['badName', bad, shell.dialect === 'dash' ? 2 : 1])
    }
    const prompt = values.get('p')
    if (prompt !== undefined && process.terminal) yield* shell.printError(prompt)
    const input = shell.descriptors.get(Number(values.get('u') ?? 0))?.input
    if (!input) return 1
    const timeout = values.get('t')
    const count = values.get('n') ?? values.get('N')
    const line = yield* readLine(shell, input, {
      isRaw: values.has('r'),
      delimiter: delimiterOf(values),
      count: count === undefined ? Number.POSITIVE_INFINITY : Number(count),
      timeout: timeout === undefined ? undefined : process.computer.sleep(seconds(Number(timeout))),
    })
    yield* assignFields(shell, process, { names, array: values.get('a'), text: line.text })
    if (line.isTimedOut) return shell.dialect === 'bash' ? 142 : 1
    return line.isComplete ? 0 : 1
  },

  *mapfile(shell, process) {
    const { values, names, invalidOption } = optionsOf(process.args.slice(1), 'tdnsuOCc', 't')
    if (invalidOption) return yield* failWith(shell, process, ['badOption', `-${invalidOption}`, 2])
    yield* reportUnsimulated(
      process,
      [...'OCc'].flatMap((letter) => (values.has(letter) ? `-${letter}` : [])),
    )
    const delimiter = delimiterOf(values)
    const end = values.has('t') || delimiter === '\0' ? '' : delimiter
    const input = shell.descriptors.get(Number(values.get('u') ?? 0))?.input
    const countMax = Number(values.get('n')) || Number.POSITIVE_INFINITY
    const elements = new Map<string, string>()
    const options: ReadLineOptions = { isRaw: true, delimiter, count: Number.POSITIVE_INFINITY }
    for (let index = -Number(values.get('s') ?? 0); input && index < countMax; index++) {
      const { text, isComplete } = yield* readLine(shell, input, options)
      if (!isComplete && text === '') break
      if (index >= 0) elements.set(String(index), stripEscapeMarks(text) + (isComplete ? end : ''))
      if (!isComplete) break
    }
    shell.variables.getOrCreate(names[0] ?? 'MAPFILE').value = elements
    return 0
  },
}

/**
 * The marker that `read` inserts before a backslash-escaped character, so that the character never
 * separates fields.
 */
const escapeMark = '\x01'

function stripEscapeMarks(text: string): string {
  return text.replaceAll(escapeMark, '')
}

function* readLine(
  shell: Shell,
  input: SharedInput,
  options: ReadLineOptions,
): Task<ReadLineResult> {
  let bytes = ''
  let taken = 0
  let isEscaped = false
  for (;;) {
    const { timeout } = options
    const part = yield* input.readUnless(() => {
      const signal = shell.traps.nextSignal()
      return timeout ? firstOf(timeout, signal) : signal
    })
    if (part === undefined) {
      if (timeout?.done) return { text: losslessTextOf(bytes), isComplete: false, isTimedOut: true }
      yield* shell.traps.runPending()
      continue
    }
    if (part === '') return { text: losslessTextOf(bytes), isComplete: false, isTimedOut: false }
    for (let index = 0; index < part.length; index++) {
      const byte = part[index] as string
      if (isEscaped) {
        if (byte !== '\n') bytes += escapeMark + byte
        isEscaped = false
      } else if (byte === '\\' && !options.isRaw) {
        isEscaped = true
        continue
      } else if (byte === options.delimiter) {
        input.unread(part.slice(index + 1))
        yield* shell.consumeCpu(1 + (index >> 5))
        return { text: losslessTextOf(bytes), isComplete: true, isTimedOut: false }
      } else if (byte !== '\0') bytes += byte
      if (++taken >= options.count) {
        input.unread(part.slice(index + 1))
        return { text: losslessTextOf(bytes), isComplete: true, isTimedOut: false }
      }
    }
    yield* shell.consumeCpu(1 + (part.length >> 5))
  }
}

interface ReadAssignment {
  readonly names: readonly string[]
  readonly array: string | undefined
  readonly text: string
}

function* assignFields(
  shell: Shell,
  process: Applet,
  { names, array, text }: ReadAssignment,
): Task<void> {
  const { separators } = shell
  const isBlank = (character: string) =>
    ' \t\n'.includes(character) && separators.includes(character)
  if (array !== undefined) {
    const elements = splitWords(text, separators, Number.POSITIVE_INFINITY)
    shell.variables.getOrCreate(array).value = new Map(elements.map((cell, i) => [String(i), cell]))
    return
  }
  if (names.length === 0) {
    shell.assign('REPLY', undefined, stripEscapeMarks(text))
    return
  }
  const words = splitWords(text, separators, names.length, isBlank)
  yield* shell.consumeCpu(1 + process.args.length)
  for (const [position, name] of names.entries()) {
    const [, variable = name, key] = /^(\w+)\[(.*)\]$/.exec(name) ?? []
    shell.assign(variable, key, words[position] ?? '')
  }
}

/** Splits a line into at most `count` fields. The last field gets the rest of the line. */
function splitWords(
  text: string,
  separators: string,
  count: number,
  isBlank = (character: string) => ' \t\n'.includes(character) && separators.includes(character),
): string[] {
  const words: string[] = []
  let index = 0
  const skip = () => {
    while (index < text.length && isBlank(text[index] as string)) index++
  }
  skip()
  while (index < text.length) {
    let end = index
    while (end < text.length && !separators.includes(text[end] as string)) {
      end += text[end] === escapeMark ? 2 : 1
    }
    if (words.length === count - 1) {
      let last = text.slice(index)
      while (last !== '' && isBlank(last.at(-1) as string) && last.at(-2) !== escapeMark)
        last = last.slice(0, -1)
      // A single separator at the end of the line terminates the last field and is not part of it.
      const endsWithSeparator = end === text.length - 1 && !isBlank(text[end] as string)
      words.push(stripEscapeMarks(endsWithSeparator ? text.slice(index, end) : last))
      return words
    }
    words.push(stripEscapeMarks(text.slice(index, end)))
    index = end
    skip()
    if (
      index < text.length &&
      separators.includes(text[index] as string) &&
      !isBlank(text[index] as string)
    ) {
      index++
      skip()
    }
  }
  return words
}

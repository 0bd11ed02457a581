// The `sed` command of GNU sed and busybox.
import type { Task } from '../../../../../sim/task'
import { type Bytes, textOf } from '../../../../../std/bytes'
import { errorText } from '../../../../files/errno'
import { reportUsageError } from '../../../options'
import type { Process } from '../../../process'
import { readAll } from '../../../streams'
import { type ProgramFlags, parseProgramFlags } from '../flags'
import { openQuietly } from '../inputs'
import { withMemoryTracker } from '../memory'
import type { SedCommand } from './command'
import { replaceFile } from './in-place'
import { SedInput } from './input'
import { SedInterpreter } from './interpreter'
import { SedOutput, SedOutputFiles } from './output'
import { SedParser, SedSyntaxError } from './parser'

const flags: ProgramFlags = {
  short: 'ne:f:rEi::',
  long: {
    quiet: 'n',
    silent: 'n',
    expression: 'e',
    file: 'f',
    'regexp-extended': 'E',
    'in-place': 'i',
  },
  gnu: { short: 'sul:z', long: { separate: 's', unbuffered: 'u', 'null-data': 'z', posix: '' } },
  ignored: 'posix',
  redundant: 'u',
  usage: '[-i[SFX]] [-nrE] [-f FILE]... [-e CMD]... [FILE]...',
}
const lineWidth = 70

export const sed = withMemoryTracker(function* sed(process, memory) {
  const options = yield* parseProgramFlags(process, flags)
  if (typeof options === 'number') return options
  const names = [...options.operands]
  const scripts: Script[] = []
  for (const { name, value = '' } of options.entries) {
    if (name === 'e') scripts.push({ text: value })
    if (name !== 'f') continue
    const text = yield* readScriptFile(process, value)
    if (text === undefined) return process.style === 'gnu' ? 4 : 1
    scripts.push({ text: text.replace(/\n$/, ''), file: value })
  }
  if (scripts.length === 0) {
    const text = names.shift()
    if (text === undefined) {
      const usage = 'sed [OPTION]... {script-only-if-no-other-script} [input-file]...'
      if (process.style === 'gnu') yield* process.errors.write(`Usage: ${usage}\n`)
      return yield* reportUsageError(process, flags)
    }
    scripts.push({ text })
  }
  const commands = yield* parseScripts(process, scripts, options.has('r') || options.has('E'))
  if (typeof commands === 'number') return commands
  const delimiter = options.has('z') ? '\0' : '\n'
  const files = new SedOutputFiles(process)
  for (const { name, text, substitution } of commands) {
    const file = name === 'w' || name === 'W' ? text : substitution?.file
    if (file !== undefined && !(yield* files.open(file, delimiter))) return 4
  }
  const isQuiet = options.has('n') || (scripts[0]?.text ?? '').startsWith('#n\n')
  const width = Number(options.value('l') ?? lineWidth)
  const settings = { isQuiet, delimiter, lineWidth: width }
  const interpreter = new SedInterpreter(process, commands, { settings, files, memory })
  const isInPlace = options.has('i')
  const input = new SedInput(process, names.length > 0 ? names : ['-'], {
    delimiter,
    isSeparate: isInPlace || options.has('s'),
  })
  if (!isInPlace && !options.has('s')) {
    yield* interpreter.edit(input, new SedOutput((bytes) => process.write(bytes), delimiter))
    return interpreter.exitCode ?? input.code
  }
  let code = 0
  const standardOutput = new SedOutput((bytes) => process.write(bytes), delimiter)
  for (let name = yield* input.nextFile(); name !== undefined; name = yield* input.nextFile()) {
    if (!isInPlace) yield* interpreter.edit(input, standardOutput)
    else {
      let text = ''
      // biome-ignore lint/correctness/useYield: appending to a string never blocks
      const append = function* (bytes: Bytes): Task<void> {
        text += bytes
      }
      yield* interpreter.edit(input, new SedOutput(append, delimiter))
      code ||= yield* replaceFile(process, name, text, options.value('i') ?? '')
    }
    if (interpreter.exitCode !== undefined) break
  }
  return code || (interpreter.exitCode ?? input.code)
})

interface Script {
  readonly text: string
  /** The `-f` file that the script was read from. Undefined for a script on the command line. */
  readonly file?: string
}

function* readScriptFile(process: Process, name: string): Task<string | undefined> {
  const input = openQuietly(process, name)
  if (typeof input !== 'string') return textOf(yield* readAll(input))
  const isGnu = process.style === 'gnu'
  const message = isGnu ? `couldn't open file ${name}` : name
  yield* process.reportError(`${message}: ${errorText(input)}`)
  return undefined
}

/** Parses the scripts into commands. Returns an exit code instead after printing a syntax error. */
function* parseScripts(
  process: Process,
  scripts: readonly Script[],
  isExtended: boolean,
): Task<readonly SedCommand[] | number> {
  const isGnu = process.style === 'gnu'
  const source = scripts.map(({ text }) => text).join('\n')
  try {
    return new SedParser(source, { isExtended, isGnu }).parse()
  } catch (error) {
    if (!(error instanceof SedSyntaxError)) throw error
    const location = isGnu && error.offset >= 0 ? describeLocation(scripts, error.offset) : ''
    yield* process.reportError(isGnu ? location + error.message : error.busyboxMessage)
    // GNU sed resolves labels after parsing, and exits with 4 if one is undefined.
    return isGnu && error.offset < 0 ? 4 : 1
  }
}

/**
 * Converts an offset in the joined scripts to GNU's error prefix, such as `-e expression #1, char
 * 5: `.
 */
function describeLocation(scripts: readonly Script[], at: number): string {
  let rest = at
  let number = 0
  for (const { text, file } of scripts) {
    if (file === undefined) number++
    if (rest <= text.length || file !== undefined) {
      if (file === undefined) return `-e expression #${number}, char ${rest}: `
      if (rest <= text.length)
        return `file ${file} line ${text.slice(0, rest).split('\n').length}: `
    }
    rest -= text.length + 1
  }
  return ''
}

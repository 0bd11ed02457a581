// The `awk` command. The `gnu` style behaves like mawk, Debian's awk, and the other like busybox's.

import type { Task } from '../../../../../sim/task'
import { bytesOf } from '../../../../../std/bytes'
import { BadExpression } from '../../../../../std/regex/expression'
import { errorText } from '../../../../files/errno'
import { reportUsageError } from '../../../options'
import type { Process } from '../../../process'
import { readAll } from '../../../streams'
import { parseProgramFlags } from '../flags'
import { openQuietly } from '../inputs'
import { withMemoryTracker } from '../memory'
import type { AwkBytecode } from './bytecode'
import { AwkCompiler } from './compiler'
import { AwkInterpreter } from './interpreter'
import { unescapeAwkString } from './lexer'
import { AwkParser } from './parser'
import { AwkRuntimeError } from './runtime-error'
import { AwkSyntaxError } from './syntax'
import { AwkVariables } from './variables'

const flags = {
  short: '+F:v:f:e:W:',
  ignored: 'W',
  usage: '[-F SEP] [-v VAR=VAL]... [-f FILE | PROGRAM] [FILE]...',
  usageExitCodes: { gnu: 2 },
}

export const awk = withMemoryTracker(function* awk(process, memory) {
  const options = yield* parseProgramFlags(process, flags)
  if (typeof options === 'number') return options
  const isBusybox = process.style === 'busybox'
  const operands = [...options.operands]
  const sources: string[] = [...options.values('e')]
  for (const name of options.values('f')) {
    const input = openQuietly(process, name)
    if (typeof input === 'string') {
      const reason = errorText(input)
      yield* process.reportError(
        isBusybox ? `can't open '${name}': ${reason}` : `cannot open ${name} (${reason})`,
      )
      return isBusybox ? 1 : 2
    }
    sources.push(yield* readAll(input))
  }
  if (sources.length === 0) {
    const source = operands.shift()
    if (source === undefined) return yield* reportUsageError(process, flags)
    sources.push(bytesOf(source))
  }
  const code = yield* compileSource(process, sources.join('\n'))
  if (!code) return isBusybox ? 1 : 2
  const programName = process.args[0]?.split('/').at(-1) ?? 'awk'
  const variables = new AwkVariables(process, code.globals, [programName, ...operands])
  const separator = options.value('F')
  if (separator !== undefined) {
    variables.assign('FS', separator === 't' ? '\t' : unescapeAwkString(bytesOf(separator), true))
  }
  for (const assignment of options.values('v')) {
    const [, name = '', value = ''] = /^([A-Za-z_]\w*)=(.*)$/s.exec(assignment) ?? []
    variables.assign(name, unescapeAwkString(bytesOf(value), true))
  }
  const interpreter = new AwkInterpreter(process, code, { variables, memory })
  try {
    yield* interpreter.run()
  } catch (error) {
    const failure =
      error instanceof AwkRuntimeError || error instanceof BadExpression ? error : undefined
    if (!failure) throw error
    const busybox =
      failure instanceof AwkRuntimeError ? failure.busyboxMessage : `bad regex: ${failure.message}`
    yield* process.reportError(
      isBusybox ? busybox : failure.message + errorLocation(failure, variables),
    )
    return isBusybox ? 1 : 2
  }
  return interpreter.exitCode ?? (interpreter.hasFailed ? (isBusybox ? 1 : 2) : 0)
})

/**
 * Returns the input position (FILENAME, FNR, NR) that mawk appends to a "run time error" message.
 */
function errorLocation({ message }: Error, variables: AwkVariables): string {
  if (!message.startsWith('run time error')) return ''
  const [file, fnr, nr] = (['FILENAME', 'FNR', 'NR'] as const).map((name) => variables.text(name))
  return `\n\tFILENAME="${file}" FNR=${fnr} NR=${nr}`
}

/** Parses and compiles an awk program. Returns undefined after printing a syntax error. */
function* compileSource(process: Process, source: string): Task<AwkBytecode | undefined> {
  const isBusybox = process.style === 'busybox'
  try {
    const program = new AwkParser(source, isBusybox).program()
    return new AwkCompiler(program, source.split('\n').length).compile()
  } catch (error) {
    if (error instanceof BadExpression) {
      const gnu = `line 1: regular expression compile failed (${error.message})`
      yield* process.reportError(isBusybox ? `bad regex: ${error.message}` : gnu)
      return undefined
    }
    if (!(error instanceof AwkSyntaxError)) throw error
    const { line, message, busyboxMessage } = error
    const lastLine = source.split('\n').length
    const busyboxText = `cmd. line:${Math.min(line, lastLine)}: ${busyboxMessage}`
    yield* process.reportError(isBusybox ? busyboxText : `line ${line}: ${message}`)
    return undefined
  }
}

// The `awk` command. The `gnu` style behaves like mawk, Debian's awk, and the other like busybox's.
import type { Task } from '../../../../../sim/task'
import { bytesOf } from '../../../../files/bytes'
import { errorText } from '../../../../files/errno'
import { BadExpression } from '../../../../regex/expression'
import { reportUsageError } from '../../../options'
import type { Process } from '../../../process'
import { readAll } from '../../../streams'
import { readFlags } from '../flags'
import { remembering } from '../memory'
import { openQuietly } from '../sources'
import type { Code } from './code'
import { Compiler } from './compiler'
import { AwkFault } from './fault'
import { Machine } from './machine'
import { Parser } from './parser'
import { BadProgram } from './syntax'
import { unescaped } from './tokens'
import { Variables } from './variables'

const flags = {
  short: '+F:v:f:e:W:',
  usage: '[-F SEP] [-v VAR=VAL]... [-f FILE | PROGRAM] [FILE]...',
  usageExitCodes: { gnu: 2 },
}

export const awk = remembering(function* awk(process, memory) {
  const options = yield* readFlags(process, flags)
  if (typeof options === 'number') return options
  const isBusybox = process.style === 'busybox'
  const words = [...options.operands]
  const sources: string[] = [...options.values('e')]
  for (const name of options.values('f')) {
    const input = openQuietly(process, name)
    if (typeof input === 'string') {
      const why = errorText(input)
      yield* process.reportError(
        isBusybox ? `can't open '${name}': ${why}` : `cannot open ${name} (${why})`,
      )
      return isBusybox ? 1 : 2
    }
    sources.push(yield* readAll(input))
  }
  if (sources.length === 0) {
    const source = words.shift()
    if (source === undefined) return yield* reportUsageError(process, flags)
    sources.push(bytesOf(source))
  }
  const code = yield* codeOf(process, sources.join('\n'))
  if (!code) return isBusybox ? 1 : 2
  const own = process.args[0]?.split('/').at(-1) ?? 'awk'
  const variables = new Variables(process, code.globals, [own, ...words])
  const separator = options.value('F')
  if (separator !== undefined) {
    variables.assign('FS', separator === 't' ? '\t' : unescaped(bytesOf(separator), true))
  }
  for (const given of options.values('v')) {
    const [, name = '', value = ''] = /^([A-Za-z_]\w*)=(.*)$/s.exec(given) ?? []
    variables.assign(name, unescaped(bytesOf(value), true))
  }
  const machine = new Machine(process, code, { variables, memory })
  try {
    yield* machine.run()
  } catch (error) {
    const fault = error instanceof AwkFault || error instanceof BadExpression ? error : undefined
    if (!fault) throw error
    const busybox = fault instanceof AwkFault ? fault.busybox : `bad regex: ${fault.message}`
    yield* process.reportError(isBusybox ? busybox : fault.message + placeOf(fault, variables))
    return isBusybox ? 1 : 2
  }
  return machine.exitCode ?? (machine.hasFailed ? (isBusybox ? 1 : 2) : 0)
})

/**
 * Returns the input position (FILENAME, FNR, NR) that mawk appends to a "run time error" message.
 */
function placeOf({ message }: Error, variables: Variables): string {
  if (!message.startsWith('run time error')) return ''
  const [file, own, all] = (['FILENAME', 'FNR', 'NR'] as const).map((name) => variables.text(name))
  return `\n\tFILENAME="${file}" FNR=${own} NR=${all}`
}

/** Parses and compiles an awk program. Returns undefined after printing a syntax error. */
function* codeOf(process: Process, source: string): Task<Code | undefined> {
  const isBusybox = process.style === 'busybox'
  try {
    const program = new Parser(source, isBusybox).program()
    return new Compiler(program, source.split('\n').length).compile()
  } catch (error) {
    if (error instanceof BadExpression) {
      const gnu = `line 1: regular expression compile failed (${error.message})`
      yield* process.reportError(isBusybox ? `bad regex: ${error.message}` : gnu)
      return undefined
    }
    if (!(error instanceof BadProgram)) throw error
    const { line, message, busybox } = error
    const last = source.split('\n').length
    const told = `cmd. line:${Math.min(line, last)}: ${busybox}`
    yield* process.reportError(isBusybox ? told : `line ${line}: ${message}`)
    return undefined
  }
}

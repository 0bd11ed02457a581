// `env` and `printenv`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { execProgram } from '../../child'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'
import { reportSpawnError } from './spawn-error'

const rules: OptionRules = {
  short: '+i0u:',
  long: { 'ignore-environment': 'i', null: '0', unset: 'u' },
  gnu: { short: 'C:S:v', long: { chdir: 'C', 'split-string': 'S' } },
  ignored: 'v',
  usage: '[-i0] [-u NAME]... [-] [NAME=VALUE]... [PROG ARGS]',
  usageExitCodes: { gnu: 125 },
}

export function* env(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const args = [...(options.value('S')?.trim().split(/\s+/) ?? []), ...options.operands]
  const ignoresEnvironment = args[0] === '-' || options.has('i')
  if (args[0] === '-') args.shift()
  const variables = new Map(ignoresEnvironment ? [] : process.variables)
  for (const name of options.values('u')) variables.delete(name)
  while (args[0]?.includes('=')) {
    const [, name = '', value = ''] = /^([^=]*)=(.*)$/s.exec(args.shift() as string) ?? []
    variables.set(name, value)
  }
  if (args.length === 0) {
    const end = options.has('0') ? '\0' : '\n'
    const lines = [...variables].map(([name, value]) => `${name}=${value}${end}`)
    yield* process.print(lines.join(''))
    return 0
  }
  const files = process.files.copy()
  const directory = options.value('C')
  if (directory !== undefined) {
    const real = files.realPath(directory)
    if (!real.ok) {
      yield* process.reportError(
        `cannot change directory to '${directory}': No such file or directory`,
      )
      return 125
    }
    files.cwd = real.value
  }
  const result = yield* execProgram(process, args, { variables, files })
  return typeof result === 'number'
    ? result
    : yield* reportSpawnError(process, args[0] as string, result)
}

export function* printenv(process: Process): Task<number> {
  const options = yield* parseOptions(process, {
    short: '',
    gnu: { short: '0', long: { null: '0' } },
    usage: '[VARIABLE]...',
    usageExitCodes: { gnu: 2 },
  })
  if (typeof options === 'number') return options
  const { variables } = process
  const names = options.operands
  const end = options.has('0') ? '\0' : '\n'
  const lines = [...variables].map(([name, value]) => `${name}=${value}`)
  const values = names.flatMap((name) => variables.get(name) ?? [])
  yield* process.print((names.length > 0 ? values : lines).map((line) => line + end).join(''))
  return names.length > 0 && values.length < names.length ? 1 : 0
}

// `env` and `printenv`, in the variants of busybox and GNU coreutils.
import type { Task } from '../../../../sim/task'
import { execProgram } from '../../child'
import { type OptionRules, parseOptions } from '../../options'
import type { Process } from '../../process'
import { cannotRun } from './cannot-run'

const rules: OptionRules = {
  short: '+i0u:',
  long: { 'ignore-environment': 'i', null: '0', unset: 'u' },
  gnu: { short: 'C:S:v', long: { chdir: 'C', 'split-string': 'S' } },
  usage: '[-i0] [-u NAME]... [-] [NAME=VALUE]... [PROG ARGS]',
  usageExitCodes: { gnu: 125 },
}

export function* env(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const words = [...(options.value('S')?.trim().split(/\s+/) ?? []), ...options.operands]
  const isEmpty = words[0] === '-' || options.has('i')
  if (words[0] === '-') words.shift()
  const variables = new Map(isEmpty ? [] : process.variables)
  for (const name of options.values('u')) variables.delete(name)
  while (words[0]?.includes('=')) {
    const [, name = '', value = ''] = /^([^=]*)=(.*)$/s.exec(words.shift() as string) ?? []
    variables.set(name, value)
  }
  if (words.length === 0) {
    const end = options.has('0') ? '\0' : '\n'
    const lines = [...variables].map(([name, value]) => `${name}=${value}${end}`)
    yield* process.print(lines.join(''))
    return 0
  }
  const files = process.files.copy()
  const folder = options.value('C')
  if (folder !== undefined) {
    const real = files.realPath(folder)
    if (!real.ok) {
      yield* process.reportError(
        `cannot change directory to '${folder}': No such file or directory`,
      )
      return 125
    }
    files.cwd = real.value
  }
  const ended = yield* execProgram(process, words, { variables, files })
  return typeof ended === 'number' ? ended : yield* cannotRun(process, words[0] as string, ended)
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

// kmod's `modprobe`, `rmmod` and `lsmod`.
import type { Task } from '../../../../sim/task'
import { modprobeSetting } from '../../../linux/configuration'
import { dependenciesOf, moduleName } from '../../../linux/modules'
import { canChangeKernel, hardwareOf, kernelOf } from '../../hardware'
import { moduleBytes } from '../../kernel-files'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { forEachOperand } from './each-operand'

const rules: OptionRules = {
  short: 'anrqv',
  long: { all: 'a', 'dry-run': 'n', remove: 'r', quiet: 'q', verbose: 'v' },
  ignored: 'v',
  usage: '[-anrq] MODULE...',
}

export function* modprobe(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { files, computer } = process
  const kernel = kernelOf(computer)
  // The other operands of a single module are its parameters.
  const names = options.last('a', 'r') ? options.operands : options.operands.slice(0, 1)
  if (names.length === 0) return yield* reportUsageError(process, rules, 'missing parameters')
  return yield* forEachOperand(process, names.map(moduleName), (name) => {
    if (!dependenciesOf(name) || !files.exists('/lib/modules')) {
      const directory = `/lib/modules/${hardwareOf(computer).kernel}`
      const where = options.has('r') ? '.' : ` in directory ${directory}`
      return options.has('q') ? '' : `FATAL: Module ${name} not found${where}`
    }
    if (options.has('n')) return undefined
    if (kernel.modules.has(name))
      return options.has('r') ? unload(process, name, 'FATAL') : undefined
    if (options.has('r')) return undefined
    const failure = `ERROR: could not insert '${name}'`
    const [command] = modprobeSetting(files, 'install', name) ?? []
    if (command) return command.endsWith('true') ? undefined : `${failure}: Invalid argument`
    if (!canChangeKernel(process, 'SYS_MODULE')) return `${failure}: Operation not permitted`
    kernel.loadModule(name)
    return undefined
  })
}

export function* rmmod(process: Process): Task<number> {
  const names = process.args.slice(1).map(moduleName)
  if (names.length === 0) return yield* reportUsageError(process, rules, 'missing module name')
  return yield* forEachOperand(process, names, (name) => unload(process, name, 'ERROR'))
}

function unload(process: Process, name: string, level: 'FATAL' | 'ERROR'): string | undefined {
  const kernel = kernelOf(process.computer)
  if (!kernel.modules.has(name)) return `${level}: Module ${name} is not currently loaded`
  if (!canChangeKernel(process, 'SYS_MODULE'))
    return `ERROR: could not remove '${name}': Operation not permitted`
  if (kernel.unloadModule(name)) return undefined
  if (level === 'FATAL') return `FATAL: Module ${name} is in use.`
  const { names } = kernel.moduleUsers(name)
  return `ERROR: Module ${name} is in use${names.length > 0 ? ` by: ${names.join(' ')}` : ''}`
}

export function* lsmod(process: Process): Task<number> {
  const kernel = kernelOf(process.computer)
  const rows = [...kernel.modules].reverse().map((name) => {
    const { count, names } = kernel.moduleUsers(name)
    return `${name.padEnd(22)} ${moduleBytes}  ${count} ${names.join()}`.trimEnd()
  })
  yield* process.print(`${['Module                  Size  Used by', ...rows].join('\n')}\n`)
  return 0
}

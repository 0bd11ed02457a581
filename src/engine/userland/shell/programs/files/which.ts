// `which`, in the variants of busybox and debianutils, `whereis` and `sync`.
import type { Task } from '../../../../sim/task'
import { executeAccess } from '../../../files/user'
import { type OptionRules, parseOptions, reportUsageError } from '../../options'
import type { Process } from '../../process'
import { joinPath } from './paths'

const rules: OptionRules = { short: 'as', usage: '[-a] COMMAND...' }

export function* which(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  const { files, variables, style } = process
  if (options.operands.length === 0)
    return style === 'gnu' ? 1 : yield* reportUsageError(process, rules)
  const directories = (variables.get('PATH') ?? '/sbin:/usr/sbin:/bin:/usr/bin').split(':')
  let code = 0
  for (const name of options.operands) {
    const paths = name.includes('/')
      ? [name]
      : directories.map((directory) => joinPath(directory || '.', name))
    const found = paths.filter((path) => {
      const candidate = files.stat(path)
      return candidate.ok && candidate.value.type === 'file' && files.canAccess(path, executeAccess)
    })
    if (found.length === 0) {
      code = 1
      process.computer.noteFailedLookup?.(name)
    }
    const printed = options.has('a') ? found : found.slice(0, 1)
    if (options.has('s')) continue
    yield* process.print(printed.map((path) => `${path}\n`).join(''))
  }
  return code
}

/** util-linux's `whereis`. It finds only executables, because no manual pages are installed. */
export function* whereis(process: Process): Task<number> {
  const options = yield* parseOptions(process, { short: 'b', redundant: 'b', usage: 'NAME...' })
  if (typeof options === 'number') return options
  const directories = ['/usr/bin', '/usr/sbin', '/usr/local/bin', '/usr/local/sbin']
  for (const name of options.operands) {
    const paths = directories.map((directory) => joinPath(directory, name))
    const found = paths.filter((path) => process.files.stat(path).ok)
    yield* process.print(`${[`${name}:`, ...found].join(' ')}\n`)
  }
  return 0
}

/** The `sync` program does nothing, because the simulated file system does not buffer writes. */
// biome-ignore lint/correctness/useYield: a program is a task, but `sync` never waits
export function* sync(): Task<number> {
  return 0
}

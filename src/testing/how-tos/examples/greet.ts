import type { Task } from '#engine/sim/task'
import { parseOptions } from '#engine/userland/shell/options'
import type { Process } from '#engine/userland/shell/process'

export function* greet(process: Process): Task<number> {
  const options = yield* parseOptions(process, { short: '', usage: '[NAME]' })
  // A number is the exit code after --help or a usage error.
  if (typeof options === 'number') return options
  yield* process.print(`Hello, ${options.operands[0] ?? 'world'}\n`)
  return 0
}

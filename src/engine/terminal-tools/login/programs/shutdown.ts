// systemd's `poweroff`, `reboot` and `shutdown`.

import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { millis } from '../../../sim/time'
import { refusedGap } from '../../../std/gap'
import { parseOptions, reportGap } from '../../../userland/shell/options'
import type { Process, Program } from '../../../userland/shell/process'

type PowerAction = 'poweroff' | 'reboot'

/** The time until the shutdown begins, in which the command returns. */
const startDelay = millis(100)

export function* requestShutdown(
  env: ProcessEnv,
  process: Process,
  action: PowerAction,
): Task<number> {
  if (process.files.user.uid !== 0) {
    const method = action === 'reboot' ? 'Reboot' : 'PowerOff'
    yield* process.errors.write(`Call to ${method} failed: Access denied\n`)
    return 1
  }
  const { causes, self } = env
  const text = `began to ${action === 'reboot' ? 'reboot' : 'shut down'} the machine`
  causes.current = causes.add({ actor: 'systemd', machine: self.machine, verb: 'shutDown', text })
  env.clock.after(startDelay, () => env.host.shutDown(action), 'systemd.shutdown')
  return 0
}

export function powerCommand(env: ProcessEnv, action: PowerAction): Program {
  return function* (process) {
    const rules = {
      short: 'f',
      long: { force: 'f' },
      ignored: 'f',
      operandsMax: 0,
      usage: '[OPTIONS...]',
    }
    const options = yield* parseOptions(process, rules)
    return typeof options === 'number' ? options : yield* requestShutdown(env, process, action)
  }
}

export function shutdown(env: ProcessEnv): Program {
  return function* (process) {
    const long = { poweroff: 'P', reboot: 'r' }
    const rules = {
      short: 'hPr',
      long,
      redundant: 'h P',
      operandsMax: 1,
      usage: '[OPTIONS...] [TIME]',
    }
    const options = yield* parseOptions(process, rules)
    if (typeof options === 'number') return options
    const action = options.has('r') ? 'reboot' : 'poweroff'
    if (/^(now|\+?0)$/.test(options.operands[0] ?? ''))
      return yield* requestShutdown(env, process, action)
    yield* reportGap(
      process,
      refusedGap(
        'operand',
        'shutdown TIME',
        "Kubarium doesn't simulate a scheduled shutdown. Use the time 'now'.",
      ),
    )
    return 1
  }
}

import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { Process } from '../../shell/process'
import { Server } from './server'

const units: { readonly [unit: string]: number } = {
  '': 1,
  b: 1,
  k: 1_024,
  m: 1_048_576,
  g: 1_073_741_824,
}
const usualBytes = 256 * 1_048_576

/**
 * The `stress` tool (`stress --vm 1 --vm-bytes 250M`) and its `vish/stress` variant (`-mem-total
 * 100Mi`). Allocates the requested memory, and holds it until a timeout or a signal.
 */
export function* stress(process: Process): Task<number> {
  const args = process.args.slice(1)
  const value = (pattern: RegExp) => {
    const at = args.findIndex((arg) => pattern.test(arg))
    return at < 0 ? undefined : (args[at]?.split('=')[1] ?? args[at + 1])
  }
  if (args.length === 0 || args.includes('--help')) {
    yield* process.print(
      "`stress' imposes certain types of compute stress on your system\n\nUsage: stress [OPTION [ARG]] ...\n",
    )
    return 0
  }
  const workers = Number(value(/^(-m|--vm)$/) ?? 0)
  const size = bytesIn(value(/^--vm-bytes/)) ?? usualBytes
  const total = bytesIn(value(/^-{1,2}mem-total/)) ?? workers * size
  const number = (name: RegExp) => Number(value(name) ?? 0)
  yield* process.print(
    `stress: info: [${process.pid}] dispatching hogs: ${number(/^(-c|--cpu)$/)} cpu, ${number(/^(-i|--io)$/)} io, ${workers} vm, ${number(/^(-d|--hdd)$/)} hdd\n`,
  )
  yield* wait(process.computer.sleep(seconds(0.5)))
  process.computer.chargeMemory(total)
  const server = new Server(process)
  server.endBy(['TERM', 'INT'], 143)
  const timeout = /^(\d+)([smh]?)$/.exec(value(/^(-t|--timeout)/) ?? '')
  if (timeout) {
    const factor = { m: 60, h: 3_600 }[timeout[2] as string] ?? 1
    process.computer.sleep(seconds(Number(timeout[1]) * factor)).onDone(() => {
      server.print(
        `stress: info: [${process.pid}] successful run completed in ${Number(timeout[1]) * factor}s\n`,
      )
      server.end(0)
    })
  }
  return yield* server.run()
}

function bytesIn(text: string | undefined): number | undefined {
  const [, number, unit = ''] = /^([\d.]+)([bkmg]?)i?b?$/i.exec(text ?? '') ?? []
  return number === undefined ? undefined : Number(number) * (units[unit.toLowerCase()] ?? 1)
}

// Lets a program skip an endless loop whose only effect is to use CPU.
import { type Task, wait } from '../../../sim/task'
import type { Process } from '../process'
import type { Input, Output } from '../streams'

/** The major and minor numbers of `/dev/null`, and of `zero`, `full`, `random` and `urandom`. */
const nullDevice = '1,3'
const endlessDevices: ReadonlySet<string> = new Set(['1,5', '1,7', '1,8', '1,9'])

const deviceOf = ({ file }: Input | Output): string =>
  file?.node.type === 'device' ? (file.node.device.numbers?.join() ?? '') : ''

/** Whether an input never ends and never blocks. */
export const isEndless = (input: Input): boolean => endlessDevices.has(deviceOf(input))

export const isNull = (output: Output): boolean => deviceOf(output) === nullDevice

/** Keeps CPUs busy until the process ends. */
export function* spinForever(process: Process, cpus?: number): Task<never> {
  for (;;) yield* wait(process.spin(cpus))
}

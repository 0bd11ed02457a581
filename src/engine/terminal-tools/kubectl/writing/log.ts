import { formatMicroTime } from '../../../api/machinery/time'
import type { Task } from '../../../sim/task'
import type { Call } from '../call'
import type { Environment } from '../environment'

/** Returns the start of a klog line: `W0102 15:04:05.000000 42 helpers.go:719]`. */
export function klogHeader(env: Environment, severity: 'I' | 'W' | 'E', source: string): string {
  const [, month, day, time] = /^\d+-(\d\d)-(\d\d)T(.*)Z$/.exec(formatMicroTime(env.now())) ?? []
  return `${severity}${month}${day} ${time} ${String(env.pid).padStart(7)} ${source}]`
}

export function* logWarning(call: Call, source: string, text: string): Task<void> {
  yield* call.printError(`${klogHeader(call.env, 'W', source)} ${text}`)
}

import { formatMicroTime } from '../../../api/machinery/time'
import type { Task } from '../../../sim/task'
import type { Call } from '../call'

/** Prints a warning to stderr in klog's format: `W0102 15:04:05.000000 42 helpers.go:719] …`. */
export function* logWarning(call: Call, source: string, text: string): Task<void> {
  const [, month, day, time] =
    /^\d+-(\d\d)-(\d\d)T(.*)Z$/.exec(formatMicroTime(call.env.now())) ?? []
  const pid = String(call.env.pid).padStart(7)
  yield* call.printError(`W${month}${day} ${time} ${pid} ${source}] ${text}`)
}

// The `yes` command of GNU coreutils and busybox.
import { type Task, wait } from '../../../../sim/task'
import type { Process } from '../../process'

/** yes writes at least this many bytes at a time. */
const partMin = 4_096

export function* yes(process: Process): Task<number> {
  const line = `${process.args.slice(1).join(' ') || 'y'}\n`
  const part = line.repeat(Math.ceil(partMin / line.length))
  for (;;) {
    yield* process.print(part)
    const rest = process.busy(part.length >> 4)
    if (rest) yield* wait(rest)
  }
}

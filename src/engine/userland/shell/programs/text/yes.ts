// The `yes` command of GNU coreutils and busybox.
import { type Task, wait } from '../../../../sim/task'
import { isNull, spinForever } from '../../cpu/spin'
import type { Process } from '../../process'

/** yes writes at least this many bytes at a time. */
const chunkMin = 4_096

export function* yes(process: Process): Task<number> {
  if (isNull(process.output)) yield* spinForever(process)
  const line = `${process.args.slice(1).join(' ') || 'y'}\n`
  const chunk = line.repeat(Math.ceil(chunkMin / line.length))
  for (;;) {
    yield* process.print(chunk)
    const pause = process.busy(chunk.length >> 4)
    if (pause) yield* wait(pause)
  }
}

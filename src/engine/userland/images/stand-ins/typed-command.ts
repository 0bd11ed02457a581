// A command that the user typed fails if its program isn't simulated. Anywhere else, it is guessed.
import type { Task } from '../../../sim/task'
import { type Gap, refusedGap } from '../../../std/gap'
import type { Process } from '../../shell/process'
import { printGap } from '../servers/gaps'

/** A shell's exit code for a command that it found, but can't run. */
const exitNotRun = 126
const url = /https?:\/\//

/** Reports that a typed command didn't run, and returns its exit code. */
export function* refuseTyped(process: Process, name = process.args[0] ?? ''): Task<number> {
  const advice = url.test(process.args.join(' '))
    ? 'To test its URL here, use wget in a busybox container, which kubectl debug can add to a pod.'
    : 'Try it on a real cluster.'
  const gap = refusedGap(
    'program',
    name,
    `kubarium: this use of ${name} isn't simulated, so it didn't run. ${advice}\n`,
  )
  yield* printGap(process, gap)
  return exitNotRun
}

/** Reports work that is left undone, and returns the exit code. Only a typed command fails. */
export function* skipWork(process: Process, gap: Gap): Task<number> {
  if (process.isTyped) return yield* refuseTyped(process, gap.name)
  yield* printGap(process, gap)
  return 0
}

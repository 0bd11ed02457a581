import { type Task, wait } from '../../../sim/task'
import { minutes, seconds } from '../../../sim/time'
import type { Process } from '../../../userland/shell/process'
import { CliFailure } from '../../cobra/failure'

export const pollInterval = seconds(1)
/** minikube's default `--wait-timeout`. */
const waitTimeout = minutes(6)

/** Polls until `isDone` returns true. `goal` completes the sentence "Waiting for…". */
export function* poll(process: Process, goal: string, isDone: () => Task<boolean>): Task<void> {
  const deadline = process.computer.now() + waitTimeout
  for (let count = 0; !(yield* isDone()); count++) {
    if (count === 0) yield* process.print(`Waiting for ${goal}...\n`)
    if (process.computer.now() >= deadline) throw new CliFailure(`timed out waiting for ${goal}`)
    yield* wait(process.computer.sleep(pollInterval))
  }
}

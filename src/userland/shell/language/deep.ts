import { Future, type Task, wait } from '../../../sim/task'
import type { Process } from '../process'

type Ended<T> = { readonly value: T } | { readonly thrown: unknown }

/**
 * Runs a task on a fresh JavaScript stack. Commands can nest deeper than one stack allows, and a
 * script must never be able to crash anything but itself.
 */
export function* apart<T>({ computer, pid }: Process, task: Task<T>): Task<T> {
  const { processes } = computer
  const own = processes.find(pid)
  const done = new Future<void>()
  let ended: Ended<T> | undefined
  const go = (sent: unknown) => {
    processes.current = own
    try {
      let step = task.next(sent)
      while (!step.done) {
        const future = step.value
        if (!future.done) {
          future.onDone(go)
          return
        }
        step = task.next(future.value)
      }
      ended = { value: step.value }
    } catch (thrown) {
      ended = { thrown }
    }
    done.resolve()
  }
  computer.sleep(0).onDone(go)
  try {
    yield* wait(done)
  } finally {
    if (!ended) task.return(undefined as T)
  }
  const result = ended as Ended<T>
  if ('thrown' in result) throw result.thrown
  return result.value
}

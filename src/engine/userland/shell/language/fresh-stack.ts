import { Future, type Task, wait } from '../../../sim/task'
import type { Process } from '../process'

type Completion<T> = { readonly value: T } | { readonly thrown: unknown }

/**
 * Runs a task on a fresh JavaScript stack. Commands can nest deeper than one stack allows, and a
 * script must never be able to crash anything but itself.
 */
export function* runOnFreshStack<T>({ computer, pid }: Process, task: Task<T>): Task<T> {
  const { processes } = computer
  const self = processes.find(pid)
  const done = new Future<void>()
  let completion: Completion<T> | undefined
  const resume = (sent: unknown) => {
    processes.current = self
    try {
      let step = task.next(sent)
      while (!step.done) {
        const future = step.value
        if (!future.done) {
          future.onDone(resume)
          return
        }
        step = task.next(future.value)
      }
      completion = { value: step.value }
    } catch (thrown) {
      completion = { thrown }
    }
    done.resolve()
  }
  computer.sleep(0).onDone(resume)
  try {
    yield* wait(done)
  } finally {
    if (!completion) task.return(undefined as T)
  }
  const result = completion as Completion<T>
  if ('thrown' in result) throw result.thrown
  return result.value
}

import type { ProcessEnv } from './process'
import type { Waiter } from './task'

/**
 * Returns a waiter for a future that may outlive the process. Unlike `env.whenDone`, it runs inside
 * `resolve`, and so with the resolver's cause.
 */
export function whileRunning<T>({ host, self }: ProcessEnv, action: (value: T) => void): Waiter<T> {
  const process = host.process(self.process)
  return {
    get isDead() {
      return process?.status !== 'running'
    },
    settle(value) {
      if (!this.isDead) action(value)
    },
  }
}

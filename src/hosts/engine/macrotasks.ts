/** Schedules a callback as a macrotask, so that the host can handle its other events first. */
export interface TaskLoop {
  next(): void
  close(): void
}

/**
 * Node's `setImmediate`. A MessageChannel in Node would starve timers and sockets for 1,000
 * messages at a time.
 */
type SetImmediate = (action: () => void) => unknown

/** Creates a task loop that calls `action` without the minimum delay of `setTimeout`. */
export function createTaskLoop(action: () => void): TaskLoop {
  const { setImmediate } = globalThis as { setImmediate?: SetImmediate }
  if (setImmediate) {
    let closed = false
    const runTask = () => {
      if (!closed) action()
    }
    return {
      next: () => void setImmediate(runTask),
      close: () => {
        closed = true
      },
    }
  }
  const channel = new MessageChannel()
  channel.port1.onmessage = action
  return { next: () => channel.port2.postMessage(0), close: () => channel.port1.close() }
}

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
  return createBrowserLoop(action)
}

/**
 * Runs `action` at a message or a timeout, whichever is first. Nested timeouts take 4 ms, but WebKit
 * passes a worker's messages through the main thread, where each would wait for a busy page.
 */
function createBrowserLoop(action: () => void): TaskLoop {
  const { port1, port2 } = new MessageChannel()
  let timer: ReturnType<typeof setTimeout> | undefined
  let isMessagePending = false
  const runTask = () => {
    clearTimeout(timer)
    timer = undefined
    action()
  }
  port1.onmessage = () => {
    isMessagePending = false
    if (timer !== undefined) runTask()
  }
  return {
    next() {
      timer ??= setTimeout(runTask)
      if (!isMessagePending) port2.postMessage(0)
      isMessagePending = true
    },
    close() {
      clearTimeout(timer)
      port1.close()
    },
  }
}

/** Asks the host for a turn, after what else it has to do. */
export interface TaskLoop {
  next(): void
  close(): void
}

/** Node's own; its message ports would keep timers and sockets waiting for a thousand turns. */
type SetImmediate = (action: () => void) => unknown

/** Turns at once, where timers would wait for milliseconds. */
export function createTaskLoop(action: () => void): TaskLoop {
  const { setImmediate } = globalThis as { setImmediate?: SetImmediate }
  if (setImmediate) {
    let closed = false
    const turn = () => {
      if (!closed) action()
    }
    return {
      next: () => void setImmediate(turn),
      close: () => {
        closed = true
      },
    }
  }
  const channel = new MessageChannel()
  channel.port1.onmessage = action
  return { next: () => channel.port2.postMessage(0), close: () => channel.port1.close() }
}

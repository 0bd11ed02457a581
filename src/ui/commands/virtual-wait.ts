import type { Session } from '../session/owners/session'

/** Resolves after `micros` of virtual time, or immediately when the signal aborts. */
export function virtualWait({ lab }: Session, micros: number, signal?: AbortSignal): Promise<void> {
  const until = (lab.get()?.time ?? 0) + micros
  return new Promise((resolve) => {
    const stop = () => {
      unsubscribe()
      signal?.removeEventListener('abort', stop)
      resolve()
    }
    const unsubscribe = lab.subscribe(() => {
      if ((lab.get()?.time ?? 0) >= until) stop()
    })
    signal?.addEventListener('abort', stop)
    if (signal?.aborted) stop()
  })
}

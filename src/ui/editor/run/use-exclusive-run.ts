import { useCallback, useEffect, useRef, useState } from 'react'

export type RunAction = 'apply' | 'dry-run' | 'delete'

/** The editor action in progress, with the number of objects or plays done and in total. */
export interface Busy {
  readonly action: RunAction | 'build' | 'test-lesson'
  readonly done: number
  readonly total: number
}

interface ExclusiveRun {
  readonly busy?: Busy
  setBusy(busy: Busy): void
  /** Runs `work` unless another action is in progress, in which case it does nothing. */
  runExclusive(action: Busy['action'], work: (signal: AbortSignal) => Promise<void>): Promise<void>
  cancel(): void
}

/**
 * Runs at most one editor action at a time, and aborts it when the panel unmounts. An Apply continues,
 * because Auto or Explain may hold the clock halfway through its objects.
 */
export function useExclusiveRun(): ExclusiveRun {
  const controller = useRef<AbortController>(undefined)
  const [busy, setBusy] = useState<Busy>()
  const cancel = useCallback(() => controller.current?.abort(), [])
  const isApplying = useRef(false)
  useEffect(() => () => void (isApplying.current || cancel()), [cancel])
  const runExclusive = useCallback<ExclusiveRun['runExclusive']>(async (action, work) => {
    if (controller.current) return
    const abortController = new AbortController()
    controller.current = abortController
    isApplying.current = action === 'apply'
    setBusy({ action, done: 0, total: 0 })
    try {
      await work(abortController.signal)
    } finally {
      controller.current = undefined
      setBusy(undefined)
    }
  }, [])
  return { busy, setBusy, runExclusive, cancel }
}

import { useCallback, useEffect, useRef, useState } from 'react'
import { usePage } from '../../session/owners/contexts'
import { storyStore } from '../../session/teaching/story-state'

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
 * Runs at most one editor action at a time, and aborts it when the panel unmounts. An action that the
 * user is following continues, because kubectl is only paused.
 */
export function useExclusiveRun(): ExclusiveRun {
  const page = usePage()
  const controller = useRef<AbortController>(undefined)
  const [busy, setBusy] = useState<Busy>()
  const cancel = useCallback(() => controller.current?.abort(), [])
  useEffect(
    () => () => {
      if (!storyStore(page).getState().request) cancel()
    },
    [cancel],
  )
  const runExclusive = useCallback<ExclusiveRun['runExclusive']>(async (action, work) => {
    if (controller.current) return
    const abortController = new AbortController()
    controller.current = abortController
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

import { useMemo } from 'react'
import { countdownText } from '../base/time'
import { timersOf } from '../kinds/cluster/timers'
import type { LabTimer } from '../kinds/kind'
import { useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useLab, useValue } from '../session/sources/hooks'

/**
 * Returns the time until a virtual time, such as `43 s` or `4:58`, or undefined once it has passed.
 * Every countdown on the page is `countdownText` of the lab's exact time, so that all agree.
 */
export function useCountdown(endMicros: number | undefined): string | undefined {
  return useLab(
    (state) =>
      state && endMicros !== undefined && endMicros > state.time
        ? countdownText(endMicros - state.time)
        : undefined,
    [endMicros],
  )
}

/**
 * Returns the next timer of each subject, keyed by subject ID, such as `machine:worker-1` or
 * `pod:default/web`.
 */
export function useTimers(): ReadonlyMap<string, LabTimer> {
  const session = useSession()
  const source = useMemo(() => {
    const timers = timersOf(session)
    return derive([timers], () => {
      const first = new Map<string, LabTimer>()
      for (const timer of timers.get()) {
        const id = `${timer.subject.kind}:${timer.subject.key}`
        if (!first.has(id)) first.set(id, timer)
      }
      return first
    })
  }, [session])
  return useValue(source)
}

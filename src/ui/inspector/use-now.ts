import { useMemo } from 'react'
import { SECOND } from '../base/time'
import { useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'

/**
 * Returns virtual time in microseconds, rounded down to `step` so that the component re-renders
 * only once per step.
 */
export function useNow(step = SECOND): number {
  const { lab } = useSession()
  const source = useMemo(
    () => derive([lab], () => Math.floor((lab.get()?.time ?? 0) / step) * step),
    [lab, step],
  )
  return useValue(source)
}

/** Returns the Unix time, in milliseconds, that corresponds to virtual time 0. */
export function useEpoch(): number {
  const { lab } = useSession()
  const source = useMemo(() => derive([lab], () => lab.get()?.epochMs ?? 0), [lab])
  return useValue(source)
}

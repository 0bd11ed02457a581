import { useMemo } from 'react'
import { durationText, SECOND } from '../base/time'
import { timersOf } from '../kinds/cluster/timers'
import { useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'

/** Shows the cluster's next timer and the time until it fires. */
export function NextTimer() {
  const session = useSession()
  const source = useMemo(() => {
    const timers = timersOf(session)
    return derive([timers, session.lab], () => {
      const now = session.lab.get()?.time ?? 0
      const first = timers.get().find(({ endMicros }) => endMicros > now)
      return (
        first &&
        `In ${durationText(Math.max(SECOND, first.endMicros - now))}, ${first.description}.`
      )
    })
  }, [session])
  const text = useValue(source)
  if (!text) return null
  return (
    <p className="truncate text-muted max-[719px]:hidden" data-testid="next-timer">
      {text}
    </p>
  )
}

import { useMemo } from 'react'
import { durationText } from '../base/time'
import { timersOf } from '../kinds/cluster/timers'
import { derive } from '../session/derive'
import { useValue } from '../session/hooks'
import { useSession } from '../session/session'

/** Shows the cluster's next timer and the time until it fires. */
export function NextTimer() {
  const session = useSession()
  const source = useMemo(() => {
    const timers = timersOf(session)
    return derive([timers, session.lab], () => {
      const first = timers.get()[0]
      if (!first) return undefined
      const left = first.endMicros - (session.lab.get()?.time ?? 0)
      return `${left < 500_000 ? 'Now' : `In ${durationText(left)}`}, ${first.description}.`
    })
  }, [session])
  const text = useValue(source)
  if (!text) return null
  return (
    <p className="truncate text-muted tabular-nums max-[719px]:hidden" data-testid="next-timer">
      {text}
    </p>
  )
}

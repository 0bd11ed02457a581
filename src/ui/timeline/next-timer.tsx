import { Hourglass } from 'lucide-react'
import { useMemo } from 'react'
import { durationText } from '../base/time'
import { timersOf } from '../kinds/cluster/timers'
import { derive } from '../session/derive'
import { useValue } from '../session/hooks'
import type { Session } from '../session/session'
import { useUi } from '../session/ui-state'

/**
 * Shows the cluster's next timer and the time until it fires. A click selects the timer's subject.
 */
export function NextTimer({ session }: { readonly session: Session }) {
  const select = useUi((state) => state.select)
  const source = useMemo(() => {
    const timers = timersOf(session)
    return derive([timers, session.lab], () => {
      const first = timers.get()[0]
      if (!first) return undefined
      const left = Math.max(0, first.endMicros - (session.lab.get()?.time ?? 0))
      return { timer: first, left: left < 500_000 ? 'now' : `in ${durationText(left)}` }
    })
  }, [session])
  const next = useValue(source)
  if (!next) return null
  const text = `${next.timer.description} ${next.left}`
  return (
    <button
      type="button"
      className="flex max-w-[46%] min-w-36 items-center gap-1.5 rounded text-muted hover:text-ink"
      title={`Next timer: ${text}`}
      data-testid="next-timer"
      onClick={() => select(next.timer.subject)}
    >
      <Hourglass size={13} aria-hidden className="shrink-0" />
      <b className="font-semibold text-ink">Next</b>
      <span className="truncate">{next.timer.description}</span>
      <span className="shrink-0 tabular-nums">{next.left}</span>
    </button>
  )
}

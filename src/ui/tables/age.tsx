import { useMemo } from 'react'
import { humanDuration } from '../../api/machinery/time'
import { useSession } from '../session/owners/contexts'
import { timeOf } from '../session/owners/session'
import { derive } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'

/** The time since `sinceMicros`, as in kubectl's AGE column. Only this cell renders as it grows. */
export function Age({ sinceMicros }: { readonly sinceMicros: number }) {
  const session = useSession()
  const source = useMemo(
    // The page's clock is up to a second behind, so a new object can seem to be from the future.
    () => derive([session.lab], () => humanDuration(Math.max(0, timeOf(session) - sinceMicros))),
    [session, sinceMicros],
  )
  return <span className="tabular-nums">{useValue(source)}</span>
}

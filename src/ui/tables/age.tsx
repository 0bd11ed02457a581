import { humanDuration } from '#engine/api/machinery/time'
import { useSession } from '../session/owners/contexts'
import { timeOf } from '../session/owners/session'
import { useLab } from '../session/sources/hooks'

/** The time since `sinceMicros`, as in kubectl's AGE column. Only this cell renders as it grows. */
export function Age({ sinceMicros }: { readonly sinceMicros: number }) {
  const session = useSession()
  return (
    <span className="tabular-nums">
      {useLab(
        () => humanDuration(Math.max(0, timeOf(session) - sinceMicros)),
        [session, sinceMicros],
      )}
    </span>
  )
}

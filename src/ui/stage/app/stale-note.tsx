import { useSession } from '../../session/owners/contexts'
import { useLab, useValue } from '../../session/sources/hooks'

/** Explains that the cards can't update while the API is silent, although requests still flow. */
export function StaleNote() {
  const hasRequests = useLab((state) => state?.requests?.some(({ recent }) => recent > 0), [])
  if (useValue(useSession().api).state !== 'silent') return null
  return (
    <p className="stage-note tone-amber enlarged" data-testid="app-stale">
      Cards show the last known state.{hasRequests && ' Requests are live.'}
    </p>
  )
}

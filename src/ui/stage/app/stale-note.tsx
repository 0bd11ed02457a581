import { quorumView } from '../../kinds/machine/etcd'
import { supports } from '../../session/capabilities'
import { usePage, useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'

export const STALE_NOTE_HEIGHT = 24

/** Undefined while the API responds. */
function outageOf(session: Session) {
  if (session.api.get().state !== 'silent') return undefined
  const state = session.lab.get()
  const quorum =
    state &&
    supports(session, 'xray') &&
    !hidesExplanations(spoilersOf(session.page)) &&
    quorumView(state)
  const cause =
    quorum && quorum.alive < quorum.needed
      ? `etcd has no quorum (${quorum.alive} of ${quorum.members}), so the Kubernetes API is down.`
      : "The Kubernetes API isn't responding."
  return { cause, hasRequests: state?.requests?.some(({ recent }) => recent > 0) }
}

/** Explains that the cards can't update while the API is silent, although requests still flow. */
export function StaleNote() {
  const page = usePage()
  const session = useSession()
  const outage = useDerived(
    () => derive([session.api, session.lab, spoilersStore(page)], () => outageOf(session)),
    [session],
  )
  if (!outage) return null
  return (
    <p className="app-stale tone-amber enlarged" data-testid="app-stale">
      <b className="font-semibold">{outage.cause}</b> Cards show the last known state.
      {outage.hasRequests && ' Requests are live.'}
    </p>
  )
}

import { keyOf } from '../../api/object'
import { ENDPOINTSLICES } from '../../api/resources'
import { viewsOf } from '../kinds/cluster/views'
import { gapOf } from '../kinds/cluster/visibility'
import { visitorsOf } from '../kinds/visitors'
import { type Derived, derive } from '../session/derive'
import type { Session } from '../session/session'
import { requestCounts } from './requests/flow-context'

/** The keys of the Services that keep their cards when the others are folded. */
export interface NotableServices {
  /** The Services that visitors, Ingresses or Gateways send requests to. */
  readonly entries: readonly string[]
  /** The Services that have a selector, but no ready endpoints. Those with requests come first. */
  readonly unready: readonly string[]
}

export function notableServicesOf(session: Session): Derived<NotableServices> {
  const { services, access } = session.cluster
  const [visitors, { gates, endpoints }] = [visitorsOf(session), viewsOf(session)]
  const counts = requestCounts(session)
  const requested = derive([counts], () =>
    [...new Set(counts.get().map(({ route }) => route.service))].sort(),
  )
  return derive([visitors, gates, endpoints, services, access, requested], () => {
    const rank = (key: string) => Number(!requested.get().includes(key))
    const entered = visitors.get()?.entrances.flatMap(({ service }) => service ?? []) ?? []
    const backends = [...gates.get().values()].flatMap((gate) => gate.backends)
    const unready = services
      .all()
      .filter(
        (one) => one.spec?.selector && !gapOf(session, ENDPOINTSLICES, one.metadata.namespace),
      )
      .map(keyOf)
      .filter((key) => !(endpoints.get().get(key) ?? []).some(({ ready }) => ready))
      .sort((a, b) => rank(a) - rank(b))
    return { entries: [...entered, ...backends.map(({ service }) => service)], unready }
  })
}

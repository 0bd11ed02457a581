import { keyOf } from '../../api/object'
import { ENDPOINTSLICES } from '../../api/resources'
import { viewsOf } from '../kinds/cluster/views'
import { gapOf } from '../kinds/cluster/visibility'
import { visitorsOf } from '../kinds/traffic/visitors'
import type { Session } from '../session/owners/session'
import { type Derived, derive } from '../session/sources/derive'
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
  const [visitors, { entryPoints, endpoints }] = [visitorsOf(session), viewsOf(session)]
  const counts = requestCounts(session)
  const requested = derive([counts], () =>
    [...new Set(counts.get().map(({ route }) => route.service))].sort(),
  )
  return derive([visitors, entryPoints, endpoints, services, access, requested], () => {
    const rank = (key: string) => Number(!requested.get().includes(key))
    const entered = visitors.get()?.entrances.flatMap(({ service }) => service ?? []) ?? []
    const backends = [...entryPoints.get().values()].flatMap((entryPoint) => entryPoint.backends)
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

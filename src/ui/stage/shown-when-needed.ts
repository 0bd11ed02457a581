// Decides when the stage shows DNS and the zones. Most of the time, neither would teach anything.

import { ENDPOINTSLICES } from '#engine/api/resources'
import type { RequestCount } from '#engine/lab/traffic/requests'
import { groupBy } from '#engine/std/group-by'
import { isInFocus } from '../kinds/cluster/focus'
import { viewsOf } from '../kinds/cluster/views'
import { blindSpotOf } from '../kinds/cluster/visibility'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { offMachinesOf } from '../kinds/pod/off'
import type { Session } from '../session/owners/session'
import type { Derived } from '../session/sources/derive'
import { derive, deriveAsIs } from '../session/sources/derive'
import { stageFocusOf } from './focus/stage-focus'
import { requestCounts, tracedLegs } from './requests/flow-context'

/** The cluster DNS Service, whose IP is the name server in pods' `/etc/resolv.conf`. */
export const DNS_SERVICE = 'kube-system/kube-dns'
const ZONE_LABEL = 'topology.kubernetes.io/zone'

/** Derives the DNS Service's key if DNS has a problem or is in focus, or pods call each other. Otherwise ''. */
export function shownDns(session: Session, showSystem: boolean): Derived<string> {
  const { cluster } = session
  const [focus, counts, off] = [
    stageFocusOf(session),
    requestCounts(session),
    offMachinesOf(session),
  ]
  const { endpoints } = viewsOf(session)
  const traced = tracedLegs(session)
  const hasCalls = derive<boolean>([counts], (before) => before || counts.get().some(isOwnCall))
  const hasProblem = derive([endpoints, off, cluster.pods], () => {
    const ready =
      endpoints
        .get()
        .get(DNS_SERVICE)
        ?.filter((one) => one.ready) ?? []
    if (ready[0]) return ready.some(({ node = '' }) => off.get().includes(node))
    // The name servers of a new cluster start before any pod needs them.
    return cluster.pods.all().some(({ metadata }) => !isSystemNamespace(metadata.namespace))
  })
  return derive([cluster.services, cluster.access, focus, hasCalls, hasProblem, traced], () => {
    const service = cluster.services.get(DNS_SERVICE)
    if (!service || blindSpotOf(session, ENDPOINTSLICES, 'kube-system')) return ''
    const matters = showSystem || hasCalls.get() || hasProblem.get() || traced.get().length > 0
    const isShown = isInFocus(focus.get(), service) ?? matters
    return isShown ? DNS_SERVICE : ''
  })
}

const isOwnCall = ({ route: { caller } }: RequestCount): boolean =>
  caller.startsWith('pod/') && !isSystemNamespace(caller.split('/')[1])

/** Derives whether a pod's placement depends on zones, or a whole zone of several machines is off. */
export function zonesMatter({
  cluster: { pods, persistentVolumes },
  lab,
}: Session): Derived<boolean> {
  const hasRule = derive([pods, persistentVolumes], () => {
    const placed = pods
      .all()
      .filter(
        ({ metadata, spec }) =>
          !isSystemNamespace(metadata.namespace) &&
          (spec.topologySpreadConstraints || spec.affinity || spec.nodeSelector),
      )
    const rules = [
      ...placed.map(({ spec }) => [
        spec.topologySpreadConstraints,
        spec.affinity,
        spec.nodeSelector,
      ]),
      ...persistentVolumes.all().map(({ spec }) => spec?.nodeAffinity ?? []),
    ]
    return rules.some((rule) => JSON.stringify(rule).includes(ZONE_LABEL))
  })
  const machines = deriveAsIs([lab], () => lab.get()?.machines ?? [])
  return derive([hasRule, machines], () => {
    const zones = groupBy(
      machines.get().filter(({ zone }) => zone),
      ({ zone }) => zone,
    )
    return (
      hasRule.get() ||
      [...zones.values()].some((all) => all[1] && all.every(({ power }) => power === 'off'))
    )
  })
}

import type { Pod, Service } from '../../../api/generated/core-v1'
import type { KubeObject } from '../../../api/object'
import type { MachineRole } from '../../../lab/state'
import { compareNaturally } from '../../../std/natural-order'
import { viewsOf } from '../../kinds/cluster/views'
import { gapOf } from '../../kinds/cluster/visibility'
import { type Gate, gatesOf } from '../../kinds/gates'
import { objectMatcher, podMatcher } from '../../kinds/matcher'
import { type TrafficService, trafficServices } from '../../kinds/service/traffic-model'
import { withoutHiddenLinks } from '../../kinds/symptoms'
import { isSystemNamespace } from '../../kinds/system-namespaces'
import { type Derived, derive } from '../../session/derive'
import { isFiltering } from '../../session/filter-state'
import type { Session } from '../../session/session'
import { spoilers } from '../../session/spoilers'
import { type OwnershipOptions, podStates } from '../ownership/ownership-views'

/**
 * Derives the Services that match the filter, with their endpoints' state according to both the API
 * and the lab.
 */
export function trafficView(
  session: Session,
  { showSystem, filter, toggled }: OwnershipOptions,
): Derived<readonly TrafficService[]> {
  const { cluster, lab } = session
  const views = viewsOf(session)
  const stateOf = podStates(session)
  const matches = podMatcher(filter)
  const matchesPod = (pod: Pod | undefined) => !!pod && matches(pod, { state: stateOf(pod) })
  const matchers = isFiltering(filter)
    ? {
        pod: (key: string) => matchesPod(cluster.pods.get(key)),
        object: objectMatcher(filter),
        podsOnly: filter.states.length > 0,
      }
    : undefined
  const machines = derive([lab, spoilers], () => withoutHiddenLinks(lab.get()?.machines ?? []))
  const sources = [cluster.services, cluster.pods, views.endpoints, views.nodeReady, machines]
  return derive([...sources, cluster.access], () =>
    trafficServices({
      services: cluster.services.all().filter((service) => showSystem || !isSystem(service)),
      pods: cluster.pods.all(),
      endpoints: views.endpoints.get(),
      machines: machines.get(),
      toggled,
      matchers,
      gapOf: (kind, namespace) => gapOf(session, kind, namespace),
    }),
  )
}

/** Derives the Ingresses and Gateways that match the filter, with their backend Services. */
export function gatesView(
  { cluster }: Session,
  { showSystem, filter }: Pick<OwnershipOptions, 'showSystem' | 'filter'>,
): Derived<readonly Gate[]> {
  const { ingresses, gateways, httpRoutes, grpcRoutes } = cluster
  const matches = objectMatcher(filter)
  const isIncluded = (kind: Gate['kind']) => (object: KubeObject) =>
    (showSystem || !isSystemNamespace(object.metadata.namespace)) &&
    filter.states.length === 0 &&
    matches(object, kind)
  return derive([ingresses, gateways, httpRoutes, grpcRoutes], () =>
    gatesOf({
      ingresses: ingresses.all().filter(isIncluded('Ingress')),
      gateways: gateways.all().filter(isIncluded('Gateway')),
      routes: [...httpRoutes.all(), ...grpcRoutes.all()],
    }),
  )
}

/**
 * Returns whether a Service is a system Service. `default/kubernetes` counts as one, although it is
 * in `default`.
 */
function isSystem({ metadata: { namespace, name } }: Service): boolean {
  return isSystemNamespace(namespace) || (namespace === 'default' && name === 'kubernetes')
}

/**
 * Derives the ids of the machines with one role, sorted numerically: `master-2` before `master-10`.
 */
export function machineIds(session: Session, role: MachineRole): Derived<readonly string[]> {
  const { lab } = session
  return derive([lab], () => {
    const ids = (lab.get()?.machines ?? []).filter((m) => m.role === role).map((m) => m.id)
    return ids.sort(compareNaturally)
  })
}

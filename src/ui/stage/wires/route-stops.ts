// Decides which cards of the machines arrangement a request passes.

import type { EntryPoint } from '#engine/lab/entrances/entry-points'
import type { BalancerState } from '#engine/lab/state'
import type { RequestOutcome, RequestRoute } from '#engine/lab/traffic/requests'
import { balancerKey, VISITORS } from '../layout/service-row'

export const podStop = (key: string): string => `pod:${key}`
export const machineStop = (id: string): string => `machine:${id}`

export interface StopContext {
  readonly entryPoints: readonly EntryPoint[]
  readonly balancers: readonly Pick<BalancerState, 'ip' | 'service'>[]
  /** The key of the cluster DNS Service. */
  readonly dns: string
  /** Whether the stage has a cell for a pod. */
  hasCell(pod: string): boolean
}

/** Whether `address` is one of a load balancer's addresses. A dual-stack load balancer has two. */
export const hasAddress = ({ ip }: Pick<BalancerState, 'ip'>, address: string | undefined) =>
  ip.split(/, ?/).includes(address ?? '')

/**
 * Returns the stops of a leg (one connection of a request) in order: keys of `trafficCards`, pods and machines. The
 * stage may not show them all. A request to an Ingress or Gateway goes to a pod of its proxy, which calls the app's pod
 * directly. If the stage doesn't show the proxy's pod, the Ingress's card takes its place.
 */
export function stopsOfRoute(
  route: RequestRoute,
  outcome: RequestOutcome | undefined,
  { entryPoints, balancers, dns, hasCell }: StopContext,
): readonly string[] {
  const { caller, service, pod, entry } = route
  const isFromPod = caller.startsWith('pod/')
  const origin = isFromPod
    ? podStop(caller.slice('pod/'.length))
    : caller === 'internet' || route.stream !== undefined
      ? VISITORS
      : machineStop(caller)
  if (outcome === 'no name' && isFromPod) return [origin, dns]
  // A request from the internet to an unroutable address never enters the cluster, so it gets no wire into it.
  if (outcome === 'no route' && caller === 'internet' && !entry) return [origin]
  const balancer = balancers.find(
    (one) => route.balancer && (hasAddress(one, route.balancer) || one.service === service),
  )
  const entrance = balancer ? [origin, balancerKey(balancer.service)] : [origin]
  // A load balancer or node port on a dead machine never applies the Service's rules.
  const isLost = outcome === 'timeout' || outcome === 'refused'
  const target =
    entry && !pod && (isLost || !service)
      ? [machineStop(entry)]
      : [service, pod && podStop(pod)].filter((stop) => stop !== undefined)
  const isAtAddress = ({ address }: EntryPoint) =>
    address === route.balancer || (balancer !== undefined && hasAddress(balancer, address))
  const matching = entryPoints.filter(
    ({ ruleOwners }) => route.gate && ruleOwners.includes(route.gate),
  )
  const entryPoint = matching.find(isAtAddress) ?? matching[0]
  if (entryPoint) {
    const isBackend = !service || entryPoint.backends.some((backend) => backend.service === service)
    if (!isFromPod || !isBackend)
      return [
        ...entrance,
        entryPoint.path,
        ...(isLost ? target : pod && hasCell(pod) ? [podStop(pod)] : []),
      ]
    if (!hasCell(caller.slice('pod/'.length))) return [entryPoint.path, ...target]
    return [origin, ...(pod ? [podStop(pod)] : target)]
  }
  // Ingresses of one class share an address, so a request that matched no rule passes a card only if it is unique.
  const addressed = entryPoints.filter(isAtAddress).map(({ path }) => path)
  return [...entrance, ...(addressed.length === 1 ? addressed : []), ...target]
}

import type { RequestRoute } from '#engine/lab/traffic/requests'
import { groupBy } from '#engine/std/group-by'
import { isSystemNamespace } from '../../kinds/objects/system-namespaces'
import { type AppLink, VISITORS } from './app-map'
import { carriesRequests } from './layout/map'

/** Returns a function that maps one hop of a request, such as proxy to pod, to the ids of its wires, in order. */
export function routeLinks(
  links: readonly AppLink[],
  workloadOfPod: (key: string) => string | undefined,
): (route: RequestRoute) => readonly string[] {
  const relations = links
    .filter(carriesRequests)
    .map(({ id, source, target }) => ({ id, from: source?.id ?? VISITORS, to: target.id }))
  const outgoing = groupBy(relations, ({ from }) => from)
  const between = (from: string | undefined, to: string | undefined) => {
    const link = outgoing.get(from ?? '')?.find((candidate) => candidate.to === to)
    return link ? [link.id] : []
  }
  const entryPoints = (outgoing.get(VISITORS) ?? []).filter(({ to }) => !to.startsWith('Service '))
  return ({ caller, stream, gate, service, pod }) => {
    const serviceId = service && `Service ${service}`
    const toPod = between(serviceId, pod && workloadOfPod(pod))
    const fromEntryPoint = between(gate, serviceId)
    if (fromEntryPoint.length > 0) return [...fromEntryPoint, ...toPod]
    if (caller.startsWith('pod/')) {
      return [...between(workloadOfPod(caller.slice('pod/'.length)), serviceId), ...toPod]
    }
    if (caller !== 'internet' && stream === undefined) return toPod
    // On the hop into a proxy, `gate` is an Ingress, or else a route such as an HTTPRoute, drawn behind its Gateway.
    const entry = entryPoints.find(({ to }) => to === gate || between(to, gate).length > 0)
    if (entry) return [entry.id, ...between(entry.to, gate)]
    // A request that fails before any Ingress or route rule matches names only the proxy's Service.
    const isToProxy = !gate && isSystemNamespace(service?.split('/')[0]) && caller === 'internet'
    if (isToProxy && entryPoints.length === 1) return [entryPoints[0]!.id]
    return [...between(VISITORS, serviceId), ...toPod]
  }
}

// Names the edge ports: the labels on the cluster's outline where outside requests enter, such as `node port 30080`.

import type { Service } from '#engine/api/generated/core-v1'
import { balancerAddresses } from '#engine/lab/entrances/addresses'
import type { EntryPoint } from '#engine/lab/entrances/entry-points'
import { isBalancerProxy } from '../../kinds/service/traffic-model'
import { originOf } from './origin'

export interface EdgePortTables {
  readonly services: readonly Service[]
  readonly entryPoints: readonly EntryPoint[]
}

/** Returns how an outside request to `url` enters the cluster, such as `node port 30080`. Undefined if it can't. */
export function edgePortNameOf(
  url: string,
  { services, entryPoints }: EdgePortTables,
): string | undefined {
  const { host, port } = originOf(url)
  const entryPoint = entryPoints.find(
    ({ address, urls }) => address === host || urls.some((one) => one.split('/')[0] === host),
  )
  const address = entryPoint?.address || host
  if (services.some((one) => balancerAddresses(one).includes(address))) return 'load balancer'
  if (services.some(({ spec }) => spec?.externalIPs?.includes(address)))
    return entryPoint ? `${entryPoint.kind} address` : 'external IP'
  const ports = services.flatMap(({ spec }) => spec?.ports ?? [])
  if (ports.some(({ nodePort }) => nodePort === Number(port))) return `node port ${port}`
  return entryPoint?.address ? `host port ${port}` : undefined
}

/**
 * Returns the name of the port at which a cloud load balancer's traffic enters the cluster. One in proxy mode connects
 * to a node port. Any other forwards the packets, which keep the Service's port.
 */
export function balancerEdgePortName(service: Service | undefined): string {
  const ports = service?.spec?.ports ?? []
  if (service && !isBalancerProxy(service))
    return ports[1] ? 'Service ports' : `port ${ports[0]?.port}`
  const [first, second] = ports.flatMap(({ nodePort }) => nodePort ?? [])
  return second ? 'node ports' : `node port ${first ?? ''}`.trim()
}

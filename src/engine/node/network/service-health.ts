import type { HttpResponse } from '../../userland/net/network'
import type { KernelNetwork } from './kernel'

/**
 * Builds kube-proxy's response to a load balancer's health check on a Service's
 * `healthCheckNodePort`. The counterpart of kube-proxy's `ServiceHealthServer`.
 *
 * Only ready endpoints count. So the load balancer stops using a node while the node's last pod is
 * terminating and still serves.
 */
export function serviceHealthResponse(
  service: string,
  { rules, topology }: KernelNetwork,
): HttpResponse {
  const ready = rules.endpoints(service)?.ready ?? []
  const localEndpoints = ready.filter(({ endpoint }) => endpoint.nodeName === topology.node).length
  const [namespace, name] = service.split('/')
  const report = { service: { namespace, name }, localEndpoints, serviceProxyHealthy: true }
  return {
    status: localEndpoints > 0 ? 200 : 503,
    headers: {
      'content-type': 'application/json',
      'x-content-type-options': 'nosniff',
      'x-load-balancing-endpoint-weight': String(localEndpoints),
    },
    body: JSON.stringify(report, undefined, '\t'),
  }
}

import type { HttpResponse } from '../../userland/net/network'

/**
 * Builds kube-proxy's response to a load balancer's health check on a Service's
 * `healthCheckNodePort`. The counterpart of kube-proxy's `ServiceHealthServer`.
 */
export function healthAnswer(service: string, localEndpoints: number): HttpResponse {
  const [namespace, name] = service.split('/')
  const told = { service: { namespace, name }, localEndpoints, serviceProxyHealthy: true }
  return {
    status: localEndpoints > 0 ? 200 : 503,
    headers: {
      'content-type': 'application/json',
      'x-content-type-options': 'nosniff',
      'x-load-balancing-endpoint-weight': String(localEndpoints),
    },
    body: JSON.stringify(told, undefined, '\t'),
  }
}

import type { HttpResponse } from '../../userland/net/network'

/**
 * Builds kube-proxy's response to a load balancer's health check on a Service's
 * `healthCheckNodePort`. The counterpart of kube-proxy's `ServiceHealthServer`.
 */
export function serviceHealthResponse(service: string, localEndpoints: number): HttpResponse {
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

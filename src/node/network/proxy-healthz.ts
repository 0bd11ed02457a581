import { formatMicroTime } from '../../api/machinery/time'
import type { ProcessEnv } from '../../sim/process'
import type { HttpRequest, HttpResponse } from '../../userland/net/network'
import { kernelNetwork } from './kernel'

const plainTextHeaders = { 'Content-Type': 'text/plain; charset=utf-8' }
const metricsPort = ':10249'
const notFound: HttpResponse = {
  status: 404,
  headers: plainTextHeaders,
  body: '404 page not found\n',
}

/**
 * kube-proxy's HTTP endpoints: `/healthz` and `/livez` for health checks (its `ProxyHealthServer`),
 * and `/proxyMode`.
 */
export function kubeProxyHealthz(env: ProcessEnv, { path, headers }: HttpRequest): HttpResponse {
  const [pathname = ''] = path.split('?')
  const { proxy, isNodeDeleting = false } = kernelNetwork(env.host)
  if (pathname === '/proxyMode') return { status: 200, headers: plainTextHeaders, body: proxy.mode }
  if (pathname !== '/healthz' && pathname !== '/livez') return notFound
  if (headers.host?.endsWith(metricsPort))
    return { status: 200, headers: plainTextHeaders, body: 'ok' }
  const now = formatMicroTime(env.clock.wall()).replace('T', ' ').replace('Z', ' +0000 UTC')
  const isHealthz = pathname === '/healthz'
  const eligible = isHealthz ? `, "nodeEligible": ${!isNodeDeleting}` : ''
  return {
    status: isHealthz && isNodeDeleting ? 503 : 200,
    headers: { 'Content-Type': 'application/json', 'X-Content-Type-Options': 'nosniff' },
    body: `{"lastUpdated": "${now}","currentTime": "${now}"${eligible}}`,
  }
}

import { formatMicroTime } from '../../api/machinery/time'
import type { ProcessEnv } from '../../sim/process'
import type { HttpRequest, HttpResponse } from '../../userland/net/network'
import { kernelNetwork } from './kernel'

const plain = { 'Content-Type': 'text/plain; charset=utf-8' }
const metricsPort = ':10249'
const notFound: HttpResponse = { status: 404, headers: plain, body: '404 page not found\n' }

/**
 * kube-proxy's HTTP endpoints: `/healthz` and `/livez` for health checks (its `ProxyHealthServer`),
 * and `/proxyMode`.
 */
export function proxyDoor(env: ProcessEnv, { path, headers }: HttpRequest): HttpResponse {
  const [asked = ''] = path.split('?')
  const { proxy, isLeaving = false } = kernelNetwork(env.host)
  if (asked === '/proxyMode') return { status: 200, headers: plain, body: proxy.mode }
  if (asked !== '/healthz' && asked !== '/livez') return notFound
  if (headers.host?.endsWith(metricsPort)) return { status: 200, headers: plain, body: 'ok' }
  const now = formatMicroTime(env.clock.wall()).replace('T', ' ').replace('Z', ' +0000 UTC')
  const isAsked = asked === '/healthz'
  const eligible = isAsked ? `, "nodeEligible": ${!isLeaving}` : ''
  return {
    status: isAsked && isLeaving ? 503 : 200,
    headers: { 'Content-Type': 'application/json', 'X-Content-Type-Options': 'nosniff' },
    body: `{"lastUpdated": "${now}","currentTime": "${now}"${eligible}}`,
  }
}

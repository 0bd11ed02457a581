// kube-proxy's HTTP servers: its `ProxyHealthServer`, and the one for metrics.
import { formatMicroTime } from '../../api/machinery/time'
import type { ProcessEnv } from '../../sim/process'
import { type Micros, seconds } from '../../sim/time'
import type { HttpRequest, HttpResponse } from '../../userland/net/network'
import { type KernelNetwork, kernelNetwork } from './kernel'
import { metricsPort } from './proxy-settings'

const plainText = (body: string, status = 200): HttpResponse => ({
  status,
  headers: { 'Content-Type': 'text/plain; charset=utf-8' },
  body,
})
const notFound = plainText('404 page not found\n', 404)

export function kubeProxyHealthz(env: ProcessEnv, { path, headers }: HttpRequest): HttpResponse {
  const [pathname = ''] = path.split('?')
  const kernel = kernelNetwork(env.host)
  if (headers.host?.endsWith(`:${metricsPort}`)) {
    if (pathname === '/proxyMode') return plainText(kernel.proxy.mode)
    if (pathname === '/metrics') return plainText(formatMetrics(kernel))
    return pathname === '/healthz' ? plainText('ok') : notFound
  }
  if (pathname !== '/healthz' && pathname !== '/livez') return notFound
  const now = formatMicroTime(env.clock.wall())
  const { lastSyncAt } = kernel.proxyStats
  const proxier = lastSyncAt > 0 && { lastUpdated: formatMicroTime(lastSyncAt), healthy: true }
  const status = proxier && Object.fromEntries(familiesOf(kernel).map((name) => [name, proxier]))
  const nodeEligible = pathname === '/healthz' ? !kernel.isNodeDeleting : undefined
  const health = { lastUpdated: now, currentTime: now, nodeEligible, healthy: true }
  return {
    status: nodeEligible === false ? 503 : 200,
    headers: { 'Content-Type': 'application/json', 'X-Content-Type-Options': 'nosniff' },
    body: JSON.stringify({ ...health, ...(status ? { status } : {}) }),
  }
}

const familiesOf = ({ ip6 }: KernelNetwork): readonly string[] =>
  ip6 ? ['IPv4', 'IPv6'] : ['IPv4']

/** Formats the metrics that the simulation has values for. Durations and rule counts are missing. */
function formatMetrics(kernel: KernelNetwork): string {
  const { serviceChanges, endpointChanges, lastSyncAt } = kernel.proxyStats
  const byFamily = (time: Micros) =>
    familiesOf(kernel).map((family) => `{ip_family="${family}"} ${time / seconds(1)}`)
  const metrics = [
    ['endpoint_changes_total', 'Cumulative proxy rules Endpoint changes', [` ${endpointChanges}`]],
    [
      'last_timestamp_seconds',
      'The last time proxy rules were successfully synced',
      byFamily(lastSyncAt),
    ],
    ['service_changes_total', 'Cumulative proxy rules Service changes', [` ${serviceChanges}`]],
  ] as const
  const lines = metrics.flatMap(([suffix, help, samples]) => {
    const name = `kubeproxy_sync_proxy_rules_${suffix}`
    const type = suffix.endsWith('_total') ? 'counter' : 'gauge'
    const values = samples.map((sample) => name + sample)
    return [`# HELP ${name} [ALPHA] ${help}`, `# TYPE ${name} ${type}`, ...values]
  })
  return `${lines.join('\n')}\n`
}

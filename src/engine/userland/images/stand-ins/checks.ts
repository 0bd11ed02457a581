// Separates the requests that only check on a stand-in from those that give it work.
import type { Container } from '../../../api/generated/core-v1'
import type { HttpRequest } from '../../net/network'
import type { Computer } from '../../shell/process'
import { pathOf } from '../servers/http'

/** Matches the paths that scripts and monitors poll. Real programs differ in what those check. */
const healthPath = /\/(health(z|check)?|read(y|yz|iness)|live(z|ness)?|ping)(\/|$)/i
const metricsPath = /\/metrics(\/|$)/i

/**
 * Returns `health` for a probe or a health check, and `other` for a hook, a scrape or a request of
 * the API server. Undefined for an ordinary request.
 */
export function checkKindOf(
  { network }: Computer,
  { startupProbe, livenessProbe, readinessProbe }: Container,
  request: HttpRequest,
  from: string,
): 'health' | 'other' | undefined {
  const { headers, chain } = request
  const agent = headers['user-agent'] ?? ''
  const isProbeAgent = [startupProbe, livenessProbe, readinessProbe].some((probe) =>
    probe?.httpGet?.httpHeaders?.some(
      ({ name, value }) => name.toLowerCase() === 'user-agent' && value === agent,
    ),
  )
  if (isProbeAgent || agent.startsWith('kube-probe')) return 'health'
  const path = pathOf(request)
  if (agent.startsWith('kube-') || 'x-remote-user' in headers || metricsPath.test(path))
    return 'other'
  // An exec probe runs curl in the pod. A proxy in the pod passes on a longer chain.
  const isExec = chain?.isFirst === true && ['127.0.0.1', '::1', network.address].includes(from)
  return isExec || healthPath.test(path) ? 'health' : undefined
}

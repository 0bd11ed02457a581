// The warnings that ingress-nginx's `getBackendServers` logs at each sync. They explain a 503 or the
// fake certificate.
import type { IngressSnapshot, NginxConfig, VirtualHost } from './config'
import type { Upstream } from './upstreams'

/** A log line, with its place in ingress-nginx's source. */
export type Warning = readonly [source: string, text: string]

export function configWarnings(config: NginxConfig, snapshot: IngressSnapshot): Warning[] {
  return [
    ...[...config.upstreams.values()].flatMap((upstream) => upstreamWarnings(upstream, snapshot)),
    ...[...new Set(config.servers.values())].flatMap((server) => tlsWarnings(server, snapshot)),
  ]
}

/** A Service that lacks the port gets no warning, as in ingress-nginx. */
function upstreamWarnings(
  { service, endpoints, missing }: Upstream,
  snapshot: IngressSnapshot,
): Warning[] {
  if (!snapshot.service(service)) {
    const reason = `no object matching key "${service}" in local store`
    return [['controller.go:1135', `Error obtaining Endpoints for Service "${service}": ${reason}`]]
  }
  if (endpoints.length > 0 || missing !== undefined) return []
  return [['controller.go:1241', `Service "${service}" does not have any active Endpoint.`]]
}

function tlsWarnings({ host, secret }: VirtualHost, snapshot: IngressSnapshot): Warning[] {
  if (secret === undefined) return []
  const certificate = snapshot.certificate(secret)
  if (!certificate) {
    const reason = `local SSL certificate ${secret} was not found`
    const text = `Error getting SSL certificate "${secret}": ${reason}. Using default certificate`
    return [['controller.go:1468', text]]
  }
  const subject = `SSL certificate "${secret}"`
  const reason = `x509: certificate is valid for ${certificate.names.join(', ')}, not ${host}`
  return [
    [
      'controller.go:1482',
      `Unexpected error validating ${subject} for server "${host}": ${reason}`,
    ],
    [
      'controller.go:1488',
      `${subject} does not contain a Common Name or Subject Alternative Name for server "${host}": ${reason}`,
    ],
    ['controller.go:1489', 'Using default certificate'],
  ]
}

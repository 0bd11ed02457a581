import { ingressAddress } from '#engine/cluster/add-ons/ingress-nginx'
import { masterIp } from '#engine/cluster/addresses'
import type { ClusterSpec } from '#engine/lab/spec/spec'

/** Matches an IPv4 address on an HTTP port: in a URL, a nip.io name, or after `curl` or `wget`. */
const httpHost =
  /(?<=:\/\/|\b(?:curl|wget) [^\n|;&]{0,200})\b\d+(?:\.\d+){3}(?=(?::80|:443)?(?![\w:.]))|\b\d+(?:\.\d+){3}(?=\.(?:nip|sslip)\.io)/g

/**
 * Replaces a master's address with that of the ingress controller, wherever `text` uses it for HTTP.
 * In earlier versions the controller had host ports on a master, so Ingresses had that address.
 */
export function withIngressAddress(text: string, spec: ClusterSpec): string {
  if (!spec.ingress || spec.hosted || spec.provider !== 'none') return text
  const masters = Array.from({ length: spec.masters }, (_, index) => masterIp(spec, index + 1))
  if (!masters.some((ip) => text.includes(ip))) return text
  return text.replace(httpHost, (ip) => (masters.includes(ip) ? ingressAddress : ip))
}

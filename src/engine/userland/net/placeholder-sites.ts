// Placeholders for the public sites that tutorials request from inside a pod. Pods and machines never
// reach the real network.
import type { Certificate } from '../../api/pki/certificate'
import { subjectFor } from '../../api/pki/name'
import { selfSignedCertificate } from '../../api/pki/self-signed'
import { standInHost } from '../../lab/traffic/hops'
import type { HttpRequest, HttpResponse } from './network'

/** The address of every placeholder, from a block that RFC 5737 reserves for documentation. */
export const placeholderAddress = '198.51.100.80'
/** The address of `standInHost`. */
export const anyPortAddress = '198.51.100.81'

const hosts: readonly string[] = [
  ...['example.com', 'example.net', 'example.org', 'google.com'].flatMap((name) => [
    name,
    `www.${name}`,
  ]),
  'info.cern.ch',
  'k8s.io',
  'kubernetes.io',
]

/** Undefined if the host has no placeholder. */
export const resolvePlaceholder = (host: string): string | undefined =>
  hosts.includes(host) ? placeholderAddress : host === standInHost ? anyPortAddress : undefined

/** Undefined until the first HTTPS request. */
let certificate: Certificate | undefined

/** Whether a certificate is that of the placeholders, which clients trust like a public CA's. */
export const isPlaceholderCertificate = (other: Certificate): boolean => other === certificate

/** Serves a page that is marked as a placeholder. Only `/` exists, so it never passes for a real file. */
export function servePlaceholder({ path, headers, tls }: HttpRequest): HttpResponse {
  const host = hosts.find((name) => name === headers.host?.toLowerCase()) ?? placeholderAddress
  const body = `<html><head><title>${host} (Kubarium placeholder)</title></head><body>
<h1>This is Kubarium's placeholder for ${host}</h1>
<p>Pods and machines can't reach the real internet. Only this page exists here.</p>
</body></html>
`
  const response = {
    status: /^\/(index\.html)?(\?|$)/.test(path) ? 200 : 404,
    headers: {
      Server: 'Kubarium placeholder',
      'Content-Type': 'text/html',
      'Content-Length': String(body.length),
    },
    body,
  }
  if (tls === undefined) return response
  certificate ??= selfSignedCertificate(subjectFor('Kubarium placeholder'), hosts)
  return { ...response, certificate }
}

import { type Certificate, issueCertificate } from './certificate'
import { altNamesFor } from './extensions'
import type { Name } from './name'
import { deriveKey } from './private-key'

/** 2084-01-29T16:00:00Z, when the certificate of Go's `httptest` servers expires. */
const notAfter = 3_600_000_000_000_000

/**
 * Creates the certificate of a server that was given none, like client-go's
 * `GenerateSelfSignedCertKey`. No client trusts it, so its validity period doesn't matter.
 */
export function selfSignedCertificate(subject: Name, hosts: readonly string[]): Certificate {
  const key = deriveKey(subject.join())
  const usages = ['digital signature', 'key encipherment', 'server auth']
  const template = { subject, usages, notBefore: 0, notAfter, ...altNamesFor(hosts) }
  return issueCertificate(template, key, { key })
}

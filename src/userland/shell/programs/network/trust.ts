import { formatDistinguishedName, parseCertificate } from '../../../codecs/x509'
import { textOf } from '../../../files/bytes'
import type { Certificate } from '../../../net/network'
import type { Process } from '../../process'

/**
 * Verifies a server's certificate, and returns the error message as OpenSSL and curl word it.
 * Undefined if the certificate is valid or there is none. `caFile` is the path of the CA
 * certificate that the client trusts.
 */
export function verifyServerCertificate(
  { files }: Process,
  certificate: Certificate | undefined,
  host: string,
  caFile: string | undefined,
): string | undefined {
  if (!certificate) return undefined
  const { subject, issuer, authority, names } = certificate
  if (authority !== undefined) {
    const content = caFile === undefined ? undefined : files.read(caFile)
    const text = content?.ok ? textOf(content.value) : ''
    const trusted = parseCertificate(text)
    const isTrusted =
      text.trim() !== '' &&
      (text.includes(authority.trim()) ||
        (trusted && formatDistinguishedName(trusted.subject) === authority))
    if (!isTrusted) {
      return subject === issuer
        ? 'self-signed certificate'
        : 'unable to get local issuer certificate'
    }
  }
  const matchesHost = names.some(
    (name) =>
      name === host || (name.startsWith('*.') && host.replace(/^[^.]*/, '') === name.slice(1)),
  )
  return matchesHost
    ? undefined
    : `no alternative certificate subject name matches target host name '${host}'`
}

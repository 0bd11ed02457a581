import { formatDistinguishedName, parseCertificate } from '../../codecs/x509'
import type { Certificate } from '../../net/network'

/**
 * Returns the certificate that a server presents over TLS: the one in its PEM file, or a
 * self-signed one if the file can't be parsed.
 */
export function serverCertificate(pem: string, hostname: string): Certificate {
  const parsed = parseCertificate(pem)
  if (!parsed) {
    const name = `CN = ${hostname}`
    return { subject: name, issuer: name, names: [hostname], authority: pem }
  }
  const commonName = parsed.subject.findLast(([key]) => key === 'CN')?.[1]
  return {
    subject: formatDistinguishedName(parsed.subject),
    issuer: formatDistinguishedName(parsed.issuer),
    names: parsed.names.length > 0 ? parsed.names : commonName ? [commonName] : [],
    authority: formatDistinguishedName(parsed.issuer),
  }
}

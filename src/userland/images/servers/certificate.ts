import { formatDistinguishedName, parseCertificate } from '../../codecs/x509'
import type { Certificate } from '../../net/network'

/**
 * Returns the certificate that a server presents over TLS: the one in its PEM file, or a
 * self-signed one if the file can't be parsed.
 */
export function certificateIn(pem: string, hostname: string): Certificate {
  const read = parseCertificate(pem)
  if (!read) {
    const name = `CN = ${hostname}`
    return { subject: name, issuer: name, names: [hostname], authority: pem }
  }
  const common = read.subject.findLast(([key]) => key === 'CN')?.[1]
  return {
    subject: formatDistinguishedName(read.subject),
    issuer: formatDistinguishedName(read.issuer),
    names: read.names.length > 0 ? read.names : common ? [common] : [],
    authority: formatDistinguishedName(read.issuer),
  }
}

import { formatDistinguishedName, parseCertificate } from '../../codecs/x509'
import type { Certificate } from '../../net/network'

/** What a server shows over TLS: the certificate of its file, or one that it made for itself. */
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

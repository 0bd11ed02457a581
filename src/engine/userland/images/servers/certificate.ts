import { type Certificate, parseCertificate } from '../../../api/pki/certificate'
import { subjectFor } from '../../../api/pki/name'
import { selfSignedCertificate } from '../../../api/pki/self-signed'

/**
 * Returns the certificate that a server presents over TLS: the one in its PEM file, or a
 * self-signed one if the file can't be parsed.
 */
export function serverCertificate(pem: string, hostname: string): Certificate {
  return parseCertificate(pem) ?? selfSignedCertificate(subjectFor(hostname), [hostname])
}

// Verifies certificates as OpenSSL does for curl, wget and its own commands: `X509_verify_cert`.
import type { Certificate } from '../../../../api/pki/certificate'
import { loadCertificates } from '../../../../api/pki/files'
import { matchesHost, type VerifyOptions, verifyCertificate } from '../../../../api/pki/verify'
import { lazyReader } from '../../../files/lazy-file'
import { isPlaceholderCertificate } from '../../../net/placeholder-sites'
import type { Process } from '../../process'

/** One of OpenSSL's `X509_V_ERR_…` numbers, with its message. */
export interface TrustError {
  readonly code: number
  readonly text: string
}

/** Undefined if the certificate is valid. */
export function verifyChain(
  certificate: Certificate,
  options: VerifyOptions,
): TrustError | undefined {
  // Unlike Go, OpenSSL reports a missing issuer before it reports the validity period.
  const whileValid = verifyCertificate(certificate, { ...options, now: certificate.notBefore })
  const isUnknown = whileValid?.reason === 'unknown-authority'
  switch ((isUnknown ? whileValid : verifyCertificate(certificate, options))?.reason) {
    case undefined:
      return undefined
    case 'not-yet-valid':
      return { code: 9, text: 'certificate is not yet valid' }
    case 'expired':
      return { code: 10, text: 'certificate has expired' }
    case 'usage':
      return { code: 26, text: 'unsuitable certificate purpose' }
    default:
      return certificate.namesIssuer(certificate)
        ? { code: 18, text: 'self-signed certificate' }
        : { code: 20, text: 'unable to get local issuer certificate' }
  }
}

/**
 * Verifies a server's certificate against the CAs in `caFile`, or else in `SSL_CERT_FILE`. Undefined
 * if the certificate is valid or there is none.
 */
export function verifyServerCertificate(
  { files, variables, computer }: Process,
  certificate: Certificate | undefined,
  host: string,
  caFile: string | undefined,
): TrustError | undefined {
  if (!certificate) return undefined
  const path = caFile ?? variables.get('SSL_CERT_FILE')
  const roots = path === undefined ? [] : loadCertificates(lazyReader(files)(path))
  const isPublic = path === undefined && isPlaceholderCertificate(certificate)
  const error = isPublic
    ? undefined
    : verifyChain(certificate, { roots, now: computer.now(), usage: 'server auth' })
  if (error || certificate.names.some((name) => matchesHost(name, host))) return error
  const text = `no alternative certificate subject name matches target host name '${host}'`
  return { code: 62, text }
}

// Decides the content of a certificate for an approved request: `PermissiveSigningPolicy` in
// Kubernetes' pkg/controller/certificates/authority.
import type { CertificateSigningRequestSpec } from '../../../api/generated/certificates-v1'
import { type Certificate, issueCertificate, type KeyPair } from '../../../api/pki/certificate'
import { parseCertificateRequest } from '../../../api/pki/certificate-request'
import { backdateMicros } from '../../../api/pki/kubeadm'
import { builtInSigners } from '../../../api/pki/signers'
import { type Micros, minutes, seconds } from '../../../sim/time'
import { decodeBase64 } from '../../../std/base64'

/** A certificate with a shorter lifetime doesn't lose the time by which it is backdated. */
const shortLifetime: Micros = minutes(8 * 60)

export interface SigningOptions {
  readonly ca: KeyPair
  readonly now: Micros
  /** The longest lifetime of a certificate: `--cluster-signing-duration`. */
  readonly duration: Micros
  readonly serial: bigint
}

/** Returns the certificate, or the reason why the request's signer refuses to issue it. */
export function signRequest(
  spec: CertificateSigningRequestSpec,
  { ca, now, duration, serial }: SigningOptions,
): Certificate | string {
  const { signerName, usages = [], expirationSeconds } = spec
  const request = parseCertificateRequest(decodeBase64(spec.request))
  if (typeof request === 'string') return request
  const error = builtInSigners.get(signerName)?.(request, usages)
  if (error !== undefined) return error
  const lifetime = expirationSeconds ? Math.min(seconds(expirationSeconds), duration) : duration
  const end = now + lifetime - (lifetime < shortLifetime ? 0 : backdateMicros)
  const { subject, dnsNames, ipAddresses, emailAddresses, uris } = request
  const template = {
    subject,
    dnsNames,
    ipAddresses,
    emailAddresses,
    uris,
    usages,
    serial,
    isCa: false,
    notBefore: now - backdateMicros,
    notAfter: Math.min(end, ca.certificate.notAfter),
  }
  return issueCertificate(template, request.publicKey, ca)
}

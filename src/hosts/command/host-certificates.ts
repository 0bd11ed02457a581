// The certificates of the host's own TLS port. The simulated cluster's CA can't sign them: its key
// is public, and its clock isn't the wall clock.
import { createPrivateKey, generateKeyPair, X509Certificate } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { type CertificateTemplate, issueCertificate } from '#engine/api/pki/certificate'
import { subjectFor } from '#engine/api/pki/name'
import { type PrivateKey, parsePrivateKey } from '#engine/api/pki/private-key'
import { millis } from '#engine/sim/time'
import { cacheDirectory, writePrivateFile } from './cache-directory'

/** A self-signed certificate and its key, in PEM. It isn't a CA, so trusting it trusts nothing else. */
interface PemKeyPair {
  readonly cert: string
  readonly key: string
}

export interface HostCertificates {
  readonly serving: PemKeyPair
  /** The client certificate of the printed kubeconfig. The host maps it to the cluster's admin. */
  readonly admin: PemKeyPair
}

const dayMs = 86_400_000
const lifetimeMs = 730 * dayMs
/** A stored certificate is replaced this long before it expires, so that it outlasts the server. */
const renewalMarginMs = 90 * dayMs

/**
 * Returns the stored certificates, or new ones if those are missing, damaged or about to expire. If
 * the directory isn't writable, the new ones last only until the server stops.
 */
export async function loadHostCertificates(
  directory: string = cacheDirectory(),
  now: number = Date.now(),
): Promise<HostCertificates> {
  const file = path.join(directory, 'certificates.json')
  const stored = readCertificates(file, now)
  if (stored) return stored
  const [serving, admin] = await Promise.all([
    createKeyPair(now, {
      subject: subjectFor('kubarium'),
      usages: ['digital signature', 'key encipherment', 'server auth'],
      dnsNames: ['localhost'],
      ipAddresses: ['127.0.0.1'],
    }),
    createKeyPair(now, {
      subject: subjectFor('kubernetes-admin', ['kubeadm:cluster-admins']),
      usages: ['digital signature', 'client auth'],
    }),
  ])
  // Another server may have stored its certificates in the meantime.
  const certificates = readCertificates(file, now) ?? { serving, admin }
  try {
    writePrivateFile(file, JSON.stringify(certificates))
  } catch {
    // The kubeconfig goes to the same directory, and its caller reports the problem.
  }
  return certificates
}

/** Undefined unless the file holds two valid certificates with their keys. */
function readCertificates(file: string, now: number): HostCertificates | undefined {
  const isUsable = ({ cert, key }: PemKeyPair) => {
    const certificate = new X509Certificate(cert)
    const isCurrent =
      Date.parse(certificate.validFrom) <= now &&
      now + renewalMarginMs < Date.parse(certificate.validTo)
    return isCurrent && certificate.checkPrivateKey(createPrivateKey(key))
  }
  try {
    const { serving, admin } = JSON.parse(fs.readFileSync(file, 'utf8')) as HostCertificates
    return isUsable(serving) && isUsable(admin) ? { serving, admin } : undefined
  } catch {
    return undefined
  }
}

async function createKeyPair(
  now: number,
  template: Omit<CertificateTemplate, 'notBefore' | 'notAfter'>,
): Promise<PemKeyPair> {
  const { privateKey } = await promisify(generateKeyPair)('rsa', { modulusLength: 2048 })
  const pem = privateKey.export({ type: 'pkcs1', format: 'pem' }).toString()
  const key = parsePrivateKey(pem) as PrivateKey
  const validity = { notBefore: millis(now - dayMs), notAfter: millis(now + lifetimeMs) }
  const certificate = issueCertificate({ ...template, ...validity, isCa: false }, key, { key })
  return { cert: certificate.pem, key: pem }
}

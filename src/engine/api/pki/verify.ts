// Decides whether a peer's certificate is accepted: `Certificate.Verify` in Go's `crypto/x509`.
import { formatTime } from '../machinery/time'
import type { Certificate } from './certificate'
import { isIpAddress, keyUsages } from './extensions'

/** The most intermediate certificates of a peer that are considered. */
const intermediatesMax = 8

export interface VerifyOptions {
  /** The trusted CAs. */
  readonly roots: readonly Certificate[]
  /** The further certificates that the peer presented. */
  readonly intermediates?: readonly Certificate[] | undefined
  /** The verifier's wall clock, in microseconds since 1970. */
  readonly now: number
  /** The required extended key usage. Undefined accepts any. */
  readonly usage?: 'client auth' | 'server auth' | undefined
  /** The DNS name or IP address that the client connected to. Undefined accepts any. */
  readonly host?: string | undefined
}

export interface VerifyError {
  readonly reason: 'expired' | 'not-yet-valid' | 'host' | 'unknown-authority' | 'usage'
  /** Go's error message, which starts with `x509: `. */
  readonly message: string
}

/** Verifies a certificate's validity period, names, chain and usage. Undefined if it is accepted. */
export function verifyCertificate(
  certificate: Certificate,
  options: VerifyOptions,
): VerifyError | undefined {
  const { now, host, usage, intermediates } = options
  return (
    checkValidity(certificate, now) ??
    (host === undefined ? undefined : checkHost(certificate, host)) ??
    checkChain(certificate, options, intermediates?.slice(0, intermediatesMax) ?? []) ??
    (usage === undefined ? undefined : checkUsage(certificate, usage))
  )
}

function checkValidity({ notBefore, notAfter }: Certificate, now: number): VerifyError | undefined {
  if (now >= notBefore && now <= notAfter) return undefined
  const isEarly = now < notBefore
  const limit = isEarly ? `before ${formatTime(notBefore)}` : `after ${formatTime(notAfter)}`
  return {
    reason: isEarly ? 'not-yet-valid' : 'expired',
    message: `x509: certificate has expired or is not yet valid: current time ${formatTime(now)} is ${limit}`,
  }
}

/** Whether a certificate's name, which may start with `*.`, matches a host name. */
export function matchesHost(name: string, host: string): boolean {
  const [pattern, lower] = [name.toLowerCase(), host.toLowerCase()]
  return pattern === lower || (pattern.startsWith('*.') && lower.replace(/^[^.]+/, '*') === pattern)
}

function checkHost(certificate: Certificate, host: string): VerifyError | undefined {
  const { dnsNames, ipAddresses, commonName } = certificate
  const isIp = isIpAddress(host)
  const candidates = isIp ? ipAddresses : dnsNames
  if (candidates.includes(host) || candidates.some((name) => matchesHost(name, host)))
    return undefined
  let message = `certificate is valid for ${candidates.join(', ')}, not ${host}`
  if (dnsNames.length + ipAddresses.length === 0 && matchesHost(commonName, host)) {
    message = 'certificate relies on legacy Common Name field, use SANs instead'
  } else if (candidates.length === 0) {
    message = isIp
      ? `cannot validate certificate for ${host} because it doesn't contain any IP SANs`
      : `certificate is not valid for any names, but wanted to match ${host}`
  }
  return { reason: 'host', message: `x509: ${message}` }
}

function checkChain(
  certificate: Certificate,
  options: VerifyOptions,
  intermediates: readonly Certificate[],
): VerifyError | undefined {
  const { roots, now } = options
  let error: VerifyError | undefined
  for (const root of roots) {
    if (!certificate.isIssuedBy(root) || root.isCa === false) continue
    error = checkValidity(root, now)
    if (!error) return undefined
  }
  if (error) return error
  const parent = intermediates.find((ca) => ca.isCa === true && certificate.isIssuedBy(ca))
  if (parent) {
    const rest = intermediates.filter((ca) => ca !== parent)
    return checkValidity(parent, now) ?? checkChain(parent, options, rest)
  }
  const isRoot = (root: Certificate) =>
    root.commonName === certificate.commonName && root.publicKey === certificate.publicKey
  if (roots.some(isRoot)) return undefined
  const namesake = roots.find((root) => root.isCa !== false && certificate.namesIssuer(root))
  const hint = namesake
    ? ` (possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "${namesake.commonName || namesake.organizations[0]}")`
    : ''
  return {
    reason: 'unknown-authority',
    message: `x509: certificate signed by unknown authority${hint}`,
  }
}

/** A certificate without any extended key usage is valid for all of them. */
function checkUsage({ usages }: Certificate, usage: string): VerifyError | undefined {
  if (usages.includes(usage) || usages.includes('any')) return undefined
  if (usages.every((other) => keyUsages.includes(other))) return undefined
  return { reason: 'usage', message: 'x509: certificate specifies an incompatible key usage' }
}

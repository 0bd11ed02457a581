// Creates and verifies X.509 certificates and PKCS #10 certificate requests, in DER.
import { der, derOid, parseDer, partsOf } from '../../../../../api/machinery/der'
import { fromPem } from '../../../../../api/machinery/pem'
import type { Micros } from '../../../../../sim/time'
import {
  type Attribute,
  parseCertificate,
  parseDistinguishedName,
  type X509,
} from '../../../../codecs/x509'
import type { Bytes } from '../../../../files/bytes'
import { toCalendarTime } from '../calendar'
import { encodeAltNames, encodeDistinguishedName } from './names'
import { bytesToBigInt, derInteger, isSignedBy, type RsaKey, sha256WithRsa, sign } from './rsa'

const dayMicros = 86_400_000_000

export interface CertificateOptions {
  readonly subject: readonly Attribute[]
  readonly issuer: readonly Attribute[]
  /** The subject's public key, as a DER `SubjectPublicKeyInfo`. */
  readonly key: Bytes
  readonly signer: RsaKey
  readonly from: Micros
  readonly days: number
  readonly serial: Bytes
  readonly isAuthority: boolean
  /** The subject alternative names, such as `DNS:a,IP:1.2.3.4`. Undefined if there are none. */
  readonly names: string | undefined
}

function appendSignature(info: Bytes, key: RsaKey): Bytes {
  return der(0x30, info, sha256WithRsa, der(0x03, `\0${sign(info, key)}`))
}

function encodeExtensions(names: string | undefined, isAuthority: boolean): Bytes {
  const constraints = der(0x30, ...(isAuthority ? [der(0x01, '\xff')] : []))
  const extensions = [
    ...(isAuthority
      ? [der(0x30, derOid('2.5.29.19'), der(0x01, '\xff'), der(0x04, constraints))]
      : []),
    ...(names ? [der(0x30, derOid('2.5.29.17'), der(0x04, encodeAltNames(names)))] : []),
  ]
  return der(0x30, ...extensions)
}

export function newCertificate(options: CertificateOptions): Bytes {
  const { names, isAuthority } = options
  const hasExtensions = isAuthority || names !== undefined
  const info = der(
    0x30,
    der(0xa0, derInteger(2n)),
    derInteger(bytesToBigInt(options.serial)),
    sha256WithRsa,
    encodeDistinguishedName(options.issuer),
    der(0x30, encodeTime(options.from), encodeTime(options.from + options.days * dayMicros)),
    encodeDistinguishedName(options.subject),
    options.key,
    ...(hasExtensions ? [der(0xa3, encodeExtensions(names, isAuthority))] : []),
  )
  return appendSignature(info, options.signer)
}

/**
 * Encodes a time as a DER `UTCTime` before 2050, and as a `GeneralizedTime` (`20500101000000Z`)
 * from then on.
 */
function encodeTime(time: Micros): Bytes {
  const { year, month, day, time: clock } = toCalendarTime(time)
  const twoDigits = (number: number) => String(number).padStart(2, '0')
  const rest = `${twoDigits(month)}${twoDigits(day)}${clock.replaceAll(':', '')}Z`
  return year < 2050 ? der(0x17, twoDigits(year % 100) + rest) : der(0x18, year + rest)
}

export function newCertificateRequest(
  subject: readonly Attribute[],
  publicKey: Bytes,
  key: RsaKey,
  names: string | undefined,
): Bytes {
  const extensionRequest = names
    ? der(0x30, derOid('1.2.840.113549.1.9.14'), der(0x31, encodeExtensions(names, false)))
    : ''
  return appendSignature(
    der(
      0x30,
      derInteger(0n),
      encodeDistinguishedName(subject),
      publicKey,
      der(0xa0, extensionRequest),
    ),
    key,
  )
}

export interface CertificateRequest {
  readonly subject: readonly Attribute[]
  readonly key: Bytes
  readonly isSigned: boolean
}

/** Parses a PEM certificate request and checks its self-signature. Undefined if it is malformed. */
export function parseCertificateRequest(text: string): CertificateRequest | undefined {
  const [root] = parseDer(fromPem(text, 'CERTIFICATE REQUEST') ?? '') ?? []
  const [info, , signature] = partsOf(root)
  const [, subject, key] = partsOf(info)
  if (!info || !subject || !key || !signature) return undefined
  const isSigned = isSignedBy(info.fullBytes, signature.content.slice(1), key.fullBytes)
  return { subject: parseDistinguishedName(subject), key: key.fullBytes, isSigned }
}

/** Whether a PEM certificate names the CA as its issuer and is signed by the CA's key. */
export function isIssuedBy(text: string, authority: X509): boolean {
  const [root] = parseDer(fromPem(text, 'CERTIFICATE') ?? '') ?? []
  const [info, , signature] = partsOf(root)
  const certificate = parseCertificate(text)
  if (!info || !signature || !certificate) return false
  const issuerMatches = JSON.stringify(certificate.issuer) === JSON.stringify(authority.subject)
  return issuerMatches && isSignedBy(info.fullBytes, signature.content.slice(1), authority.key)
}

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
import { momentOf } from '../clock'
import { derName, derNames } from './names'
import { derInteger, isSignedBy, numberOf, type RsaKey, sha256WithRsa, sign } from './rsa'

const dayMicros = 86_400_000_000

export interface Issue {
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

function signed(info: Bytes, key: RsaKey): Bytes {
  return der(0x30, info, sha256WithRsa, der(0x03, `\0${sign(info, key)}`))
}

function extensionsOf(names: string | undefined, isAuthority: boolean): Bytes {
  const constraints = der(0x30, ...(isAuthority ? [der(0x01, '\xff')] : []))
  const rules = [
    ...(isAuthority
      ? [der(0x30, derOid('2.5.29.19'), der(0x01, '\xff'), der(0x04, constraints))]
      : []),
    ...(names ? [der(0x30, derOid('2.5.29.17'), der(0x04, derNames(names)))] : []),
  ]
  return der(0x30, ...rules)
}

export function newCertificate(issue: Issue): Bytes {
  const { names, isAuthority } = issue
  const hasRules = isAuthority || names !== undefined
  const info = der(
    0x30,
    der(0xa0, derInteger(2n)),
    derInteger(numberOf(issue.serial)),
    sha256WithRsa,
    derName(issue.issuer),
    der(0x30, moment(issue.from), moment(issue.from + issue.days * dayMicros)),
    derName(issue.subject),
    issue.key,
    ...(hasRules ? [der(0xa3, extensionsOf(names, isAuthority))] : []),
  )
  return signed(info, issue.signer)
}

/**
 * Encodes a time as a DER `UTCTime` before 2050, and as a `GeneralizedTime` (`20500101000000Z`)
 * from then on.
 */
function moment(time: Micros): Bytes {
  const { year, month, day, time: clock } = momentOf(time)
  const two = (number: number) => String(number).padStart(2, '0')
  const rest = `${two(month)}${two(day)}${clock.replaceAll(':', '')}Z`
  return year < 2050 ? der(0x17, two(year % 100) + rest) : der(0x18, year + rest)
}

export function newRequest(
  subject: readonly Attribute[],
  publicKey: Bytes,
  key: RsaKey,
  names: string | undefined,
): Bytes {
  const wanted = names
    ? der(0x30, derOid('1.2.840.113549.1.9.14'), der(0x31, extensionsOf(names, false)))
    : ''
  return signed(der(0x30, derInteger(0n), derName(subject), publicKey, der(0xa0, wanted)), key)
}

export interface Request {
  readonly subject: readonly Attribute[]
  readonly key: Bytes
  readonly isSigned: boolean
}

/** Parses a PEM certificate request and checks its self-signature. Undefined if it is malformed. */
export function readRequest(text: string): Request | undefined {
  const [whole] = parseDer(fromPem(text, 'CERTIFICATE REQUEST') ?? '') ?? []
  const [info, , signature] = partsOf(whole)
  const [, subject, key] = partsOf(info)
  if (!info || !subject || !key || !signature) return undefined
  const isSigned = isSignedBy(info.fullBytes, signature.content.slice(1), key.fullBytes)
  return { subject: parseDistinguishedName(subject), key: key.fullBytes, isSigned }
}

/** Whether a PEM certificate names the CA as its issuer and is signed by the CA's key. */
export function isIssuedBy(text: string, authority: X509): boolean {
  const [whole] = parseDer(fromPem(text, 'CERTIFICATE') ?? '') ?? []
  const [info, , signature] = partsOf(whole)
  const read = parseCertificate(text)
  if (!info || !signature || !read) return false
  const isNamed = JSON.stringify(read.issuer) === JSON.stringify(authority.subject)
  return isNamed && isSignedBy(info.fullBytes, signature.content.slice(1), authority.key)
}

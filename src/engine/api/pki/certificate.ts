// X.509 certificates: `Certificate`, `CreateCertificate` and `ParseCertificate` in Go's `crypto/x509`.
import type { Bytes } from '../../std/bytes'
import { der, parseDer, partsOf } from '../../std/der'
import { pem, pemBlocks } from '../../std/pem'
import {
  bytesToBigInt,
  derBitString,
  derInteger,
  derSequence,
  derTime,
  parseDerTime,
  parseSequence,
} from './asn1'
import { type Extensions, encodeExtensions, type KeyIds, parseExtensions } from './extensions'
import { commonNameOf, encodeGoName, type Name, organizationsOf, parseName } from './name'
import { PrivateKey } from './private-key'
import { checkSignature, parseSigned, sha256Of, sha256WithRsa } from './signature'

/** The last second of the year 9999, after which a time can't be encoded. */
const timeMax = 253_402_300_799_000_000

/** The content of a new certificate. Times are in microseconds since 1970. */
export interface CertificateTemplate extends Extensions {
  readonly subject: Name
  /** The subject in DER. By default, `subject` is encoded as Go encodes it. */
  readonly rawSubject?: Bytes
  readonly notBefore: number
  readonly notAfter: number
  /** The serial number. By default, it is derived from the rest of the certificate. */
  readonly serial?: bigint
}

/** A certificate with its private key: Go's `tls.Certificate`. */
export interface KeyPair {
  readonly certificate: Certificate
  readonly key: PrivateKey
}

/** The fields that only an encoded certificate has. */
interface Encoded extends KeyIds {
  readonly raw: Bytes
  readonly rawSubject: Bytes
  readonly rawIssuer: Bytes
  readonly serial: bigint
  /** The subject's public key, as a DER `SubjectPublicKeyInfo`. */
  readonly publicKey: Bytes
}

interface Origin {
  /** Returns the certificate in DER. For a new certificate, this computes the signature. */
  readonly encode: () => Encoded
  /** The subject's key. Undefined if only the public key is known. */
  readonly key?: PrivateKey | undefined
  /** The key that signs the certificate. Undefined for a parsed certificate. */
  readonly signingKey?: PrivateKey
}

/**
 * An immutable X.509 certificate. A new one is encoded and signed only when its bytes are read, so
 * components can present and verify certificates without any RSA operation.
 */
export class Certificate {
  readonly subject: Name
  readonly issuer: Name
  readonly notBefore: number
  readonly notAfter: number
  /** The key usages and extended key usages, such as `digital signature` and `client auth`. */
  readonly usages: readonly string[]
  /** The CA flag of the basic constraints. Undefined if that extension is absent. */
  readonly isCa: boolean | undefined
  readonly dnsNames: readonly string[]
  readonly ipAddresses: readonly string[]
  readonly emailAddresses: readonly string[]
  readonly uris: readonly string[]
  readonly #origin: Origin
  #encoded: Encoded | undefined
  #pem: string | undefined
  /**
   * The results of `isIssuedBy`, by CA, for as long as both certificates live. Saves a signature
   * check, about 1 ms, on each request.
   */
  #issuerCache: WeakMap<Certificate, boolean> | undefined

  constructor(template: CertificateTemplate, issuer: Name, origin: Origin) {
    const toSeconds = (time: number) => Math.floor(Math.min(time, timeMax) / 1e6) * 1e6
    this.subject = template.subject
    this.issuer = issuer
    this.notBefore = toSeconds(template.notBefore)
    this.notAfter = toSeconds(template.notAfter)
    this.usages = template.usages ?? []
    this.isCa = template.isCa
    this.dnsNames = template.dnsNames ?? []
    this.ipAddresses = template.ipAddresses ?? []
    this.emailAddresses = template.emailAddresses ?? []
    this.uris = template.uris ?? []
    this.#origin = origin
  }

  /** Whether the certificate was parsed from its bytes, as opposed to issued in this process. */
  get isParsed(): boolean {
    return this.#origin.signingKey === undefined
  }

  get commonName(): string {
    return commonNameOf(this.subject)
  }

  get organizations(): readonly string[] {
    return organizationsOf(this.subject)
  }

  /**
   * The DNS names and IP addresses that the certificate is valid for. If it lists none, this is the
   * common name, which OpenSSL accepts in their place and Go doesn't.
   */
  get names(): readonly string[] {
    const names = [...this.dnsNames, ...this.ipAddresses]
    return names.length > 0 || this.commonName === '' ? names : [this.commonName]
  }

  /** The subject's public key, as a DER `SubjectPublicKeyInfo`. */
  get publicKey(): Bytes {
    return this.#origin.key?.publicKey ?? this.encoded.publicKey
  }

  /** The certificate in DER, and the fields that depend on it. The first read may sign it. */
  get encoded(): Encoded {
    this.#encoded ??= this.#origin.encode()
    return this.#encoded
  }

  get pem(): string {
    this.#pem ??= pem('CERTIFICATE', this.encoded.raw)
    return this.#pem
  }

  toString(): string {
    return this.pem
  }

  matchesKey(key: PrivateKey): boolean {
    return key === this.#origin.key || key.publicKey === this.publicKey
  }

  /** Whether the certificate names `ca` as its issuer and is signed with the key of `ca`. */
  isIssuedBy(ca: Certificate): boolean {
    this.#issuerCache ??= new WeakMap()
    let isIssued = this.#issuerCache.get(ca)
    if (isIssued === undefined) {
      isIssued = this.namesIssuer(ca) && this.#isSignedBy(ca)
      this.#issuerCache.set(ca, isIssued)
    }
    return isIssued
  }

  /** Whether the certificate's issuer is the subject of `ca`, regardless of the signature. */
  namesIssuer(ca: Certificate): boolean {
    return JSON.stringify(this.issuer) === JSON.stringify(ca.subject)
  }

  #isSignedBy(ca: Certificate): boolean {
    const { signingKey } = this.#origin
    if (signingKey) return ca.matchesKey(signingKey)
    const signed = parseSigned(this.encoded.raw)
    return signed !== undefined && checkSignature(signed, ca.publicKey) === undefined
  }
}

/** The CA of a new certificate, or only a key for a self-signed one. */
export interface Issuer {
  readonly certificate?: Certificate | undefined
  readonly key: PrivateKey
  /** A precomputed signature of the new certificate. Undefined if it has to be computed. */
  readonly signature?: Bytes | undefined
}

/** Issues a certificate for a private key, or for a public key in DER. Signs nothing yet. */
export function issueCertificate(
  template: CertificateTemplate,
  subjectKey: PrivateKey | Bytes,
  issuer: Issuer,
): Certificate {
  const key = subjectKey instanceof PrivateKey ? subjectKey : undefined
  const encode = () => encodeCertificate(template, key?.publicKey ?? (subjectKey as Bytes), issuer)
  const issuerName = issuer.certificate?.subject ?? template.subject
  return new Certificate(template, issuerName, { encode, key, signingKey: issuer.key })
}

function encodeCertificate(
  template: CertificateTemplate,
  publicKey: Bytes,
  issuer: Issuer,
): Encoded {
  const ca = issuer.certificate?.encoded
  const rawSubject = template.rawSubject ?? encodeGoName(template.subject)
  const rawIssuer = ca?.rawSubject ?? rawSubject
  const times = [template.notBefore, template.notAfter].map((time) => Math.min(time, timeMax))
  const validity = derSequence(...times.map(derTime))
  const serial =
    template.serial ?? bytesToBigInt(sha256Of(validity + rawSubject + publicKey).slice(0, 8)) >> 1n
  const keyBits = parseSequence(publicKey)[1]?.content.slice(1) ?? ''
  const keyIds: KeyIds = {
    subjectKeyId: template.isCa ? sha256Of(keyBits).slice(0, 20) : undefined,
    authorityKeyId: ca?.subjectKeyId,
  }
  const extensions = encodeExtensions({ ...template, ...keyIds })
  const body = derSequence(
    der(0xa0, derInteger(2n)),
    derInteger(serial),
    sha256WithRsa,
    rawIssuer,
    validity,
    rawSubject,
    publicKey,
    extensions && der(0xa3, extensions),
  )
  const signature = issuer.signature ?? issuer.key.sign(body)
  const raw = derSequence(body, sha256WithRsa, derBitString(signature))
  return { raw, rawSubject, rawIssuer, serial, publicKey, ...keyIds }
}

/** Parses a certificate in DER. Undefined if it is malformed. */
export function parseDerCertificate(raw: Bytes): Certificate | undefined {
  const parts = partsOf(parseSigned(raw)?.body)
  const [serial, , issuer, validity, subject, key] = parts.slice(parts[0]?.tag === 0xa0 ? 1 : 0)
  const [notBefore, notAfter] = partsOf(validity).map(parseDerTime)
  if (!serial || !issuer || !subject || !key) return undefined
  if (notBefore === undefined || notAfter === undefined) return undefined
  const extensions = parseExtensions(
    parseDer(parts.find(({ tag }) => tag === 0xa3)?.content ?? '')?.[0],
  )
  const encoded: Encoded = {
    raw,
    rawSubject: subject.fullBytes,
    rawIssuer: issuer.fullBytes,
    serial: bytesToBigInt(serial.content),
    publicKey: key.fullBytes,
    subjectKeyId: extensions.subjectKeyId,
    authorityKeyId: extensions.authorityKeyId,
  }
  const template = { ...extensions, subject: parseName(subject), notBefore, notAfter }
  return new Certificate(template, parseName(issuer), { encode: () => encoded })
}

const parseCacheEntriesMax = 64
/**
 * The certificates in recently parsed PEM strings, up to `parseCacheEntriesMax` strings. A client
 * presents the same string with every request, and parsing and verifying it takes about 1.6 ms.
 */
const parseCache = new Map<string, readonly Certificate[]>()

/** Parses all certificates in a PEM string, such as a CA bundle. Skips malformed ones. */
export function parseCertificates(text: string): readonly Certificate[] {
  let certificates = parseCache.get(text)
  if (certificates) return certificates
  certificates = pemBlocks(text).flatMap(({ label, bytes }) =>
    label === 'CERTIFICATE' ? (parseDerCertificate(bytes) ?? []) : [],
  )
  if (parseCache.size >= parseCacheEntriesMax) parseCache.clear()
  parseCache.set(text, certificates)
  return certificates
}

/** Parses the first certificate in a PEM string. Undefined if there is no valid one. */
export const parseCertificate = (text: string): Certificate | undefined =>
  parseCertificates(text)[0]

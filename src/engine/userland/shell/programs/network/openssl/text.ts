// Formats certificates and certificate requests as `openssl x509 -text` and `openssl req -text` do.
import { bigIntToBytes, bytesToHex, parseSequence } from '../../../../../api/pki/asn1'
import type { Certificate } from '../../../../../api/pki/certificate'
import type { CertificateRequest } from '../../../../../api/pki/certificate-request'
import { type KeyIds, keyUsages, type ParsedExtensions } from '../../../../../api/pki/extensions'
import { formatName } from '../../../../../api/pki/name'
import {
  parseRsaPublicKey,
  parseSigned,
  type SignedMessage,
} from '../../../../../api/pki/signature'
import type { Micros } from '../../../../../sim/time'
import type { Bytes } from '../../../../../std/bytes'
import { formatDate } from '../../../dates'

/** Each usage's name in Kubernetes, in openssl's configuration, and in openssl's output. */
export const usageNames: readonly (readonly [string, string, string])[] = [
  ['digital signature', 'digitalSignature', 'Digital Signature'],
  ['content commitment', 'nonRepudiation', 'Non Repudiation'],
  ['key encipherment', 'keyEncipherment', 'Key Encipherment'],
  ['data encipherment', 'dataEncipherment', 'Data Encipherment'],
  ['key agreement', 'keyAgreement', 'Key Agreement'],
  ['cert sign', 'keyCertSign', 'Certificate Sign'],
  ['crl sign', 'cRLSign', 'CRL Sign'],
  ['server auth', 'serverAuth', 'TLS Web Server Authentication'],
  ['client auth', 'clientAuth', 'TLS Web Client Authentication'],
  ['code signing', 'codeSigning', 'Code Signing'],
  ['email protection', 'emailProtection', 'E-mail Protection'],
]

const algorithmNames: { readonly [oid: string]: string } = {
  '1.2.840.113549.1.1.5': 'sha1WithRSAEncryption',
  '1.2.840.113549.1.1.11': 'sha256WithRSAEncryption',
  '1.2.840.113549.1.1.12': 'sha384WithRSAEncryption',
  '1.2.840.113549.1.1.13': 'sha512WithRSAEncryption',
  '1.2.840.10045.4.3.2': 'ecdsa-with-SHA256',
  '1.2.840.10045.4.3.3': 'ecdsa-with-SHA384',
  '1.2.840.10045.4.3.4': 'ecdsa-with-SHA512',
  '1.3.101.112': 'ED25519',
}

const indent = (lines: readonly string[]): string[] => lines.map((line) => `    ${line}`)
export const joinLines = (lines: readonly string[]): string =>
  lines.map((line) => `${line}\n`).join('')

/** Formats bytes as uppercase hexadecimal pairs, such as `0A:1B`. */
export function formatHex(bytes: Bytes, separator = ':'): string {
  return (bytesToHex(bytes).toUpperCase().match(/../g) ?? []).join(separator)
}

function formatHexLines(bytes: Bytes, bytesPerLine: number): string[] {
  const hex = formatHex(bytes).toLowerCase()
  const width = bytesPerLine * 3
  return Array.from({ length: Math.ceil(hex.length / width) }, (_, i) =>
    hex.slice(i * width, (i + 1) * width),
  )
}

/** Formats a time as `Jan  1 00:00:00 2026 GMT`. */
export function formatCertificateDate(wallTime: Micros): string {
  return formatDate(Math.max(0, wallTime), '%b %e %T %Y GMT')
}

export function formatModulus(publicKey: Bytes): string {
  const modulus = parseRsaPublicKey(publicKey)?.modulus.toString(16).toUpperCase()
  return `Modulus=${modulus ?? 'No modulus for this public key type'}\n`
}

function formatPublicKey(publicKey: Bytes): string[] {
  const key = parseRsaPublicKey(publicKey)
  const point = parseSequence(publicKey)[1]?.content.slice(1) ?? ''
  const details = key
    ? [
        `Public-Key: (${key.modulus.toString(2).length} bit)`,
        'Modulus:',
        ...indent(formatHexLines(`\0${bigIntToBytes(key.modulus)}`, 15)),
        `Exponent: ${key.exponent} (0x${key.exponent.toString(16)})`,
      ]
    : ['pub:', ...indent(formatHexLines(point, 15))]
  const algorithm = key ? 'rsaEncryption' : point.length === 32 ? 'ED25519' : 'id-ecPublicKey'
  return [
    'Subject Public Key Info:',
    ...indent([`Public Key Algorithm: ${algorithm}`, ...indent(details)]),
  ]
}

/** The lines of each extension, by its name in openssl's configuration. */
export function formatExtensions(
  extensions: ParsedExtensions,
  { subjectKeyId, authorityKeyId }: KeyIds = {},
): Map<string, string[]> {
  const { usages, isCa } = extensions
  const usagesOf = (isKeyUsage: boolean) =>
    usages
      .filter((usage) => keyUsages.includes(usage) === isKeyUsage)
      .map((usage) => usageNames.find(([name]) => name === usage)?.[2] ?? usage)
      .join(', ')
  const altNames = [
    ...extensions.dnsNames.map((name) => `DNS:${name}`),
    ...extensions.emailAddresses.map((address) => `email:${address}`),
    ...extensions.ipAddresses.map((ip) => `IP Address:${ip === '::1' ? '0:0:0:0:0:0:0:1' : ip}`),
    ...extensions.uris.map((uri) => `URI:${uri}`),
  ]
  const rows = [
    ['keyUsage', 'Key Usage: critical', usagesOf(true)],
    ['extendedKeyUsage', 'Extended Key Usage: ', usagesOf(false)],
    [
      'basicConstraints',
      'Basic Constraints: critical',
      isCa === undefined ? '' : `CA:${isCa ? 'TRUE' : 'FALSE'}`,
    ],
    ['subjectKeyIdentifier', 'Subject Key Identifier: ', formatHex(subjectKeyId ?? '')],
    ['authorityKeyIdentifier', 'Authority Key Identifier: ', formatHex(authorityKeyId ?? '')],
    ['subjectAltName', 'Subject Alternative Name: ', altNames.join(', ')],
  ] as const
  return new Map(
    rows.flatMap(([name, title, value]) =>
      value ? [[name, [`X509v3 ${title}`, `    ${value}`]]] : [],
    ),
  )
}

const formatAlgorithm = (oid = ''): string => `Signature Algorithm: ${algorithmNames[oid] ?? oid}`

function formatSigned(
  title: string,
  data: readonly string[],
  signed: SignedMessage | undefined,
): string {
  const signature = indent(formatHexLines(signed?.signature ?? '', 18))
  const body = [
    'Data:',
    ...indent(data),
    formatAlgorithm(signed?.algorithm),
    'Signature Value:',
    ...signature,
  ]
  return joinLines([title, ...indent(body)])
}

export function formatCertificateRequest(request: CertificateRequest): string {
  const extensions = [...formatExtensions(request).values()].flat()
  const data = [
    'Version: 1 (0x0)',
    `Subject: ${formatName(request.subject)}`,
    ...formatPublicKey(request.publicKey),
    'Attributes:',
    ...indent([
      ...(extensions.length > 0 ? [] : ['(none)']),
      'Requested Extensions:',
      ...indent(extensions),
    ]),
  ]
  return formatSigned('Certificate Request:', data, request.signed)
}

export function formatCertificate(certificate: Certificate): string {
  const { encoded } = certificate
  const { serial } = encoded
  const signed = parseSigned(encoded.raw)
  const extensions = [...formatExtensions(certificate, encoded).values()].flat()
  const data = [
    'Version: 3 (0x2)',
    ...(serial < 2n ** 63n
      ? [`Serial Number: ${serial} (0x${serial.toString(16)})`]
      : ['Serial Number:', ...indent(formatHexLines(bigIntToBytes(serial), 32))]),
    formatAlgorithm(signed?.algorithm),
    `Issuer: ${formatName(certificate.issuer)}`,
    'Validity',
    `    Not Before: ${formatCertificateDate(certificate.notBefore)}`,
    `    Not After : ${formatCertificateDate(certificate.notAfter)}`,
    `Subject: ${formatName(certificate.subject)}`,
    ...formatPublicKey(certificate.publicKey),
    ...(extensions.length > 0 ? ['X509v3 extensions:', ...indent(extensions)] : []),
  ]
  return formatSigned('Certificate:', data, signed)
}

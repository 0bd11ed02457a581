// The X.509 v3 extensions that matter to Kubernetes: `buildCertExtensions` and `processExtensions`
// in Go's `crypto/x509`.
import { type Bytes, bytesOf, textOf } from '../../std/bytes'
import { type Der, der, derOid, oidOf, parseDer, partsOf } from '../../std/der'
import { formatIpv6, parseIpv6 } from '../../std/ipv6'
import { derOctetString, derSequence, derTrue, parseSequence } from './asn1'

/** The key usages in the order of their bits, named as in a CertificateSigningRequest. */
export const keyUsages: readonly string[] = [
  'digital signature',
  'content commitment',
  'key encipherment',
  'data encipherment',
  'key agreement',
  'cert sign',
  'crl sign',
  'encipher only',
  'decipher only',
]

const extendedUsageOids: ReadonlyMap<string, string> = new Map([
  ['any', '2.5.29.37.0'],
  ...[
    'server auth',
    'client auth',
    'code signing',
    'email protection',
    'ipsec end system',
    'ipsec tunnel',
    'ipsec user',
    'timestamping',
    'ocsp signing',
  ].map((usage, index) => [usage, `1.3.6.1.5.5.7.3.${index + 1}`] as const),
])

const oids = {
  keyUsage: '2.5.29.15',
  extendedKeyUsage: '2.5.29.37',
  basicConstraints: '2.5.29.19',
  subjectKeyId: '2.5.29.14',
  authorityKeyId: '2.5.29.35',
  subjectAltName: '2.5.29.17',
} as const

const nameTags = { dnsNames: 0x82, emailAddresses: 0x81, ipAddresses: 0x87, uris: 0x86 } as const

export interface Extensions {
  /** The key usages and extended key usages, such as `digital signature` and `client auth`. */
  readonly usages?: readonly string[]
  /** The CA flag of the basic constraints. Undefined if that extension is absent. */
  readonly isCa?: boolean | undefined
  readonly dnsNames?: readonly string[]
  readonly ipAddresses?: readonly string[]
  readonly emailAddresses?: readonly string[]
  readonly uris?: readonly string[]
}

export type ParsedExtensions = Required<Omit<Extensions, 'isCa'>> & Pick<Extensions, 'isCa'>

export interface KeyIds {
  readonly subjectKeyId?: Bytes | undefined
  readonly authorityKeyId?: Bytes | undefined
}

/** Divides host names and IP addresses into the two kinds of subject alternative names. */
export function altNamesFor(hosts: readonly string[]): Extensions {
  return {
    dnsNames: hosts.filter((host) => !isIpAddress(host)),
    ipAddresses: hosts.filter(isIpAddress),
  }
}

export const isIpAddress = (host: string): boolean => /^[\d.]+$|:/.test(host)

function encodeIp(address: string): Bytes {
  const bytes = parseIpv6(address)?.flatMap((group) => [group >> 8, group & 255])
  return String.fromCharCode(...(bytes ?? address.split('.').map(Number)))
}

function parseIp(content: Bytes): string {
  const bytes = [...content].map((char) => char.charCodeAt(0))
  if (bytes.length !== 16) return bytes.join('.')
  const groupAt = (index: number) => (bytes[index * 2] ?? 0) * 256 + (bytes[index * 2 + 1] ?? 0)
  return formatIpv6(Array.from({ length: 8 }, (_, index) => groupAt(index)))
}

/** Encodes the key usages as a BIT STRING without trailing zero bits. Empty if there are none. */
function encodeKeyUsages(usages: readonly string[]): Bytes {
  const length = keyUsages.findLastIndex((usage) => usages.includes(usage)) + 1
  if (length === 0) return ''
  const bits = keyUsages.reduce(
    (sum, usage, i) => sum | (usages.includes(usage) ? 0x8000 >> i : 0),
    0,
  )
  const bytes = length > 8 ? [bits >> 8, bits & 255] : [bits >> 8]
  return der(0x03, String.fromCharCode(bytes.length * 8 - length, ...bytes))
}

/** Encodes the extensions in Go's order. Empty if there are none. */
export function encodeExtensions(extensions: Extensions & KeyIds): Bytes {
  const { usages = [], isCa, subjectKeyId, authorityKeyId } = extensions
  const listOf = (items: readonly Bytes[]) => (items.length > 0 ? derSequence(...items) : '')
  const extended = usages.flatMap((usage) => extendedUsageOids.get(usage) ?? []).map(derOid)
  const names = Object.entries(nameTags).flatMap(([field, tag]) =>
    (extensions[field as keyof typeof nameTags] ?? []).map((name) =>
      der(tag, tag === nameTags.ipAddresses ? encodeIp(name) : bytesOf(name)),
    ),
  )
  const values: readonly (readonly [oid: string, value: Bytes | undefined, critical?: Bytes])[] = [
    [oids.keyUsage, encodeKeyUsages(usages), derTrue],
    [oids.extendedKeyUsage, listOf(extended)],
    [oids.basicConstraints, isCa === undefined ? '' : derSequence(isCa ? derTrue : ''), derTrue],
    [oids.subjectKeyId, subjectKeyId && derOctetString(subjectKeyId)],
    [oids.authorityKeyId, authorityKeyId && derSequence(der(0x80, authorityKeyId))],
    [oids.subjectAltName, listOf(names)],
  ]
  return listOf(
    values.flatMap(([oid, value, critical = '']) =>
      value ? derSequence(derOid(oid), critical, derOctetString(value)) : [],
    ),
  )
}

/** Parses the `Extensions` sequence of a certificate or a request. Unknown ones are ignored. */
export function parseExtensions(sequence: Der | undefined): ParsedExtensions & KeyIds {
  const values = new Map(
    partsOf(sequence)
      .map(partsOf)
      .map((parts) => [oidOf(parts[0]?.content ?? ''), parts.at(-1)?.content ?? '']),
  )
  const contentOf = (oid: string) => parseDer(values.get(oid) ?? '')?.[0]?.content
  const bits = contentOf(oids.keyUsage) ?? ''
  const extended = parseSequence(values.get(oids.extendedKeyUsage)).map(({ content }) => {
    const oid = oidOf(content)
    return [...extendedUsageOids].find(([, known]) => known === oid)?.[0] ?? oid
  })
  const names = parseSequence(values.get(oids.subjectAltName))
  const namesOf = (tag: number) => names.filter((name) => name.tag === tag).map((n) => n.content)
  const constraints = values.get(oids.basicConstraints)
  return {
    usages: [
      ...keyUsages.filter((_, i) => bits.charCodeAt(1 + (i >> 3)) & (0x80 >> (i & 7))),
      ...extended,
    ],
    isCa: constraints ? parseSequence(constraints)[0]?.fullBytes === derTrue : undefined,
    dnsNames: namesOf(nameTags.dnsNames).map(textOf),
    ipAddresses: namesOf(nameTags.ipAddresses).map(parseIp),
    emailAddresses: namesOf(nameTags.emailAddresses).map(textOf),
    uris: namesOf(nameTags.uris).map(textOf),
    subjectKeyId: contentOf(oids.subjectKeyId),
    authorityKeyId: parseSequence(values.get(oids.authorityKeyId))[0]?.content,
  }
}

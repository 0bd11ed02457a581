import { type Der, oidOf, parseDer, partsOf } from '../../api/machinery/der'
import { fromPem } from '../../api/machinery/pem'
import { type Bytes, textOf } from '../files/bytes'

/** The parsed fields of an X.509 certificate. */
export interface X509 {
  /**
   * The attributes of the subject's distinguished name, such as `CN` and `O`, in their original
   * order.
   */
  readonly subject: readonly Attribute[]
  readonly issuer: readonly Attribute[]
  /** The serial number, as big-endian bytes. */
  readonly serial: Bytes
  /** The start of the validity period (`notBefore`), such as `20260101000000Z`. */
  readonly from: string
  /** The end of the validity period (`notAfter`), in the same format as `from`. */
  readonly to: string
  /** The subject alternative names: DNS names and IP addresses. */
  readonly names: readonly string[]
  readonly isAuthority: boolean
  /** The DER encoding of the public key (`SubjectPublicKeyInfo`). */
  readonly key: Bytes
}

export type Attribute = readonly [name: string, value: string]

const attributeNames: { readonly [oid: string]: string } = {
  '2.5.4.3': 'CN',
  '2.5.4.5': 'serialNumber',
  '2.5.4.6': 'C',
  '2.5.4.7': 'L',
  '2.5.4.8': 'ST',
  '2.5.4.10': 'O',
  '2.5.4.11': 'OU',
  '1.2.840.113549.1.9.1': 'emailAddress',
}

export const attributeOids = Object.fromEntries(
  Object.entries(attributeNames).map(([oid, name]) => [name, oid]),
)

/** Parses a PEM certificate. Undefined if the string contains no valid certificate. */
export function parseCertificate(text: string): X509 | undefined {
  const bytes = fromPem(text, 'CERTIFICATE')
  const [certificate] = parseDer(bytes ?? '') ?? []
  const [info] = partsOf(certificate)
  const parts = partsOf(info)
  const at = parts[0]?.tag === 0xa0 ? 1 : 0
  const [serial, , issuer, validity, subject, key] = parts.slice(at)
  if (!serial || !issuer || !validity || !subject || !key) return undefined
  const [from = '', to = ''] = partsOf(validity).map(timeOf)
  const extensions = partsOf(partsOf(parts.find(({ tag }) => tag === 0xa3))[0])
  const extension = (oid: string) =>
    extensions
      .map(partsOf)
      .find(([id]) => id && oidOf(id.content) === oid)
      ?.at(-1)?.content
  const [constraints] = parseDer(extension('2.5.29.19') ?? '') ?? []
  const [alternatives] = parseDer(extension('2.5.29.17') ?? '') ?? []
  return {
    subject: parseDistinguishedName(subject),
    issuer: parseDistinguishedName(issuer),
    serial: serial.content,
    from,
    to,
    names: partsOf(alternatives).map(({ tag, content }) =>
      tag === 0x87 ? [...content].map((char) => char.charCodeAt(0)).join('.') : content,
    ),
    isAuthority: partsOf(constraints)[0]?.content === '\xff',
    key: key.fullBytes,
  }
}

export function parseDistinguishedName(value: Der): readonly Attribute[] {
  return partsOf(value)
    .flatMap(partsOf)
    .map((attribute) => {
      const [id, text] = partsOf(attribute)
      const oid = oidOf(id?.content ?? '')
      return [attributeNames[oid] ?? oid, textOf(text?.content ?? '')]
    })
}

/** Converts an ASN.1 UTCTime or GeneralizedTime to a timestamp with a four-digit year. */
function timeOf({ tag, content }: Der): string {
  return tag === 0x17 ? (content < '50' ? '20' : '19') + content : content
}

/** Formats a distinguished name as OpenSSL 3 prints it: `C = DE, CN = web`. */
export function formatDistinguishedName(name: readonly Attribute[], separator = ' = '): string {
  return name.map(([key, value]) => `${key}${separator}${value}`).join(', ')
}

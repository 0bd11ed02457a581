import { type Der, oidOf, partsOf, readDer } from '../../api/machinery/der'
import { fromPem } from '../../api/machinery/pem'
import { type Bytes, textOf } from '../files/bytes'

/** A certificate as people read it. */
export interface X509 {
  /** Attributes in their order: `CN`, `O` … with their values. */
  readonly subject: readonly Attribute[]
  readonly issuer: readonly Attribute[]
  /** Of the number, big end first. */
  readonly serial: Bytes
  /** `20260101000000Z`. */
  readonly from: string
  readonly to: string
  /** Names and addresses that it is good for. */
  readonly names: readonly string[]
  readonly isAuthority: boolean
  /** The public key's whole value. */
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

/** Undefined when the text holds none. */
export function readCertificate(text: string): X509 | undefined {
  const bytes = fromPem(text, 'CERTIFICATE')
  const [whole] = readDer(bytes ?? '') ?? []
  const [info] = partsOf(whole)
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
  const [constraints] = readDer(extension('2.5.29.19') ?? '') ?? []
  const [alternatives] = readDer(extension('2.5.29.17') ?? '') ?? []
  return {
    subject: nameOf(subject),
    issuer: nameOf(issuer),
    serial: serial.content,
    from,
    to,
    names: partsOf(alternatives).map(({ tag, content }) =>
      tag === 0x87 ? [...content].map((char) => char.charCodeAt(0)).join('.') : content,
    ),
    isAuthority: partsOf(constraints)[0]?.content === '\xff',
    key: key.whole,
  }
}

export function nameOf(value: Der): readonly Attribute[] {
  return partsOf(value)
    .flatMap(partsOf)
    .map((attribute) => {
      const [id, text] = partsOf(attribute)
      const oid = oidOf(id?.content ?? '')
      return [attributeNames[oid] ?? oid, textOf(text?.content ?? '')]
    })
}

/** Both of its forms with four digits for the year. */
function timeOf({ tag, content }: Der): string {
  return tag === 0x17 ? (content < '50' ? '20' : '19') + content : content
}

/** `C = DE, CN = web`, as openssl 3 prints a name. */
export function nameText(name: readonly Attribute[], sign = ' = '): string {
  return name.map(([key, value]) => `${key}${sign}${value}`).join(', ')
}

// Distinguished names: `Name` in Go's `crypto/x509/pkix`.
import { type Bytes, bytesOf, textOf } from '../../std/bytes'
import { type Der, der, derOid, oidOf, partsOf } from '../../std/der'
import { compareText } from '../../std/go-text'
import { derSequence } from './asn1'

export type Attribute = readonly [type: string, value: string]
/** The subject or issuer of a certificate, such as `[['O', 'dev'], ['CN', 'jane']]`. */
export type Name = readonly Attribute[]

/** The attribute types that Go keeps when it copies a name, in the order that it writes them. */
const goAttributeOids: { readonly [type: string]: string } = {
  C: '2.5.4.6',
  ST: '2.5.4.8',
  L: '2.5.4.7',
  street: '2.5.4.9',
  postalCode: '2.5.4.17',
  O: '2.5.4.10',
  OU: '2.5.4.11',
  CN: '2.5.4.3',
  serialNumber: '2.5.4.5',
}

export const attributeOids: ReadonlyMap<string, string> = new Map([
  ...Object.entries(goAttributeOids),
  ['emailAddress', '1.2.840.113549.1.9.1'],
  ['DC', '0.9.2342.19200300.100.1.25'],
  ['UID', '0.9.2342.19200300.100.1.1'],
])

const attributeTypes = new Map([...attributeOids].map(([type, oid]) => [oid, type]))
const [utf8String, printableString, ia5String] = [0x0c, 0x13, 0x16]

export const valuesOf = (name: Name, type: string): string[] =>
  name.filter(([key]) => key === type).map(([, value]) => value)

/** The common name, which Kubernetes uses as the user name. Empty if there is none. */
export const commonNameOf = (name: Name): string => valuesOf(name, 'CN').at(-1) ?? ''

/** The organizations, which Kubernetes uses as the user's groups. */
export const organizationsOf = (name: Name): string[] => valuesOf(name, 'O')

/** The subject of a client certificate for a Kubernetes user. */
export function subjectFor(user: string, groups: readonly string[] = []): Name {
  return [...groups.map((group): Attribute => ['O', group]), ['CN', user]]
}

export function parseName(value: Der): Name {
  return partsOf(value)
    .flatMap(partsOf)
    .map((attribute) => {
      const [id, text] = partsOf(attribute)
      const oid = oidOf(id?.content ?? '')
      return [attributeTypes.get(oid) ?? oid, textOf(text?.content ?? '')]
    })
}

function encodeAttribute([type, value]: Attribute, tag: number): Bytes {
  return derSequence(derOid(attributeOids.get(type) ?? type), der(tag, bytesOf(value)))
}

/** Encodes a name as OpenSSL does: in the given order, with one set for each attribute. */
export function encodeName(name: Name): Bytes {
  const tagOf = (type: string) =>
    type === 'C' ? printableString : /^(emailAddress|DC)$/.test(type) ? ia5String : utf8String
  return derSequence(...name.map((pair) => der(0x31, encodeAttribute(pair, tagOf(pair[0])))))
}

/**
 * Encodes a name as Go does: the known attribute types in a fixed order, with one sorted set for all
 * values of a type.
 */
export function encodeGoName(name: Name): Bytes {
  const sets = Object.keys(goAttributeOids).flatMap((type) => {
    const all = valuesOf(name, type)
    const values = type === 'CN' || type === 'serialNumber' ? all.slice(-1) : all
    const attributes = values.map((value) => {
      const isPrintable = /^[A-Za-z0-9 '()+,./:=?-]*$/.test(value)
      return encodeAttribute([type, value], isPrintable ? printableString : utf8String)
    })
    return values.length > 0 ? der(0x31, ...attributes.sort(compareText)) : []
  })
  return derSequence(...sets)
}

/** Formats a name as the openssl command prints it: `C = DE, CN = web`. */
export function formatName(name: Name, separator = ', ', equals = ' = '): string {
  return name.map(([type, value]) => `${type}${equals}${value}`).join(separator)
}

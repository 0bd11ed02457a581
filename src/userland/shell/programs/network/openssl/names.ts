import { der, derOid } from '../../../../../api/machinery/der'
import { type Attribute, attributeOids } from '../../../../codecs/x509'
import { type Bytes, bytesOf } from '../../../../files/bytes'

/**
 * Parses a `-subj` argument such as `/C=DE/O=dev/CN=jane`. Returns an error message if it is
 * invalid.
 */
export function parseSubject(text: string): readonly Attribute[] | string {
  if (!text.startsWith('/')) {
    return `subject name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be escaped by \\. This name is not in that format: '${text}'`
  }
  const parts = text.slice(1).split(/(?<!\\)\//)
  return parts
    .filter((part) => part !== '')
    .map((part): Attribute => {
      const [, name = '', value = ''] = /^([^=]*)=([\s\S]*)$/.exec(part) ?? []
      return [name, value.replace(/\\(.)/g, '$1')]
    })
}

export function encodeDistinguishedName(name: readonly Attribute[]): Bytes {
  const sets = name.flatMap(([key, value]) => {
    const oid = attributeOids[key]
    const tag = key === 'C' ? 0x13 : 0x0c
    return oid ? der(0x31, der(0x30, derOid(oid), der(tag, bytesOf(value)))) : []
  })
  return der(0x30, ...sets)
}

/** Encodes subject alternative names such as `DNS:a,IP:1.2.3.4` as DER `GeneralNames`. */
export function encodeAltNames(text: string): Bytes {
  const names = text.split(',').map((item) => {
    const [, kind = '', value = ''] = /^\s*(\w+):\s*(.*?)\s*$/.exec(item) ?? []
    if (kind.toUpperCase() !== 'IP') return der(kind.toLowerCase() === 'email' ? 0x81 : 0x82, value)
    return der(0x87, String.fromCharCode(...value.split('.').map(Number)))
  })
  return der(0x30, ...names)
}

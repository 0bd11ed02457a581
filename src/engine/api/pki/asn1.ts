// The ASN.1 types that keys and certificates consist of: parts of Go's `encoding/asn1`.
import type { Bytes } from '../../std/bytes'
import { type Der, der, parseDer, partsOf } from '../../std/der'
import { formatTime, parseTime } from '../machinery/time'

export const derSequence = (...parts: readonly Bytes[]): Bytes => der(0x30, ...parts)
export const derOctetString = (content: Bytes): Bytes => der(0x04, content)
/** A BIT STRING of whole bytes. */
export const derBitString = (content: Bytes): Bytes => der(0x03, '\0', content)
export const derNull: Bytes = der(0x05)
export const derTrue: Bytes = der(0x01, '\xff')

/** The children of the first value in `bytes`. Empty if the bytes are not valid DER. */
export function parseSequence(bytes: Bytes | undefined): readonly Der[] {
  return partsOf(parseDer(bytes ?? '')?.[0])
}

export function bytesToHex(bytes: Bytes): string {
  let hex = ''
  for (const char of bytes) hex += char.charCodeAt(0).toString(16).padStart(2, '0')
  return hex
}

export const bytesToBigInt = (bytes: Bytes): bigint => BigInt(`0x0${bytesToHex(bytes)}`)

/** Encodes a non-negative number in big-endian order, with leading zeros up to `length` bytes. */
export function bigIntToBytes(value: bigint, length = 0): Bytes {
  const hex = value.toString(16)
  const even = hex.padStart(Math.max(length * 2, hex.length + (hex.length % 2)), '0')
  return even.replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16)))
}

/** Encodes a non-negative INTEGER. Its top bit is the sign, so it may need a leading zero byte. */
export function derInteger(value: bigint): Bytes {
  const bytes = bigIntToBytes(value)
  return der(0x02, bytes.charCodeAt(0) > 127 ? `\0${bytes}` : bytes)
}

/** Encodes a time as a UTCTime (`260101000000Z`) before 2050, and as a GeneralizedTime after. */
export function derTime(epochMicros: number): Bytes {
  const digits = formatTime(epochMicros).replace(/[-:T]/g, '')
  return digits < '2050' ? der(0x17, digits.slice(2)) : der(0x18, digits)
}

/** Parses a UTCTime or a GeneralizedTime to microseconds since 1970. Undefined if it is invalid. */
export function parseDerTime({ tag, content }: Der): number | undefined {
  const digits = tag === 0x17 ? (content < '50' ? '20' : '19') + content : content
  return parseTime(digits.replace(/^(\d{4})(..)(..)(..)(..)(..)Z$/, '$1-$2-$3T$4:$5:$6Z'))
}

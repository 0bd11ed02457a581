import { sha256 } from '@noble/hashes/sha2.js'
import { decodeBase64, encodeBase64 } from '../../../api/machinery/base64'
import { fromByteArray, toByteArray } from '../../../api/machinery/bytes'
import { formatTime } from '../../../api/machinery/time'
import type { Micros } from '../../../sim/time'
import {
  ascii,
  type Bytes,
  commonName,
  der,
  identifier,
  integer,
  octets,
  type Piece,
  piecesOf,
  sequence,
  setOf,
} from './der'

const authority = 'kubernetes'
const signatureBytes = 256
const sha256WithRsa = der(
  sequence,
  identifier(0x2a, 0x86, 0x48, 0x86, 0xf7, 13, 1, 1, 11),
  der(0x05),
)
const isTrue = der(0x01, [0xff])
/** Of a client: digital signature and key encipherment, client authentication, no authority. */
const extensions = der(
  0xa3,
  der(
    sequence,
    der(sequence, identifier(0x55, 0x1d, 15), isTrue, octets(der(0x03, [5, 0xa0]))),
    der(
      sequence,
      identifier(0x55, 0x1d, 37),
      octets(der(sequence, identifier(0x2b, 6, 1, 5, 5, 7, 3, 2))),
    ),
    der(sequence, identifier(0x55, 0x1d, 19), isTrue, octets(der(sequence))),
  ),
)

export interface Validity {
  readonly from: Micros
  readonly to: Micros
}

/**
 * An X.509 certificate (PEM) for the subject and the key of a request (PEM, PKCS #10); undefined for
 * anything else. There is no authority with a key here: its signature is only a hash.
 */
export function certificateFor(
  request: string,
  { from, to }: Validity,
  serial: Bytes,
): string | undefined {
  const bytes = [...toByteArray(decodeBase64(request.replace(/-----[^-]+-----/g, '')))]
  const [whole] = piecesOf(bytes, 0, bytes.length) ?? []
  const [info] = (whole && piecesOf(bytes, whole.from, whole.to)) ?? []
  const [version, subject, key] = (info && piecesOf(bytes, info.from, info.to)) ?? []
  if (!version || !subject || !key) return undefined
  const signed = der(
    sequence,
    der(0xa0, integer(2)),
    integer(...serial),
    sha256WithRsa,
    commonName(authority),
    der(sequence, moment(from), moment(to)),
    inOrder(bytes, subject),
    // With its tag and length, as it is in the request.
    bytes.slice(subject.to, key.to),
    extensions,
  )
  const hash = [...sha256(Uint8Array.from(signed))]
  const signature = Array.from({ length: signatureBytes }, (_, i) => hash[i % hash.length] ?? 0)
  const certificate = der(sequence, signed, sha256WithRsa, der(0x03, [0], signature))
  const lines = encodeBase64(fromByteArray(certificate)).match(/.{1,64}/g) ?? []
  return `-----BEGIN CERTIFICATE-----\n${lines.join('\n')}\n-----END CERTIFICATE-----\n`
}

/** Country, organization, unit, place, … and the common name, as Go writes a name. */
const attributes: Bytes = [6, 10, 11, 7, 8, 9, 17, 3, 5]

/** Values of one attribute stand together. */
function inOrder(bytes: Bytes, name: Piece): Bytes {
  const parts = new Map<number, Bytes[]>(attributes.map((attribute) => [attribute, []]))
  for (const set of piecesOf(bytes, name.from, name.to) ?? []) {
    for (const { from, to } of piecesOf(bytes, set.from, set.to) ?? []) {
      const [identifier] = piecesOf(bytes, from, to) ?? []
      const attribute = bytes[(identifier?.to ?? 0) - 1] ?? 0
      parts.set(attribute, [...(parts.get(attribute) ?? []), der(sequence, bytes.slice(from, to))])
    }
  }
  const sets = [...parts.values()].filter((values) => values.length > 0)
  return der(sequence, ...sets.map((values) => der(setOf, ...values)))
}

/** `20260101000000Z`; with two digits for the year before 2050. */
function moment(time: Micros): Bytes {
  const digits = formatTime(time).replace(/[-:T]/g, '')
  return digits < '2050' ? der(0x17, ascii(digits.slice(2))) : der(0x18, ascii(digits))
}

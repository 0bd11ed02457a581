import { sha256 } from '@noble/hashes/sha2.js'
import { decodeBase64 } from '../../../api/machinery/base64'
import { type Bytes, fromByteArray, toByteArray } from '../../../api/machinery/bytes'
import { type Der, der, derOid, parseDer, partsOf } from '../../../api/machinery/der'
import { pem } from '../../../api/machinery/pem'
import { formatTime } from '../../../api/machinery/time'
import type { Micros } from '../../../sim/time'

const sequence = (...parts: readonly Bytes[]) => der(0x30, ...parts)
const set = (...parts: readonly Bytes[]) => der(0x31, ...parts)
const integer = (content: Bytes) => der(0x02, content)
const octetString = (content: Bytes) => der(0x04, content)

const signatureBytes = 256
const sha256WithRsa = sequence(derOid('1.2.840.113549.1.1.11'), der(0x05))
/** The issuer of signed certificates, `CN=kubernetes`, in DER encoding. */
const issuer = sequence(set(sequence(derOid('2.5.4.3'), der(0x13, 'kubernetes'))))
const critical = der(0x01, '\xff')
/** A client certificate's key usage (signing, key encipherment), `clientAuth`, and `CA:FALSE`. */
const extensions = der(
  0xa3,
  sequence(
    sequence(derOid('2.5.29.15'), critical, octetString(der(0x03, '\x05\xa0'))),
    sequence(derOid('2.5.29.37'), octetString(sequence(derOid('1.3.6.1.5.5.7.3.2')))),
    sequence(derOid('2.5.29.19'), critical, octetString(sequence())),
  ),
)

export interface Validity {
  readonly from: Micros
  readonly to: Micros
}

/**
 * Issues an X.509 certificate (PEM) for the subject and key of a PKCS #10 request (PEM). Undefined
 * if the request is invalid. The simulated CA has no private key, so the signature is only a hash.
 */
export function certificateFor(
  request: string,
  { from, to }: Validity,
  serial: readonly number[],
): string | undefined {
  const [whole] = parseDer(decodeBase64(request.replace(/-----[^-]+-----/g, ''))) ?? []
  const [version, subject, key] = partsOf(partsOf(whole)[0])
  if (!version || !subject || !key) return undefined
  const signed = sequence(
    der(0xa0, integer('\x02')),
    integer(fromByteArray(serial)),
    sha256WithRsa,
    issuer,
    sequence(encodeTime(from), encodeTime(to)),
    sortAttributes(subject),
    key.fullBytes,
    extensions,
  )
  const signature = ''.padEnd(signatureBytes, fromByteArray(sha256(toByteArray(signed))))
  return pem('CERTIFICATE', sequence(signed, sha256WithRsa, der(0x03, '\0', signature)))
}

/** The last number of each attribute's OID: C, O, OU, L, ST, street, postal code, CN, serial. */
const attributeOrder = [6, 10, 11, 7, 8, 9, 17, 3, 5]

/** Orders a name's attributes as Go writes them, with all values of an attribute in one set. */
function sortAttributes(name: Der): Bytes {
  const groups = new Map<number, Bytes[]>(attributeOrder.map((attribute) => [attribute, []]))
  for (const pair of partsOf(name).flatMap(partsOf)) {
    const attribute = partsOf(pair)[0]?.content.at(-1)?.charCodeAt(0) ?? 0
    groups.set(attribute, [...(groups.get(attribute) ?? []), sequence(pair.content)])
  }
  const present = [...groups.values()].filter((values) => values.length > 0)
  return sequence(...present.map((values) => set(...values)))
}

/** UTCTime (`260101000000Z`) before 2050, and GeneralizedTime from then on. */
function encodeTime(time: Micros): Bytes {
  const digits = formatTime(time).replace(/[-:T]/g, '')
  return digits < '2050' ? der(0x17, digits.slice(2)) : der(0x18, digits)
}

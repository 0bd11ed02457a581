import { type DnsMessage, encodeMessage, headerBits } from '../../userland/dns/message'
import type { Query, Reply } from './plugin'

const defaultUdpSize = 512

export interface Packet {
  readonly message: DnsMessage
  /** The message in DNS wire format. */
  readonly text: string
}

/**
 * Builds the response packet for a query. A response that is too large for UDP first loses its
 * additional section. If it still doesn't fit, it is truncated and gets the TC bit, so that the
 * client retries over TCP.
 */
export function packetOf({ message, protocol }: Query, reply: Reply): Packet {
  const { id, name, type, udpSize, cookie } = message
  const { code, answers, authority, additional } = reply
  const bits = headerBits.qr | reply.bits | (message.bits & (headerBits.rd | headerBits.cd))
  const complete: DnsMessage = {
    id,
    bits,
    code,
    name,
    type,
    answers,
    authority,
    additional,
    ...(udpSize === undefined ? {} : { udpSize }),
    ...(cookie === undefined ? {} : { cookie }),
  }
  const text = encodeMessage(complete)
  const sizeMax =
    protocol === 'tcp' ? Number.POSITIVE_INFINITY : Math.max(defaultUdpSize, udpSize ?? 0)
  if (text.length <= sizeMax) return { message: complete, text }
  const withoutAdditional = encodeMessage({ ...complete, additional: [] })
  if (withoutAdditional.length <= sizeMax)
    return { message: { ...complete, additional: [] }, text: withoutAdditional }
  let count = answers.length
  let truncated = complete
  let encoded = withoutAdditional
  while (encoded.length > sizeMax && count > 0) {
    count = Math.min(count - 1, Math.floor((count * sizeMax) / encoded.length))
    const sections = { answers: answers.slice(0, count), authority: [], additional: [] }
    truncated = { ...complete, ...sections, bits: bits | headerBits.tc }
    encoded = encodeMessage(truncated)
  }
  return { message: truncated, text: encoded }
}

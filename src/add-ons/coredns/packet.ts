import { type DnsMessage, encodeMessage, headerBits } from '../../userland/dns/message'
import type { Query, Reply } from './plugin'

const usualSize = 512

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
  const whole: DnsMessage = {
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
  const text = encodeMessage(whole)
  const most = protocol === 'tcp' ? Number.POSITIVE_INFINITY : Math.max(usualSize, udpSize ?? 0)
  if (text.length <= most) return { message: whole, text }
  const bare = encodeMessage({ ...whole, additional: [] })
  if (bare.length <= most) return { message: { ...whole, additional: [] }, text: bare }
  let count = answers.length
  let cut = whole
  let short = bare
  while (short.length > most && count > 0) {
    count = Math.min(count - 1, Math.floor((count * most) / short.length))
    const kept = { answers: answers.slice(0, count), authority: [], additional: [] }
    cut = { ...whole, ...kept, bits: bits | headerBits.tc }
    short = encodeMessage(cut)
  }
  return { message: cut, text: short }
}

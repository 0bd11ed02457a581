import {
  type DnsMessage,
  type DnsRecord,
  encodeCompressed,
  encodeMessage,
  headerBits,
} from '../../userland/dns/message'
import type { DnsQuery, DnsReply } from './plugin'

const defaultUdpSize = 512
/** The size above which CoreDNS compresses a UDP response in any case, to avoid IP fragments. */
const fragmentSize = 1_480
/** The size of an A record whose name is a compression pointer. */
const recordSizeMin = 16

export interface DnsPacket {
  readonly message: DnsMessage
  /** The message in DNS wire format. */
  readonly text: string
}

/**
 * Builds the response packet for a query, like CoreDNS's `Scrub`. A response that is too large for
 * UDP is compressed. If it still doesn't fit, it is truncated and gets the TC bit, so that the
 * client retries over TCP.
 */
export function packetOf({ message, protocol }: DnsQuery, reply: DnsReply): DnsPacket {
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
  const isSmall = text.length <= (protocol === 'tcp' ? sizeMax : Math.min(sizeMax, fragmentSize))
  return isSmall ? { message: complete, text } : truncate(complete, sizeMax)
}

/** Compresses a message, and then drops records from its end until it fits. */
function truncate(complete: DnsMessage, sizeMax: number): DnsPacket {
  const { answers, authority, additional, bits } = complete
  let message = complete
  let text = encodeCompressed(message)
  const keep = (count: number): void => {
    const take = (records: readonly DnsRecord[], before: number) =>
      records.slice(0, Math.max(0, count - before))
    message = {
      ...complete,
      bits: bits | headerBits.tc,
      answers: take(answers, 0),
      authority: take(authority, answers.length),
      additional: take(additional, answers.length + authority.length),
    }
    text = encodeCompressed(message)
  }
  const total = answers.length + authority.length + additional.length
  let count = Math.min(total, Math.floor(sizeMax / recordSizeMin))
  while (text.length > sizeMax && count > 0) keep(--count)
  return { message, text }
}

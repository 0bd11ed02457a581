import {
  type DnsMessage,
  type DnsRecord,
  decodeMessages,
  encodeMessage,
  headerBits,
} from '../../userland/dns/message'

/**
 * The address of the site's name server, which is outside the cluster and is listed in every
 * machine's `/etc/resolv.conf`.
 */
export const siteServer = '192.168.0.1'

const ttl = 300
/** The root zone's SOA record, which goes in the authority section of NXDOMAIN responses. */
const rootZone: DnsRecord = {
  name: '.',
  type: 'SOA',
  ttl: 86_400,
  data: 'a.root-servers.net. nstld.verisign-grs.com. 2026042200 1800 900 604800 86400',
}

/** Resolves a machine name or a public name to its address. Undefined if the name is unknown. */
type Find = (name: string) => string | undefined

/**
 * Answers DNS queries as the site's name server, which has no cluster names. Undefined if the
 * packet is malformed.
 */
export function siteAnswer(packet: string, find: Find): string | undefined {
  return decodeMessages(packet)
    ?.map((question) => encodeMessage(answerTo(question, find)))
    .join('')
}

function answerTo(question: DnsMessage, find: Find): DnsMessage {
  const { name, type, bits } = question
  const address = find(name.toLowerCase().replace(/\.$/, ''))
  const own = { ...question, bits: bits | headerBits.qr | headerBits.ra }
  if (address === undefined) return { ...own, code: 'NXDOMAIN', authority: [rootZone] }
  return type === 'A' ? { ...own, answers: [{ name, type, ttl, data: address }] } : own
}

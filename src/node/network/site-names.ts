import {
  type DnsMessage,
  type DnsRecord,
  decodeMessages,
  encodeMessage,
  headerBits,
} from '../../userland/dns/message'

/** The name server that every machine's own `/etc/resolv.conf` names. */
export const siteServer = '192.168.0.1'

const ttl = 300
/** Who says that a name does not exist anywhere. */
const rootZone: DnsRecord = {
  name: '.',
  type: 'SOA',
  ttl: 86_400,
  data: 'a.root-servers.net. nstld.verisign-grs.com. 2026042200 1800 900 604800 86400',
}

/** The address of a machine, or what a name of the internet leads to. */
type Find = (name: string) => string | undefined

/** Knows nothing of the cluster. Undefined: that was no question. */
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

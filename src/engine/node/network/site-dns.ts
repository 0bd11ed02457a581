import { fileServer } from '../../lab/spec/storage-driver'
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
export const siteNameServer = '192.168.0.1'

/** Well-known public name servers. They resolve the lab's public names, but no machine's name. */
export const publicNameServers: ReadonlySet<string> = new Set(
  '1.0.0.1 1.1.1.1 8.8.4.4 8.8.8.8 9.9.9.9'.split(' '),
)

/** The address of the site's NFS server, which is outside the cluster too. */
export const siteFileServer = fileServer.ip

const ttl = 300
/** The root zone's SOA record, which goes in the authority section of NXDOMAIN responses. */
const rootSoa: DnsRecord = {
  name: '.',
  type: 'SOA',
  ttl: 86_400,
  data: 'a.root-servers.net. nstld.verisign-grs.com. 2026042200 1800 900 604800 86400',
}

/** Resolves a machine name or a public name to its address. Undefined if the name is unknown. */
export type NameLookup = (name: string) => string | undefined

/**
 * Answers DNS queries as the site's name server, which has no cluster names. Undefined if the
 * packet is malformed.
 */
export function answerSiteDns(packet: string, find: NameLookup): string | undefined {
  return decodeMessages(packet)
    ?.map((question) => encodeMessage(answerTo(question, find)))
    .join('')
}

function answerTo(question: DnsMessage, find: NameLookup): DnsMessage {
  const { name, type, bits } = question
  const address = find(name.toLowerCase().replace(/\.$/, ''))
  const response = { ...question, bits: bits | headerBits.qr | headerBits.ra }
  if (address === undefined) return { ...response, code: 'NXDOMAIN', authority: [rootSoa] }
  return type === 'A' ? { ...response, answers: [{ name, type, ttl, data: address }] } : response
}

import { decodeMessages, encodeMessage, headerBits } from '../userland/dns/message'
import type { PortService } from '../userland/net/network'

/**
 * A DNS server for tests. It serves an A record for each entry of `names`, and NXDOMAIN for other
 * names.
 */
export function nameServer(names: { readonly [name: string]: string }): PortService {
  return {
    name: 'names',
    protocol: 'udp',
    onMessage: ({ text }) =>
      (decodeMessages(text) ?? [])
        .map((query) => {
          const { name, type } = query
          const data = names[name.replace(/\.$/, '')]
          const answers = type === 'A' && data ? [{ name, type, ttl: 30, data }] : []
          const code = data === undefined ? 'NXDOMAIN' : 'NOERROR'
          return encodeMessage({ ...query, bits: headerBits.qr | headerBits.aa, code, answers })
        })
        .join(''),
  }
}

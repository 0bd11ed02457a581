import type { DnsRecord } from '../../../userland/dns/message'
import { afterReply, authoritative, type Plugin, type PluginDeps } from '../plugin'
import { CorefileError } from '../tokens'

/** CoreDNS's `loadbalance` plugin: shuffles the A and AAAA records of each response. */
export const loadbalance: Plugin = ([line], { deps }, next) => {
  const [policy = 'round_robin'] = line?.args ?? []
  if (policy !== 'round_robin' && policy !== 'weighted')
    throw new CorefileError(`unknown policy: ${policy}`)
  return (query) =>
    afterReply(next(query), (reply) => {
      if (reply.answers.length < 2) return reply
      return { ...reply, answers: shuffleAddresses(reply.answers, deps) }
    })
}

function shuffleAddresses(
  records: readonly DnsRecord[],
  { random }: PluginDeps,
): readonly DnsRecord[] {
  const isAddress = ({ type }: DnsRecord) => type === 'A' || type === 'AAAA'
  const addresses = records.filter(isAddress)
  if (addresses.length < 2) return records
  for (let i = addresses.length - 1; i > 0; i--) {
    const other = random(i + 1)
    const record = addresses[i] as DnsRecord
    addresses[i] = addresses[other] as DnsRecord
    addresses[other] = record
  }
  return [...records.filter((record) => !isAddress(record)), ...addresses]
}

/** CoreDNS's `whoami` plugin: responds with the client's own address, protocol and port. */
export const whoami: Plugin =
  () =>
  ({ name, client, port, protocol }) =>
    authoritative([], {
      additional: [
        { name, type: 'A', ttl: 0, data: client },
        { name: `_${protocol}.${name}`, type: 'SRV', ttl: 0, data: `0 0 ${port} .` },
      ],
    })

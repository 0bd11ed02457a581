import { expect, it } from 'vitest'
import { decodeMessages, hasBit, newDnsQuery } from '../../userland/dns/message'
import { packetOf } from './packet'
import { authoritative, type DnsQuery } from './plugin'

const name = 'web.default.svc.cluster.local.'

it.each([
  { count: 10, protocol: 'udp', size: 497, kept: 10 },
  { count: 14, protocol: 'udp', size: 271, kept: 14 },
  { count: 29, protocol: 'udp', size: 511, kept: 29 },
  { count: 500, protocol: 'udp', size: 511, kept: 29 },
  { count: 30, protocol: 'tcp', size: 1_397, kept: 30 },
])('sends $kept of $count addresses over $protocol', ({ count, protocol, size, kept }) => {
  const answers = Array.from({ length: count }, (_, index) => {
    return { name, type: 'A', ttl: 30, data: `10.244.${index >> 8}.${index & 255}` }
  })
  const query = { message: newDnsQuery(name, 'A', 1), protocol } as DnsQuery
  const { text } = packetOf(query, authoritative(answers))
  const [, second] = decodeMessages(text + text) ?? []
  expect(text).toHaveLength(size)
  expect(second?.answers).toEqual(answers.slice(0, kept))
  expect(hasBit(second!, 'tc')).toBe(kept < count)
})

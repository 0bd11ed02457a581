import { expect, it } from 'vitest'
import { formatIpv6, parseIpv6 } from '../../std/ipv6'
import { decodeMessages, encodeMessage, headerBits, newDnsQuery } from './message'

it.each([
  ['A', '10.96.0.10'],
  ['AAAA', 'fd00::1'],
  ['CNAME', 'web.default.svc.cluster.local.'],
  ['SRV', '0 100 80 web.default.svc.cluster.local.'],
  ['MX', '10 mail.example.'],
  ['TXT', '"1.1.0" "and more"'],
  ['SOA', 'ns.dns.cluster.local. hostmaster.cluster.local. 1767225610 7200 1800 86400 30'],
])('round-trips a record of type %s', (type, data) => {
  const record = { name: 'a.example.', type, ttl: 4_000_000, data }
  const query = newDnsQuery('a.example.', type, 65_535, { udpSize: 1_232, cookie: '00ff10ab' })
  const bits = headerBits.qr | headerBits.aa
  const response = { ...query, bits, answers: [record], additional: [record] }
  expect(decodeMessages(encodeMessage(response) + encodeMessage(query))).toEqual([response, query])
})

it('encodes messages to the same length as real DNS messages', () => {
  const name = 'kubernetes.default.svc.cluster.local.'
  const query = newDnsQuery(name, 'A', 1)
  expect(encodeMessage(query)).toHaveLength(54)
  const answers = [{ name, type: 'A', ttl: 30, data: '10.96.0.1' }]
  expect(encodeMessage({ ...query, answers })).toHaveLength(106)
})

it.each([
  '',
  'hello\n',
  'GET / HTTP/1.1\r\n\r\n',
  encodeMessage(newDnsQuery('a.', 'A', 1)).slice(0, -3),
  // The name ends with a compression pointer to itself.
  encodeMessage(newDnsQuery('a.', 'A', 1)).replace('a\0', 'a\xc0\x0c'),
])('rejects %j as not a DNS message', (text) => {
  expect(decodeMessages(text)).toBeUndefined()
})

it.each([
  ['::1', '::1'],
  ['fe80:0:0:0:1:0:0:1', 'fe80::1:0:0:1'],
  ['2001:db8::', '2001:db8::'],
  ['1:2:3', undefined],
  ['::1::', undefined],
])('parses and formats the IPv6 address %s', (text, formatted) => {
  const parsed = parseIpv6(text)
  expect(parsed && formatIpv6(parsed)).toBe(formatted)
})

import type { DnsRecord } from '../../../userland/dns/message'
import type { CorefileDirective, CorefileLine } from '../corefile'
import {
  authoritative,
  fallsThrough,
  onlyDirective,
  type Plugin,
  replyOf,
  unknownProperty,
  wrongArgCount,
} from '../plugin'
import { throwParseError } from '../tokens'
import { addressOfReverse, isAddress, toFqdn, zoneOf, zonesOf } from '../zones'

interface Entry {
  readonly address: string
  readonly names: readonly string[]
}

const defaultHostsFile = '/etc/hosts'

/** Parses lines in the format of `/etc/hosts`. */
const parseHosts = (text: string): Entry[] =>
  text.split('\n').flatMap((line) => {
    const [address = '', ...names] = (line.split('#')[0] ?? '').trim().split(/\s+/)
    return isAddress(address) && names.length > 0 ? [{ address, names: names.map(toFqdn) }] : []
  })

/** CoreDNS's `hosts` plugin: answers from a hosts file and from inline entries in its block. */
export const hosts: Plugin = (lines, { keys, deps }, next) => {
  const line = onlyDirective(lines)
  const [file = defaultHostsFile, ...zoneArgs] = line.args
  const zones = zonesOf(zoneArgs, keys)
  const { ttl, hasReverse, fallthroughZones, inlineLines } = optionsOf(line)
  const inline = parseHosts(inlineLines.join('\n'))
  if (deps.read(file) === undefined)
    deps.log('WARNING', `plugin/hosts: File does not exist: ${file}`)
  return (query) => {
    const { name, type } = query
    if (type !== 'PTR' && zoneOf(name, zones) === undefined) return next(query)
    const entries = [...parseHosts(deps.read(file) ?? ''), ...inline]
    const record = (kind: string, data: string): DnsRecord => ({ name, type: kind, ttl, data })
    if (type === 'PTR') {
      const address = addressOfReverse(name)
      const found = hasReverse ? entries.filter((entry) => entry.address === address) : []
      const names = found.flatMap((entry) => entry.names.map((host) => record('PTR', host)))
      return names.length > 0 ? authoritative(names) : next(query)
    }
    const found = entries.filter(({ names }) => names.includes(name))
    if (found.length === 0)
      return fallsThrough(fallthroughZones, name) ? next(query) : replyOf('SERVFAIL')
    const matchesFamily = ({ address }: Entry) => address.includes(':') === (type === 'AAAA')
    const addresses = type === 'A' || type === 'AAAA' ? found.filter(matchesFamily) : []
    return authoritative(addresses.map(({ address }) => record(type, address)))
  }
}

function optionsOf({ block }: CorefileDirective) {
  let [ttl, hasReverse] = [3_600, true]
  let fallthroughZones: readonly string[] | undefined
  const inlineLines: string[] = []
  for (const option of block) {
    const { name, args, last } = option
    if (name === 'fallthrough') fallthroughZones = args.length > 0 ? zonesOf(args, []) : ['.']
    else if (name === 'no_reverse') hasReverse = false
    else if (name === 'ttl') ttl = ttlOf(option)
    else if (name === 'reload') {
      if (args.length !== 1)
        throwParseError(last, 'reload needs a duration (zero seconds to disable)')
    } else if (fallthroughZones) unknownProperty(option)
    else if (name === '{') wrongArgCount(option)
    else inlineLines.push([name, ...args].join(' '))
  }
  return { ttl, hasReverse, fallthroughZones, inlineLines }
}

function ttlOf({ args, last }: CorefileLine): number {
  const [text] = args
  if (text === undefined) throwParseError(last, 'ttl needs a time in second')
  const ttl = Number(text)
  if (!Number.isInteger(ttl)) throwParseError(last, 'ttl needs a number of second')
  if (ttl <= 0 || ttl > 65_535) throwParseError(last, 'ttl provided is invalid')
  return ttl
}

import type { DnsRecord } from '../../../userland/dns/message'
import type { Directive, Statement } from '../corefile'
import {
  authoritative,
  isPassedOn,
  once,
  type Plugin,
  replyOf,
  unknownProperty,
  wrongCount,
} from '../plugin'
import { faultAt } from '../tokens'
import { addressOfReverse, isAddress, wholeName, zoneOf, zonesOf } from '../zones'

interface Entry {
  readonly address: string
  readonly names: readonly string[]
}

const usualFile = '/etc/hosts'

/** Parses lines in the format of `/etc/hosts`. */
const entriesOf = (text: string): Entry[] =>
  text.split('\n').flatMap((line) => {
    const [address = '', ...names] = (line.split('#')[0] ?? '').trim().split(/\s+/)
    return isAddress(address) && names.length > 0 ? [{ address, names: names.map(wholeName) }] : []
  })

/** CoreDNS's `hosts` plugin: answers from a hosts file and from inline entries in its block. */
export const hosts: Plugin = (lines, { keys, around }, next) => {
  const line = once(lines)
  const [file = usualFile, ...named] = line.args
  const zones = zonesOf(named, keys)
  const { ttl, hasReverse, passesOn, own } = optionsOf(line)
  const inline = entriesOf(own.join('\n'))
  if (around.read(file) === undefined)
    around.say('WARNING', `plugin/hosts: File does not exist: ${file}`)
  return (query) => {
    const { name, type } = query
    if (type !== 'PTR' && zoneOf(name, zones) === undefined) return next(query)
    const entries = [...entriesOf(around.read(file) ?? ''), ...inline]
    const record = (kind: string, data: string): DnsRecord => ({ name, type: kind, ttl, data })
    if (type === 'PTR') {
      const address = addressOfReverse(name)
      const found = hasReverse ? entries.filter((entry) => entry.address === address) : []
      const names = found.flatMap((entry) => entry.names.map((host) => record('PTR', host)))
      return names.length > 0 ? authoritative(names) : next(query)
    }
    const found = entries.filter(({ names }) => names.includes(name))
    if (found.length === 0) return isPassedOn(passesOn, name) ? next(query) : replyOf('SERVFAIL')
    const isMeant = ({ address }: Entry) => address.includes(':') === (type === 'AAAA')
    const addresses = type === 'A' || type === 'AAAA' ? found.filter(isMeant) : []
    return authoritative(addresses.map(({ address }) => record(type, address)))
  }
}

function optionsOf({ block }: Directive) {
  let [ttl, hasReverse] = [3_600, true]
  let passesOn: readonly string[] | undefined
  const own: string[] = []
  for (const option of block) {
    const { name, args, last } = option
    if (name === 'fallthrough') passesOn = args.length > 0 ? zonesOf(args, []) : ['.']
    else if (name === 'no_reverse') hasReverse = false
    else if (name === 'ttl') ttl = ttlOf(option)
    else if (name === 'reload') {
      if (args.length !== 1) faultAt(last, 'reload needs a duration (zero seconds to disable)')
    } else if (passesOn) unknownProperty(option)
    else if (name === '{') wrongCount(option)
    else own.push([name, ...args].join(' '))
  }
  return { ttl, hasReverse, passesOn, own }
}

function ttlOf({ args, last }: Statement): number {
  const [text] = args
  if (text === undefined) faultAt(last, 'ttl needs a time in second')
  const ttl = Number(text)
  if (!Number.isInteger(ttl)) faultAt(last, 'ttl needs a number of second')
  if (ttl <= 0 || ttl > 65_535) faultAt(last, 'ttl provided is invalid')
  return ttl
}

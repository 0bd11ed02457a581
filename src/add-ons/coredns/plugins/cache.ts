import { type Micros, seconds } from '../../../sim/time'
import type { DnsRecord } from '../../../userland/dns/message'
import type { Directive } from '../corefile'
import {
  after,
  once,
  type Plugin,
  type Query,
  type Reply,
  type Surroundings,
  unknownProperty,
  wrongCount,
} from '../plugin'
import { CorefileFault } from '../tokens'
import { type ZoneKey, zoneOf, zonesOf } from '../zones'

interface Kept {
  readonly reply: Reply
  readonly since: Micros
  readonly until: Micros
}

interface Limits {
  readonly capacity: number
  /** The maximum TTL of a cached response, in seconds. */
  readonly most: number
  readonly least: number
  /** Zones whose responses are never cached. */
  readonly off: readonly string[]
}

type Kind = 'success' | 'denial'

/**
 * How long a SERVFAIL response is cached. It is short so that a failing upstream is retried soon.
 */
const failureSeconds = 5
const usualCapacity = 9_984
/** Options that are accepted but have no effect. */
const passive = /^(prefetch|serve_stale|servfail|keepttl)$/

/**
 * CoreDNS's `cache` plugin: caches positive and negative responses by name and type until their TTL
 * expires.
 */
export const cache: Plugin = (lines, { keys, around }, next) => {
  const { zones, limits } = settingsOf(once(lines), keys)
  const store = new Store(around, limits)
  return (query) => {
    if (zoneOf(query.name, zones) === undefined) return next(query)
    const kept = store.find(query)
    return kept ?? after(next(query), (reply) => store.keep(query, reply))
  }
}

function settingsOf({ args, block }: Directive, keys: readonly ZoneKey[]) {
  const [first = ''] = args
  const hasTime = /^-?\d+$/.test(first)
  if (hasTime) checkTime(Number(first))
  const limits: { [kind in Kind]: Limits } = {
    success: { capacity: usualCapacity, most: hasTime ? Number(first) : 3_600, least: 5, off: [] },
    denial: { capacity: usualCapacity, most: hasTime ? Number(first) : 1_800, least: 5, off: [] },
  }
  for (const option of block) {
    const { name, args: words } = option
    if (name === 'success' || name === 'denial') {
      const [capacity, most, least] = words.map(Number)
      if (capacity === undefined) wrongCount(option)
      if (most !== undefined) checkTime(most)
      const own = limits[name]
      limits[name] = {
        capacity: capacity ?? own.capacity,
        most: most ?? own.most,
        least: least ?? own.least,
        off: own.off,
      }
    } else if (name === 'disable') {
      const [kind, ...zones] = words
      if (kind !== 'success' && kind !== 'denial') {
        throw new CorefileFault(`cache type for disable must be "success" or "denial"`)
      }
      limits[kind] = { ...limits[kind], off: zones.length > 0 ? zonesOf(zones, []) : ['.'] }
    } else if (!passive.test(name)) unknownProperty(option)
  }
  return { zones: zonesOf(hasTime ? args.slice(1) : args, keys), limits }
}

function checkTime(ttl: number): void {
  if (ttl <= 0) throw new CorefileFault(`cache TTL can not be zero or negative: ${ttl}`)
}

class Store {
  readonly #around: Surroundings
  readonly #limits: { readonly [kind in Kind]: Limits }
  readonly #kept: { readonly [kind in Kind]: Map<string, Kept> } = {
    success: new Map(),
    denial: new Map(),
  }

  constructor(around: Surroundings, limits: { readonly [kind in Kind]: Limits }) {
    this.#around = around
    this.#limits = limits
  }

  find({ name, type }: Query): Reply | undefined {
    const key = `${name} ${type}`
    const now = this.#around.monotonic()
    const kept = this.#kept.success.get(key) ?? this.#kept.denial.get(key)
    if (!kept || kept.until <= now) return undefined
    const age = Math.floor((now - kept.since) / seconds(1))
    return age === 0 ? kept.reply : aged(kept.reply, age)
  }

  keep({ name, type }: Query, reply: Reply): Reply {
    const isFailure = reply.code === 'SERVFAIL'
    const kind = reply.code === 'NOERROR' && reply.answers.length > 0 ? 'success' : 'denial'
    const { capacity, most, least, off } = this.#limits[kind]
    const ttl = ttlOf(reply, kind)
    const isKept = isFailure || (ttl !== undefined && /^(NOERROR|NXDOMAIN)$/.test(reply.code))
    if (!isKept || zoneOf(name, off) !== undefined) return reply
    const key = `${name} ${type}`
    for (const map of [this.#kept.success, this.#kept.denial]) map.delete(key)
    const entries = this.#kept[kind]
    if (entries.size >= capacity) entries.delete(entries.keys().next().value ?? '')
    const since = this.#around.monotonic()
    const time = isFailure ? failureSeconds : Math.min(most, Math.max(least, ttl ?? 0))
    const { error, ...told } = reply
    const shown = isFailure ? told : limited(told, time)
    entries.set(key, { reply: shown, since, until: since + seconds(time) })
    return isFailure ? reply : shown
  }
}

/**
 * Returns how long a reply may be cached, in seconds. For a negative reply the zone's SOA record
 * sets this (RFC 2308); undefined if the reply has no SOA record.
 */
function ttlOf({ answers, authority }: Reply, kind: Kind): number | undefined {
  if (kind === 'success') return Math.min(...answers.map(({ ttl }) => ttl))
  const soa = authority.find(({ type }) => type === 'SOA')
  return soa && Math.min(soa.ttl, Number(soa.data.split(' ').at(-1)))
}

const map = (reply: Reply, change: (ttl: number) => number): Reply => {
  const all = (records: readonly DnsRecord[]) =>
    records.map((record) => ({ ...record, ttl: change(record.ttl) }))
  return { ...reply, answers: all(reply.answers), authority: all(reply.authority) }
}

const limited = (reply: Reply, most: number) => map(reply, (ttl) => Math.min(ttl, most))
const aged = (reply: Reply, age: number) => map(reply, (ttl) => Math.max(0, ttl - age))

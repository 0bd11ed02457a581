import { type Micros, seconds } from '../../../sim/time'
import type { DnsRecord } from '../../../userland/dns/message'
import type { Directive } from '../corefile'
import {
  afterReply,
  onlyDirective,
  type Plugin,
  type PluginDeps,
  type Query,
  type Reply,
  unknownProperty,
  wrongArgCount,
} from '../plugin'
import { CorefileError } from '../tokens'
import { type ZoneKey, zoneOf, zonesOf } from '../zones'

interface CacheEntry {
  readonly reply: Reply
  readonly since: Micros
  readonly until: Micros
}

interface Limits {
  readonly capacity: number
  /** The maximum TTL of a cached response, in seconds. */
  readonly maxTtl: number
  readonly minTtl: number
  /** Zones whose responses are never cached. */
  readonly disabledZones: readonly string[]
}

type Kind = 'success' | 'denial'

/**
 * How long a SERVFAIL response is cached. It is short so that a failing upstream is retried soon.
 */
const servfailTtlSeconds = 5
const defaultCapacity = 9_984
/** The options of the `cache` plugin that are accepted but have no effect. */
const ignoredOptions = /^(prefetch|serve_stale|servfail|keepttl)$/

/**
 * CoreDNS's `cache` plugin: caches positive and negative responses by name and type until their TTL
 * expires.
 */
export const cache: Plugin = (lines, { keys, deps }, next) => {
  const { zones, limits } = settingsOf(onlyDirective(lines), keys)
  const store = new ResponseCache(deps, limits)
  return (query) => {
    if (zoneOf(query.name, zones) === undefined) return next(query)
    const cached = store.find(query)
    return cached ?? afterReply(next(query), (reply) => store.add(query, reply))
  }
}

function settingsOf({ args, block }: Directive, keys: readonly ZoneKey[]) {
  const [first = ''] = args
  const hasTtl = /^-?\d+$/.test(first)
  if (hasTtl) validateTtl(Number(first))
  const limits: { [kind in Kind]: Limits } = {
    success: {
      capacity: defaultCapacity,
      maxTtl: hasTtl ? Number(first) : 3_600,
      minTtl: 5,
      disabledZones: [],
    },
    denial: {
      capacity: defaultCapacity,
      maxTtl: hasTtl ? Number(first) : 1_800,
      minTtl: 5,
      disabledZones: [],
    },
  }
  for (const option of block) {
    const { name, args: values } = option
    if (name === 'success' || name === 'denial') {
      const [capacity, maxTtl, minTtl] = values.map(Number)
      if (capacity === undefined) wrongArgCount(option)
      if (maxTtl !== undefined) validateTtl(maxTtl)
      const current = limits[name]
      limits[name] = {
        capacity: capacity ?? current.capacity,
        maxTtl: maxTtl ?? current.maxTtl,
        minTtl: minTtl ?? current.minTtl,
        disabledZones: current.disabledZones,
      }
    } else if (name === 'disable') {
      const [kind, ...zones] = values
      if (kind !== 'success' && kind !== 'denial') {
        throw new CorefileError(`cache type for disable must be "success" or "denial"`)
      }
      limits[kind] = {
        ...limits[kind],
        disabledZones: zones.length > 0 ? zonesOf(zones, []) : ['.'],
      }
    } else if (!ignoredOptions.test(name)) unknownProperty(option)
  }
  return { zones: zonesOf(hasTtl ? args.slice(1) : args, keys), limits }
}

function validateTtl(ttl: number): void {
  if (ttl <= 0) throw new CorefileError(`cache TTL can not be zero or negative: ${ttl}`)
}

class ResponseCache {
  readonly #deps: PluginDeps
  readonly #limits: { readonly [kind in Kind]: Limits }
  readonly #entries: { readonly [kind in Kind]: Map<string, CacheEntry> } = {
    success: new Map(),
    denial: new Map(),
  }

  constructor(deps: PluginDeps, limits: { readonly [kind in Kind]: Limits }) {
    this.#deps = deps
    this.#limits = limits
  }

  find({ name, type }: Query): Reply | undefined {
    const key = `${name} ${type}`
    const now = this.#deps.monotonic()
    const entry = this.#entries.success.get(key) ?? this.#entries.denial.get(key)
    if (!entry || entry.until <= now) return undefined
    const age = Math.floor((now - entry.since) / seconds(1))
    return age === 0 ? entry.reply : subtractAge(entry.reply, age)
  }

  add({ name, type }: Query, reply: Reply): Reply {
    const isFailure = reply.code === 'SERVFAIL'
    const kind = reply.code === 'NOERROR' && reply.answers.length > 0 ? 'success' : 'denial'
    const { capacity, maxTtl, minTtl, disabledZones } = this.#limits[kind]
    const ttl = ttlOf(reply, kind)
    const isCacheable = isFailure || (ttl !== undefined && /^(NOERROR|NXDOMAIN)$/.test(reply.code))
    if (!isCacheable || zoneOf(name, disabledZones) !== undefined) return reply
    const key = `${name} ${type}`
    for (const table of [this.#entries.success, this.#entries.denial]) table.delete(key)
    const entries = this.#entries[kind]
    if (entries.size >= capacity) entries.delete(entries.keys().next().value ?? '')
    const since = this.#deps.monotonic()
    const lifetime = isFailure ? servfailTtlSeconds : Math.min(maxTtl, Math.max(minTtl, ttl ?? 0))
    const { error, ...withoutError } = reply
    const cached = isFailure ? withoutError : capTtls(withoutError, lifetime)
    entries.set(key, { reply: cached, since, until: since + seconds(lifetime) })
    return isFailure ? reply : cached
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

const mapTtls = (reply: Reply, change: (ttl: number) => number): Reply => {
  const all = (records: readonly DnsRecord[]) =>
    records.map((record) => ({ ...record, ttl: change(record.ttl) }))
  return { ...reply, answers: all(reply.answers), authority: all(reply.authority) }
}

const capTtls = (reply: Reply, maxTtl: number) => mapTtls(reply, (ttl) => Math.min(ttl, maxTtl))
const subtractAge = (reply: Reply, age: number) => mapTtls(reply, (ttl) => Math.max(0, ttl - age))

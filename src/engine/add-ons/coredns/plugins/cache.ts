import { type Micros, minutes, seconds } from '../../../sim/time'
import { type DnsRecord, headerBits } from '../../../userland/dns/message'
import type { CorefileDirective, CorefileLine } from '../corefile'
import {
  afterReply,
  type DnsQuery,
  type DnsReply,
  durationOf,
  onlyDirective,
  type Plugin,
  type PluginDeps,
  unknownProperty,
  wrongArgCount,
} from '../plugin'
import { CorefileError } from '../tokens'
import { type ZoneKey, zoneOf, zonesOf } from '../zones'

interface CacheEntry {
  readonly reply: DnsReply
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

interface Settings {
  readonly zones: readonly string[]
  readonly limits: { readonly [kind in Kind]: Limits }
  /** How long a SERVFAIL response is cached. */
  readonly servfailTtl: Micros
  /** How long after its expiry an entry may still be served (`serve_stale`). */
  readonly staleMax: Micros
  /** Whether an expired entry is served only if refreshing it fails (`serve_stale … verify`). */
  readonly verifiesStale: boolean
  /** Whether cached responses keep their original TTL (`keepttl`). */
  readonly keepsTtl: boolean
}

const servfailTtlMax: Micros = minutes(5)
const defaultCapacity = 9_984

/**
 * CoreDNS's `cache` plugin: caches positive and negative responses by name and type until their TTL
 * expires.
 */
export const cache: Plugin = (lines, { keys, deps }, next) => {
  const settings = settingsOf(onlyDirective(lines), keys)
  const store = new ResponseCache(deps, settings)
  return (query) => {
    if (zoneOf(query.name, settings.zones) === undefined) return next(query)
    const cached = store.find(query)
    if (!cached) return afterReply(next(query), (reply) => store.add(query, reply))
    if (!cached.isStale) return cached.reply
    const refreshed = afterReply(next(query), (reply) =>
      isAnswer(reply) ? store.add(query, reply) : cached.reply,
    )
    return settings.verifiesStale ? refreshed : cached.reply
  }
}

const isAnswer = ({ code }: DnsReply): boolean => code === 'NOERROR' || code === 'NXDOMAIN'

function settingsOf({ args, block }: CorefileDirective, keys: readonly ZoneKey[]): Settings {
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
    } else if (!/^(prefetch|serve_stale|servfail|keepttl)$/.test(name)) unknownProperty(option)
  }
  const find = (name: string) => block.findLast((option) => option.name === name)
  return {
    zones: zonesOf(hasTtl ? args.slice(1) : args, keys),
    limits,
    servfailTtl: parseServfail(find('servfail')),
    ...parseServeStale(find('serve_stale')),
    keepsTtl: find('keepttl') !== undefined,
  }
}

function parseServfail(option: CorefileLine | undefined): Micros {
  if (option && option.args.length !== 1) wrongArgCount(option)
  const ttl = durationOf(option?.args[0] ?? '5s')
  if (ttl < 0) throw new CorefileError('invalid negative ttl for servfail')
  if (ttl <= servfailTtlMax) return ttl
  throw new CorefileError('caching SERVFAIL responses over 5 minutes is not permitted')
}

function parseServeStale(
  option: CorefileLine | undefined,
): Pick<Settings, 'staleMax' | 'verifiesStale'> {
  if (!option) return { staleMax: 0, verifiesStale: false }
  if (option.args.length > 2) wrongArgCount(option)
  const [duration = '1h', mode = 'immediate'] = option.args
  const staleMax = durationOf(duration)
  if (staleMax < 0) throw new CorefileError('invalid negative duration for serve_stale')
  if (!/^(immediate|verify)$/i.test(mode)) {
    throw new CorefileError(`invalid value for serve_stale refresh mode: ${mode}`)
  }
  return { staleMax, verifiesStale: mode.toLowerCase() === 'verify' }
}

function validateTtl(ttl: number): void {
  if (ttl <= 0) throw new CorefileError(`cache TTL can not be zero or negative: ${ttl}`)
}

class ResponseCache {
  readonly #deps: PluginDeps
  readonly #settings: Settings
  readonly #entries: { readonly [kind in Kind]: Map<string, CacheEntry> } = {
    success: new Map(),
    denial: new Map(),
  }

  constructor(deps: PluginDeps, settings: Settings) {
    this.#deps = deps
    this.#settings = settings
  }

  /** Returns the cached reply to a query. Undefined if there is none that may be served. */
  find({
    name,
    type,
  }: DnsQuery): { readonly reply: DnsReply; readonly isStale: boolean } | undefined {
    const { staleMax, keepsTtl } = this.#settings
    const key = `${name} ${type}`
    const now = this.#deps.monotonic()
    const entry = this.#entries.success.get(key) ?? this.#entries.denial.get(key)
    if (!entry || entry.until + staleMax <= now) return undefined
    const age = keepsTtl ? 0 : Math.floor((now - entry.since) / seconds(1))
    const reply = age === 0 ? entry.reply : subtractAge(entry.reply, age)
    // CoreDNS marks every cached response as authoritative, for the sake of old clients.
    return { reply: { ...reply, bits: reply.bits | headerBits.aa }, isStale: entry.until <= now }
  }

  add({ name, type }: DnsQuery, reply: DnsReply): DnsReply {
    const isFailure = reply.code === 'SERVFAIL'
    const kind = reply.code === 'NOERROR' && reply.answers.length > 0 ? 'success' : 'denial'
    const { capacity, maxTtl, minTtl, disabledZones } = this.#settings.limits[kind]
    const { servfailTtl } = this.#settings
    const ttl = ttlOf(reply, kind)
    const isCacheable = isFailure ? servfailTtl > 0 : ttl !== undefined && isAnswer(reply)
    if (!isCacheable || zoneOf(name, disabledZones) !== undefined) return reply
    const key = `${name} ${type}`
    for (const table of [this.#entries.success, this.#entries.denial]) table.delete(key)
    const entries = this.#entries[kind]
    if (entries.size >= capacity) entries.delete(entries.keys().next().value ?? '')
    const since = this.#deps.monotonic()
    const lifetime = Math.min(maxTtl, Math.max(minTtl, ttl ?? 0))
    const { error, ...withoutError } = reply
    const cached = isFailure ? withoutError : capTtls(withoutError, lifetime)
    entries.set(key, {
      reply: cached,
      since,
      until: since + (isFailure ? servfailTtl : seconds(lifetime)),
    })
    return isFailure ? reply : cached
  }
}

/**
 * Returns how long a reply may be cached, in seconds. For a negative reply the zone's SOA record
 * sets this (RFC 2308); undefined if the reply has no SOA record.
 */
function ttlOf({ answers, authority }: DnsReply, kind: Kind): number | undefined {
  if (kind === 'success') return Math.min(...answers.map(({ ttl }) => ttl))
  const soa = authority.find(({ type }) => type === 'SOA')
  return soa && Math.min(soa.ttl, Number(soa.data.split(' ').at(-1)))
}

const mapTtls = (reply: DnsReply, change: (ttl: number) => number): DnsReply => {
  const all = (records: readonly DnsRecord[]) =>
    records.map((record) => ({ ...record, ttl: change(record.ttl) }))
  return { ...reply, answers: all(reply.answers), authority: all(reply.authority) }
}

const capTtls = (reply: DnsReply, maxTtl: number) => mapTtls(reply, (ttl) => Math.min(ttl, maxTtl))
const subtractAge = (reply: DnsReply, age: number) =>
  mapTtls(reply, (ttl) => Math.max(0, ttl - age))

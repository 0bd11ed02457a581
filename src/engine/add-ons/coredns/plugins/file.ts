import { type Micros, seconds } from '../../../sim/time'
import type { DnsRecord } from '../../../userland/dns/message'
import type { CorefileDirective } from '../corefile'
import {
  afterReply,
  authoritative,
  type BlockContext,
  type DnsQuery,
  fallsThrough,
  type Handler,
  type Plugin,
  type ReplyOrFuture,
  unknownProperty,
  wrongArgCount,
} from '../plugin'
import { CorefileError } from '../tokens'
import { parseZone } from '../zone-file'
import { isWithin, zoneOf, zonesOf } from '../zones'

const aliasesMax = 8
/** The minimum time between two checks of a zone file for changes. */
const reloadInterval: Micros = seconds(60)

/** CoreDNS's `file` plugin: answers from zone files. */
export const file: Plugin = (lines, block, next) =>
  lines.reduceRight((fallback, line) => zonesFrom(line, block, fallback), next)

function zonesFrom(line: CorefileDirective, block: BlockContext, next: Handler): Handler {
  const [path, ...zoneArgs] = line.args
  if (path === undefined) wrongArgCount(line)
  let fallthroughZones: readonly string[] | undefined
  for (const option of line.block) {
    if (option.name === 'fallthrough')
      fallthroughZones = option.args.length > 0 ? zonesOf(option.args, []) : ['.']
    else if (option.name !== 'reload' && option.name !== 'upstream') unknownProperty(option)
  }
  const names = zonesOf(zoneArgs, block.keys)
  const zones = new Map(names.map((zone) => [zone, new Zone(path as string, zone, block)]))
  return (query) => {
    const zone = zones.get(zoneOf(query.name, names) ?? '')
    return (
      zone?.answer(query, 0, fallsThrough(fallthroughZones, query.name) ? next : undefined) ??
      next(query)
    )
  }
}

class Zone {
  readonly #path: string
  readonly #zone: string
  readonly #block: BlockContext
  #records: readonly DnsRecord[]
  #checkedAt: Micros

  constructor(path: string, zone: string, block: BlockContext) {
    this.#path = path
    this.#zone = zone
    this.#block = block
    this.#checkedAt = block.deps.monotonic()
    this.#records = this.#read()
  }

  #read(): readonly DnsRecord[] {
    const text = this.#block.deps.read(this.#path)
    if (text === undefined) throw new CorefileError(`open ${this.#path}: no such file or directory`)
    const records = parseZone(text, this.#zone)
    if (typeof records === 'string')
      throw new CorefileError(`file "${this.#path}" has a record that is none: "${records}"`)
    if (!records.some(({ type, name }) => type === 'SOA' && name === this.#zone))
      throw new CorefileError(`file "${this.#path}" has no SOA record for origin ${this.#zone}`)
    return records
  }

  /**
   * Rereads the zone file if a check is due, and loads its records if the SOA serial has changed.
   */
  #reloadIfChanged(): void {
    const { monotonic, log } = this.#block.deps
    if (monotonic() - this.#checkedAt < reloadInterval) return
    this.#checkedAt = monotonic()
    try {
      const records = this.#read()
      const serial = serialOf(records)
      if (serial === serialOf(this.#records)) return
      this.#records = records
      const description = `zone "${this.#zone}" in "${this.#path}" with ${serial} SOA serial`
      log('INFO', `plugin/file: Successfully reloaded ${description}`)
    } catch (error) {
      if (!(error instanceof CorefileError)) throw error
      log('ERROR', `plugin/file: Parsing zone "${this.#zone}": ${error.message}`)
    }
  }

  answer(query: DnsQuery, depth: number, fallback?: Handler): ReplyOrFuture {
    this.#reloadIfChanged()
    const { name, type } = query
    const records = this.#recordsFor(name)
    const authority = this.#records.filter((record) => record.type === 'SOA')
    if (records.length === 0) {
      const isEmptyNonTerminal = this.#records.some((record) => record.name.endsWith(`.${name}`))
      if (fallback && !isEmptyNonTerminal) return fallback(query)
      return authoritative([], { authority, code: isEmptyNonTerminal ? 'NOERROR' : 'NXDOMAIN' })
    }
    const found = records.filter((record) => type === 'ANY' || record.type === type)
    if (found.length > 0) return authoritative(found)
    const alias = records.find((record) => record.type === 'CNAME')
    if (!alias || depth >= aliasesMax) return authoritative([], { authority })
    const target = { ...query, name: alias.data, message: { ...query.message, name: alias.data } }
    const targetReply = isWithin(alias.data, this.#zone)
      ? this.answer(target, depth + 1)
      : this.#block.lookup(target)
    return afterReply(targetReply, ({ answers }) => authoritative([alias, ...answers]))
  }

  /** Returns the records of a name, or else those of the closest matching wildcard. */
  #recordsFor(name: string): readonly DnsRecord[] {
    const records = this.#records.filter((record) => record.name === name)
    if (records.length > 0) return records
    for (let index = name.indexOf('.'); index >= 0; index = name.indexOf('.', index + 1)) {
      const parent = name.slice(index + 1)
      if (!isWithin(parent, this.#zone)) return []
      const wildcards = this.#records.filter((record) => record.name === `*.${parent}`)
      if (wildcards.length > 0) return wildcards.map((wildcard) => ({ ...wildcard, name }))
      if (this.#records.some((record) => isWithin(record.name, parent))) return []
    }
    return []
  }
}

const serialOf = (records: readonly DnsRecord[]) =>
  records.find(({ type }) => type === 'SOA')?.data.split(' ')[2]

import { type Micros, seconds } from '../../../sim/time'
import type { DnsRecord } from '../../../userland/dns/message'
import type { Directive } from '../corefile'
import {
  type Answer,
  after,
  authoritative,
  type Block,
  type Handler,
  isPassedOn,
  type Plugin,
  type Query,
  unknownProperty,
  wrongCount,
} from '../plugin'
import { CorefileFault } from '../tokens'
import { parseZone } from '../zone-file'
import { isWithin, zoneOf, zonesOf } from '../zones'

const aliasesMax = 8
/** The minimum time between two checks of a zone file for changes. */
const lookEvery: Micros = seconds(60)

/** CoreDNS's `file` plugin: answers from zone files. */
export const file: Plugin = (lines, block, next) =>
  lines.reduceRight((rest, line) => zonesFrom(line, block, rest), next)

function zonesFrom(line: Directive, block: Block, next: Handler): Handler {
  const [path, ...named] = line.args
  if (path === undefined) wrongCount(line)
  let passesOn: readonly string[] | undefined
  for (const option of line.block) {
    if (option.name === 'fallthrough')
      passesOn = option.args.length > 0 ? zonesOf(option.args, []) : ['.']
    else if (option.name !== 'reload' && option.name !== 'upstream') unknownProperty(option)
  }
  const names = zonesOf(named, block.keys)
  const zones = new Map(names.map((zone) => [zone, new Zone(path as string, zone, block)]))
  return (query) => {
    const zone = zones.get(zoneOf(query.name, names) ?? '')
    return (
      zone?.answer(query, 0, isPassedOn(passesOn, query.name) ? next : undefined) ?? next(query)
    )
  }
}

class Zone {
  readonly #path: string
  readonly #zone: string
  readonly #block: Block
  #records: readonly DnsRecord[]
  #lookedAt: Micros

  constructor(path: string, zone: string, block: Block) {
    this.#path = path
    this.#zone = zone
    this.#block = block
    this.#lookedAt = block.around.monotonic()
    this.#records = this.#read()
  }

  #read(): readonly DnsRecord[] {
    const text = this.#block.around.read(this.#path)
    if (text === undefined) throw new CorefileFault(`open ${this.#path}: no such file or directory`)
    const records = parseZone(text, this.#zone)
    if (typeof records === 'string')
      throw new CorefileFault(`file "${this.#path}" has a record that is none: "${records}"`)
    if (!records.some(({ type, name }) => type === 'SOA' && name === this.#zone))
      throw new CorefileFault(`file "${this.#path}" has no SOA record for origin ${this.#zone}`)
    return records
  }

  /**
   * Rereads the zone file if a check is due, and loads its records if the SOA serial has changed.
   */
  #renew(): void {
    const { monotonic, say } = this.#block.around
    if (monotonic() - this.#lookedAt < lookEvery) return
    this.#lookedAt = monotonic()
    try {
      const records = this.#read()
      const serial = serialOf(records)
      if (serial === serialOf(this.#records)) return
      this.#records = records
      const what = `zone "${this.#zone}" in "${this.#path}" with ${serial} SOA serial`
      say('INFO', `plugin/file: Successfully reloaded ${what}`)
    } catch (fault) {
      if (!(fault instanceof CorefileFault)) throw fault
      say('ERROR', `plugin/file: Parsing zone "${this.#zone}": ${fault.message}`)
    }
  }

  answer(query: Query, depth: number, rest?: Handler): Answer {
    this.#renew()
    const { name, type } = query
    const own = this.#of(name)
    const authority = this.#records.filter((one) => one.type === 'SOA')
    if (own.length === 0) {
      const isBetween = this.#records.some((one) => one.name.endsWith(`.${name}`))
      if (rest && !isBetween) return rest(query)
      return authoritative([], { authority, code: isBetween ? 'NOERROR' : 'NXDOMAIN' })
    }
    const found = own.filter((one) => type === 'ANY' || one.type === type)
    if (found.length > 0) return authoritative(found)
    const alias = own.find((one) => one.type === 'CNAME')
    if (!alias || depth >= aliasesMax) return authoritative([], { authority })
    const target = { ...query, name: alias.data, message: { ...query.message, name: alias.data } }
    const asked = isWithin(alias.data, this.#zone)
      ? this.answer(target, depth + 1)
      : this.#block.ask(target)
    return after(asked, ({ answers }) => authoritative([alias, ...answers]))
  }

  /** Returns the records of a name, or else those of the closest matching wildcard. */
  #of(name: string): readonly DnsRecord[] {
    const own = this.#records.filter((one) => one.name === name)
    if (own.length > 0) return own
    for (let at = name.indexOf('.'); at >= 0; at = name.indexOf('.', at + 1)) {
      const above = name.slice(at + 1)
      if (!isWithin(above, this.#zone)) return []
      const wild = this.#records.filter((one) => one.name === `*.${above}`)
      if (wild.length > 0) return wild.map((one) => ({ ...one, name }))
      if (this.#records.some((one) => isWithin(one.name, above))) return []
    }
    return []
  }
}

const serialOf = (records: readonly DnsRecord[]) =>
  records.find(({ type }) => type === 'SOA')?.data.split(' ')[2]

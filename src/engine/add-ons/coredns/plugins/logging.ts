import { hasBit, headerBits } from '../../../userland/dns/message'
import type { CorefileLine } from '../corefile'
import { packetOf } from '../packet'
import {
  afterReply,
  type DnsQuery,
  type DnsReply,
  type Plugin,
  unknownProperty,
  wrongArgCount,
} from '../plugin'
import { CorefileError } from '../tokens'
import { isWithin, toFqdn } from '../zones'

const commonLogFormat =
  '{remote}:{port} - {>id} "{type} {class} {name} {proto} {size} {>do} {>bufsize}" {rcode} {>rflags} {rsize} {duration}'
const classes = /^(all|success|denial|error)$/
/** The minimum duration logged for a query: about what real CoreDNS needs to answer from memory. */
const durationMinMicros = 60

/** CoreDNS's `errors` plugin: logs why a query failed. */
export const errors: Plugin =
  (_, { deps }, next) =>
  (query) =>
    afterReply(next(query), (reply) => {
      if (reply.error !== undefined) {
        const code = { SERVFAIL: 2, REFUSED: 5 }[reply.code as string] ?? 0
        deps.log('ERROR', `plugin/errors: ${code} ${query.name} ${query.type}: ${reply.error}`)
      }
      return reply
    })

interface Rule {
  readonly zone: string
  readonly format: string
  readonly classes: readonly string[]
}

/** CoreDNS's `log` plugin: logs one line per query. */
export const log: Plugin = (lines, { deps }, next) => {
  const rules = lines.flatMap(({ args, block }): Rule[] => {
    const blockClasses = block.flatMap(classesOf)
    const format =
      args.length > 1 && args.at(-1)?.includes('{') ? (args.at(-1) as string) : undefined
    const zones = format === undefined ? args : args.slice(0, -1)
    const text = (format ?? '{common}')
      .replaceAll('{common}', commonLogFormat)
      .replaceAll('{combined}', `${commonLogFormat} "{>opcode}"`)
    const names = zones.length > 0 ? zones.map(toFqdn) : ['.']
    return names.map((zone) => ({
      zone,
      format: text,
      classes: blockClasses.length > 0 ? blockClasses : ['all'],
    }))
  })
  return (query) => {
    const rule = rules.find(({ zone }) => isWithin(query.name, zone))
    if (!rule) return next(query)
    const startedAt = deps.monotonic()
    return afterReply(next(query), (reply) => {
      if (rule.classes.includes('all') || rule.classes.includes(classOf(reply))) {
        const duration = deps.monotonic() - startedAt + durationMinMicros + (query.message.id % 90)
        deps.log('INFO', formatLine(rule.format, query, reply, duration))
      }
      return reply
    })
  }
}

function classesOf(option: CorefileLine): readonly string[] {
  if (option.name !== 'class') unknownProperty(option)
  if (option.args.length === 0) wrongArgCount(option)
  const unknown = option.args.find((word) => !classes.test(word))
  if (unknown !== undefined) throw new CorefileError(`invalid Class: ${unknown}`)
  return option.args
}

function classOf({ code, answers }: DnsReply): string {
  if (code === 'NXDOMAIN' || (code === 'NOERROR' && answers.length === 0)) return 'denial'
  return code === 'NOERROR' ? 'success' : 'error'
}

function formatLine(format: string, query: DnsQuery, reply: DnsReply, duration: number): string {
  const { message, protocol } = query
  const answer = packetOf(query, reply)
  const flags = (Object.keys(headerBits) as (keyof typeof headerBits)[]).filter((bit) =>
    hasBit(answer.message, bit),
  )
  const values: { readonly [label: string]: string | number } = {
    remote: query.client,
    port: query.port,
    '>id': message.id,
    type: query.type,
    class: 'IN',
    name: query.name,
    proto: protocol,
    size: query.size,
    '>do': 'false',
    '>bufsize': protocol === 'tcp' ? 65_535 : (message.udpSize ?? 512),
    rcode: reply.code,
    '>rflags': flags.join(','),
    rsize: answer.text.length,
    '>opcode': 0,
    duration: `${duration / 1_000_000}s`,
  }
  return format.replace(/\{([^{}]+)\}/g, (_, label: string) => `${values[label] ?? '-'}`)
}

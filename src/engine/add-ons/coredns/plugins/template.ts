import type { Captures, Expression } from '../../../std/regex/expression'
import type { DnsRecord, ResponseCode } from '../../../userland/dns/message'
import { recordTypes } from '../../../userland/dns/record-data'
import type { CorefileDirective } from '../corefile'
import {
  afterReply,
  authoritative,
  type DnsQuery,
  type DnsReply,
  fallsThrough,
  type Handler,
  type Plugin,
  type ReplyOrFuture,
  replyOf,
  wrongArgCount,
} from '../plugin'
import { throwParseError } from '../tokens'
import { toFqdn, type ZoneKey, zoneOf, zonesOf } from '../zones'
import { regexOf } from './rewrite'

interface Template {
  readonly type: string
  readonly zones: readonly string[]
  readonly patterns: readonly Expression[]
  readonly sections: { readonly [section in Section]: readonly string[] }
  readonly code: ResponseCode
  readonly fallthroughZones: readonly string[] | undefined
}

type Section = 'answer' | 'additional' | 'authority'

const codes = /^(NOERROR|FORMERR|SERVFAIL|NXDOMAIN|NOTIMP|REFUSED)$/

/**
 * CoreDNS's `template` plugin: synthesizes responses by expanding record templates with values from
 * the query.
 */
export const template: Plugin = (lines, { keys, lookup }, next) =>
  lines.reduceRight((rest, line) => {
    const parsed = parseTemplate(line, keys)
    return (query) => {
      const reply = answerOf(parsed, query)
      return reply ? resolveAlias(reply, query, lookup) : rest(query)
    }
  }, next)

/** Appends the addresses of a CNAME's target, which a stub resolver doesn't look up itself. */
function resolveAlias(reply: DnsReply, query: DnsQuery, lookup: Handler): ReplyOrFuture {
  const name = reply.answers.find(({ type }) => type === 'CNAME')?.data
  if (name === undefined || (query.type !== 'A' && query.type !== 'AAAA')) return reply
  const target = lookup({ ...query, name, message: { ...query.message, name } })
  return afterReply(target, ({ answers }) => ({
    ...reply,
    answers: [...reply.answers, ...answers],
  }))
}

function parseTemplate(line: CorefileDirective, keys: readonly ZoneKey[]): Template {
  const [kind, type, ...zones] = line.args
  if (kind === undefined || type === undefined) wrongArgCount(line)
  if (!/^(IN|CH|HS|ANY)$/i.test(kind as string))
    throwParseError(line.last, `invalid query class ${kind}`)
  const recordType = (type as string).toUpperCase()
  if (!recordTypes.has(recordType)) throwParseError(line.last, `invalid RR class ${type}`)
  const sections = { answer: [] as string[], additional: [] as string[], authority: [] as string[] }
  const patterns: Expression[] = []
  let code: ResponseCode = 'NOERROR'
  let fallthroughZones: readonly string[] | undefined
  for (const option of line.block) {
    const { name, args, last } = option
    if (name === 'fallthrough') {
      fallthroughZones = args.length > 0 ? zonesOf(args, []) : ['.']
      continue
    }
    if (args.length === 0 && name !== 'upstream') wrongArgCount(option)
    if (name === 'match') {
      for (const text of args) {
        patterns.push(regexOf(text) ?? throwParseError(last, `could not parse regex: ${text}`))
      }
    } else if (name === 'answer' || name === 'additional' || name === 'authority') {
      sections[name].push(...args)
    } else if (name === 'rcode') {
      const text = (args[0] as string).toUpperCase()
      if (!codes.test(text)) throwParseError(last, `unknown rcode ${args[0]}`)
      code = text as ResponseCode
    } else if (name !== 'ederror' && name !== 'upstream') wrongArgCount(option)
  }
  return {
    type: recordType,
    zones: zonesOf(zones, keys),
    patterns,
    sections,
    code,
    fallthroughZones,
  }
}

/**
 * Answers a query from a template. Undefined if the query should go to the next template or plugin.
 */
function answerOf(template: Template, query: DnsQuery): DnsReply | undefined {
  const { type, zones, patterns, sections, code, fallthroughZones } = template
  const zone = zoneOf(query.name, zones)
  if (zone === undefined || (type !== 'ANY' && type !== query.type)) return undefined
  let match: Captures | undefined
  for (const pattern of patterns) match ??= pattern.exec(query.name)
  if (patterns.length > 0 && !match) {
    return fallsThrough(fallthroughZones, query.name) ? undefined : replyOf('SERVFAIL')
  }
  const expandSection = (section: Section) =>
    sections[section].map((text) => parseRecord(expand(text, { query, zone, match })))
  const all = { answers: expandSection('answer'), authority: expandSection('authority') }
  const additional = expandSection('additional')
  if ([...all.answers, ...all.authority, ...additional].includes(undefined))
    return replyOf('SERVFAIL')
  const asRecords = (records: readonly (DnsRecord | undefined)[]) => records as readonly DnsRecord[]
  return authoritative(asRecords(all.answers), {
    code,
    authority: asRecords(all.authority),
    additional: asRecords(additional),
  })
}

interface Values {
  readonly query: DnsQuery
  readonly zone: string
  readonly match: Captures | undefined
}

/**
 * Expands the supported subset of Go templates: `{{ .Name }}`, `{{ .Group.a }}`, `{{ index .Match 1
 * }}`, `{{ parseInt .Group.b 16 8 }}`.
 */
function expand(text: string, values: Values): string {
  return text.replace(/\{\{([^{}]*)\}\}/g, (_, inner: string) => {
    const [first = '', second = '', third = ''] = inner.replace(/^-|-$/g, '').trim().split(/\s+/)
    if (first === 'index') return values.match?.groups[Number(third)] ?? ''
    if (first === 'parseInt')
      return String(Number.parseInt(fieldValue(second, values), Number(third)))
    return fieldValue(first, values)
  })
}

function fieldValue(path: string, { query, zone, match }: Values): string {
  const [, name = '', key = ''] = /^\.(\w+)(?:\.(\w+))?$/.exec(path) ?? []
  if (name === 'Group') return match?.named.get(key) ?? ''
  const fields: { readonly [name: string]: string } = {
    Name: query.name,
    Zone: zone,
    Class: 'IN',
    Type: query.type,
    Remote: query.client,
    Question: query.name,
  }
  return Object.hasOwn(fields, name) ? (fields[name] as string) : ''
}

/**
 * Parses a record in zone file format, such as `web.example. 60 IN A 10.0.0.1`. Undefined if it is
 * invalid.
 */
export function parseRecord(text: string): DnsRecord | undefined {
  const [name = '', ...tokens] = text.trim().split(/\s+/)
  let ttl = 3_600
  while (tokens[0] !== undefined && /^(\d+|IN|ANY)$/i.test(tokens[0])) {
    const token = tokens.shift() as string
    if (/^\d+$/.test(token)) ttl = Number(token)
  }
  const type = tokens.shift()?.toUpperCase() ?? ''
  if (!recordTypes.has(type) || tokens.length === 0) return undefined
  const endsWithName = /^(CNAME|NS|PTR|SRV|MX)$/.test(type)
  const values = tokens
    .filter((token) => !/^[()]$/.test(token))
    .map((token) => token.replace(/^\(|\)$/g, ''))
  const last = values.pop() as string
  const data = [...values, endsWithName ? toFqdn(last) : last].join(' ')
  return { name: toFqdn(name), type, ttl, data }
}

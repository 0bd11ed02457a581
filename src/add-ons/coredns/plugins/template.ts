import type { DnsRecord, ResponseCode } from '../../../userland/dns/message'
import { recordTypes } from '../../../userland/dns/record-data'
import type { Captures, Expression } from '../../../userland/regex/expression'
import type { Directive } from '../corefile'
import {
  type Answer,
  authoritative,
  isPassedOn,
  type Plugin,
  type Query,
  replyOf,
  wrongCount,
} from '../plugin'
import { faultAt } from '../tokens'
import { wholeName, type ZoneKey, zoneOf, zonesOf } from '../zones'
import { regexOf } from './rewrite'

interface Template {
  readonly type: string
  readonly zones: readonly string[]
  readonly patterns: readonly Expression[]
  readonly sections: { readonly [section in Section]: readonly string[] }
  readonly code: ResponseCode
  readonly passesOn: readonly string[] | undefined
}

type Section = 'answer' | 'additional' | 'authority'

const codes = /^(NOERROR|FORMERR|SERVFAIL|NXDOMAIN|NOTIMP|REFUSED)$/

/**
 * CoreDNS's `template` plugin: synthesizes responses by expanding record templates with values from
 * the query.
 */
export const template: Plugin = (lines, { keys }, next) =>
  lines.reduceRight((rest, line) => {
    const own = templateOf(line, keys)
    return (query) => answerOf(own, query) ?? rest(query)
  }, next)

function templateOf(line: Directive, keys: readonly ZoneKey[]): Template {
  const [kind, type, ...zones] = line.args
  if (kind === undefined || type === undefined) wrongCount(line)
  if (!/^(IN|CH|HS|ANY)$/i.test(kind as string)) faultAt(line.last, `invalid query class ${kind}`)
  const wanted = (type as string).toUpperCase()
  if (!recordTypes.has(wanted)) faultAt(line.last, `invalid RR class ${type}`)
  const sections = { answer: [] as string[], additional: [] as string[], authority: [] as string[] }
  const patterns: Expression[] = []
  let code: ResponseCode = 'NOERROR'
  let passesOn: readonly string[] | undefined
  for (const option of line.block) {
    const { name, args, last } = option
    if (name === 'fallthrough') {
      passesOn = args.length > 0 ? zonesOf(args, []) : ['.']
      continue
    }
    if (args.length === 0 && name !== 'upstream') wrongCount(option)
    if (name === 'match') {
      for (const text of args) {
        patterns.push(regexOf(text) ?? faultAt(last, `could not parse regex: ${text}`))
      }
    } else if (name === 'answer' || name === 'additional' || name === 'authority') {
      sections[name].push(...args)
    } else if (name === 'rcode') {
      const text = (args[0] as string).toUpperCase()
      if (!codes.test(text)) faultAt(last, `unknown rcode ${args[0]}`)
      code = text as ResponseCode
    } else if (name !== 'ederror' && name !== 'upstream') wrongCount(option)
  }
  return { type: wanted, zones: zonesOf(zones, keys), patterns, sections, code, passesOn }
}

/**
 * Answers a query from a template. Undefined if the query should go to the next template or plugin.
 */
function answerOf(template: Template, query: Query): Answer | undefined {
  const { type, zones, patterns, sections, code, passesOn } = template
  const zone = zoneOf(query.name, zones)
  if (zone === undefined || (type !== 'ANY' && type !== query.type)) return undefined
  let match: Captures | undefined
  for (const pattern of patterns) match ??= pattern.exec(query.name)
  if (patterns.length > 0 && !match) {
    return isPassedOn(passesOn, query.name) ? undefined : replyOf('SERVFAIL')
  }
  const filled = (section: Section) =>
    sections[section].map((text) => recordOf(fill(text, { query, zone, match })))
  const all = { answers: filled('answer'), authority: filled('authority') }
  const additional = filled('additional')
  if ([...all.answers, ...all.authority, ...additional].includes(undefined))
    return replyOf('SERVFAIL')
  const known = (records: readonly (DnsRecord | undefined)[]) => records as readonly DnsRecord[]
  return authoritative(known(all.answers), {
    code,
    authority: known(all.authority),
    additional: known(additional),
  })
}

interface Values {
  readonly query: Query
  readonly zone: string
  readonly match: Captures | undefined
}

/**
 * Expands the supported subset of Go templates: `{{ .Name }}`, `{{ .Group.a }}`, `{{ index .Match 1
 * }}`, `{{ parseInt .Group.b 16 8 }}`.
 */
function fill(text: string, values: Values): string {
  return text.replace(/\{\{([^{}]*)\}\}/g, (_, inner: string) => {
    const [first = '', second = '', third = ''] = inner.replace(/^-|-$/g, '').trim().split(/\s+/)
    if (first === 'index') return values.match?.groups[Number(third)] ?? ''
    if (first === 'parseInt') return String(Number.parseInt(textAt(second, values), Number(third)))
    return textAt(first, values)
  })
}

function textAt(path: string, { query, zone, match }: Values): string {
  const [, name = '', key = ''] = /^\.(\w+)(?:\.(\w+))?$/.exec(path) ?? []
  if (name === 'Group') return match?.named.get(key) ?? ''
  const known: { readonly [name: string]: string } = {
    Name: query.name,
    Zone: zone,
    Class: 'IN',
    Type: query.type,
    Remote: query.client,
    Question: query.name,
  }
  return Object.hasOwn(known, name) ? (known[name] as string) : ''
}

/**
 * Parses a record in zone file format, such as `web.example. 60 IN A 10.0.0.1`. Undefined if it is
 * invalid.
 */
export function recordOf(text: string): DnsRecord | undefined {
  const [name = '', ...words] = text.trim().split(/\s+/)
  let ttl = 3_600
  while (words[0] !== undefined && /^(\d+|IN|ANY)$/i.test(words[0])) {
    const word = words.shift() as string
    if (/^\d+$/.test(word)) ttl = Number(word)
  }
  const type = words.shift()?.toUpperCase() ?? ''
  if (!recordTypes.has(type) || words.length === 0) return undefined
  const isNamed = /^(CNAME|NS|PTR|SRV|MX)$/.test(type)
  const values = words
    .filter((word) => !/^[()]$/.test(word))
    .map((word) => word.replace(/^\(|\)$/g, ''))
  const last = values.pop() as string
  const data = [...values, isNamed ? wholeName(last) : last].join(' ')
  return { name: wholeName(name), type, ttl, data }
}

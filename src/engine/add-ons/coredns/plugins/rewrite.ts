import { Expression } from '../../../std/regex/expression'
import type { DnsRecord, ResponseCode } from '../../../userland/dns/message'
import { recordTypes } from '../../../userland/dns/record-data'
import type { CorefileDirective } from '../corefile'
import { afterReply, type DnsQuery, type DnsReply, type Plugin, replyOf } from '../plugin'
import { CorefileError } from '../tokens'
import { toFqdn } from '../zones'

type NameRewrite = (name: string) => string | undefined
type Restore = (reply: DnsReply) => DnsReply

interface Rule {
  readonly isLast: boolean
  /**
   * Returns the rewritten query and the function to apply to its reply. Undefined if the rule
   * doesn't match.
   */
  apply(query: DnsQuery): { readonly query: DnsQuery; readonly restore: Restore } | undefined
}

const regexMax = 10_000
const unchanged: Restore = (reply) => reply
const fail = (text: string): never => {
  throw new CorefileError(text)
}

/**
 * CoreDNS's `rewrite` plugin: modifies a query before the later plugins see it, and modifies the
 * reply on its way back.
 */
export const rewrite: Plugin = (lines, _, next) => {
  const rules = lines.map(parseRule)
  return (query) => {
    let rewritten = query
    const restores: Restore[] = []
    for (const rule of rules) {
      const applied = rule.apply(rewritten)
      if (!applied) continue
      rewritten = applied.query
      restores.push(applied.restore)
      if (rule.isLast) break
    }
    if (restores.length === 0) return next(query)
    return afterReply(next(rewritten), (reply) =>
      restores.reduceRight((current, restore) => restore(current), reply),
    )
  }
}

function parseRule({ args, block }: CorefileDirective): Rule {
  const tokens = [...args, ...block.flatMap((line) => [line.name, ...line.args])]
  const [first = '', ...others] = tokens
  const hasMode = /^(continue|stop)$/i.test(first)
  const isLast = first.toLowerCase() !== 'continue'
  const [field, ...rest] = hasMode ? others : tokens
  if (tokens.length === 0) fail('no rule type specified for rewrite')
  if (field === undefined) fail(`${first.toLowerCase()} rule must begin with a rule type`)
  const apply = parseFieldRule(field as string, rest)
  return { isLast, apply }
}

function parseFieldRule(field: string, rest: readonly string[]): Rule['apply'] {
  const kind = field.toLowerCase()
  if (kind === 'name') return nameRule(rest)
  if (kind === 'answer') fail('response rewrites must begin with a name rule')
  if (kind === 'type' || kind === 'class') {
    const [from = '', to = ''] = rest.map((token) => token.toUpperCase())
    if (rest.length !== 2) fail(`${kind} rules must have exactly two arguments`)
    if (kind === 'class') return () => undefined
    for (const type of [from, to]) if (!recordTypes.has(type)) fail(`invalid type "${type}"`)
    return (query) =>
      query.type === from
        ? {
            query: { ...query, type: to, message: { ...query.message, type: to } },
            restore: unchanged,
          }
        : undefined
  }
  if (kind === 'ttl') return ttlRule(rest)
  if (kind === 'rcode') return codeRule(rest)
  if (kind === 'edns0' || kind === 'cname') return () => undefined
  return fail(`invalid rule type "${field}"`)
}

function nameRule(tokens: readonly string[]): Rule['apply'] {
  if (tokens.length < 2) fail('too few arguments for a name rule')
  const [kind, from = '', to = '', options] = matchOf(tokens)
  const change = changeOf(kind, from, to)
  const { hasAuto, rules } = parseAnswerRules(options)
  const isAuto = hasAuto || kind === 'exact'
  return (query) => {
    const name = change(query.name)
    if (name === undefined) return undefined
    const rewritten = { ...query, name, message: { ...query.message, name } }
    const reverse = kind === 'suffix' ? changeOf(kind, to, from) : remap(name, query.message.name)
    const all = isAuto ? [ownerRule(reverse), valueRule(reverse), ...rules] : rules
    return { query: rewritten, restore: (reply) => all.reduce(mapRecords, reply) }
  }
}

/** Replaces a domain in the names that are in it. The plugin's `remapStringRewriter`. */
const remap =
  (from: string, to: string): NameRewrite =>
  (name) =>
    name === from || name.endsWith(`.${from}`) ? name.slice(0, -from.length) + to : undefined

type RecordRule = (record: DnsRecord) => DnsRecord

const ownerRule =
  (change: NameRewrite): RecordRule =>
  (record) => ({ ...record, name: change(record.name) ?? record.name })

const valueRule =
  (change: NameRewrite): RecordRule =>
  (record) => ({ ...record, data: rewriteValue(record, change) })

type Kind = 'exact' | 'prefix' | 'suffix' | 'substring' | 'regex'
const kindPattern = /^(exact|prefix|suffix|substring|regex)$/i

function matchOf(
  tokens: readonly string[],
): readonly [kind: Kind, from: string, to: string, options: readonly string[]] {
  const [kind = '', from = '', to = '', ...options] = tokens
  if (tokens.length === 2) return ['exact', kind, from, []]
  if (kindPattern.test(kind)) return [kind.toLowerCase() as Kind, from, to, options]
  const kinds = 'exact, prefix, suffix, substring, and regex name matching'
  return fail(`name rule supports only ${kinds}, received: ${kind.toLowerCase()}`)
}

function changeOf(kind: Kind, from: string, to: string): NameRewrite {
  const fqdn = toFqdn(from)
  const lowerCase = from.toLowerCase()
  switch (kind) {
    case 'exact':
      return (name) => (name === fqdn ? toFqdn(to) : undefined)
    case 'prefix':
      return (name) =>
        name.startsWith(lowerCase) ? to.toLowerCase() + name.slice(lowerCase.length) : undefined
    case 'suffix':
      return (name) => (name.endsWith(fqdn) ? name.slice(0, -fqdn.length) + toFqdn(to) : undefined)
    case 'substring':
      return (name) =>
        name.includes(lowerCase) ? name.replaceAll(lowerCase, to.toLowerCase()) : undefined
    case 'regex':
      return regexChange(from, to)
  }
}

/**
 * Builds a name rewrite from a regular expression. In the replacement, `{1}` stands for the first
 * capture group.
 */
function regexChange(from: string, to: string): NameRewrite {
  if (from.length > regexMax) fail(`regex pattern too long: ${from.length} > ${regexMax}`)
  const pattern = regexOf(from) ?? fail(`invalid regex matching pattern: ${from}`)
  return (name) => {
    const groups = pattern.exec(name)?.groups
    if (!groups) return undefined
    return toFqdn(to.replace(/\{(\d+)\}/g, (_, number) => groups[Number(number)] ?? ''))
  }
}

/** Compiles a pattern like Go's `regexp.Compile`. Undefined if the pattern is invalid. */
export function regexOf(text: string): Expression | undefined {
  const regex = Expression.compile(text, { kind: 're2' })
  return regex instanceof Expression ? regex : undefined
}

/**
 * Parses a name rule's response rewrites: any number of `answer auto`, `answer name FROM TO` and
 * `answer value FROM TO`.
 */
function parseAnswerRules(options: readonly string[]): {
  readonly hasAuto: boolean
  readonly rules: readonly RecordRule[]
} {
  const rules: RecordRule[] = []
  let hasAuto = false
  const tokens = [...options]
  if (tokens.length > 0 && tokens[0] !== 'answer') {
    fail('exceeded the number of arguments for a non-answer rule argument for name rule')
  }
  while (tokens.length > 0) {
    const token = tokens.shift()
    if (token === 'answer') continue
    if (token === 'auto') {
      hasAuto = true
      continue
    }
    if (token !== 'name' && token !== 'value')
      fail(`invalid type "${token}" for answer rule for name rule`)
    const [one, other] = tokens.splice(0, 2)
    if (one === undefined || other === undefined)
      fail(`${token} answer rule for name rule: 2 arguments required`)
    const reverse = regexChange(one as string, other as string)
    rules.push(token === 'name' ? ownerRule(reverse) : valueRule(reverse))
  }
  return { hasAuto, rules }
}

/** Rewrites the domain name in a record's data, for the record types that contain one. */
function rewriteValue({ type, data }: DnsRecord, change: NameRewrite): string {
  if (!/^(CNAME|NS|PTR|SRV|MX)$/.test(type)) return data
  const index = data.lastIndexOf(' ') + 1
  return data.slice(0, index) + (change(data.slice(index)) ?? data.slice(index))
}

function ttlRule(tokens: readonly string[]): Rule['apply'] {
  if (tokens.length < 2) fail('too few arguments for a ttl rule')
  const [kind, from, to] = matchOf(tokens)
  const [, minText = '', range, maxText = ''] = /^(\d*)(-?)(\d*)$/.exec(to) ?? []
  if (`${minText}${maxText}` === '') fail(`invalid TTL '${to}' for ttl rule`)
  const low = Number(minText)
  const high = range ? Number(maxText || 2 ** 31) : low
  const change = changeOf(kind, from, from)
  return (query) => {
    if (change(query.name) === undefined) return undefined
    const clampTtl = (record: DnsRecord) => ({
      ...record,
      ttl: Math.min(high, Math.max(low, record.ttl)),
    })
    return { query, restore: (reply) => mapRecords(reply, clampTtl) }
  }
}

const codes = /^(NOERROR|FORMERR|SERVFAIL|NXDOMAIN|NOTIMP|REFUSED)$/

function codeRule(tokens: readonly string[]): Rule['apply'] {
  const from = tokens.at(-2)?.toUpperCase() ?? ''
  const to = tokens.at(-1)?.toUpperCase() ?? ''
  const [kind, name] =
    tokens.length > 3 ? [tokens[0] as string, tokens[1] as string] : ['exact', tokens[0] ?? '']
  if (tokens.length < 3 || !codes.test(from) || !codes.test(to)) fail('invalid rcode rule')
  if (!kindPattern.test(kind)) {
    fail('rcode rule supports only exact, prefix, suffix, substring, and regex name matching')
  }
  const change = changeOf(kind.toLowerCase() as Kind, name, name)
  return (query) => {
    if (change(query.name) === undefined) return undefined
    const restore = (reply: DnsReply) =>
      reply.code === from
        ? replyOf(to as ResponseCode, { ...reply, code: to as ResponseCode })
        : reply
    return { query, restore }
  }
}

const mapRecords = (reply: DnsReply, change: RecordRule): DnsReply => ({
  ...reply,
  answers: reply.answers.map(change),
  additional: reply.additional.map(change),
})

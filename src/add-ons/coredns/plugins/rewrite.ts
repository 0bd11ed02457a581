import type { DnsRecord, ResponseCode } from '../../../userland/dns/message'
import { recordTypes } from '../../../userland/dns/record-data'
import { Expression } from '../../../userland/regex/expression'
import type { Directive } from '../corefile'
import { after, type Plugin, type Query, type Reply, replyOf } from '../plugin'
import { CorefileFault } from '../tokens'
import { wholeName } from '../zones'

type Change = (name: string) => string | undefined
type Restore = (reply: Reply) => Reply

interface Rule {
  readonly isLast: boolean
  /**
   * Returns the rewritten query and the function to apply to its reply. Undefined if the rule
   * doesn't match.
   */
  apply(query: Query): { readonly query: Query; readonly restore: Restore } | undefined
}

const regexMax = 10_000
const keep: Restore = (reply) => reply
const fault = (text: string): never => {
  throw new CorefileFault(text)
}

/**
 * CoreDNS's `rewrite` plugin: modifies a query before the later plugins see it, and modifies the
 * reply on its way back.
 */
export const rewrite: Plugin = (lines, _, next) => {
  const rules = lines.map(ruleOf)
  return (query) => {
    let asked = query
    const restores: Restore[] = []
    for (const rule of rules) {
      const done = rule.apply(asked)
      if (!done) continue
      asked = done.query
      restores.push(done.restore)
      if (rule.isLast) break
    }
    if (restores.length === 0) return next(query)
    return after(next(asked), (reply) =>
      restores.reduceRight((told, restore) => restore(told), reply),
    )
  }
}

function ruleOf({ args, block }: Directive): Rule {
  const words = [...args, ...block.flatMap((line) => [line.name, ...line.args])]
  const [first = '', ...others] = words
  const hasMode = /^(continue|stop)$/i.test(first)
  const isLast = first.toLowerCase() !== 'continue'
  const [field, ...rest] = hasMode ? others : words
  if (words.length === 0) fault('no rule type specified for rewrite')
  if (field === undefined) fault(`${first.toLowerCase()} rule must begin with a rule type`)
  const apply = fieldOf(field as string, rest)
  return { isLast, apply }
}

function fieldOf(field: string, rest: readonly string[]): Rule['apply'] {
  const kind = field.toLowerCase()
  if (kind === 'name') return nameRule(rest)
  if (kind === 'answer') fault('response rewrites must begin with a name rule')
  if (kind === 'type' || kind === 'class') {
    const [from = '', to = ''] = rest.map((word) => word.toUpperCase())
    if (rest.length !== 2) fault(`${kind} rules must have exactly two arguments`)
    if (kind === 'class') return () => undefined
    for (const type of [from, to]) if (!recordTypes.has(type)) fault(`invalid type "${type}"`)
    return (query) =>
      query.type === from
        ? { query: { ...query, type: to, message: { ...query.message, type: to } }, restore: keep }
        : undefined
  }
  if (kind === 'ttl') return ttlRule(rest)
  if (kind === 'rcode') return codeRule(rest)
  if (kind === 'edns0' || kind === 'cname') return () => undefined
  return fault(`invalid rule type "${field}"`)
}

function nameRule(words: readonly string[]): Rule['apply'] {
  if (words.length < 2) fault('too few arguments for a name rule')
  const [kind, from = '', to = '', options] = matchOf(words)
  const change = changeOf(kind, from, to)
  const restores = answersOf(kind, from, to, options)
  return (query) => {
    const name = change(query.name)
    if (name === undefined) return undefined
    const asked = { ...query, name, message: { ...query.message, name } }
    const isSame = ({ name: owner }: DnsRecord) => owner === name
    const restore = (reply: Reply) => {
      const own = (record: DnsRecord) =>
        kind === 'exact' && isSame(record) ? { ...record, name: query.message.name } : record
      return restores.reduce((told, one) => records(told, one), records(reply, own))
    }
    return { query: asked, restore }
  }
}

type Kind = 'exact' | 'prefix' | 'suffix' | 'substring' | 'regex'
const kindPattern = /^(exact|prefix|suffix|substring|regex)$/i

function matchOf(
  words: readonly string[],
): readonly [kind: Kind, from: string, to: string, options: readonly string[]] {
  const [kind = '', from = '', to = '', ...options] = words
  if (words.length === 2) return ['exact', kind, from, []]
  if (kindPattern.test(kind)) return [kind.toLowerCase() as Kind, from, to, options]
  const kinds = 'exact, prefix, suffix, substring, and regex name matching'
  return fault(`name rule supports only ${kinds}, received: ${kind.toLowerCase()}`)
}

function changeOf(kind: Kind, from: string, to: string): Change {
  const whole = wholeName(from)
  const low = from.toLowerCase()
  switch (kind) {
    case 'exact':
      return (name) => (name === whole ? wholeName(to) : undefined)
    case 'prefix':
      return (name) =>
        name.startsWith(low) ? to.toLowerCase() + name.slice(low.length) : undefined
    case 'suffix':
      return (name) =>
        name.endsWith(whole) ? name.slice(0, -whole.length) + wholeName(to) : undefined
    case 'substring':
      return (name) => (name.includes(low) ? name.replaceAll(low, to.toLowerCase()) : undefined)
    case 'regex':
      return regexChange(from, to)
  }
}

/**
 * Builds a name rewrite from a regular expression. In the replacement, `{1}` stands for the first
 * capture group.
 */
function regexChange(from: string, to: string): Change {
  if (from.length > regexMax) fault(`regex pattern too long: ${from.length} > ${regexMax}`)
  const pattern = regexOf(from) ?? fault(`invalid regex matching pattern: ${from}`)
  return (name) => {
    const groups = pattern.exec(name)?.groups
    if (!groups) return undefined
    return wholeName(to.replace(/\{(\d+)\}/g, (_, number) => groups[Number(number)] ?? ''))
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
function answersOf(
  kind: Kind,
  from: string,
  to: string,
  options: readonly string[],
): readonly ((record: DnsRecord) => DnsRecord)[] {
  const found: ((record: DnsRecord) => DnsRecord)[] = []
  const words = [...options]
  if (words.length > 0 && words[0] !== 'answer') {
    fault('exceeded the number of arguments for a non-answer rule argument for name rule')
  }
  while (words.length > 0) {
    const word = words.shift()
    if (word === 'answer') continue
    if (word === 'auto') {
      const back = kind === 'suffix' ? changeOf('suffix', to, from) : undefined
      if (back) found.push((record) => ({ ...record, name: back(record.name) ?? record.name }))
      continue
    }
    if (word !== 'name' && word !== 'value')
      fault(`invalid type "${word}" for answer rule for name rule`)
    const [one, other] = words.splice(0, 2)
    if (one === undefined || other === undefined)
      fault(`${word} answer rule for name rule: 2 arguments required`)
    const back = regexChange(one as string, other as string)
    found.push((record) =>
      word === 'name'
        ? { ...record, name: back(record.name) ?? record.name }
        : { ...record, data: valueWith(record, back) },
    )
  }
  return found
}

/** Rewrites the domain name in a record's data, for the record types that contain one. */
function valueWith({ type, data }: DnsRecord, change: Change): string {
  if (!/^(CNAME|NS|PTR|SRV|MX)$/.test(type)) return data
  const at = data.lastIndexOf(' ') + 1
  return data.slice(0, at) + (change(data.slice(at)) ?? data.slice(at))
}

function ttlRule(words: readonly string[]): Rule['apply'] {
  if (words.length < 2) fault('too few arguments for a ttl rule')
  const [kind, from, to] = matchOf(words)
  const [, least = '', range, most = ''] = /^(\d*)(-?)(\d*)$/.exec(to) ?? []
  if (`${least}${most}` === '') fault(`invalid TTL '${to}' for ttl rule`)
  const low = Number(least)
  const high = range ? Number(most || 2 ** 31) : low
  const change = changeOf(kind, from, from)
  return (query) => {
    if (change(query.name) === undefined) return undefined
    const own = (record: DnsRecord) => ({
      ...record,
      ttl: Math.min(high, Math.max(low, record.ttl)),
    })
    return { query, restore: (reply) => records(reply, own) }
  }
}

const codes = /^(NOERROR|FORMERR|SERVFAIL|NXDOMAIN|NOTIMP|REFUSED)$/

function codeRule(words: readonly string[]): Rule['apply'] {
  const from = words.at(-2)?.toUpperCase() ?? ''
  const to = words.at(-1)?.toUpperCase() ?? ''
  const [kind, name] =
    words.length > 3 ? [words[0] as string, words[1] as string] : ['exact', words[0] ?? '']
  if (words.length < 3 || !codes.test(from) || !codes.test(to)) fault('invalid rcode rule')
  if (!kindPattern.test(kind)) {
    fault('rcode rule supports only exact, prefix, suffix, substring, and regex name matching')
  }
  const change = changeOf(kind.toLowerCase() as Kind, name, name)
  return (query) => {
    if (change(query.name) === undefined) return undefined
    const restore = (reply: Reply) =>
      reply.code === from
        ? replyOf(to as ResponseCode, { ...reply, code: to as ResponseCode })
        : reply
    return { query, restore }
  }
}

const records = (reply: Reply, change: (record: DnsRecord) => DnsRecord): Reply => ({
  ...reply,
  answers: reply.answers.map(change),
  additional: reply.additional.map(change),
})

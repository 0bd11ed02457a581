import { Future } from '../../../sim/task'
import { millis, seconds } from '../../../sim/time'
import { type DnsMessage, newDnsQuery } from '../../../userland/dns/message'
import { parseResolvConf } from '../../../userland/dns/resolver'
import type { CorefileDirective, CorefileLine } from '../corefile'
import {
  afterReply,
  type DnsQuery,
  type DnsReply,
  type DnsUpstream,
  durationOf,
  type Plugin,
  type PluginDeps,
  type ReplyOrFuture,
  replyFrom,
  replyOf,
  unknownProperty,
  wrongArgCount,
} from '../plugin'
import { CorefileError, throwParseError } from '../tokens'
import { isAddress, isWithin, parseZoneKey, zonesOf } from '../zones'
import { type HealthSettings, UpstreamHealth } from './upstream-health'

const upstreamsMax = 15
/**
 * The limit on concurrent queries if `max_concurrent` is not set. It keeps a forwarding loop
 * finite.
 */
const defaultConcurrentMax = 1_000
const forwardTimeout = seconds(5)
const options = new Set([
  'except',
  'force_tcp',
  'prefer_udp',
  'expire',
  'max_idle_conns',
  'read_timeout',
  'max_fails',
  'max_connect_attempts',
  'tls',
  'tls_servername',
  'policy',
  'health_check',
  'max_concurrent',
  'next',
  'failfast_all_unhealthy_upstreams',
  'failover',
  'max_age',
  'source_address',
])

interface Settings extends HealthSettings {
  readonly from: string
  readonly except: readonly string[]
  readonly upstreams: readonly DnsUpstream[]
  readonly policy: string
  readonly concurrentMax: number
  /** The error message for a query that exceeds `concurrentMax`. */
  readonly limitError: string
  /** The response codes after which the next upstream is tried (`failover`). */
  readonly failoverCodes: readonly string[]
  /** The response codes after which the next `forward` directive is tried (`next`). */
  readonly nextCodes: readonly string[]
  /** Whether a query fails at once while all upstreams are down. */
  readonly failsFast: boolean
}

/**
 * CoreDNS's `forward` plugin: proxies queries to upstream servers. A server block may have several
 * `forward` directives, for different zones.
 */
export const forward: Plugin = (lines, { deps }, next) =>
  lines.reduceRight((rest, line) => {
    const settings = settingsOf(line, deps)
    const forwarder = new Forwarder(settings, deps)
    const nextCodes = rest === next ? [] : settings.nextCodes
    return (query) => {
      if (!forwarder.matches(query)) return rest(query)
      return afterReply(forwarder.send(query), (reply) =>
        reply.error === undefined && nextCodes.includes(reply.code) ? rest(query) : reply,
      )
    }
  }, next)

function settingsOf(line: CorefileDirective, { read }: PluginDeps): Settings {
  const { args, block } = line
  const [from, ...to] = args
  if (from === undefined || to.length === 0) wrongArgCount(line)
  let [except, policy, limit, isTcp]: [readonly string[], string, number, boolean] = [
    [],
    'random',
    0,
    false,
  ]
  for (const option of block) {
    const [first = ''] = option.args
    if (!options.has(option.name)) unknownProperty(option)
    if (option.name === 'except') {
      if (option.args.length === 0) wrongArgCount(option)
      except = zonesOf(option.args, [])
    } else if (option.name === 'force_tcp') isTcp = true
    else if (option.name === 'policy') {
      if (!/^(random|round_robin|sequential)$/.test(first))
        throwParseError(option.last, `unknown policy '${first}'`)
      policy = first
    } else if (option.name === 'max_concurrent') {
      limit = numberOf(option)
    }
  }
  const upstreams = to.flatMap((text) => upstreamsOf(text, read, isTcp))
  if (upstreams.length > upstreamsMax) {
    throw new CorefileError(`more than ${upstreamsMax} TOs configured: ${upstreams.length}`)
  }
  const concurrentMax = limit || defaultConcurrentMax
  const find = (name: string) => block.findLast((option) => option.name === name)
  const [maxFails, healthCheck] = [find('max_fails'), find('health_check')]
  return {
    from: parseZoneKey(from as string).zone,
    except,
    upstreams,
    policy,
    concurrentMax,
    limitError: `concurrent queries exceeded maximum ${concurrentMax}`,
    failoverCodes: codesOf(find('failover')),
    nextCodes: codesOf(find('next')),
    failsFast: find('failfast_all_unhealthy_upstreams') !== undefined,
    failsMax: maxFails ? numberOf(maxFails) : 2,
    checkInterval: durationOf(
      healthCheck ? (healthCheck.args[0] ?? wrongArgCount(healthCheck)) : '0.5s',
    ),
  }
}

function numberOf(option: CorefileLine): number {
  const [text = wrongArgCount(option)] = option.args
  if (/^\d+$/.test(text)) return Number(text)
  throw new CorefileError(`strconv.Atoi: parsing "${text}": invalid syntax`)
}

function codesOf(option: CorefileLine | undefined): readonly string[] {
  if (option?.args.length === 0) wrongArgCount(option)
  return (option?.args ?? []).map((text) => {
    if (/^(NOERROR|FORMERR|SERVFAIL|NXDOMAIN|NOTIMP|REFUSED|NOTAUTH|NOTZONE)$/i.test(text))
      return text.toUpperCase()
    throw new CorefileError(`${text} is not a valid rcode`)
  })
}

/**
 * Parses an upstream argument: `8.8.8.8`, `10.0.0.1:1053`, `tls://1.1.1.1`, or the path of a
 * resolv.conf file.
 */
function upstreamsOf(text: string, read: PluginDeps['read'], isTcp: boolean): DnsUpstream[] {
  const [, scheme, rest = ''] = /^(?:(\w+):\/\/)?(.*)$/.exec(text) ?? []
  const isPlain = scheme === undefined || scheme === 'dns'
  const protocol = isPlain && !isTcp ? 'udp' : 'tcp'
  const defaultPort = isPlain ? 53 : 853
  const [, address = rest, port] = /^(.*):(\d+)$/.exec(rest) ?? []
  if (isAddress(address)) return [{ address, port: Number(port ?? defaultPort), protocol }]
  const file = read(rest)
  if (file === undefined) {
    const reason = rest.startsWith('/') ? `open ${rest}: no such file or directory` : undefined
    throw new CorefileError(
      `not an IP address or file: ${reason ? `"${rest}": ${reason}` : `"${rest}"`}`,
    )
  }
  return parseResolvConf(file).servers.map((server) => ({ address: server, port: 53, protocol }))
}

class Forwarder {
  readonly #settings: Settings
  readonly #deps: PluginDeps
  readonly #health: UpstreamHealth
  #inFlight = 0
  #roundRobinIndex = 0

  constructor(settings: Settings, deps: PluginDeps) {
    this.#settings = settings
    this.#deps = deps
    this.#health = new UpstreamHealth(settings, deps)
  }

  matches({ name }: DnsQuery): boolean {
    const { from, except } = this.#settings
    return isWithin(name, from) && !except.some((zone) => isWithin(name, zone))
  }

  send({ message }: DnsQuery): ReplyOrFuture {
    const { concurrentMax, limitError, failsFast } = this.#settings
    if (this.#inFlight >= concurrentMax) return replyOf('REFUSED', { error: limitError })
    const all = this.#order()
    const healthy = all.filter((upstream) => !this.#health.isDown(upstream))
    if (healthy.length === 0 && failsFast)
      return replyOf('SERVFAIL', { error: 'no healthy proxies' })
    this.#inFlight++
    const { name, type } = message
    const question = newDnsQuery(name, type, this.#deps.random(65_536), { udpSize: 2_048 })
    const result = this.#tryUpstreams(question, healthy.length > 0 ? healthy : all)
    result.onDone(() => {
      this.#inFlight--
    })
    return result
  }

  #order(): readonly DnsUpstream[] {
    const { upstreams, policy } = this.#settings
    if (upstreams.length < 2 || policy === 'sequential') return upstreams
    const first =
      policy === 'random'
        ? this.#deps.random(upstreams.length)
        : this.#roundRobinIndex++ % upstreams.length
    return [...upstreams.slice(first), ...upstreams.slice(0, first)]
  }

  /**
   * Tries the upstreams in order, each at most twice, until one responds or the deadline passes.
   */
  #tryUpstreams(question: DnsMessage, order: readonly DnsUpstream[]): Future<DnsReply> {
    const { upstreams, failsFast, failoverCodes } = this.#settings
    const result = new Future<DnsReply>()
    const deadline = this.#deps.monotonic() + forwardTimeout
    const attempts = [...order, ...order]
    const next = (index: number) => {
      const server = attempts[index] as DnsUpstream
      this.#deps.exchange(server, question).onDone((answer) => {
        if (typeof answer !== 'string') {
          if (failoverCodes.includes(answer.code) && index + 1 < order.length) next(index + 1)
          else result.resolve(replyFrom(answer))
          return
        }
        // A single upstream is queried whatever its health.
        if (upstreams.length > 1 || failsFast) this.#health.check(server)
        const hasTime = this.#deps.monotonic() + millis(1) < deadline
        if (hasTime && index + 1 < attempts.length) next(index + 1)
        else result.resolve(replyOf('SERVFAIL', { error: answer }))
      })
    }
    next(0)
    return result
  }
}

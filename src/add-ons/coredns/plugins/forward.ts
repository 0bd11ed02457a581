import { Future } from '../../../sim/task'
import { millis, seconds } from '../../../sim/time'
import { type DnsMessage, newDnsQuery } from '../../../userland/dns/message'
import { parseResolvConf } from '../../../userland/dns/resolver'
import type { Directive } from '../corefile'
import {
  type Plugin,
  type PluginDeps,
  type Query,
  type Reply,
  replyFrom,
  replyOf,
  type Upstream,
  unknownProperty,
  wrongArgCount,
} from '../plugin'
import { CorefileError, throwParseError } from '../tokens'
import { isAddress, isWithin, parseZoneKey, zonesOf } from '../zones'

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

interface Settings {
  readonly from: string
  readonly except: readonly string[]
  readonly upstreams: readonly Upstream[]
  readonly policy: string
  readonly concurrentMax: number
  /** The error message for a query that exceeds `concurrentMax`. */
  readonly limitError: string
}

/**
 * CoreDNS's `forward` plugin: proxies queries to upstream servers. A server block may have several
 * `forward` directives, for different zones.
 */
export const forward: Plugin = (lines, { deps }, next) =>
  lines.reduceRight((rest, line) => {
    const forwarder = new Forwarder(settingsOf(line, deps), deps)
    return (query) => (forwarder.matches(query) ? forwarder.send(query) : rest(query))
  }, next)

function settingsOf(line: Directive, { read }: PluginDeps): Settings {
  const { args, block } = line
  const [from, ...to] = args
  if (from === undefined || to.length === 0) wrongArgCount(line)
  let [except, policy, limit, isTcp]: [readonly string[], string, string, boolean] = [
    [],
    'random',
    '',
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
      if (first === '') wrongArgCount(option)
      if (!/^\d+$/.test(first))
        throw new CorefileError(`strconv.Atoi: parsing "${first}": invalid syntax`)
      limit = first
    }
  }
  const upstreams = to.flatMap((text) => upstreamsOf(text, read, isTcp))
  if (upstreams.length > upstreamsMax) {
    throw new CorefileError(`more than ${upstreamsMax} TOs configured: ${upstreams.length}`)
  }
  const concurrentMax = Number(limit) || defaultConcurrentMax
  return {
    from: parseZoneKey(from as string).zone,
    except,
    upstreams,
    policy,
    concurrentMax,
    limitError: `concurrent queries exceeded maximum ${concurrentMax}`,
  }
}

/**
 * Parses an upstream argument: `8.8.8.8`, `10.0.0.1:1053`, `tls://1.1.1.1`, or the path of a
 * resolv.conf file.
 */
function upstreamsOf(text: string, read: PluginDeps['read'], isTcp: boolean): Upstream[] {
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
  #inFlight = 0
  #roundRobinIndex = 0

  constructor(settings: Settings, deps: PluginDeps) {
    this.#settings = settings
    this.#deps = deps
  }

  matches({ name }: Query): boolean {
    const { from, except } = this.#settings
    return isWithin(name, from) && !except.some((zone) => isWithin(name, zone))
  }

  send({ message }: Query): Reply | Future<Reply> {
    const { concurrentMax, limitError } = this.#settings
    if (this.#inFlight >= concurrentMax) return replyOf('REFUSED', { error: limitError })
    this.#inFlight++
    const result = new Future<Reply>()
    result.onDone(() => {
      this.#inFlight--
    })
    const { name, type } = message
    const question = newDnsQuery(name, type, this.#deps.random(65_536), { udpSize: 2_048 })
    this.#tryUpstreams(question, this.#order(), this.#deps.monotonic() + forwardTimeout, result)
    return result
  }

  #order(): readonly Upstream[] {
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
  #tryUpstreams(
    question: DnsMessage,
    order: readonly Upstream[],
    deadline: number,
    result: Future<Reply>,
  ): void {
    const attempts = [...order, ...order]
    const next = (index: number) => {
      const server = attempts[index] as Upstream
      this.#deps.exchange(server, question).onDone((answer) => {
        if (typeof answer !== 'string') result.resolve(replyFrom(answer))
        else if (index + 1 < attempts.length && this.#deps.monotonic() + millis(1) < deadline)
          next(index + 1)
        else result.resolve(replyOf('SERVFAIL', { error: answer }))
      })
    }
    next(0)
  }
}

import { Future } from '../../../sim/task'
import { millis, seconds } from '../../../sim/time'
import { type DnsMessage, newDnsQuery } from '../../../userland/dns/message'
import { parseResolvConf } from '../../../userland/dns/resolver'
import type { Directive } from '../corefile'
import {
  type Plugin,
  type Query,
  type Reply,
  replyFrom,
  replyOf,
  type Surroundings,
  type Upstream,
  unknownProperty,
  wrongCount,
} from '../plugin'
import { CorefileFault, faultAt } from '../tokens'
import { isAddress, isWithin, readKey, zonesOf } from '../zones'

const upstreamsMax = 15
/**
 * The limit on concurrent queries if `max_concurrent` is not set. It keeps a forwarding loop
 * finite.
 */
const usualConcurrent = 1_000
const patience = seconds(5)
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
  readonly limit: string
}

/**
 * CoreDNS's `forward` plugin: proxies queries to upstream servers. A server block may have several
 * `forward` directives, for different zones.
 */
export const forward: Plugin = (lines, { around }, next) =>
  lines.reduceRight((rest, line) => {
    const forwarder = new Forwarder(settingsOf(line, around), around)
    return (query) => (forwarder.isMeant(query) ? forwarder.ask(query) : rest(query))
  }, next)

function settingsOf(line: Directive, { read }: Surroundings): Settings {
  const { args, block } = line
  const [from, ...to] = args
  if (from === undefined || to.length === 0) wrongCount(line)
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
      if (option.args.length === 0) wrongCount(option)
      except = zonesOf(option.args, [])
    } else if (option.name === 'force_tcp') isTcp = true
    else if (option.name === 'policy') {
      if (!/^(random|round_robin|sequential)$/.test(first))
        faultAt(option.last, `unknown policy '${first}'`)
      policy = first
    } else if (option.name === 'max_concurrent') {
      if (first === '') wrongCount(option)
      if (!/^\d+$/.test(first))
        throw new CorefileFault(`strconv.Atoi: parsing "${first}": invalid syntax`)
      limit = first
    }
  }
  const upstreams = to.flatMap((text) => upstreamsOf(text, read, isTcp))
  if (upstreams.length > upstreamsMax) {
    throw new CorefileFault(`more than ${upstreamsMax} TOs configured: ${upstreams.length}`)
  }
  const concurrentMax = Number(limit) || usualConcurrent
  return {
    from: readKey(from as string).zone,
    except,
    upstreams,
    policy,
    concurrentMax,
    limit: `concurrent queries exceeded maximum ${concurrentMax}`,
  }
}

/**
 * Parses an upstream argument: `8.8.8.8`, `10.0.0.1:1053`, `tls://1.1.1.1`, or the path of a
 * resolv.conf file.
 */
function upstreamsOf(text: string, read: Surroundings['read'], isTcp: boolean): Upstream[] {
  const [, scheme, rest = ''] = /^(?:(\w+):\/\/)?(.*)$/.exec(text) ?? []
  const isPlain = scheme === undefined || scheme === 'dns'
  const protocol = isPlain && !isTcp ? 'udp' : 'tcp'
  const usualPort = isPlain ? 53 : 853
  const [, address = rest, port] = /^(.*):(\d+)$/.exec(rest) ?? []
  if (isAddress(address)) return [{ address, port: Number(port ?? usualPort), protocol }]
  const file = read(rest)
  if (file === undefined) {
    const why = rest.startsWith('/') ? `open ${rest}: no such file or directory` : undefined
    throw new CorefileFault(`not an IP address or file: ${why ? `"${rest}": ${why}` : `"${rest}"`}`)
  }
  return parseResolvConf(file).servers.map((server) => ({ address: server, port: 53, protocol }))
}

class Forwarder {
  readonly #settings: Settings
  readonly #around: Surroundings
  #open = 0
  #turn = 0

  constructor(settings: Settings, around: Surroundings) {
    this.#settings = settings
    this.#around = around
  }

  isMeant({ name }: Query): boolean {
    const { from, except } = this.#settings
    return isWithin(name, from) && !except.some((zone) => isWithin(name, zone))
  }

  ask({ message }: Query): Reply | Future<Reply> {
    const { concurrentMax, limit } = this.#settings
    if (this.#open >= concurrentMax) return replyOf('REFUSED', { error: limit })
    this.#open++
    const result = new Future<Reply>()
    result.onDone(() => {
      this.#open--
    })
    const { name, type } = message
    const question = newDnsQuery(name, type, this.#around.random(65_536), { udpSize: 2_048 })
    this.#try(question, this.#order(), this.#around.monotonic() + patience, result)
    return result
  }

  #order(): readonly Upstream[] {
    const { upstreams, policy } = this.#settings
    if (upstreams.length < 2 || policy === 'sequential') return upstreams
    const first =
      policy === 'random' ? this.#around.random(upstreams.length) : this.#turn++ % upstreams.length
    return [...upstreams.slice(first), ...upstreams.slice(0, first)]
  }

  /**
   * Tries the upstreams in order, each at most twice, until one responds or the deadline passes.
   */
  #try(
    question: DnsMessage,
    order: readonly Upstream[],
    until: number,
    result: Future<Reply>,
  ): void {
    const attempts = [...order, ...order]
    const next = (at: number) => {
      const server = attempts[at] as Upstream
      this.#around.exchange(server, question).onDone((answer) => {
        if (typeof answer !== 'string') result.resolve(replyFrom(answer))
        else if (at + 1 < attempts.length && this.#around.monotonic() + millis(1) < until)
          next(at + 1)
        else result.resolve(replyOf('SERVFAIL', { error: answer }))
      })
    }
    next(0)
  }
}

// The C library's stub resolver: glibc's `res_search`, as `getaddrinfo` uses it.
import { Future } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { type DnsMessage, decodeMessages, encodeMessage, hasBit, newDnsQuery } from './message'

/** The settings in `/etc/resolv.conf`. */
export interface ResolverSettings {
  readonly servers: readonly string[]
  readonly search: readonly string[]
  /** The `ndots` option: a name with fewer dots is tried with the search list first. */
  readonly ndots: number
  /** How long the resolver waits for one response. */
  readonly timeout: Micros
  readonly attempts: number
  /** Whether the client is dual-stack, so that lookups also return IPv6 addresses. */
  readonly isDual?: boolean
}

/** The most `nameserver` lines that the C library uses (`MAXNS`). */
const serversMax = 3

export function parseResolvConf(text: string): ResolverSettings {
  const values = (key: string) =>
    text.split('\n').flatMap((line) => {
      const [name, ...fields] = line.trim().split(/\s+/)
      return name === key && fields.length > 0 ? [fields] : []
    })
  const options = values('options').flat()
  const option = (name: string, fallback: number, max: number) => {
    const token = options.find((word) => word.startsWith(`${name}:`))
    const value = Number(token?.slice(name.length + 1))
    return token && Number.isInteger(value) ? Math.min(Math.max(0, value), max) : fallback
  }
  const servers = values('nameserver').map(([address = '']) => address)
  return {
    servers: servers.length > 0 ? servers.slice(0, serversMax) : ['127.0.0.1'],
    search: values('search').at(-1) ?? [],
    ndots: option('ndots', 1, 15),
    timeout: seconds(Math.max(1, option('timeout', 5, 30))),
    attempts: Math.max(1, option('attempts', 2, 5)),
  }
}

/**
 * The fully qualified names that the resolver queries for a name, in order. Each ends with a dot.
 */
export function candidateNames(
  name: string,
  { search, ndots }: ResolverSettings,
): readonly string[] {
  if (name.endsWith('.')) return [name]
  const absolute = `${name}.`
  const searched = search.map((domain) => `${name}.${domain.replace(/\.$/, '')}.`)
  return name.split('.').length - 1 >= ndots ? [absolute, ...searched] : [...searched, absolute]
}

/**
 * The addresses of a name, or an error: `name` if the name does not exist (`EAI_NONAME`), or
 * `again` if the servers failed and a retry may succeed (`EAI_AGAIN`).
 */
export type LookupResult =
  | { readonly ok: true; readonly value: readonly string[] }
  | { readonly ok: false; readonly error: 'name' | 'again' }

/**
 * Sends one packet to a name server and resolves with its response. Undefined if the server is
 * unreachable or does not respond in time.
 */
export type QueryServer = (
  server: string,
  protocol: 'udp' | 'tcp',
  packet: string,
  timeout: Micros,
) => Future<string | undefined>

/**
 * Resolves a name as the C library does: queries for both A and AAAA records, and returns the
 * addresses that the client can use.
 */
export function resolveHostName(
  name: string,
  settings: ResolverSettings,
  queryServer: QueryServer,
  newId: () => number,
): Future<LookupResult> {
  return new Search(settings, queryServer, newId).find(candidateNames(name, settings))
}

class Search {
  readonly #settings: ResolverSettings
  readonly #queryServer: QueryServer
  readonly #newId: () => number
  readonly #result = new Future<LookupResult>()
  #hasFailed = false

  constructor(settings: ResolverSettings, queryServer: QueryServer, newId: () => number) {
    this.#settings = settings
    this.#queryServer = queryServer
    this.#newId = newId
  }

  find(names: readonly string[]): Future<LookupResult> {
    const [name, ...others] = names
    if (name === undefined) this.#end({ ok: false, error: this.#hasFailed ? 'again' : 'name' })
    else {
      this.#query(name, 0, (addresses) => {
        if (addresses === undefined) this.#end({ ok: false, error: 'again' })
        else if (addresses.length > 0) this.#end({ ok: true, value: addresses })
        else this.find(others)
      })
    }
    return this.#result
  }

  #end(found: LookupResult): void {
    this.#result.resolve(found)
  }

  /**
   * Queries one fully qualified name and passes its addresses to `onResult`, or undefined if no
   * server has responded after all attempts.
   */
  #query(
    name: string,
    attempt: number,
    onResult: (found: readonly string[] | undefined) => void,
  ): void {
    const { servers, attempts, timeout, isDual = false } = this.#settings
    const server = servers[attempt % servers.length] as string
    const id = this.#newId()
    const queries = [newDnsQuery(name, 'A', id), newDnsQuery(name, 'AAAA', (id + 1) & 0xffff)]
    const next = () => {
      const isLast = attempt + 1 >= servers.length * attempts
      if (isLast) onResult(undefined)
      else this.#query(name, attempt + 1, onResult)
    }
    const onResponse = (packet: string | undefined, mayBeTruncated: boolean, others = none) => {
      const answers = packet === undefined ? undefined : decodeMessages(packet)
      const first = answers?.find(({ type }) => type === 'A')
      const second = isDual ? answers?.find(({ type }) => type === 'AAAA') : undefined
      const ipv6 = second ? addressesOf(second) : others
      if (!answers || !first) next()
      else if (mayBeTruncated && hasBit(first, 'tc')) {
        const isIpv6Complete = !second || !hasBit(second, 'tc')
        const retries = queries.slice(0, isIpv6Complete ? 1 : 2).map(encodeMessage)
        const tcpResponse = this.#queryServer(server, 'tcp', retries.join(''), timeout)
        tcpResponse.onDone((response) => onResponse(response, false, ipv6))
      } else if (first.code === 'NOERROR' || first.code === 'NXDOMAIN') {
        onResult([...addressesOf(first), ...ipv6])
      } else if (attempt + 1 < servers.length) this.#query(name, attempt + 1, onResult)
      else {
        // Every name server has failed for this name. Record the failure and continue with the next
        // name of the search list.
        this.#hasFailed = true
        onResult([])
      }
    }
    const packet = queries.map(encodeMessage).join('')
    this.#queryServer(server, 'udp', packet, timeout).onDone((response) =>
      onResponse(response, true),
    )
  }
}

const none: readonly string[] = []

/**
 * The addresses in a DNS response: its answers of the queried type, without the CNAME records that
 * lead to them.
 */
const addressesOf = ({ type, answers }: DnsMessage): readonly string[] =>
  answers.filter((record) => record.type === type).map(({ data }) => data)

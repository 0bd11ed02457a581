// The DNS lookup of `getaddrinfo`: glibc's `res_search`, and musl's `name_from_dns_search`.
import { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import {
  type DnsMessage,
  decodeMessages,
  encodeMessage,
  hasBit,
  newDnsQuery,
  type ResponseCode,
} from './message'
import { candidateNames, type ResolverSettings } from './resolver'

/**
 * The addresses of a name, or an error: `name` if the name does not exist (`EAI_NONAME`), or
 * `again` if the servers failed and a retry may succeed (`EAI_AGAIN`).
 */
export type LookupResult =
  | { readonly ok: true; readonly value: readonly string[] }
  | { readonly ok: false; readonly error: 'name' | 'again' }

export interface LookupDeps {
  readonly settings: ResolverSettings
  /**
   * Sends one packet to a name server and resolves with its response. Undefined if the server is
   * unreachable or does not respond in time.
   */
  send(
    server: string,
    protocol: 'udp' | 'tcp',
    packet: string,
    timeout: Micros,
  ): Future<string | undefined>
  newId(): number
}

/** One server's response to the A and AAAA queries for a name. */
interface Response {
  readonly code: ResponseCode
  readonly addresses: readonly string[]
}

/** Receives a response. Undefined if none arrived. */
type OnResponse = (response: Response | undefined) => void

const isFinal = (response: Response | undefined): boolean =>
  response?.code === 'NOERROR' || response?.code === 'NXDOMAIN'

/**
 * Resolves a name as glibc does. It queries one server at a time. A timeout ends the search list,
 * but the name is then still queried as it was given.
 */
export function glibcLookup(name: string, deps: LookupDeps): Future<LookupResult> {
  const result = new Future<LookupResult>()
  const absolute = name.endsWith('.') ? name : `${name}.`
  const search = ([first, ...rest]: readonly string[], error: 'name' | 'again'): void => {
    if (first === undefined) {
      result.resolve({ ok: false, error })
      return
    }
    queryInTurn(first, deps, (response) => {
      if (response?.addresses.length) result.resolve({ ok: true, value: response.addresses })
      else if (isFinal(response)) search(rest, error)
      else if (response?.code === 'SERVFAIL' || first === absolute) search(rest, 'again')
      else search(rest.includes(absolute) ? [absolute] : [], 'again')
    })
  }
  search(candidateNames(name, deps.settings), 'name')
  return result
}

/** glibc's `res_send`: makes `attempts` rounds through the servers, until a response is final. */
function queryInTurn(name: string, deps: LookupDeps, onResponse: OnResponse): void {
  const { servers, attempts, timeout } = deps.settings
  const attempt = (count: number, previous?: Response): void =>
    query(
      { name, server: servers[count % servers.length] as string, timeout },
      deps,
      (response) => {
        const isLast = count + 1 === servers.length * attempts
        if (isLast || isFinal(response)) onResponse(response ?? previous)
        else attempt(count + 1, response ?? previous)
      },
    )
  attempt(0)
}

export interface MuslLookupDeps extends LookupDeps {
  sleep(duration: Micros): Future<void>
}

/**
 * Resolves a name as musl does. It skips the search list for a name with `ndots` dots or more, and
 * continues a search only after NXDOMAIN.
 */
export function muslLookup(name: string, deps: MuslLookupDeps): Future<LookupResult> {
  const result = new Future<LookupResult>()
  const search = ([first, ...rest]: readonly string[]): void =>
    queryAtOnce(first as string, deps, (response) => {
      if (!response) result.resolve({ ok: false, error: 'again' })
      else if (response.addresses.length) result.resolve({ ok: true, value: response.addresses })
      else if (response.code === 'NXDOMAIN' && rest.length > 0) search(rest)
      else result.resolve({ ok: false, error: 'name' })
    })
  const names = candidateNames(name, deps.settings)
  search(names[0] === `${name}.` ? names.slice(0, 1) : names)
  return result
}

/**
 * musl's `res_msend`: queries all servers at once, and takes the first final response. The attempts
 * share one `timeout`, which a refused packet or a SERVFAIL doesn't shorten.
 */
function queryAtOnce(name: string, deps: MuslLookupDeps, onResponse: OnResponse): void {
  const { servers, attempts, timeout } = deps.settings
  const interval = Math.floor(timeout / attempts)
  const first = new Future<Response | undefined>()
  const attempt = (count: number): void => {
    for (const server of servers) {
      query({ name, server, timeout: timeout - count * interval }, deps, (response) => {
        if (isFinal(response) && !first.done) first.resolve(response)
      })
    }
    deps.sleep(interval).onDone(() => {
      if (first.done) return
      if (count + 1 < attempts) attempt(count + 1)
      else first.resolve(undefined)
    })
  }
  first.onDone(onResponse)
  attempt(0)
}

/** Queries one server for a name's addresses, and again over TCP if the response is truncated. */
function query(
  { name, server, timeout }: { name: string; server: string; timeout: Micros },
  { settings, send, newId }: LookupDeps,
  onResponse: OnResponse,
): void {
  const id = newId()
  const queries = [newDnsQuery(name, 'A', id), newDnsQuery(name, 'AAAA', (id + 1) & 0xffff)]
  const packet = queries.map(encodeMessage).join('')
  const sendOver = (protocol: 'udp' | 'tcp'): void =>
    send(server, protocol, packet, timeout).onDone((text) => {
      const usable = (decodeMessages(text ?? '') ?? []).filter(
        ({ type }) => type === 'A' || settings.isDual,
      )
      const [first] = usable
      if (protocol === 'udp' && usable.some((message) => hasBit(message, 'tc'))) sendOver('tcp')
      else onResponse(first && { code: first.code, addresses: usable.flatMap(addressesOf) })
    })
  sendOver('udp')
}

/**
 * The addresses in a DNS response: its answers of the queried type, without the CNAME records that
 * lead to them.
 */
const addressesOf = ({ type, answers }: DnsMessage): readonly string[] =>
  answers.filter((record) => record.type === type).map(({ data }) => data)

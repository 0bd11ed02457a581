// The C library's stub resolver: glibc's `res_search`, as `getaddrinfo` uses it.
import { Future } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { type DnsMessage, decodeMessages, encodeMessage, hasBit, questionOf } from './message'

/** The settings in `/etc/resolv.conf`. */
export interface ResolverSettings {
  readonly servers: readonly string[]
  readonly search: readonly string[]
  /** The `ndots` option: a name with fewer dots is tried with the search list first. */
  readonly dots: number
  /** How long the resolver waits for one response. */
  readonly patience: Micros
  readonly attempts: number
  /** Whether the client is dual-stack, so that lookups also return IPv6 addresses. */
  readonly isDual?: boolean
}

/** The most `nameserver` lines that the C library uses (`MAXNS`). */
const serversMax = 3

export function readResolver(text: string): ResolverSettings {
  const values = (key: string) =>
    text.split('\n').flatMap((line) => {
      const [name, ...words] = line.trim().split(/\s+/)
      return name === key && words.length > 0 ? [words] : []
    })
  const options = values('options').flat()
  const option = (name: string, usual: number, most: number) => {
    const given = options.find((word) => word.startsWith(`${name}:`))
    const value = Number(given?.slice(name.length + 1))
    return given && Number.isInteger(value) ? Math.min(Math.max(0, value), most) : usual
  }
  const servers = values('nameserver').map(([address = '']) => address)
  return {
    servers: servers.length > 0 ? servers.slice(0, serversMax) : ['127.0.0.1'],
    search: values('search').at(-1) ?? [],
    dots: option('ndots', 1, 15),
    patience: seconds(Math.max(1, option('timeout', 5, 30))),
    attempts: Math.max(1, option('attempts', 2, 5)),
  }
}

/**
 * The fully qualified names that the resolver queries for a name, in order. Each ends with a dot.
 */
export function namesToAsk(name: string, { search, dots }: ResolverSettings): readonly string[] {
  if (name.endsWith('.')) return [name]
  const own = `${name}.`
  const found = search.map((domain) => `${name}.${domain.replace(/\.$/, '')}.`)
  return name.split('.').length - 1 >= dots ? [own, ...found] : [...found, own]
}

/**
 * The addresses of a name, or an error: `name` if the name does not exist (`EAI_NONAME`), or
 * `again` if the servers failed and a retry may succeed (`EAI_AGAIN`).
 */
export type Found =
  | { readonly ok: true; readonly value: readonly string[] }
  | { readonly ok: false; readonly fault: 'name' | 'again' }

/**
 * Sends one packet to a name server and resolves with its response. Undefined if the server is
 * unreachable or does not respond in time.
 */
export type AskServer = (
  server: string,
  protocol: 'udp' | 'tcp',
  packet: string,
  patience: Micros,
) => Future<string | undefined>

/**
 * Resolves a name as the C library does: queries for both A and AAAA records, and returns the
 * addresses that the client can use.
 */
export function lookUp(
  name: string,
  settings: ResolverSettings,
  ask: AskServer,
  newId: () => number,
): Future<Found> {
  return new Search(settings, ask, newId).find(namesToAsk(name, settings))
}

class Search {
  readonly #settings: ResolverSettings
  readonly #ask: AskServer
  readonly #newId: () => number
  readonly #found = new Future<Found>()
  #hasFailed = false

  constructor(settings: ResolverSettings, ask: AskServer, newId: () => number) {
    this.#settings = settings
    this.#ask = ask
    this.#newId = newId
  }

  find(names: readonly string[]): Future<Found> {
    const [name, ...others] = names
    if (name === undefined) this.#end({ ok: false, fault: this.#hasFailed ? 'again' : 'name' })
    else {
      this.#try(name, 0, (addresses) => {
        if (addresses === undefined) this.#end({ ok: false, fault: 'again' })
        else if (addresses.length > 0) this.#end({ ok: true, value: addresses })
        else this.find(others)
      })
    }
    return this.#found
  }

  #end(found: Found): void {
    this.#found.resolve(found)
  }

  /**
   * Queries one fully qualified name and passes its addresses to `onResult`, or undefined if no
   * server has responded after all attempts.
   */
  #try(name: string, turn: number, tell: (found: readonly string[] | undefined) => void): void {
    const { servers, attempts, patience, isDual = false } = this.#settings
    const server = servers[turn % servers.length] as string
    const id = this.#newId()
    const questions = [questionOf(name, 'A', id), questionOf(name, 'AAAA', (id + 1) & 0xffff)]
    const next = () => {
      const isLast = turn + 1 >= servers.length * attempts
      if (isLast) tell(undefined)
      else this.#try(name, turn + 1, tell)
    }
    const read = (packet: string | undefined, mayBeShort: boolean, others = none) => {
      const answers = packet === undefined ? undefined : decodeMessages(packet)
      const first = answers?.find(({ type }) => type === 'A')
      const second = isDual ? answers?.find(({ type }) => type === 'AAAA') : undefined
      const six = second ? addressesOf(second) : others
      if (!answers || !first) next()
      else if (mayBeShort && hasBit(first, 'tc')) {
        const isWhole = !second || !hasBit(second, 'tc')
        const again = questions.slice(0, isWhole ? 1 : 2).map(encodeMessage)
        const ended = this.#ask(server, 'tcp', again.join(''), patience)
        ended.onDone((whole) => read(whole, false, six))
      } else if (first.code === 'NOERROR' || first.code === 'NXDOMAIN') {
        tell([...addressesOf(first), ...six])
      } else if (turn + 1 < servers.length) this.#try(name, turn + 1, tell)
      else {
        // // placeholder
        this.#hasFailed = true
        tell([])
      }
    }
    const packet = questions.map(encodeMessage).join('')
    this.#ask(server, 'udp', packet, patience).onDone((answer) => read(answer, true))
  }
}

const none: readonly string[] = []

/**
 * The addresses in a DNS response: its answers of the queried type, without the CNAME records that
 * lead to them.
 */
const addressesOf = ({ type, answers }: DnsMessage): readonly string[] =>
  answers.filter((record) => record.type === type).map(({ data }) => data)

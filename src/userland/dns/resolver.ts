import { Future } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { type DnsMessage, decodeMessages, encodeMessage, hasBit, questionOf } from './message'

/** What `/etc/resolv.conf` says. */
export interface ResolverSettings {
  readonly servers: readonly string[]
  readonly search: readonly string[]
  /** A name with fewer dots is looked for in the search list first. */
  readonly dots: number
  /** For one answer. */
  readonly patience: Micros
  readonly attempts: number
  /** Who asks has addresses of both families: those of IPv6 count, too. */
  readonly isDual?: boolean
}

/** What the C library reads at most. */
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

/** The whole names that a program asks for, one after the other; each ends with a dot. */
export function namesToAsk(name: string, { search, dots }: ResolverSettings): readonly string[] {
  if (name.endsWith('.')) return [name]
  const own = `${name}.`
  const found = search.map((domain) => `${name}.${domain.replace(/\.$/, '')}.`)
  return name.split('.').length - 1 >= dots ? [own, ...found] : [...found, own]
}

/** `name`: there is no such one. `again`: no server could tell, and a later one may. */
export type Found =
  | { readonly ok: true; readonly value: readonly string[] }
  | { readonly ok: false; readonly fault: 'name' | 'again' }

/** One packet to a name server and back. Undefined: nobody answered, or nobody was there. */
export type AskServer = (
  server: string,
  protocol: 'udp' | 'tcp',
  packet: string,
  patience: Micros,
) => Future<string | undefined>

/** Looks a name up as the C library does: it asks for both families, and takes what it can use. */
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

  /** Undefined when no server has answered, after all attempts with each of them. */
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
        // It goes on with the search list, and remembers.
        this.#hasFailed = true
        tell([])
      }
    }
    const packet = questions.map(encodeMessage).join('')
    this.#ask(server, 'udp', packet, patience).onDone((answer) => read(answer, true))
  }
}

const none: readonly string[] = []

/** Of the type that was asked for: an alias leads there. */
const addressesOf = ({ type, answers }: DnsMessage): readonly string[] =>
  answers.filter((record) => record.type === type).map(({ data }) => data)

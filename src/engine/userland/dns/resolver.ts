// The stub resolver's settings and search list, as in resolv.conf(5).

import { type Micros, seconds } from '../../sim/time'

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

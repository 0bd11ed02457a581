// nginx's own DNS client (`ngx_resolver`), for the names that it resolves while it runs.
import { Future } from '../../../sim/task'
import type { HopSink } from '../../net/network'
import type { Exchange } from './exchange'
import { nameServersOf } from './site'
import { parseNginxDuration } from './syntax'

/** How long an answer is kept without `valid=`: the TTL of CoreDNS's records. */
const defaultValidity = '30s'
const cachedNamesMax = 256

interface Lookup {
  readonly name: string
  /** The arguments of the `resolver` directive that applies. Undefined if there is none. */
  readonly resolver: readonly string[] | undefined
  readonly trace?: HopSink | undefined
}

/** Resolves with a name's addresses, or with none after logging the error. */
export function lookUp(
  exchange: Exchange,
  { name, resolver, trace }: Lookup,
): Future<readonly string[]> {
  const { site, worker } = exchange
  const result = new Future<readonly string[]>()
  const fail = (text: string) => {
    exchange.logError(text)
    result.resolve([])
  }
  const nameServers = nameServersOf(resolver).flatMap((host) => site.addresses?.get(host) ?? host)
  const key = `${name} ${resolver}`
  const cached = worker.resolverCache.get(key)
  if (nameServers.length === 0) fail(`no resolver defined to resolve ${name}`)
  else if (cached && worker.now() < cached.expiresAt) result.resolve(cached.addresses)
  if (result.done) return result
  const timeout = parseNginxDuration(exchange.setting('resolver_timeout')?.[0] ?? '30s')
  worker.network.resolve(name, timeout, { nameServers, trace }).onDone((found) => {
    if (!found.ok) {
      const why = found.fault === 'name' ? '3: Host not found' : '110: Operation timed out'
      return fail(`${name} could not be resolved (${why})`)
    }
    const validity = resolver?.find((arg) => arg.startsWith('valid='))?.slice('valid='.length)
    const expiresAt = worker.now() + parseNginxDuration(validity ?? defaultValidity)
    if (worker.resolverCache.size >= cachedNamesMax) worker.resolverCache.clear()
    worker.resolverCache.set(key, { addresses: found.value, expiresAt })
    result.resolve(found.value)
  })
  return result
}

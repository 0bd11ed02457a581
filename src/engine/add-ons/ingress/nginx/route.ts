import { encodeUrlPath } from '../../../std/url-query'
import { MatchLimitError, Pcre } from '../../../userland/images/nginx/pcre'
import { pathOf } from '../../../userland/images/servers/http'
import type { HttpRequest } from '../../../userland/net/network'
import { hostOf, lookupByHost } from '../host-names'
import { defaultServerName, type Location, type NginxConfig, type VirtualHost } from './config'

interface Route {
  readonly server: VirtualHost
  readonly location: Location
  /**
   * The error that prevented matching a location, in which case `location` is the root. Undefined
   * if matching succeeded.
   */
  readonly error?: MatchLimitError
  /** Set if the path only lacks the location's trailing slash, so that nginx redirects to it. */
  readonly lacksSlash?: true
}

/**
 * Selects nginx's server and location for a request. The default server and the root location are
 * the fallbacks.
 */
export function routeOf(config: NginxConfig, request: HttpRequest): Route {
  const host = hostOf(request.headers.host)
  const server = (lookupByHost(config.servers, host) ??
    config.servers.get(defaultServerName)) as VirtualHost
  try {
    const path = uriOf(request)
    const location = locationFor(server, path)
    // nginx's `auto_redirect`, which every proxied location has that isn't a regular expression.
    const withSlash = server.locations.find((other) => !other.pattern && other.path === `${path}/`)
    if (withSlash && location.path !== path)
      return { server, location: withSlash, lacksSlash: true }
    return { server, location }
  } catch (error) {
    if (!(error instanceof MatchLimitError)) throw error
    return { server, location: server.locations.at(-1) as Location, error }
  }
}

/** nginx's `$uri`: the decoded path, with repeated slashes merged and dot segments resolved. */
function uriOf(request: HttpRequest): string {
  const path = pathOf(request)
  const segments: string[] = []
  for (const segment of path.split('/')) {
    if (segment === '..') segments.pop()
    else if (segment !== '' && segment !== '.') segments.push(segment)
  }
  return ['', ...segments, ...(segments.length === 0 || /\/\.{0,2}$/.test(path) ? [''] : [])].join(
    '/',
  )
}

function locationFor({ locations }: VirtualHost, path: string): Location {
  const root = locations.at(-1) as Location
  if (root.pattern) return locations.find(({ pattern }) => pattern?.exec(path)) ?? root
  const exact = locations.find((location) => location.isExact && location.path === path)
  return (
    exact ??
    locations.find((location) => !location.isExact && path.startsWith(location.path)) ??
    root
  )
}

/**
 * Applies the `rewrite-target` annotation, and returns the path and query string that the endpoint
 * receives.
 */
export function rewritePath({ path, settings }: Location, request: HttpRequest): string {
  const target = settings.rewriteTarget
  if (target === '' || target === path) return request.path
  const match = new Pcre(path, true).exec(uriOf(request))?.groups
  if (!match) return request.path
  const [, ...query] = request.path.split('?')
  const uri = target.replace(/\$(\d)/g, (_, group: string) => match[Number(group)] ?? '')
  const [pathname = '', ...targetQuery] = uri.split('?')
  const all = [...targetQuery, ...query].filter((part) => part !== '')
  return encodeUrlPath(pathname) + (all.length > 0 ? `?${all.join('&')}` : '')
}

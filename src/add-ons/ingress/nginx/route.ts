import { MatchLimitError, Pcre } from '../../../userland/images/nginx/pcre'
import { pathOf } from '../../../userland/images/servers/http'
import type { HttpRequest } from '../../../userland/net/network'
import { byHost, hostOf } from '../host-names'
import { everybody, type Location, type Server, type Site } from './site'

interface Route {
  readonly server: Server
  readonly location: Location
  /** Why no location could be chosen: `location` is then the root. Undefined if one was. */
  readonly error?: MatchLimitError
}

/** The server for a host, and the location for a path: there is always one. */
export function routeOf(site: Site, request: HttpRequest): Route {
  const host = hostOf(request.headers.host)
  const server = (byHost(site.servers, host) ?? site.servers.get(everybody)) as Server
  try {
    return { server, location: locationFor(server, pathOf(request)) }
  } catch (error) {
    if (!(error instanceof MatchLimitError)) throw error
    return { server, location: server.locations.at(-1) as Location, error }
  }
}

function locationFor({ locations }: Server, path: string): Location {
  const root = locations.at(-1) as Location
  if (root.pattern) return locations.find(({ pattern }) => pattern?.exec(path)) ?? root
  const exact = locations.find((one) => one.isExact && one.path === path)
  return exact ?? locations.find((one) => !one.isExact && path.startsWith(one.path)) ?? root
}

/** The path with its query as the endpoint gets it. */
export function rewritten({ path, settings }: Location, request: HttpRequest): string {
  const target = settings.rewriteTarget
  if (target === '' || target === path) return request.path
  const match = new Pcre(path, true).exec(pathOf(request))?.groups
  if (!match) return request.path
  const [, ...query] = request.path.split('?')
  const uri = target.replace(/\$(\d)/g, (_, group: string) => match[Number(group)] ?? '')
  const [own = '', ...more] = uri.split('?')
  const all = [...more, ...query].filter((part) => part !== '')
  return encodeURI(own) + (all.length > 0 ? `?${all.join('&')}` : '')
}

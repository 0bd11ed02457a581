// Parses the `listen` directives of a `server` block, like nginx's `ngx_http_core_listen`.

import { isLoopbackList } from '../../net/bind-address'
import { type Directive, throwConfigError } from './syntax'

export interface Listen {
  readonly port: number
  readonly tls: boolean
  readonly isDefault: boolean
  readonly isLoopback?: boolean
}

const parameter =
  /^(default|default_server|ssl|http2|quic|udp|proxy_protocol|bind|deferred|reuseport|multipath|(backlog|fastopen|ipv6only|rcvbuf|sndbuf|so_keepalive)=.*)$/

/** Returns a server's TCP ports. Unix sockets and UDP ports are only validated. */
export function listensOf(server: readonly Directive[]): readonly Listen[] {
  const directives = server.filter(({ name }) => name === 'listen')
  if (directives.length === 0) return [{ port: 80, tls: false, isDefault: false }]
  const sockets = new Set<string>()
  return directives.flatMap((at) => {
    const [address = '', ...options] = at.args
    const fail = (problem: string) =>
      throwConfigError(`${problem} in "${address}" of the "listen" directive`, at)
    if (address.startsWith('unix:')) return []
    const [, host = '0.0.0.0', text = '80'] =
      /^()?(\d+)(?:-\d+)?$/.exec(address) ??
      /^(\[[\da-f:]*\]|[\d.*]+|localhost)(?::(.*))?$/.exec(address) ??
      fail('host not found')
    const port = Number(text)
    if (!(port >= 1 && port <= 65_535)) fail('invalid port')
    const invalid = options.find((option) => !parameter.test(option))
    if (invalid !== undefined) throwConfigError(`invalid parameter "${invalid}"`, at)
    if (options.includes('quic') || options.includes('udp')) return []
    const socket = `${host.replace('*', '0.0.0.0')}:${port}`
    if (sockets.has(socket)) throwConfigError(`a duplicate listen ${socket}`, at)
    sockets.add(socket)
    const isDefault = options.includes('default_server') || options.includes('default')
    return [{ port, tls: options.includes('ssl'), isDefault, isLoopback: isLoopbackList(host) }]
  })
}

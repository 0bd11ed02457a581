// The nginx variables that annotations can use, such as `$request_uri`.
import { pathOf, queryOf } from '../../../userland/images/servers/http'
import type { HttpRequest } from '../../../userland/net/network'
import { hostOf } from '../host-names'
import type { NginxRequest } from './forwarded'

export function cookiesOf({ headers }: HttpRequest): ReadonlyMap<string, string> {
  const pairs = (headers.cookie ?? '').split(';').map((pair) => pair.trim().split('='))
  return new Map(pairs.map(([name = '', ...value]) => [name, value.join('=')]))
}

/** Replaces the variables in a text. One that the request doesn't have is empty. */
export function expandVariables(text: string, incoming: NginxRequest): string {
  return text.replace(/\$\{?(\w+)\}?/g, (_, name: string) => variable(name, incoming) ?? '')
}

function variable(name: string, { request, client, isSecure }: NginxRequest): string | undefined {
  const [, family, key = ''] = /^(http|cookie|arg)_(.*)$/.exec(name) ?? []
  if (family === 'http') return request.headers[key.replaceAll('_', '-')]
  if (family === 'cookie') return cookiesOf(request).get(key)
  if (family === 'arg') return queryOf({ ...request, headers: {}, body: '' }).get(key)
  const [, query = ''] = /\?(.*)/.exec(request.path) ?? []
  return new Map([
    ['args', query],
    ['binary_remote_addr', client],
    ['host', hostOf(request.headers.host)],
    ['is_args', query && '?'],
    ['remote_addr', client],
    ['request_method', request.method],
    ['request_uri', request.path],
    ['scheme', isSecure ? 'https' : 'http'],
    ['uri', pathOf(request)],
  ]).get(name)
}

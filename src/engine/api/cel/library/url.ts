// Kubernetes' `library.URLs`, with the parts of Go's `net/url` that it uses.
import { bytesOf, textOf } from '../../../std/bytes'
import { goQuote } from '../../../std/go-text'
import { Boxed, fail, MapLiteral, type Value } from '../values'
import { define, type Overload, READS_STRING } from './overload'

interface Url {
  readonly scheme: string
  /** The host with its port, if it has one. */
  readonly host: string
  readonly path: string
  readonly query: string
}

declare module './overload' {
  interface NativeTypes {
    'kubernetes.URL': Boxed<Url>
  }
}

const URL_PARTS = /^(?:([a-z][a-z\d+.-]*):(?:\/\/([^/?]*))?)?([^?#]*)(?:\?([^#]*))?/i

/** Go's `url.ParseRequestURI`. Returns Go's error message for an invalid URL. */
export function parseRequestUri(text: string): Url | string {
  const [, scheme = '', authority = '', rest = '', query = ''] = URL_PARTS.exec(text)!
  const host = authority.slice(authority.lastIndexOf('@') + 1)
  const path = rest.startsWith('/') ? rest : ''
  const error = textError(text, scheme) ?? hostError(host) ?? escapeError(path)
  return error
    ? `parse ${goQuote(text)}: ${error}`
    : { scheme: scheme.toLowerCase(), host, path, query }
}

function textError(text: string, scheme: string): string | undefined {
  if (/[^ -~\x80-\uffff]/.test(text)) return 'net/url: invalid control character in URL'
  if (text === '') return 'empty url'
  if (text.startsWith(':')) return 'missing protocol scheme'
  return scheme || text.startsWith('/') || text === '*' ? undefined : 'invalid URI for request'
}

function hostError(host: string): string | undefined {
  const isBracketed = host.startsWith('[')
  if (isBracketed && !host.includes(']')) return "missing ']' in host"
  const portAt = isBracketed ? host.lastIndexOf(']') + 1 : host.lastIndexOf(':')
  const port = portAt < 0 ? '' : host.slice(portAt)
  if (!/^(:\d*)?$/.test(port)) return `invalid port ${goQuote(port)} after host`
  const invalid = /[ #\\^`{|}]/.exec(host)?.[0]
  return invalid ? `invalid character ${goQuote(invalid)} in host name` : escapeError(host)
}

function escapeError(text: string): string | undefined {
  const invalid = /%(?![\da-f]{2}).{0,2}/i.exec(text)?.[0]
  return invalid && `invalid URL escape ${goQuote(invalid)}`
}

const unescapeBytes = (text: string): string =>
  bytesOf(text).replace(/%([\da-f]{2})/gi, (_, hex) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  )

/** Go's `URL.EscapedPath`: the path as written if that is a valid encoding. */
function escapedPath(path: string): string {
  if (/^[\w.~!$&'()*+,;=:@[\]%/-]*$/.test(path)) return path
  const escapeByte = (byte: string): string =>
    `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`
  return unescapeBytes(path).replace(/[^\w.~$&+,/:;=@-]/g, escapeByte)
}

function parseQuery(query: string): Value {
  const values = new Map<string, string[]>()
  for (const pair of query.replaceAll('+', ' ').split('&')) {
    if (pair === '' || pair.includes(';') || escapeError(pair)) continue
    const [key = '', ...parts] = pair.split('=').map((part) => textOf(unescapeBytes(part)))
    if (!values.has(key)) values.set(key, [])
    values.get(key)!.push(parts.join('='))
  }
  return [...values].reduce((map, [key, list]) => map.set(key, list), new MapLiteral())
}

function requireUrl(text: string): Value {
  const url = parseRequestUri(text)
  if (typeof url === 'string') return fail(`URL parse error during conversion from string: ${url}`)
  return new Boxed(U, url, text)
}

const U = 'kubernetes.URL'

export const urls = (): readonly Overload[] => [
  define(`url(string) ${U}`, ([text]) => requireUrl(text), {
    ...READS_STRING,
    resultSize: (text) => text.size,
  }),
  define('isURL(string) bool', ([text], meter) => {
    meter.chargeSteps(text.length)
    return typeof parseRequestUri(text) !== 'string'
  }),
  define(`(${U}) getScheme() string`, ([{ value }]) => value.scheme),
  define(`(${U}) getHost() string`, ([{ value }]) => value.host),
  define(`(${U}) getHostname() string`, ([{ value }]) =>
    value.host.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1'),
  ),
  define(`(${U}) getPort() string`, ([{ value }]) => /:(\d*)$/.exec(value.host)?.[1] ?? ''),
  define(`(${U}) getEscapedPath() string`, ([{ value }], meter) => {
    meter.chargeSteps(value.path.length)
    return escapedPath(value.path)
  }),
  define(`(${U}) getQuery() map<string,list<string>>`, ([{ value }], meter) => {
    meter.chargeSteps(4 * value.query.length)
    return parseQuery(value.query)
  }),
]

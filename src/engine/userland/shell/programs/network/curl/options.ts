import { type OptionSupport, unsimulatedOptions } from '../../../../../api/machinery/not-simulated'

/**
 * The long name of each of curl's short options. A trailing colon means that the option takes a
 * value.
 */
const shortOptions: { readonly [letter: string]: string } = {
  a: 'append',
  A: 'user-agent:',
  b: 'cookie:',
  c: 'cookie-jar:',
  C: 'continue-at:',
  d: 'data:',
  D: 'dump-header:',
  e: 'referer:',
  E: 'cert:',
  f: 'fail',
  F: 'form:',
  g: 'globoff',
  G: 'get',
  h: 'help',
  H: 'header:',
  i: 'include',
  I: 'head',
  k: 'insecure',
  K: 'config:',
  L: 'location',
  m: 'max-time:',
  n: 'netrc',
  N: 'no-buffer',
  o: 'output:',
  O: 'remote-name',
  p: 'proxytunnel',
  q: 'disable',
  r: 'range:',
  s: 'silent',
  S: 'show-error',
  T: 'upload-file:',
  u: 'user:',
  v: 'verbose',
  V: 'version',
  w: 'write-out:',
  x: 'proxy:',
  X: 'request:',
  Z: 'parallel',
  '#': 'progress-bar',
  '0': 'http1.0',
  '1': 'tlsv1',
  '4': 'ipv4',
  '6': 'ipv6',
}

/**
 * curl's long options in addition to those in `shortOptions`, separated by whitespace. A trailing
 * colon means that the option takes a value.
 */
const longOptions = `anyauth basic ca-native cacert: capath: cert-type: ciphers: compressed connect-timeout:
  connect-to: create-dirs data-ascii: data-binary: data-raw: data-urlencode: digest dns-servers:
  doh-url: expect100-timeout: fail-early fail-with-body form-string: http0.9 http1.1 http2
  http2-prior-knowledge http3 interface: ipv4 ipv6 json: keepalive-time: key: key-type: limit-rate:
  local-port: location-trusted max-filesize: max-redirs: negotiate next no-keepalive
  no-progress-meter noproxy: ntlm oauth2-bearer: output-dir: parallel-max: pass: path-as-is post301 post302
  post303 proto: proto-default: proxy-header: proxy-user: rate: raw remote-header-name
  remote-name-all resolve: retry: retry-all-errors retry-connrefused retry-delay: retry-max-time:
  socks5: socks5-hostname: speed-limit: speed-time: ssl ssl-no-revoke sslv3 stderr: styled-output
  tcp-fastopen tcp-nodelay tls-max: tlsv1.0 tlsv1.1 tlsv1.2 tlsv1.3 trace: trace-ascii: trace-time
  unix-socket: url: url-query: variable: abstract-unix-socket: no-styled-output no-alpn no-sessionid
  disallow-username-in-url crlfile: pinnedpubkey: curves: tr-encoding xattr remote-time`

/**
 * The options that have no notice. Most redundant ones choose between ways to send the same request,
 * or concern proxies, which don't exist here.
 */
export const curlSupport: OptionSupport = {
  simulated: `cacert cert compressed connect-timeout connect-to cookie create-dirs dump-header fail
    fail-early fail-with-body get globoff head header help include insecure ipv4 ipv6 key location
    max-redirs max-time no-progress-meter oauth2-bearer output output-dir range referer remote-name
    remote-name-all request resolve retry retry-all-errors retry-connrefused retry-delay show-error
    silent tls-max tlsv1.2 tlsv1.3 upload-file url user user-agent verbose version write-out`,
  redundant: `basic ca-native disable http1.1 keepalive-time no-alpn no-buffer no-keepalive
    no-sessionid no-styled-output noproxy path-as-is progress-bar proto ssl-no-revoke styled-output
    tcp-fastopen tcp-nodelay tlsv1 tlsv1.0 tlsv1.1`,
}

/** Whether each of curl's long options takes a value, by option name. */
const takesValue = new Map<string, boolean>()
for (const name of [...Object.values(shortOptions), ...longOptions.trim().split(/\s+/)]) {
  takesValue.set(name.replace(':', ''), name.endsWith(':'))
}

export interface CurlOptions {
  readonly urls: readonly string[]
  /** The long names of the options that have no effect, with their dashes. */
  readonly unsimulated: readonly string[]
  has(name: string): boolean
  value(name: string): string | undefined
  values(name: string): readonly string[]
  /**
   * The options that make up the request body (`--data*`, `--json` and `--form*`), in command-line
   * order.
   */
  readonly data: readonly (readonly [name: string, value: string])[]
}

const bodyOptionPattern = /^(data(-\w+)?|json|form(-string)?)$/

/** Parses curl's command line. Returns an error message if it is invalid. */
export function parseCurlOptions(args: readonly string[]): CurlOptions | string {
  const entries: (readonly [name: string, value: string])[] = []
  const urls: string[] = []
  const remaining = args.toReversed()
  for (let arg = remaining.pop(); arg !== undefined; arg = remaining.pop()) {
    if (arg === '-' || !arg.startsWith('-')) {
      urls.push(arg)
      continue
    }
    const long = arg.startsWith('--') ? arg.slice(2) : undefined
    if (long !== undefined) {
      const isKnown = takesValue.has(long) || takesValue.has(long.replace(/^no-/, ''))
      if (!isKnown) return `option ${arg}: is unknown`
      const value = takesValue.get(long) ? remaining.pop() : ''
      if (value === undefined) return `option ${arg}: requires parameter`
      entries.push([long, value])
      continue
    }
    for (let index = 1; index < arg.length; index++) {
      const name = shortOptions[arg[index] as string]
      if (!name) return `option ${arg.length > 2 ? `-${arg[index]}` : arg}: is unknown`
      if (!name.endsWith(':')) {
        entries.push([name, ''])
        continue
      }
      const value = arg.slice(index + 1) || remaining.pop()
      if (value === undefined) return `option ${arg}: requires parameter`
      entries.push([name.slice(0, -1), value])
      break
    }
  }
  const names = entries.flatMap(([name]) =>
    takesValue.has(name) && !bodyOptionPattern.test(name) ? name : [],
  )
  return {
    unsimulated: unsimulatedOptions(names, curlSupport).map((name) => `--${name}`),
    urls: [...urls, ...entries.flatMap(([name, value]) => (name === 'url' ? value : []))],
    has: (name) =>
      entries.findLast(([other]) => other === name || other === `no-${name}`)?.[0] === name,
    value: (name) => entries.findLast(([other]) => other === name)?.[1],
    values: (name) => entries.flatMap(([other, value]) => (other === name ? value : [])),
    data: entries.filter(([name]) => bodyOptionPattern.test(name)),
  }
}

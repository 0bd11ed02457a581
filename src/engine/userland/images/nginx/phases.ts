// nginx's request processing phases (`ngx_http_core_run_phases`): rewrite, location lookup, access
// control and content.

import { Future } from '../../../sim/task'
import { decodeBase64 } from '../../../std/base64'
import { bytesOf, textOf } from '../../../std/bytes'
import { verifyPassword } from '../../codecs/apr1'
import type { HttpResponse } from '../../net/network'
import { httpTime } from '../servers/times'
import type { Exchange, PendingResponse } from './exchange'
import { plainRequestPage, statusPage } from './pages'
import { MatchLimitError, Pcre } from './pcre'
import { proxyPass } from './proxy'
import { resolveNginxPath } from './site'
import { contentTypeOf, filePath, origin, serveStatic } from './static'
import type { Directive } from './syntax'

/** The maximum number of internal redirects for one request: nginx's `NGX_HTTP_MAX_URI_CHANGES`. */
const redirectsMax = 10

/**
 * Processes a request through its `server` and `location` blocks, and returns the response with its
 * final headers.
 */
export function handleNginxRequest(exchange: Exchange): PendingResponse {
  const { request, site, port } = exchange
  if (request.tls === undefined && site.ports.some((at) => at.port === port && at.tls)) {
    const page = plainRequestPage(exchange)
    // 497 is nginx's internal status for this error, which only `error_page` sees.
    const handled = applyErrorPage(exchange, { ...page, status: 497 })
    return thenResponse(handled, (response) =>
      withHeaders(exchange, response.status === 497 ? { ...response, status: 400 } : response),
    )
  }
  const routed = catchMatchLimit(exchange, () => route(exchange, 0))
  return thenResponse(routed, (response) => {
    const page = catchMatchLimit(exchange, () => applyErrorPage(exchange, response))
    return thenResponse(page, (finalResponse) => withHeaders(exchange, finalResponse))
  })
}

function catchMatchLimit(exchange: Exchange, respond: () => PendingResponse): PendingResponse {
  try {
    return respond()
  } catch (error) {
    if (!(error instanceof MatchLimitError)) throw error
    return matchLimitPage(exchange, error)
  }
}

export function matchLimitPage(exchange: Exchange, error: MatchLimitError): HttpResponse {
  exchange.logError(error.message, 'alert')
  return statusPage(exchange, 500)
}

/** Passes a response to `next`, immediately or once its future resolves. */
export function thenResponse(
  pending: PendingResponse,
  next: (response: HttpResponse) => PendingResponse,
): PendingResponse {
  if (!(pending instanceof Future)) return next(pending)
  const last = new Future<HttpResponse>()
  pending.onDone((value) => {
    const following = next(value)
    if (following instanceof Future) following.onDone((end) => last.resolve(end))
    else last.resolve(following)
  })
  return last
}

function route(exchange: Exchange, redirects: number): PendingResponse {
  if (redirects > redirectsMax) {
    exchange.logError('rewrite or internal redirection cycle')
    return statusPage(exchange, 500)
  }
  const { site, server } = exchange
  exchange.scopes = [site.http, server.directives]
  if (redirects === 0) {
    const serverResponse = rewrite(exchange, server.directives)
    if (serverResponse && serverResponse !== 'again') return serverResponse
  }
  for (let within = server.directives; ;) {
    const found = findLocation(exchange, within)
    if (!found) break
    exchange.scopes = [...exchange.scopes, found.block ?? []]
    exchange.location = found.args[0]?.startsWith('~') ? '' : (found.args.at(-1) as string)
    within = found.block ?? []
  }
  const locationDirectives =
    exchange.scopes.length > 2 ? (exchange.scopes.at(-1) as readonly Directive[]) : []
  const rewritten = rewrite(exchange, locationDirectives)
  if (rewritten === 'again') return route(exchange, redirects + 1)
  if (rewritten) return rewritten
  return checkAccess(exchange) ?? serveContent(exchange, locationDirectives, redirects)
}

/**
 * Selects a location, like nginx's `ngx_http_core_find_location`: an exact match, then the first
 * matching regex, then the longest prefix. A longest prefix with `^~` skips the regexes.
 */
function findLocation({ uri }: Exchange, within: readonly Directive[]): Directive | undefined {
  const locations = within.filter(({ name }) => name === 'location')
  const exact = locations.find(({ args }) => args[0] === '=' && args[1] === uri)
  if (exact) return exact
  const prefixes = locations.filter(({ args: [modifier = '', path = modifier] }) => {
    return (
      (modifier === '^~' || path === modifier) && !modifier.startsWith('@') && uri.startsWith(path)
    )
  })
  const longest = prefixes.sort(
    (a, b) => (b.args.at(-1) as string).length - (a.args.at(-1) as string).length,
  )[0]
  if (longest?.args[0] === '^~') return longest
  const pattern = locations.find(({ args: [modifier, text = ''] }) => {
    return (modifier === '~' || modifier === '~*') && new Pcre(text, modifier === '~*').exec(uri)
  })
  return pattern ?? longest
}

/**
 * Runs the `set`, `if`, `rewrite` and `return` directives in order. Returns a response, `again` to
 * repeat the location lookup, or undefined to continue.
 */
function rewrite(
  exchange: Exchange,
  directives: readonly Directive[],
): PendingResponse | 'again' | undefined {
  for (const { name, args, block } of directives) {
    if (name === 'set') exchange.set.set((args[0] ?? '').slice(1), exchange.expand(args[1] ?? ''))
    else if (name === 'return') return returnResponse(exchange, args)
    else if (name === 'break') return undefined
    else if (name === 'if' && evaluateCondition(exchange, args)) {
      exchange.scopes = [...exchange.scopes, block ?? []]
      const response = rewrite(exchange, block ?? [])
      if (response) return response
    } else if (name === 'rewrite') {
      const [text = '', replacement = '', flag] = args
      const match = new Pcre(text, false).exec(exchange.uri)?.groups
      if (!match) continue
      const filled = replacement.replace(/\$(\d)/g, (_, n: string) => match[Number(n)] ?? '')
      const target = exchange.expand(filled)
      if (/^https?:/.test(target) || flag === 'redirect' || flag === 'permanent') {
        return returnResponse(exchange, [flag === 'permanent' ? '301' : '302', target])
      }
      const [path = '/', ...query] = target.split('?')
      exchange.uri = path
      if (query.length > 0)
        exchange.args = [query.join('?'), exchange.args].filter(Boolean).join('&')
      if (flag === 'last') return 'again'
      if (flag === 'break') return undefined
    }
  }
  return undefined
}

/**
 * Evaluates the condition of an `if` directive, such as `($request_method = POST)`,
 * `($http_user_agent ~* curl)` or `(-f $request_filename)`.
 */
function evaluateCondition(exchange: Exchange, args: readonly string[]): boolean {
  const text = args.join(' ').replace(/^\(\s*|\s*\)$/g, '')
  const [, left = '', operator, right = ''] = /^(\S+)(?:\s+(!?=|!?~\*?)\s*(.*))?$/.exec(text) ?? []
  const file = /^(!?)-([fde])\s+(.*)$/.exec(text)
  if (file)
    return exchange.worker.files.exists(exchange.expand(file[3] ?? '')) !== (file[1] === '!')
  const value = exchange.expand(left)
  if (!operator) return value !== '' && value !== '0'
  const isMatch = operator.includes('=')
    ? value === exchange.expand(right)
    : new Pcre(right, operator.endsWith('*')).exec(value) !== undefined
  return isMatch !== operator.startsWith('!')
}

/**
 * Builds the response of a `return` directive, such as `return 200 "text"`, `return 301 https://…`
 * or `return 404`.
 */
function returnResponse(exchange: Exchange, [first = '', text]: readonly string[]): HttpResponse {
  const status = /^\d{3}$/.test(first) ? Number(first) : 302
  const value = exchange.expand(status === 302 && text === undefined ? first : (text ?? ''))
  if ([301, 302, 303, 307, 308].includes(status)) {
    const target = value.startsWith('/') ? origin(exchange) + value : value
    return statusPage(exchange, status, { Location: target })
  }
  if (text === undefined) return statusPage(exchange, status)
  const type = contentTypeOf(exchange, exchange.uri)
  return { status, headers: { 'Content-Type': type }, body: bytesOf(value) }
}

/**
 * Applies the `allow`, `deny` and `auth_basic` directives. Returns a 401 or 403 response, or
 * undefined if access is granted.
 */
function checkAccess(exchange: Exchange): HttpResponse | undefined {
  const rules =
    exchange.scopes.findLast((scope) => scope.some(isAccessRule))?.filter(isAccessRule) ?? []
  const rule = rules.find(
    ({ args }) => args[0] === 'all' || cidrContains(args[0] ?? '', exchange.from),
  )
  if (rule?.name === 'deny') {
    exchange.logError('access forbidden by rule')
    return statusPage(exchange, 403)
  }
  const realm = exchange.setting('auth_basic')?.[0]
  if (realm === undefined || realm === 'off') return undefined
  const status = authenticate(exchange)
  if (status === undefined) return undefined
  return statusPage(
    exchange,
    status,
    status === 401 ? { 'WWW-Authenticate': `Basic realm="${realm}"` } : {},
  )
}

/** Checks credentials against the `auth_basic_user_file`. Returns the status if they fail. */
function authenticate(exchange: Exchange): number | undefined {
  const credentials = /^Basic (.*)$/.exec(exchange.request.headers.authorization ?? '')?.[1]
  const path = resolveNginxPath(exchange.setting('auth_basic_user_file')?.[0] ?? '')
  const read = exchange.worker.files.read(path)
  if (credentials === undefined) return 401
  if (!read.ok) {
    const isMissing = read.error === 'ENOENT'
    exchange.logFileError(`open() "${path}" failed`, read.error, isMissing ? 'error' : 'crit')
    return isMissing ? 403 : 500
  }
  const [, user = '', password = ''] =
    /^([^:]*):([\s\S]*)$/.exec(textOf(decodeBase64(credentials))) ?? []
  const line = read.value.split('\n').find((candidate) => candidate.startsWith(`${user}:`))
  if (line === undefined) exchange.logError(`user "${user}" was not found in "${path}"`)
  else if (verifyPassword(password, line.slice(user.length + 1).trim())) return undefined
  else exchange.logError(`user "${user}": password mismatch`)
  return 401
}

function isAccessRule({ name }: Directive): boolean {
  return name === 'allow' || name === 'deny'
}

function cidrContains(range: string, address: string): boolean {
  const [base = '', bits = '32'] = range.split('/')
  const shift = 32 - Number(bits)
  const [a, b] = [parseIpv4(base), parseIpv4(address)]
  return Math.floor(a / 2 ** shift) === Math.floor(b / 2 ** shift)
}

function parseIpv4(address: string): number {
  return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0)
}

function serveContent(
  exchange: Exchange,
  locationDirectives: readonly Directive[],
  redirects: number,
): PendingResponse {
  const tryFilesDirective =
    locationDirectives.find(({ name }) => name === 'try_files') ??
    (locationDirectives.length === 0 ? exchange.settings('try_files')[0] : undefined)
  if (tryFilesDirective) {
    const response = tryFiles(exchange, tryFilesDirective, redirects)
    if (response) return response
  }
  const pass = locationDirectives.find(({ name }) => name === 'proxy_pass')
  if (pass) return proxyPass(exchange, pass.args[0] as string)
  const script = locationDirectives.find(({ name }) => name === 'fastcgi_pass')
  if (script) return proxyPass(exchange, `http://${script.args[0]}`)
  if (locationDirectives.some(({ name }) => name === 'stub_status')) return stubStatus(exchange)
  return serveStatic(exchange)
}

/**
 * Implements `try_files`. Rewrites the URI to the first file that exists and returns undefined. If
 * none exists, responds with the fallback in the last argument.
 */
function tryFiles(
  exchange: Exchange,
  { args }: Directive,
  redirects: number,
): PendingResponse | undefined {
  for (const candidate of args.slice(0, -1)) {
    const uri = exchange.expand(candidate)
    const file = filePath(exchange, uri)
    const found = exchange.worker.files.stat(file)
    if (!found.ok && found.error === 'EACCES')
      exchange.logFileError(`stat() "${file}" failed`, found.error, 'crit')
    if (found.ok && (found.value.type === 'folder') === uri.endsWith('/')) {
      exchange.uri = uri
      return undefined
    }
  }
  const last = args.at(-1) ?? ''
  if (last.startsWith('=')) return statusPage(exchange, Number(last.slice(1)))
  if (last.startsWith('@')) return serveNamedLocation(exchange, last, redirects + 1)
  const [path = '/', query] = exchange.expand(last).split('?')
  exchange.uri = path
  if (query !== undefined) exchange.args = query
  return route(exchange, redirects + 1)
}

function serveNamedLocation(exchange: Exchange, name: string, redirects: number): PendingResponse {
  if (redirects > redirectsMax) {
    exchange.logError(
      `rewrite or internal redirection cycle while redirect to named location "${name}"`,
    )
    return statusPage(exchange, 500)
  }
  const { site, server } = exchange
  const found = server.directives.find((at) => at.name === 'location' && at.args[0] === name)
  if (!found?.block) {
    exchange.logError(`could not find named location "${name}"`)
    return statusPage(exchange, 500)
  }
  exchange.scopes = [site.http, server.directives, found.block]
  const rewritten = rewrite(exchange, found.block)
  if (rewritten && rewritten !== 'again') return rewritten
  return serveContent(exchange, found.block, redirects)
}

function stubStatus({ worker }: Exchange): HttpResponse {
  const { requestCount } = worker
  const body = `Active connections: 1 \nserver accepts handled requests\n ${requestCount} ${requestCount} ${requestCount} \nReading: 0 Writing: 1 Waiting: 0 \n`
  return { status: 200, headers: { 'Content-Type': 'text/plain' }, body }
}

/**
 * Replaces an error response with the page from a matching directive such as `error_page 404
 * /404.html;`.
 */
function applyErrorPage(exchange: Exchange, original: HttpResponse): PendingResponse {
  const { status } = original
  if (status < 400) return original
  const rule = exchange.settings('error_page').find(({ args }) => args.includes(String(status)))
  const target = rule?.args.at(-1)
  if (!rule || !target) return original
  const statusOverride = rule.args.find((arg) => arg.startsWith('='))
  if (/^https?:/.test(target)) return returnResponse(exchange, ['302', target])
  const customPage = target.startsWith('@')
    ? serveNamedLocation(exchange, target, 1)
    : redirectInternally(exchange, target)
  return thenResponse(customPage, (page) => {
    // If the custom error page fails too, keep the original error response.
    if (page.status >= 400) return original
    const finalStatus =
      statusOverride === '='
        ? page.status
        : statusOverride
          ? Number(statusOverride.slice(1))
          : status
    return { ...page, status: finalStatus }
  })
}

function redirectInternally(exchange: Exchange, target: string): PendingResponse {
  exchange.uri = exchange.expand(target)
  const { request } = exchange
  const pageRequest = request.method === 'HEAD' ? request : { ...request, method: 'GET' }
  Object.assign(exchange, { request: pageRequest })
  return route(exchange, 1)
}

/** The status codes to which `add_header` applies without the `always` parameter. */
const addHeaderStatuses = new Set([200, 201, 204, 206, 301, 302, 303, 304, 307, 308])

function withHeaders(exchange: Exchange, response: HttpResponse): HttpResponse {
  const { worker, request } = exchange
  const added = exchange
    .settings('add_header')
    .flatMap(({ args: [name = '', value = '', always] }) => {
      return addHeaderStatuses.has(response.status) || always
        ? [[name, exchange.expand(value)] as const]
        : []
    })
  const hidesVersion = exchange.setting('server_tokens')?.[0] === 'off'
  const { 'Content-Type': type, 'Last-Modified': modified, ...others } = response.headers ?? {}
  const headers: { [name: string]: string } = {
    Server: hidesVersion ? 'nginx' : `nginx/${worker.version}`,
    Date: httpTime(worker.now()),
  }
  if (type) headers['Content-Type'] = type
  if (response.status !== 204 && response.status !== 304)
    headers['Content-Length'] = String(response.body.length)
  if (modified) headers['Last-Modified'] = modified
  const rest = { Connection: 'keep-alive', ...others, ...Object.fromEntries(added) }
  const body = request.method === 'HEAD' ? '' : response.body
  return { status: response.status, headers: { ...headers, ...rest }, body }
}

// Parses the `nginx.ingress.kubernetes.io/*` annotations, like ingress-nginx's `annotations`
// package.
import { type Cidr, parseCidr } from '../../../api/machinery/ipv4'

const annotationPrefix = 'nginx.ingress.kubernetes.io/'

/**
 * The `canary-*` annotations, which select the requests for a host and path that go to the canary
 * Service.
 */
export interface Canary {
  readonly weight: number
  readonly weightTotal: number
  readonly header: string
  readonly headerValue: string
  readonly headerPattern: string
  readonly cookie: string
}

/** Cookie-based session affinity, which keeps a client on the same pod. */
export interface Affinity {
  readonly cookie: string
  /** The cookie's `Path` attribute. Undefined means the path of the Ingress rule. */
  readonly path: string | undefined
  /** Further cookie attributes, such as `Max-Age=172800`. */
  readonly attributes: readonly string[]
  /** Whether the cookie is `Secure`. Undefined means only if the request used TLS. */
  readonly secure: boolean | undefined
}

export interface Redirect {
  readonly code: number
  readonly url: string
}

export interface Cors {
  readonly origins: readonly string[]
  readonly methods: string
  readonly headers: string
  readonly hasCredentials: boolean
  readonly maxAge: string
}

export interface BasicAuth {
  /** The Secret with the credentials, as `namespace/name`. */
  readonly secret: string
  readonly realm: string
  readonly isMap: boolean
}

/** The settings from an Ingress's annotations, with defaults for those that are not set. */
export interface Settings {
  readonly rewriteTarget: string
  readonly useRegex: boolean
  readonly sslRedirect: boolean
  readonly forceSslRedirect: boolean
  readonly preserveTrailingSlash: boolean
  readonly appRoot: string
  readonly redirect: Redirect | undefined
  readonly fromToWww: boolean
  readonly allowed: readonly Cidr[]
  readonly denied: readonly Cidr[]
  /** Whether a source range annotation is invalid. If so, nginx denies all requests with a 503. */
  readonly hasInvalidSourceRange: boolean
  /** The maximum size of a request body, in bytes. 0 means unlimited. */
  readonly bodyBytesMax: number
  readonly protocol: string
  readonly canary: Canary | undefined
  readonly affinity: Affinity | undefined
  readonly upstreamHost: string
  readonly forwardedPrefix: string
  readonly aliases: readonly string[]
  readonly cors: Cors | undefined
  readonly auth: BasicAuth | undefined
  readonly usesServiceAddress: boolean
  readonly readTimeoutSeconds: number
  readonly connectTimeoutSeconds: number
  /**
   * The Service that handles requests while the upstream has no ready endpoints, as
   * `namespace/name`.
   */
  readonly defaultBackend: string | undefined
  /** The rate limit per client address. 0 means unlimited. */
  readonly requestsPerMinute: number
}

type StringMap = { readonly [name: string]: string }

interface Source {
  readonly namespace?: string
  readonly annotations?: StringMap
  /** The data of the controller's ConfigMap, which provides the defaults for some annotations. */
  readonly options?: StringMap
}

/** The annotations whose default can be set in the controller's ConfigMap. */
const configMapDefaults = new Set(
  `allowlist-source-range denylist-source-range force-ssl-redirect preserve-trailing-slash
  proxy-body-size proxy-connect-timeout proxy-read-timeout ssl-redirect whitelist-source-range`.split(
    /\s+/,
  ),
)

const defaultCorsMethods = 'GET, PUT, POST, DELETE, PATCH, OPTIONS'
const defaultCorsHeaders =
  'DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range,Authorization'
const protocols = new Set(['HTTP', 'HTTPS', 'AUTO_HTTP', 'GRPC', 'GRPCS', 'FCGI'])
const trueValues = new Set(['1', 't', 'T', 'true', 'TRUE', 'True'])
const megabyte = 1_048_576

export function settingsOf({ namespace = '', annotations = {}, options = {} }: Source): Settings {
  const text = (name: string, defaultValue = '') => {
    const value = annotations[annotationPrefix + name]
    return (
      (value ?? (configMapDefaults.has(name) ? options[name] : undefined))?.trim() ?? defaultValue
    )
  }
  const is = (name: string, defaultValue = false) => {
    const value = text(name)
    return value === '' ? defaultValue : trueValues.has(value)
  }
  const integer = (name: string, defaultValue: number) =>
    /^\d+$/.test(text(name)) ? +text(name) : defaultValue
  const list = (name: string) =>
    text(name)
      .split(',')
      .map((item) => item.trim())
      .filter((item) => item !== '')
  const allowed = parseRanges([
    ...list('whitelist-source-range'),
    ...list('allowlist-source-range'),
  ])
  const denied = parseRanges(list('denylist-source-range'))
  const protocol = text('backend-protocol', 'HTTP').toUpperCase()
  return {
    rewriteTarget: text('rewrite-target'),
    useRegex: is('use-regex'),
    sslRedirect: is('ssl-redirect', true),
    forceSslRedirect: is('force-ssl-redirect'),
    preserveTrailingSlash: is('preserve-trailing-slash'),
    appRoot: text('app-root').startsWith('/') ? text('app-root') : '',
    redirect: redirectOf(text, integer),
    fromToWww: is('from-to-www-redirect'),
    allowed: allowed ?? [],
    denied: denied ?? [],
    hasInvalidSourceRange: !allowed || !denied,
    bodyBytesMax: parseSize(text('proxy-body-size')) ?? megabyte,
    protocol: protocols.has(protocol) ? protocol : 'HTTP',
    canary: is('canary')
      ? {
          weight: integer('canary-weight', 0),
          weightTotal: Math.max(100, integer('canary-weight-total', 100)),
          header: text('canary-by-header').toLowerCase(),
          headerValue: text('canary-by-header-value'),
          headerPattern: text('canary-by-header-pattern'),
          cookie: text('canary-by-cookie'),
        }
      : undefined,
    affinity: text('affinity') === 'cookie' ? affinityOf(text) : undefined,
    upstreamHost: text('upstream-vhost'),
    forwardedPrefix: text('x-forwarded-prefix'),
    aliases: list('server-alias'),
    cors: is('enable-cors')
      ? {
          origins: text('cors-allow-origin') === '' ? ['*'] : list('cors-allow-origin'),
          methods: text('cors-allow-methods', defaultCorsMethods),
          headers: text('cors-allow-headers', defaultCorsHeaders),
          hasCredentials: is('cors-allow-credentials', true),
          maxAge: text('cors-max-age', '1728000'),
        }
      : undefined,
    auth:
      text('auth-type') === 'basic'
        ? {
            secret: text('auth-secret').includes('/')
              ? text('auth-secret')
              : `${namespace}/${text('auth-secret')}`,
            realm: text('auth-realm'),
            isMap: text('auth-secret-type') === 'auth-map',
          }
        : undefined,
    usesServiceAddress: is('service-upstream'),
    readTimeoutSeconds: integer('proxy-read-timeout', 60),
    connectTimeoutSeconds: integer('proxy-connect-timeout', 5),
    defaultBackend:
      text('default-backend') === '' ? undefined : `${namespace}/${text('default-backend')}`,
    requestsPerMinute: integer('limit-rps', 0) * 60 || integer('limit-rpm', 0),
  }
}

type AnnotationReader = (name: string, defaultValue?: string) => string

function redirectOf(
  text: AnnotationReader,
  integer: (name: string, defaultValue: number) => number,
): Redirect | undefined {
  const codeOf = (name: string, defaultValue: number) => {
    const code = integer(name, defaultValue)
    return code >= 300 && code <= 308 ? code : defaultValue
  }
  const temporary = text('temporal-redirect')
  if (temporary !== '') return { code: codeOf('temporal-redirect-code', 302), url: temporary }
  const permanent = text('permanent-redirect')
  if (permanent === '') return undefined
  return { code: codeOf('permanent-redirect-code', 301), url: permanent }
}

function affinityOf(text: AnnotationReader): Affinity {
  const named = [
    ['session-cookie-max-age', 'Max-Age'],
    ['session-cookie-domain', 'Domain'],
    ['session-cookie-samesite', 'SameSite'],
  ] as const
  const attributes = named.flatMap(([name, attribute]) => {
    return text(name) === '' ? [] : [`${attribute}=${text(name)}`]
  })
  const secure = text('session-cookie-secure')
  return {
    cookie: text('session-cookie-name') || 'INGRESSCOOKIE',
    path: text('session-cookie-path') || undefined,
    attributes,
    secure: secure === '' ? undefined : trueValues.has(secure),
  }
}

/** Parses IPv4 addresses and CIDRs, and skips IPv6 entries. Undefined if any entry is invalid. */
function parseRanges(entries: readonly string[]): readonly Cidr[] | undefined {
  const ranges = entries
    .filter((text) => !text.includes(':'))
    .map((text) => parseCidr(text.includes('/') ? text : `${text}/32`))
  return ranges.every((range) => range !== undefined) ? (ranges as readonly Cidr[]) : undefined
}

/** Parses an nginx size such as `8m` into bytes. Undefined if it is invalid. */
function parseSize(text: string): number | undefined {
  const [, number, unit = ''] = /^(\d+)([kmg]?)$/i.exec(text) ?? []
  if (number === undefined) return undefined
  return Number(number) * { '': 1, k: 1_024, m: megabyte, g: megabyte * 1_024 }[unit.toLowerCase()]!
}

// Parses the `nginx.ingress.kubernetes.io/*` annotations, like ingress-nginx's `annotations`
// package.
import type { Cidr } from '../../../std/ipv4'
import { AnnotationReader, isTrue, type StringMap, splitList } from './annotation-reader'
import { annotationPrefix } from './support'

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
  /** The cookie's lifetime, for its `Expires` attribute. 0 means that it has none. */
  readonly expiresSeconds: number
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
  readonly exposedHeaders: string
  readonly hasCredentials: boolean
  readonly maxAge: string
}

export interface BasicAuth {
  /** The Secret with the credentials, as `namespace/name`. */
  readonly secret: string
  readonly realm: string
  readonly isMap: boolean
}

/** The `limit-*` annotations, which apply to each client address. 0 means unlimited. */
export interface Limits {
  readonly perSecond: number
  readonly perMinute: number
  /** A client may exceed a rate by this many times the rate, in a burst. */
  readonly burstMultiplier: number
  readonly connections: number
  readonly exempt: readonly Cidr[]
}

/** The settings from an Ingress's annotations, with defaults for those that are not set. */
export interface IngressSettings {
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
  /**
   * Why an annotation that restricts access can't be applied, so that nginx denies all requests with
   * a 503. Undefined if all can be.
   */
  readonly denial: string | undefined
  /** The maximum size of a request body, in bytes. 0 means unlimited. */
  readonly bodyBytesMax: number
  readonly protocol: string
  readonly canary: Canary | undefined
  readonly affinity: Affinity | undefined
  /** The text, with nginx variables, whose hash selects the endpoint. Empty for round-robin. */
  readonly hashBy: string
  readonly upstreamHost: string
  readonly forwardedPrefix: string
  readonly aliases: readonly string[]
  readonly cors: Cors | undefined
  readonly auth: BasicAuth | undefined
  readonly usesServiceAddress: boolean
  readonly readTimeoutSeconds: number
  readonly connectTimeoutSeconds: number
  /** How many endpoints a request is sent to at most. 0 means all. */
  readonly triesMax: number
  /**
   * The Service that handles requests while the upstream has no ready endpoints, as
   * `namespace/name`.
   */
  readonly defaultBackend: string | undefined
  readonly limits: Limits
  /** The annotations with an invalid value, by their names without the prefix. */
  readonly invalid: readonly (readonly [name: string, value: string])[]
}

interface Source {
  readonly namespace?: string
  readonly annotations?: StringMap
  /** The data of the controller's ConfigMap, which provides the defaults for some annotations. */
  readonly options?: StringMap
  /** Whether a Secret, given as `namespace/name`, exists. By default, all do. */
  hasSecret?(key: string): boolean
}

const defaultCorsMethods = 'GET, PUT, POST, DELETE, PATCH, OPTIONS'
const defaultCorsHeaders =
  'DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range,Authorization'
const protocolPattern = /^(HTTP|HTTPS|AUTO_HTTP|GRPC|GRPCS|FCGI)$/i
const pathPattern = /^[\w.~/:$-]*$/

export function settingsOf(source: Source): IngressSettings {
  const { namespace = '', annotations = {}, options = {} } = source
  const read = new AnnotationReader(annotations, options)
  const allowed = read.ranges(
    read.text('allowlist-source-range') ? 'allowlist-source-range' : 'whitelist-source-range',
  )
  const denied = read.ranges('denylist-source-range')
  const invalidRanges = [...read.invalid.keys()].map(
    (name) => `annotation ${annotationPrefix}${name} contains invalid value`,
  )
  const auth = read.text('auth-type') === 'basic' ? basicAuthOf(read, namespace) : undefined
  const appRoot = read.text('app-root', pathPattern)
  const defaultBackend = read.text('default-backend')
  return {
    rewriteTarget: read.text('rewrite-target', pathPattern),
    useRegex: read.is('use-regex'),
    sslRedirect: read.is('ssl-redirect', true),
    forceSslRedirect: read.is('force-ssl-redirect'),
    preserveTrailingSlash: read.is('preserve-trailing-slash'),
    appRoot: appRoot.startsWith('/') ? appRoot : '',
    redirect: redirectOf(read),
    fromToWww: read.is('from-to-www-redirect'),
    allowed: allowed ?? [],
    denied: denied ?? [],
    denial: invalidRanges[0] ?? (auth && authDenial(auth, source)),
    bodyBytesMax: read.size('proxy-body-size', '1m'),
    protocol: read.text('backend-protocol', protocolPattern).toUpperCase() || 'HTTP',
    canary: read.is('canary') ? canaryOf(read) : undefined,
    affinity: read.text('affinity', /^cookie$/) ? affinityOf(read) : undefined,
    hashBy: read.text('upstream-hash-by'),
    upstreamHost: read.text('upstream-vhost'),
    forwardedPrefix: read.text('x-forwarded-prefix', pathPattern),
    aliases: splitList(read.text('server-alias')),
    cors: read.is('enable-cors') ? corsOf(read) : undefined,
    auth,
    usesServiceAddress: read.is('service-upstream'),
    readTimeoutSeconds: read.integer('proxy-read-timeout', 60),
    connectTimeoutSeconds: read.integer('proxy-connect-timeout', 5),
    triesMax: read.integer('proxy-next-upstream-tries', 3),
    defaultBackend: defaultBackend === '' ? undefined : `${namespace}/${defaultBackend}`,
    limits: limitsOf(read),
    invalid: [...read.invalid],
  }
}

function basicAuthOf(read: AnnotationReader, namespace: string): BasicAuth {
  const secret = read.text('auth-secret')
  return {
    secret: secret.includes('/') ? secret : `${namespace}/${secret}`,
    realm: read.text('auth-realm'),
    isMap: read.text('auth-secret-type') === 'auth-map',
  }
}

/** Returns why the Secret for basic authentication can't be used. Undefined if it can. */
function authDenial({ secret }: BasicAuth, source: Source): string | undefined {
  const { namespace, options, hasSecret = () => true } = source
  if (secret.endsWith('/')) {
    return 'error reading secret name from annotation: ingress rule without annotations'
  }
  if (
    !secret.startsWith(`${namespace}/`) &&
    !isTrue(options?.['allow-cross-namespace-resources'])
  ) {
    return 'cross namespace usage of secrets is not allowed'
  }
  if (hasSecret(secret)) return undefined
  return `unexpected error reading secret ${secret}: no object matching key "${secret}" in local store`
}

function canaryOf(read: AnnotationReader): Canary {
  return {
    weight: read.integer('canary-weight', 0),
    weightTotal: Math.max(100, read.integer('canary-weight-total', 100)),
    header: read.text('canary-by-header').toLowerCase(),
    headerValue: read.text('canary-by-header-value'),
    headerPattern: read.text('canary-by-header-pattern'),
    cookie: read.text('canary-by-cookie'),
  }
}

function corsOf(read: AnnotationReader): Cors {
  return {
    origins: splitList(read.text('cors-allow-origin') || '*'),
    methods: read.text('cors-allow-methods') || defaultCorsMethods,
    headers: read.text('cors-allow-headers') || defaultCorsHeaders,
    exposedHeaders: read.text('cors-expose-headers'),
    hasCredentials: read.is('cors-allow-credentials', true),
    maxAge: String(read.integer('cors-max-age', 1_728_000)),
  }
}

function limitsOf(read: AnnotationReader): Limits {
  return {
    perSecond: read.integer('limit-rps', 0),
    perMinute: read.integer('limit-rpm', 0),
    burstMultiplier: read.integer('limit-burst-multiplier', 5),
    connections: read.integer('limit-connections', 0),
    exempt: [...(read.ranges('limit-allowlist') ?? []), ...(read.ranges('limit-whitelist') ?? [])],
  }
}

function redirectOf(read: AnnotationReader): Redirect | undefined {
  const codeOf = (name: string, defaultValue: number) => {
    const code = read.integer(name, defaultValue)
    return code >= 300 && code <= 308 ? code : defaultValue
  }
  const temporary = read.text('temporal-redirect')
  if (temporary !== '') return { code: codeOf('temporal-redirect-code', 302), url: temporary }
  const permanent = read.text('permanent-redirect')
  if (permanent === '') return undefined
  return { code: codeOf('permanent-redirect-code', 301), url: permanent }
}

function affinityOf(read: AnnotationReader): Affinity {
  const named = [
    ['session-cookie-max-age', 'Max-Age'],
    ['session-cookie-domain', 'Domain'],
    ['session-cookie-samesite', 'SameSite'],
  ] as const
  const attributes = named.flatMap(([name, attribute]) => {
    return read.text(name) === '' ? [] : [`${attribute}=${read.text(name)}`]
  })
  return {
    cookie: read.text('session-cookie-name') || 'INGRESSCOOKIE',
    path: read.text('session-cookie-path') || undefined,
    attributes,
    expiresSeconds: read.integer('session-cookie-expires', 0),
    secure: read.text('session-cookie-secure') ? read.is('session-cookie-secure') : undefined,
  }
}

import type { Ingress } from '../../../api/generated/networking-v1'
import { keyOf } from '../../../api/object'
import type { Certificate } from '../../../api/pki/certificate'
import { subjectFor } from '../../../api/pki/name'
import { selfSignedCertificate } from '../../../api/pki/self-signed'
import { Pcre } from '../../../userland/images/nginx/pcre'
import { readyEndpoints, type ServiceLookup } from '../endpoints'
import { matchesHostname } from '../host-names'
import type { StringMap } from './annotation-reader'
import { type IngressSettings, settingsOf } from './settings'
import {
  type ParsedIngress,
  type Upstream,
  type Upstreams,
  upstreamName,
  upstreamsOf,
} from './upstreams'

/** An nginx `location` block: one path of a host. */
export interface Location {
  readonly path: string
  readonly isExact: boolean
  /**
   * The name of the upstream that serves the location. Undefined if there is none, which results in
   * a 404.
   */
  readonly upstream: string | undefined
  readonly settings: IngressSettings
  /** The path as written in the Ingress rule. */
  readonly rulePath: string
  /**
   * The Ingress whose rule or default backend created the location, as `namespace/name`. Undefined
   * if none did.
   */
  readonly ingress?: string
  /** Set on the implicit root location, which no Ingress rule defines. */
  readonly isDefault?: true
  /**
   * The regular expression that is matched instead of `path`, if any rule of the host uses regular
   * expressions or rewrites.
   */
  readonly pattern?: Pcre
}

export interface VirtualHost {
  readonly host: string
  /** The server's locations, longest path first. */
  readonly locations: readonly Location[]
  readonly certificate: Certificate | undefined
  /**
   * Set if TLS is configured but no Secret has a certificate for the host, so that nginx presents
   * the fake certificate.
   */
  readonly isFake?: true
  /** The Secret that should have held the certificate, as `namespace/name`. Undefined if it does. */
  readonly secret?: string
}

/** nginx's complete configuration: ingress-nginx's `ingress.Configuration`. */
export interface NginxConfig {
  /** The servers by host. A wildcard is keyed as `*.example.com`, and the default server as `_`. */
  readonly servers: ReadonlyMap<string, VirtualHost>
  readonly upstreams: Upstreams
  /** The redirects from the `from-to-www-redirect` annotation, from source host to target host. */
  readonly wwwRedirects: ReadonlyMap<string, string>
  /** The certificate for hosts that have none of their own. */
  readonly defaultCertificate: Certificate
  /** The data of the controller's ConfigMap. */
  readonly options: StringMap
}

/** The cluster objects that nginx's configuration is built from. */
export interface IngressSnapshot extends ServiceLookup {
  /** The Ingresses of this controller's class. */
  readonly ingresses: readonly Ingress[]
  /** The data of the controller's ConfigMap. */
  readonly options: StringMap
  /** `--default-backend-service`, as `namespace/name`. Empty or undefined if nginx responds itself. */
  readonly defaultService?: string
  /** `--default-ssl-certificate`, as `namespace/name`. Empty or undefined for the fake certificate. */
  readonly defaultSecret?: string
  hasSecret(key: string): boolean
  /**
   * Returns the certificate in a TLS Secret, given as `namespace/name`. Undefined if the Secret is
   * missing or has no valid certificate.
   */
  certificate(secret: string): Certificate | undefined
}

export const defaultServerName = '_'
export const defaultUpstreamName = 'upstream-default-backend'
const defaultSettings = settingsOf({})

/**
 * The self-signed certificate that ingress-nginx presents for hosts that have no certificate of
 * their own.
 */
export const fakeCertificate: Certificate = selfSignedCertificate(
  subjectFor('Kubernetes Ingress Controller Fake Certificate', ['Acme Co']),
  ['ingress.local'],
)

type ServerTls = Pick<VirtualHost, 'certificate' | 'isFake' | 'secret'>

interface ServerDraft {
  readonly host: string
  locations: Location[]
  tls: ServerTls
  aliases: readonly string[]
}

/**
 * Builds nginx's servers and upstreams from Ingresses, like ingress-nginx's `getBackendServers`. If
 * two Ingresses claim the same host and path, the older one wins.
 */
export function buildNginxConfig(snapshot: IngressSnapshot): NginxConfig {
  const all = sortByAge(snapshot.ingresses).map((ingress) => parseIngress(ingress, snapshot))
  const upstreams = upstreamsOf(all, snapshot)
  const defaultUpstream = fallbackUpstream(defaultUpstreamName, snapshot.defaultService, snapshot)
  if (defaultUpstream) upstreams.set(defaultUpstreamName, defaultUpstream)
  const drafts = draftsOf(
    all.filter(({ settings }) => !settings.canary),
    snapshot,
  )
  for (const rules of all) addLocations(rules, drafts, upstreams)
  for (const rules of all) if (rules.settings.canary) mergeCanary(rules, drafts, upstreams)
  const servers = new Map<string, VirtualHost>()
  const wwwRedirects = new Map<string, string>()
  for (const [host, draft] of drafts) {
    const locations = finalizeLocations(
      draft.locations.map((location) => withFallback(location, upstreams, snapshot)),
    )
    const server = { host, locations, ...draft.tls }
    servers.set(host, server)
    for (const alias of draft.aliases) if (!drafts.has(alias)) servers.set(alias, server)
    const other = host.startsWith('www.') ? host.slice(4) : `www.${host}`
    if (locations.some(({ settings }) => settings.fromToWww) && !drafts.has(other)) {
      wwwRedirects.set(other, host)
    }
  }
  const defaultCertificate = defaultCertificateOf(snapshot) ?? fakeCertificate
  return { servers, upstreams, wwwRedirects, defaultCertificate, options: snapshot.options }
}

export function parseIngress(
  ingress: Ingress,
  { options, hasSecret }: Pick<IngressSnapshot, 'options' | 'hasSecret'>,
): ParsedIngress {
  const { namespace = '', annotations = {} } = ingress.metadata
  return { ingress, settings: settingsOf({ namespace, annotations, options, hasSecret }) }
}

/** Returns the certificate of `--default-ssl-certificate`. Undefined if there is none. */
const defaultCertificateOf = (snapshot: IngressSnapshot): Certificate | undefined =>
  snapshot.defaultSecret ? snapshot.certificate(snapshot.defaultSecret) : undefined

/** Sorts Ingresses by creation time, oldest first. */
function sortByAge(ingresses: readonly Ingress[]): readonly Ingress[] {
  const nameOf = ({ metadata }: Ingress) => `${metadata.namespace}/${metadata.name}`
  return [...ingresses].sort((a, b) => {
    const [at, other] = [a, b].map(({ metadata }) => metadata.creationTimestamp ?? '')
    if (at !== other) return (at as string) < (other as string) ? -1 : 1
    return nameOf(a) > nameOf(b) ? -1 : 1
  })
}

function draftsOf(
  all: readonly ParsedIngress[],
  snapshot: IngressSnapshot,
): Map<string, ServerDraft> {
  const root: Location = {
    path: '/',
    rulePath: '/',
    isExact: false,
    isDefault: true,
    upstream: undefined,
    settings: defaultSettings,
  }
  const drafts = new Map<string, ServerDraft>([
    [
      defaultServerName,
      {
        host: defaultServerName,
        locations: [root],
        tls: { certificate: defaultCertificateOf(snapshot) ?? fakeCertificate },
        aliases: [],
      },
    ],
  ])
  for (const { ingress, settings } of all) {
    const { defaultBackend, rules = [] } = ingress.spec ?? {}
    const namespace = ingress.metadata.namespace ?? ''
    const defaultUpstream =
      defaultBackend?.service && upstreamName(namespace, defaultBackend.service)
    const defaultServer = drafts.get(defaultServerName) as ServerDraft
    if (
      defaultUpstream &&
      rules.length === 0 &&
      defaultServer.locations[0]?.upstream === undefined
    ) {
      // Redirects and rewrites don't apply to the catch-all default backend.
      const { rewriteTarget, useRegex, appRoot, redirect } = defaultSettings
      const catchAllSettings = { ...settings, rewriteTarget, useRegex, appRoot, redirect }
      defaultServer.locations[0] = {
        ...root,
        upstream: defaultUpstream,
        settings: catchAllSettings,
        ingress: keyOf(ingress),
      }
    }
    for (const { host = defaultServerName } of rules) {
      if (drafts.has(host || defaultServerName)) continue
      const owner = defaultUpstream === undefined ? {} : { ingress: keyOf(ingress) }
      const locations = [{ ...root, upstream: defaultUpstream, settings, ...owner }]
      drafts.set(host, { host, locations, tls: { certificate: undefined }, aliases: [] })
    }
  }
  for (const { ingress, settings } of all) {
    for (const { host } of ingress.spec?.rules ?? []) {
      const draft = drafts.get(host || defaultServerName) as ServerDraft
      if (draft.aliases.length === 0) draft.aliases = settings.aliases
      if (!draft.tls.certificate) draft.tls = selectCertificate(host ?? '', ingress, snapshot)
    }
  }
  return drafts
}

/**
 * Selects the certificate for a host from an Ingress's `spec.tls`. There is no certificate if the
 * Ingress has no TLS section.
 */
function selectCertificate(
  host: string,
  { metadata, spec }: Ingress,
  snapshot: IngressSnapshot,
): ServerTls {
  const tls = spec?.tls ?? []
  if (tls.length === 0) return { certificate: undefined }
  const keyFor = (name: string) => `${metadata.namespace}/${name}`
  const tlsEntry = tls.find(({ hosts }) => hosts?.some((item) => item.toLowerCase() === host))
  const secrets = (tlsEntry ? [tlsEntry] : tls).flatMap(({ secretName }) => secretName || [])
  for (const name of secrets) {
    const certificate = snapshot.certificate(keyFor(name))
    if (certificate?.names.some((name) => matchesHostname(name, host))) return { certificate }
  }
  const [first] = secrets
  const secret = first === undefined ? {} : { secret: keyFor(first) }
  const certificate = defaultCertificateOf(snapshot)
  return {
    ...secret,
    ...(certificate ? { certificate } : { certificate: fakeCertificate, isFake: true }),
  }
}

function addLocations(
  { ingress, settings }: ParsedIngress,
  drafts: ReadonlyMap<string, ServerDraft>,
  upstreams: Upstreams,
): void {
  const namespace = ingress.metadata.namespace ?? ''
  for (const { host, http } of ingress.spec?.rules ?? []) {
    const draft = drafts.get(host || defaultServerName)
    for (const { path = '/', pathType, backend } of http?.paths ?? []) {
      const upstream = backend.service && upstreams.get(upstreamName(namespace, backend.service))
      if (!draft || !upstream || upstream.canary) continue
      // ingress-nginx's `SetDefaultNGINXPathType` turns `ImplementationSpecific` into `Prefix`.
      const isExact = pathType === 'Exact'
      const location = {
        path,
        rulePath: path,
        isExact,
        upstream: upstream.name,
        settings,
        ingress: keyOf(ingress),
      }
      const index = draft.locations.findIndex(
        (location) => location.path === path && location.isExact === isExact,
      )
      if (index < 0) draft.locations.push(location)
      else if (draft.locations[index]?.isDefault) draft.locations[index] = location
      upstream.affinity ??= settings.affinity
    }
  }
}

/**
 * Attaches a canary Ingress's upstreams as alternatives to those with the same host and path.
 * ingress-nginx's `mergeAlternativeBackends`.
 */
function mergeCanary(
  { ingress }: ParsedIngress,
  drafts: ReadonlyMap<string, ServerDraft>,
  upstreams: Upstreams,
): void {
  const namespace = ingress.metadata.namespace ?? ''
  for (const { host, http } of ingress.spec?.rules ?? []) {
    for (const { path = '/', pathType, backend } of http?.paths ?? []) {
      const name = backend.service && upstreamName(namespace, backend.service)
      const same = drafts
        .get(host || defaultServerName)
        ?.locations.find(
          (location) => location.path === path && location.isExact === (pathType === 'Exact'),
        )
      const primary = upstreams.get(same?.upstream ?? '')
      if (!primary || !name || primary.name === name || primary.canary) continue
      primary.alternative ??= name
      const canary = upstreams.get(name)
      if (canary && primary.affinity) canary.affinity ??= primary.affinity
    }
  }
}

/**
 * Points a location to the Service in its `default-backend` annotation if its own upstream has no
 * ready endpoints.
 */
function withFallback(
  location: Location,
  upstreams: Upstreams,
  snapshot: IngressSnapshot,
): Location {
  const key = location.settings.defaultBackend
  const primary = upstreams.get(location.upstream ?? '')
  if (key === undefined || !primary || primary.endpoints.length > 0) return location
  const name = `custom-default-backend-${key.replace('/', '-')}`
  const fallback = fallbackUpstream(name, key, snapshot)
  if (!fallback) return location
  upstreams.set(name, fallback)
  return { ...location, upstream: name }
}

/** Builds an upstream for the first port of a Service. Undefined if it has no ready endpoints. */
function fallbackUpstream(
  name: string,
  service: string | undefined,
  snapshot: IngressSnapshot,
): Upstream | undefined {
  if (!service) return undefined
  const [port] = snapshot.service(service)?.spec?.ports ?? []
  const endpoints = port ? readyEndpoints(port, snapshot.slices(service)) : []
  if (endpoints.length === 0) return undefined
  return { name, service, port: String(port?.port ?? ''), canary: undefined, endpoints }
}

const rewrites = ({ settings, path }: Location) =>
  settings.rewriteTarget !== '' && settings.rewriteTarget !== path

/**
 * Splits and sorts a server's locations, like ingress-nginx's `updateServerLocations`. A prefix
 * matches whole path segments: `/tea` matches `/tea` and `/tea/green`, but not `/teapot`. If any
 * rule of a host rewrites or uses regular expressions, all its paths become regular expressions.
 */
function finalizeLocations(locations: readonly Location[]): readonly Location[] {
  const exact = new Set(locations.flatMap(({ path, isExact }) => (isExact ? [path] : [])))
  const split = locations.flatMap((location): Location[] => {
    const { path, isExact, settings } = location
    if (path === '/' || isExact || rewrites(location) || settings.useRegex) return [location]
    const prefixLocation = { ...location, path: path.endsWith('/') ? path : `${path}/` }
    return exact.has(path) ? [prefixLocation] : [prefixLocation, { ...location, isExact: true }]
  })
  const isRegex = locations.some((location) => rewrites(location) || location.settings.useRegex)
  const sorted = split.sort(
    (a, b) => b.path.length - a.path.length || (a.path === b.path ? 0 : a.path > b.path ? -1 : 1),
  )
  if (!isRegex) return sorted
  return sorted.map((location) => ({ ...location, pattern: new Pcre(`^${location.path}`, true) }))
}

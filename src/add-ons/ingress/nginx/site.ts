import type { Ingress } from '../../../api/generated/networking-v1'
import { keyOf } from '../../../api/object'
import { Pcre } from '../../../userland/images/nginx/pcre'
import type { Certificate } from '../../../userland/net/network'
import { type Backends, readyEndpoints } from '../endpoints'
import { isNameFor } from '../host-names'
import { type Settings, settingsOf } from './settings'
import { type Rules, type Upstreams, upstreamName, upstreamsOf } from './upstreams'

/** An nginx `location` block: one path of a host. */
export interface Location {
  readonly path: string
  readonly isExact: boolean
  /**
   * The name of the upstream that serves the location. Undefined if there is none, which results in
   * a 404.
   */
  readonly upstream: string | undefined
  readonly settings: Settings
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

export interface Server {
  readonly host: string
  /** The server's locations, longest path first. */
  readonly locations: readonly Location[]
  readonly certificate: Certificate | undefined
  /**
   * Set if TLS is configured but no Secret has a certificate for the host, so that nginx presents
   * the fake certificate.
   */
  readonly isFake?: true
  /** The Secret that should have held the certificate, as `namespace/name`. */
  readonly secret?: string
}

/** nginx's complete configuration: ingress-nginx's `ingress.Configuration`. */
export interface Site {
  /** The servers by host. A wildcard is keyed as `*.example.com`, and the default server as `_`. */
  readonly servers: ReadonlyMap<string, Server>
  readonly upstreams: Upstreams
  /** The redirects from the `from-to-www-redirect` annotation, from source host to target host. */
  readonly moved: ReadonlyMap<string, string>
}

/** The cluster objects that nginx's configuration is built from. */
export interface World extends Backends {
  /** The Ingresses of this controller's class. */
  readonly ingresses: readonly Ingress[]
  /** The data of the controller's ConfigMap. */
  readonly options: { readonly [name: string]: string }
  /**
   * Returns the certificate in a TLS Secret, given as `namespace/name`. Undefined if the Secret is
   * missing or has no valid certificate.
   */
  certificate(secret: string): Certificate | undefined
}

export const everybody = '_'
const noSettings = settingsOf({})

/**
 * The self-signed certificate that ingress-nginx presents for hosts that have no certificate of
 * their own.
 */
export const fakeCertificate: Certificate = {
  subject: 'O = Acme Co, CN = Kubernetes Ingress Controller Fake Certificate',
  issuer: 'O = Acme Co, CN = Kubernetes Ingress Controller Fake Certificate',
  names: ['ingress.local'],
  authority: 'Kubernetes Ingress Controller Fake Certificate',
}

type Shown = Pick<Server, 'certificate' | 'isFake' | 'secret'>

interface Draft {
  readonly host: string
  locations: Location[]
  shown: Shown
  aliases: readonly string[]
}

/**
 * Builds nginx's servers and upstreams from Ingresses, like ingress-nginx's `getBackendServers`. If
 * two Ingresses claim the same host and path, the older one wins.
 */
export function siteOf(world: World): Site {
  const all = inOrder(world.ingresses).map((ingress): Rules => {
    const { namespace = '', annotations = {} } = ingress.metadata
    const { options } = world
    return { ingress, settings: settingsOf({ namespace, annotations, options }) }
  })
  const upstreams = upstreamsOf(all, world)
  const drafts = draftsOf(
    all.filter(({ settings }) => !settings.canary),
    world,
  )
  for (const rules of all) placePaths(rules, drafts, upstreams)
  for (const rules of all) if (rules.settings.canary) mergeCanary(rules, drafts, upstreams)
  const servers = new Map<string, Server>()
  const moved = new Map<string, string>()
  for (const [host, draft] of drafts) {
    const locations = finished(draft.locations.map((one) => withFallback(one, upstreams, world)))
    const server = { host, locations, ...draft.shown }
    servers.set(host, server)
    for (const alias of draft.aliases) if (!drafts.has(alias)) servers.set(alias, server)
    const other = host.startsWith('www.') ? host.slice(4) : `www.${host}`
    if (locations.some(({ settings }) => settings.fromToWww) && !drafts.has(other)) {
      moved.set(other, host)
    }
  }
  return { servers, upstreams, moved }
}

/** Sorts Ingresses by creation time, oldest first. */
function inOrder(ingresses: readonly Ingress[]): readonly Ingress[] {
  const nameOf = ({ metadata }: Ingress) => `${metadata.namespace}/${metadata.name}`
  return [...ingresses].sort((a, b) => {
    const [at, other] = [a, b].map(({ metadata }) => metadata.creationTimestamp ?? '')
    if (at !== other) return (at as string) < (other as string) ? -1 : 1
    return nameOf(a) > nameOf(b) ? -1 : 1
  })
}

function draftsOf(all: readonly Rules[], world: World): Map<string, Draft> {
  const root: Location = {
    path: '/',
    rulePath: '/',
    isExact: false,
    isDefault: true,
    upstream: undefined,
    settings: noSettings,
  }
  const drafts = new Map<string, Draft>([
    [
      everybody,
      { host: everybody, locations: [root], shown: { certificate: fakeCertificate }, aliases: [] },
    ],
  ])
  for (const { ingress, settings } of all) {
    const { defaultBackend, rules = [] } = ingress.spec ?? {}
    const namespace = ingress.metadata.namespace ?? ''
    const usual = defaultBackend?.service && upstreamName(namespace, defaultBackend.service)
    const rest = drafts.get(everybody) as Draft
    if (usual && rules.length === 0 && rest.locations[0]?.upstream === undefined) {
      // Redirects and rewrites don't apply to the catch-all default backend.
      const { rewriteTarget, useRegex, appRoot, redirect } = noSettings
      const own = { ...settings, rewriteTarget, useRegex, appRoot, redirect }
      rest.locations[0] = { ...root, upstream: usual, settings: own, ingress: keyOf(ingress) }
    }
    for (const { host = everybody } of rules) {
      if (drafts.has(host || everybody)) continue
      const owner = usual === undefined ? {} : { ingress: keyOf(ingress) }
      const locations = [{ ...root, upstream: usual, settings, ...owner }]
      drafts.set(host, { host, locations, shown: { certificate: undefined }, aliases: [] })
    }
  }
  for (const { ingress, settings } of all) {
    for (const { host } of ingress.spec?.rules ?? []) {
      const draft = drafts.get(host || everybody) as Draft
      if (draft.aliases.length === 0) draft.aliases = settings.aliases
      if (!draft.shown.certificate) draft.shown = shownFor(host ?? '', ingress, world)
    }
  }
  return drafts
}

/**
 * Selects the certificate for a host from an Ingress's `spec.tls`. There is no certificate if the
 * Ingress has no TLS section.
 */
function shownFor(host: string, { metadata, spec }: Ingress, world: World): Shown {
  const tls = spec?.tls ?? []
  if (tls.length === 0) return { certificate: undefined }
  const keyFor = (name: string) => `${metadata.namespace}/${name}`
  const own = tls.find(({ hosts }) => hosts?.some((one) => one.toLowerCase() === host))
  const secrets = (own ? [own] : tls).flatMap(({ secretName }) => secretName || [])
  for (const name of secrets) {
    const certificate = world.certificate(keyFor(name))
    if (certificate?.names.some((one) => isNameFor(one, host))) return { certificate }
  }
  const [first] = secrets
  const secret = first === undefined ? {} : { secret: keyFor(first) }
  return { certificate: fakeCertificate, isFake: true, ...secret }
}

function placePaths(
  { ingress, settings }: Rules,
  drafts: ReadonlyMap<string, Draft>,
  upstreams: Upstreams,
): void {
  const namespace = ingress.metadata.namespace ?? ''
  for (const { host, http } of ingress.spec?.rules ?? []) {
    const draft = drafts.get(host || everybody)
    for (const { path = '/', pathType, backend } of http?.paths ?? []) {
      const upstream = backend.service && upstreams.get(upstreamName(namespace, backend.service))
      if (!draft || !upstream || upstream.canary) continue
      const isExact = pathType === 'Exact'
      const location = {
        path,
        rulePath: path,
        isExact,
        upstream: upstream.name,
        settings,
        ingress: keyOf(ingress),
      }
      const at = draft.locations.findIndex((one) => one.path === path && one.isExact === isExact)
      if (at < 0) draft.locations.push(location)
      else if (draft.locations[at]?.isDefault) draft.locations[at] = location
      upstream.affinity ??= settings.affinity
    }
  }
}

/**
 * Attaches a canary Ingress's upstreams as alternatives to those with the same host and path.
 * ingress-nginx's `mergeAlternativeBackends`.
 */
function mergeCanary(
  { ingress }: Rules,
  drafts: ReadonlyMap<string, Draft>,
  upstreams: Upstreams,
): void {
  const namespace = ingress.metadata.namespace ?? ''
  for (const { host, http } of ingress.spec?.rules ?? []) {
    for (const { path = '/', pathType, backend } of http?.paths ?? []) {
      const name = backend.service && upstreamName(namespace, backend.service)
      const same = drafts
        .get(host || everybody)
        ?.locations.find((one) => one.path === path && one.isExact === (pathType === 'Exact'))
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
function withFallback(location: Location, upstreams: Upstreams, world: World): Location {
  const key = location.settings.defaultBackend
  const primary = upstreams.get(location.upstream ?? '')
  if (key === undefined || !primary || primary.endpoints.length > 0) return location
  const [port] = world.service(key)?.spec?.ports ?? []
  const endpoints = port ? readyEndpoints(port, world.slices(key)) : []
  if (endpoints.length === 0) return location
  const name = `custom-default-backend-${key.replace('/', '-')}`
  const named = { name, service: key, port: String(port?.port ?? ''), canary: undefined }
  upstreams.set(name, { ...named, endpoints })
  return { ...location, upstream: name }
}

const rewrites = ({ settings, path }: Location) =>
  settings.rewriteTarget !== '' && settings.rewriteTarget !== path

/**
 * Splits and sorts a server's locations, like ingress-nginx's `updateServerLocations`. A prefix
 * matches whole path segments: `/tea` matches `/tea` and `/tea/green`, but not `/teapot`. If any
 * rule of a host rewrites or uses regular expressions, all its paths become regular expressions.
 */
function finished(locations: readonly Location[]): readonly Location[] {
  const exact = new Set(locations.flatMap(({ path, isExact }) => (isExact ? [path] : [])))
  const split = locations.flatMap((location): Location[] => {
    const { path, isExact, settings } = location
    if (path === '/' || isExact || rewrites(location) || settings.useRegex) return [location]
    const below = { ...location, path: path.endsWith('/') ? path : `${path}/` }
    return exact.has(path) ? [below] : [below, { ...location, isExact: true }]
  })
  const isRegex = locations.some((one) => rewrites(one) || one.settings.useRegex)
  const sorted = split.sort(
    (a, b) => b.path.length - a.path.length || (a.path === b.path ? 0 : a.path > b.path ? -1 : 1),
  )
  if (!isRegex) return sorted
  return sorted.map((location) => ({ ...location, pattern: new Pcre(`^${location.path}`, true) }))
}

import type { Ingress } from '../../../api/generated/networking-v1'
import { keyOf } from '../../../api/object'
import { Pcre } from '../../../userland/images/nginx/pcre'
import type { Certificate } from '../../../userland/net/network'
import { type Backends, readyEndpoints } from '../endpoints'
import { isNameFor } from '../host-names'
import { type Settings, settingsOf } from './settings'
import { type Rules, type Upstreams, upstreamName, upstreamsOf } from './upstreams'

/** One path of a host. */
export interface Location {
  readonly path: string
  readonly isExact: boolean
  /** Missing: nobody serves it, which is a 404. */
  readonly upstream: string | undefined
  readonly settings: Settings
  /** As the rule has it. */
  readonly rulePath: string
  /** Whose rule or default backend it is, `namespace/name`. Missing: no one's. */
  readonly ingress?: string
  /** No rule has asked for it. */
  readonly isDefault?: true
  /** In place of the path, where any rule of the host wants expressions. */
  readonly pattern?: Pcre
}

export interface Server {
  readonly host: string
  /** The longest path first. */
  readonly locations: readonly Location[]
  readonly certificate: Certificate | undefined
  /** TLS is wanted, and no Secret has a certificate for the host: the controller shows its own. */
  readonly isFake?: true
  /** The Secret that should have it, `namespace/name`. */
  readonly secret?: string
}

/** All that nginx is configured with. */
export interface Site {
  /** By host; `*.example.com` for a wildcard, `_` for everybody else. */
  readonly servers: ReadonlyMap<string, Server>
  readonly upstreams: Upstreams
  /** Hosts that only lead to another: with `www.` or without. */
  readonly moved: ReadonlyMap<string, string>
}

export interface World extends Backends {
  /** Those of its class. */
  readonly ingresses: readonly Ingress[]
  /** Of the controller's ConfigMap. */
  readonly options: { readonly [name: string]: string }
  /** Undefined when a Secret has no certificate. */
  certificate(secret: string): Certificate | undefined
}

export const everybody = '_'
const noSettings = settingsOf({})

/** What everybody sees who comes for a host without a certificate. */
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

/** nginx's servers and upstreams for the Ingresses of a class: where two want the same, the older has it. */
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

/** The oldest first. */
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
      // Redirects and rewriting are left out for those who come for no host.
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

/** No certificate where the Ingress wants no TLS. */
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

/** A canary takes a part of what goes to the same host and path. */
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

/** `default-backend` answers where no pod is ready. */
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
 * A prefix takes whole elements of a path: `/tea` takes `/tea` and `/tea/green`, and not `/teapot`. As
 * soon as one rule of a host rewrites or wants expressions, all its paths are expressions.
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

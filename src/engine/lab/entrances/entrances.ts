// Finds where visitors can enter a cluster, for the Visitors card and for What if?.

import type { Deployment } from '../../api/generated/apps-v1'
import type { ConfigMap, Pod, Service } from '../../api/generated/core-v1'
import type { Ingress } from '../../api/generated/networking-v1'
import { serviceSelects } from '../../api/networking/service-selector'
import { keyOf, splitKey } from '../../api/object'
import { otherUrlsMax } from '../commands/commands'
import { isSystemNamespace } from '../spec/system-namespaces'
import { balancerAddresses } from './addresses'
import type { EntryPoint } from './entry-points'
import {
  GRPC_SCORE,
  isGrpcPort,
  isWebService,
  namedHosts,
  nameScore,
  proxiedPathsOf,
  TOOL_SCORE,
  webPortOf,
} from './main-entrance'

/** An Ingress, Gateway or Service that visitors send requests to. */
export interface Entrance {
  /** The kind and key, such as `Ingress default/shop`. */
  readonly id: string
  /** The key of the object's subject: a Service's `namespace/name`, or else the API path. */
  readonly key: string
  /** The lab's source of the requests: `outside` for a Service that isn't exposed. */
  readonly from: 'internet' | 'outside'
  /** Its URLs, the home page first. Empty for a Service that only a running stream reaches. */
  readonly urls: readonly string[]
  /** The Service behind the first URL, as `namespace/name`. Undefined if there is none. */
  readonly service?: string | undefined
  /** Whether its visitors use a node port of any worker, and haven't been sent to another address. */
  readonly isBalanced?: boolean
}

/** The objects of one kind. Their keys are `namespace/name`. */
export interface ObjectLookup<T> {
  all(): readonly T[]
  get(key: string): T | undefined
}

export interface AppTables {
  readonly services: ObjectLookup<Service>
  readonly deployments: ObjectLookup<Deployment>
  readonly ingresses: ObjectLookup<Ingress>
  readonly pods: ObjectLookup<Pod>
  readonly configMaps: ObjectLookup<ConfigMap>
}

interface EntranceTables extends AppTables {
  readonly entryPoints: readonly EntryPoint[]
}

/**
 * Returns an entrance for each of the app's Services, Ingresses and Gateways. If `isRanked`, the most likely
 * main entrance comes first. `nodeHost` is the host for node ports, and undefined if there is no node.
 */
export function findEntrances(
  tables: EntranceTables,
  { nodeHost, isRanked }: { readonly nodeHost: string | undefined; readonly isRanked: boolean },
): readonly Entrance[] {
  const services = tables.services.all().filter(isAppService)
  const all = [
    ...entryPointEntrances(tables, isRanked),
    ...services.map((service) => serviceEntrance(service, nodeHost)),
  ]
  return isRanked ? rankEntrances(all, tables) : all
}

/** Whether visitors can use an entrance that `findEntrances` has ranked at `index`. */
export function isOpen({ from, key }: Entrance, index: number, { services }: AppTables): boolean {
  const service = services.get(key)
  return from === 'internet' || (index === 0 && service !== undefined && isWebService(service))
}

const isAppService = (service: Service): boolean =>
  !isSystemNamespace(service.metadata.namespace) &&
  keyOf(service) !== 'default/kubernetes' &&
  service.spec?.type !== 'ExternalName'

/** Returns the URL of a Service's web port on a host. Undefined if it lacks such a port. */
export function serviceUrl(service: Service, host: string, field: 'port' | 'nodePort' = 'port') {
  const web = webPortOf(service)
  const port = web?.[field]
  if (!web || !port) return undefined
  const [scheme, defaultPort] = web.port === 443 ? ['https', 443] : ['http', 80]
  const name = host.includes(':') ? `[${host}]` : host
  return `${scheme}://${name}${port === defaultPort ? '' : `:${port}`}/`
}

/** A Service's entrance: its external address, a node port on `nodeHost`, or else its name. */
export function serviceEntrance(service: Service, nodeHost: string | undefined): Entrance {
  const [address] = [...balancerAddresses(service), ...(service.spec?.externalIPs ?? [])]
  const exposed = address
    ? serviceUrl(service, address)
    : nodeHost && serviceUrl(service, nodeHost, 'nodePort')
  const { namespace, name } = service.metadata
  const url = exposed ?? serviceUrl(service, `${name}.${namespace}`)
  const key = keyOf(service)
  const from = exposed ? 'internet' : 'outside'
  return { id: `Service ${key}`, key, from, urls: url ? [url] : [], service: key }
}

const scoreOf = (service = '') => nameScore(splitKey(service).name)

function entryPointEntrances(tables: EntranceTables, isRanked: boolean): readonly Entrance[] {
  return tables.entryPoints
    .filter(({ address, urls }) => address !== '' && urls.length > 0)
    .map(({ kind, namespace, name, path, urls, serviceByUrl, secureHosts }) => {
      const key = `${namespace}/${name}`
      const withScheme = (url: string) => {
        const [host = '', ...rest] = url.split('/')
        const isSecure = secureHosts?.includes(host)
        return `${isSecure ? 'https' : 'http'}://${host}/${rest.join('/')}`
      }
      const rank = (url: string) =>
        scoreOf(serviceByUrl[url]) + (url.includes('/') ? 0 : HOME_SCORE)
      const sorted = isRanked ? urls.toSorted((a, b) => rank(b) - rank(a)) : urls
      const service = serviceByUrl[sorted[0] ?? '']
      return {
        id: `${kind} ${key}`,
        key: path,
        from: 'internet',
        urls: sorted.map(withScheme),
        service,
      }
    })
}

/** What the path `/` adds to the `nameScore` of a rule's Service. */
const HOME_SCORE = 3

/** What an entrance adds to its `nameScore`. The fractions break ties between names. */
const ENTRANCE_SCORES = { exposed: 3.5, homeRule: 1.5, otherRule: 0.5, called: -0.25 }

/** Below every other Service that a browser could open. */
const PEER_SCORE = GRPC_SCORE - 1

/** Counts the signs of a Service through which pods find each other. */
const peerSigns = ({ spec }: Service): number =>
  Number(spec?.clusterIP === 'None') + Number(spec?.publishNotReadyAddresses === true)

/** Whether the pods behind a Service have another one, which suits their clients better. */
function isForPeers(service: Service, { services, pods }: AppTables): boolean {
  if (peerSigns(service) === 0) return false
  const own = pods.all().filter(({ metadata }) => serviceSelects(service, metadata))
  return services
    .all()
    .filter((other) => peerSigns(other) < peerSigns(service) && isWebService(other))
    .filter(
      (other) =>
        scoreOf(keyOf(other)) > TOOL_SCORE ||
        webPortOf(other)?.targetPort === webPortOf(service)?.targetPort,
    )
    .some((other) => own.some(({ metadata }) => serviceSelects(other, metadata)))
}

/** Sorts entrances by how likely they are the main entrance. The app's author exposed it, and named it so. */
function rankEntrances(
  entrances: readonly Entrance[],
  tables: EntranceTables,
): readonly Entrance[] {
  const hosts = namedHosts(entrances.length > 1 ? tables.deployments.all() : [])
  const rank = ({ id, from, urls, service: key = '' }: Entrance) => {
    const service = tables.services.get(key)
    if (service && id.startsWith('Service') && !isWebService(service)) return -Number.MAX_VALUE
    if (service && from === 'outside' && isForPeers(service, tables)) return PEER_SCORE
    const isHomePage = /\/\/[^/]*\/$/.test(urls[0] ?? '')
    const { exposed, homeRule, otherRule, called } = ENTRANCE_SCORES
    const ruleScore = id.startsWith('Service') ? 0 : isHomePage ? homeRule : otherRule
    const callScore = hosts.has(splitKey(key).name) ? called : 0
    const score = service && isGrpcPort(webPortOf(service)) ? GRPC_SCORE : scoreOf(key)
    return score + (from === 'internet' ? exposed : 0) + ruleScore + callScore
  }
  return entrances.toSorted((a, b) => rank(b) - rank(a))
}

export const originOf = (url: string): string => /^\w+:\/\/[^/?#]+/.exec(url)?.[0] ?? ''

/**
 * Returns what a user who tries every feature requests besides an entrance's first URL: its other
 * URLs, the paths of other Ingresses on that host, and the paths that its nginx proxies.
 */
export function otherUrlsOf(
  entrance: Entrance,
  all: readonly Entrance[],
  tables: AppTables,
): readonly string[] {
  const [home = '', ...others] = entrance.urls
  const origin = originOf(home)
  const onHost = all.flatMap(({ urls }) => urls).filter((url) => originOf(url) === origin)
  const service = home === `${origin}/` && tables.services.get(entrance.service ?? '')
  const proxied = service ? proxiedPathsOf(service, tables) : []
  const urls = new Set([...others, ...onHost, ...proxied.map((path) => origin + path)])
  urls.delete(home)
  return [...urls].slice(0, otherUrlsMax)
}

// Finds where visitors can enter the cluster, and summarizes the results of their requests.
import type { Service } from '../../../api/generated/core-v1'
import { keyOf, splitKey } from '../../../api/object'
import { anyWorker, otherUrlsMax } from '../../../lab/commands/commands'
import type { MachineState, TrafficState } from '../../../lab/state'
import { supports } from '../../session/capabilities'
import { useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { type Derived, derive } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import { isLessonRun } from '../../session/teaching/lesson-run'
import { viewsOf } from '../cluster/views'
import { isSystemNamespace } from '../objects/system-namespaces'
import { balancerAddresses } from '../service/endpoints'
import { isWebService, namedHosts, nameScore, proxiedPathsOf, webPortOf } from './front-door'
import { responseTimeText } from './traffic'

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

export interface Visitors {
  /** The app's front door comes first. Empty if a stream runs, but reaches nothing. */
  readonly entrances: readonly Entrance[]
}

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
function serviceEntrance(service: Service, nodeHost: string | undefined): Entrance {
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

function entryPointEntrances(session: Session, isRanked: boolean): readonly Entrance[] {
  return [...viewsOf(session).entryPoints.get().values()]
    .filter(({ address, urls }) => address !== '' && urls.length > 0)
    .map(({ kind, namespace, name, path, urls, serviceByUrl }) => {
      const key = `${namespace}/${name}`
      const tls = kind === 'Ingress' ? session.cluster.ingresses.get(key)?.spec?.tls : undefined
      const withScheme = (url: string) => {
        const [host = '', ...rest] = url.split('/')
        // Plain HTTP to a host with a certificate would only get a redirect.
        const isSecure = tls?.some(({ hosts }) => hosts?.includes(host))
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

/** Sorts entrances by how likely they are the front door. The app's author exposed it, and named it so. */
function rankEntrances(entrances: readonly Entrance[], { cluster }: Session): readonly Entrance[] {
  const hosts = namedHosts(entrances.length > 1 ? cluster.deployments.all() : [])
  const rank = ({ id, from, urls, service: key = '' }: Entrance) => {
    const service = cluster.services.get(key)
    if (service && id.startsWith('Service') && !isWebService(service)) return -Number.MAX_VALUE
    const isHomePage = /\/\/[^/]*\/$/.test(urls[0] ?? '')
    const { exposed, homeRule, otherRule, called } = ENTRANCE_SCORES
    const ruleScore = id.startsWith('Service') ? 0 : isHomePage ? homeRule : otherRule
    const callScore = hosts.has(splitKey(key).name) ? called : 0
    return scoreOf(key) + (from === 'internet' ? exposed : 0) + ruleScore + callScore
  }
  return entrances.toSorted((a, b) => rank(b) - rank(a))
}

/** The stage's visitors. Undefined if no Service serves HTTP or is exposed, and no stream runs. */
export const visitorsOf = perSession((session): Derived<Visitors | undefined> => {
  if (!supports(session, 'traffic')) return derive([], () => undefined)
  const { lab, cluster } = session
  const network = derive([lab], () => {
    const { traffic = [], requests = [] } = lab.get() ?? {}
    const streamed = requests
      .filter(({ route }) => traffic.some(({ name }) => name === route.stream))
      .map(({ route }) => route.service)
    const nodes = nodeMachines(session)
    const isLesson = isLessonRun(session)
    const nodeHost = isLesson
      ? (nodes.find(({ power }) => power === 'on') ?? nodes[0])?.ip
      : anyWorker
    const hasStreams = traffic.length > 0
    const isPinned = hasStreams && !traffic.some(({ url }) => isAtAnyWorker(url))
    return { nodeHost, isLesson, isPinned, hasStreams, streamed: [...new Set(streamed)] }
  })
  return derive(
    [network, cluster.services, cluster.deployments, viewsOf(session).entryPoints],
    () => {
      const { nodeHost, isLesson, isPinned, hasStreams, streamed } = network.get()
      const services = cluster.services.all().filter(isAppService)
      const all = [
        ...entryPointEntrances(session, !isLesson),
        ...services.map((service) => serviceEntrance(service, nodeHost)),
      ]
      const ranked = isLesson ? all : rankEntrances(all, session)
      const entrances = ranked.flatMap((entrance, index) => {
        const service = cluster.services.get(entrance.key)
        const isDefaultEntrance = index === 0 && !isLesson && service && isWebService(service)
        const isBalanced = isAtAnyWorker(entrance.urls[0]) && !isPinned
        if (entrance.from === 'internet' || isDefaultEntrance) return { ...entrance, isBalanced }
        return streamed.includes(entrance.key) ? { ...entrance, urls: [] } : []
      })
      return entrances.length > 0 || hasStreams ? { entrances } : undefined
    },
  )
})

const isAppService = (service: Service): boolean =>
  !isSystemNamespace(service.metadata.namespace) &&
  keyOf(service) !== 'default/kubernetes' &&
  service.spec?.type !== 'ExternalName'

/** The machines whose node ports visitors use: the workers, or else the masters. */
export function nodeMachines({ lab }: Session): readonly MachineState[] {
  const withRole = (role: string) => lab.get()?.machines.filter((one) => one.role === role) ?? []
  return withRole('worker').length > 0 ? withRole('worker') : withRole('master')
}

const originOf = (url: string): string => /^\w+:\/\/[^/?#]+/.exec(url)?.[0] ?? ''

/**
 * Returns what a user who tries every feature requests besides an entrance's first URL: its other
 * URLs, the paths of other Ingresses on that host, and the paths that its nginx proxies.
 */
export function otherUrlsOf(session: Session, entrance: Entrance): readonly string[] {
  const [home = '', ...others] = entrance.urls
  const origin = originOf(home)
  const all = visitorsOf(session).get()?.entrances ?? []
  const onHost = all.flatMap(({ urls }) => urls).filter((url) => originOf(url) === origin)
  const service = home === `${origin}/` && session.cluster.services.get(entrance.service ?? '')
  const proxied = service ? proxiedPathsOf(service, session.cluster) : []
  const urls = new Set([...others, ...onHost, ...proxied.map((path) => origin + path)])
  urls.delete(home)
  return [...urls].slice(0, otherUrlsMax)
}

export function useVisitors(): Visitors | undefined {
  return useValue(visitorsOf(useSession()))
}

/** Whether a URL leads to a node port of any worker that responds. */
export const isAtAnyWorker = (url = ''): boolean => url.includes(`//${anyWorker}:`)

export const addressText = (url: string): string => url.replace(/^http:\/\//, '')

/** Returns the URLs of a site's home page, and of the absolute paths that a response links to. */
export function linkedUrls(url: string, body: string): readonly string[] {
  const origin = originOf(url)
  const paths = [...body.matchAll(/<a\s[^>]*href=["'](\/(?!\/)[^"'#\s]*)/g)].map(([, path]) => path)
  return origin ? ['/', ...paths].map((path) => origin + path) : []
}

interface VisitSummary {
  /** `rejected` means that every request got a response, but some had a 4xx status. */
  readonly state: 'waiting' | 'ok' | 'rejected' | 'failing'
  readonly share: string
  readonly detail: string
}

/** Summarizes a stream's last seconds. A 404 is a response, but not a success for a visitor. */
export function visitSummary({ recent }: Pick<TrafficState, 'recent'>): VisitSummary {
  const { answered, failed, statuses, latency } = recent
  if (answered + failed === 0) return { state: 'waiting', share: 'Waiting…', detail: '' }
  const rejections = Object.entries(statuses).filter(([status]) => status.startsWith('4'))
  const succeeded = rejections.reduce((rest, [, count]) => rest - count, answered)
  const share = `${Math.floor((100 * succeeded) / (answered + failed))}% succeed`
  if (failed > 0) return { state: 'failing', share, detail: `${failed} failed` }
  if (rejections[0]) return { state: 'rejected', share, detail: `Status ${rejections[0][0]}` }
  const detail = latency ? `in ${responseTimeText(latency.medianMicros)}` : ''
  return { state: 'ok', share: 'All succeed', detail }
}

// Finds where visitors can enter the cluster, and summarizes the results of their requests.
import type { Service } from '../../api/generated/core-v1'
import { keyOf } from '../../api/object'
import type { TrafficState } from '../../lab/state'
import { supports } from '../session/capabilities'
import { type Derived, derive } from '../session/derive'
import { useValue } from '../session/hooks'
import { perSession } from '../session/per-session'
import { type Session, useSession } from '../session/session'
import { viewsOf } from './cluster/views'
import { balancerAddresses } from './service/endpoints'
import { isSystemNamespace } from './system-namespaces'
import { responseTimeText } from './traffic'

/** An Ingress, Gateway or Service that visitors send requests to. */
export interface Entrance {
  /** The kind and key, such as `Ingress default/shop`. */
  readonly id: string
  /** The key of the object's subject: a Service's `namespace/name`, or else the API path. */
  readonly key: string
  /** Its URLs from the internet. Empty for a Service that only a stream from inside reaches. */
  readonly urls: readonly string[]
}

export interface Visitors {
  /** Ingresses and Gateways come first. Empty if a stream runs, but reaches nothing. */
  readonly entrances: readonly Entrance[]
}

/** Returns a Service's TCP port that is most likely to serve HTTP. Undefined if it has none. */
function webPortOf({ spec }: Service) {
  const ports = (spec?.ports ?? []).filter(({ protocol = 'TCP' }) => protocol === 'TCP')
  return ports.find(({ name, port }) => name === 'http' || port === 80) ?? ports[0]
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

function publicUrl(service: Service, nodeIp: string | undefined): string | undefined {
  const [address] = [...balancerAddresses(service), ...(service.spec?.externalIPs ?? [])]
  if (address) return serviceUrl(service, address)
  return nodeIp && serviceUrl(service, nodeIp, 'nodePort')
}

function gateEntrances(session: Session): readonly Entrance[] {
  return [...viewsOf(session).gates.get().values()]
    .filter(({ address, urls }) => address !== '' && urls.length > 0)
    .map(({ kind, namespace, name, path, urls }) => {
      const key = `${namespace}/${name}`
      const tls = kind === 'Ingress' ? session.cluster.ingresses.get(key)?.spec?.tls : undefined
      const withScheme = (url: string) => {
        const [host = '', ...rest] = url.split('/')
        // Plain HTTP to a host with a certificate would only get a redirect.
        const isSecure = tls?.some(({ hosts }) => hosts?.includes(host))
        return `${isSecure ? 'https' : 'http'}://${host}/${rest.join('/')}`
      }
      return { id: `${kind} ${key}`, key: path, urls: urls.map(withScheme) }
    })
}

/** The stage's visitors. Undefined if nothing can be reached from outside and no stream runs. */
export const visitorsOf = perSession((session): Derived<Visitors | undefined> => {
  if (!supports(session, 'traffic')) return derive([], () => undefined)
  const { lab, cluster } = session
  const network = derive([lab], () => {
    const { machines = [], traffic = [], requests = [] } = lab.get() ?? {}
    const node =
      machines.find(({ role, power }) => role === 'worker' && power === 'on') ??
      machines.find(({ role }) => role === 'worker') ??
      machines.find(({ role }) => role === 'master')
    const streamed = requests
      .filter(({ route }) => traffic.some(({ name }) => name === route.stream))
      .map(({ route }) => route.service)
    return { nodeIp: node?.ip, hasStreams: traffic.length > 0, streamed: [...new Set(streamed)] }
  })
  return derive([network, cluster.services, viewsOf(session).gates], () => {
    const { nodeIp, hasStreams, streamed } = network.get()
    const services = cluster.services.all().flatMap((service) => {
      const [key, url] = [keyOf(service), publicUrl(service, nodeIp)]
      if (isSystemNamespace(service.metadata.namespace)) return []
      return url || streamed.includes(key)
        ? { id: `Service ${key}`, key, urls: url ? [url] : [] }
        : []
    })
    const entrances = [...gateEntrances(session), ...services]
    return entrances.length > 0 || hasStreams ? { entrances } : undefined
  })
})

export function useVisitors(): Visitors | undefined {
  return useValue(visitorsOf(useSession()))
}

export const addressText = (url: string): string => url.replace(/^http:\/\//, '')

/** Returns the URLs of a site's home page, and of the absolute paths that a response links to. */
export function linkedUrls(url: string, body: string): readonly string[] {
  const [origin] = /^\w+:\/\/[^/?#]+/.exec(url) ?? []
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

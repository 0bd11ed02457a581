// Counts the requests that reach a resource's handler: `MonitorRequest` in apiserver's
// `endpoints/metrics`. As upstream, that excludes those that authentication or authorization refuses.
import type { RequestInfo } from '../../../api/machinery/request-info'
import { type Micros, seconds } from '../../../sim/time'
import type { ResourceRequest } from '../handlers/backend'
import { deprecationWarnings } from '../handlers/warnings'

export const durationBoundsSeconds = [
  0.005,
  0.025,
  0.05,
  0.1,
  0.2,
  0.4,
  0.6,
  0.8,
  1,
  1.25,
  1.5,
  2,
  3,
  4,
  5,
  6,
  8,
  10,
  15,
  20,
  30,
  45,
  60,
  Infinity,
]

/** The requests that have the same labels. */
export interface RequestSeries {
  readonly info: Pick<RequestInfo, 'group' | 'version' | 'resource' | 'subresource'>
  readonly verb: string
  readonly scope: string
  readonly isDryRun: boolean
  readonly isDeprecated: boolean
  readonly countByCode: Map<number, number>
  /** The number of requests for each of `durationBoundsSeconds`. Not cumulative. */
  readonly buckets: number[]
  totalDuration: Micros
  /** Undefined unless the requests are streams. */
  openStreams: number | undefined
}

export class RequestMetrics {
  /** By storage prefix. The lists are short, and searching one allocates no key for each request. */
  readonly series = new Map<string, RequestSeries[]>()

  /** Undefined for a subresource that doesn't exist. */
  seriesOf(request: ResourceRequest): RequestSeries | undefined {
    const { info, resource, query } = request
    if (info.subresource && !resource.subresources.has(info.subresource)) return undefined
    const verb = verbOf(request)
    const collectionScope = info.namespace ? 'namespace' : 'cluster'
    const scope = info.name || info.verb === 'create' ? 'resource' : collectionScope
    const isDryRun = query.dryRun === 'All'
    const known = this.series.get(resource.prefix) ?? []
    for (const series of known) {
      if (series.verb !== verb || series.scope !== scope || series.isDryRun !== isDryRun) continue
      const { group, version, subresource } = series.info
      if (subresource === info.subresource && version === info.version && group === info.group)
        return series
    }
    const isDeprecated = deprecationWarnings(resource).length > 0
    const counts = { countByCode: new Map(), buckets: [], totalDuration: 0, openStreams: undefined }
    const added = { info, verb, scope, isDryRun, isDeprecated, ...counts }
    this.series.set(resource.prefix, [...known, added])
    return added
  }
}

export function countRequest(series: RequestSeries, code: number, duration: Micros): void {
  const bucket = durationBoundsSeconds.findIndex((bound) => duration / seconds(1) <= bound)
  series.countByCode.set(code, (series.countByCode.get(code) ?? 0) + 1)
  series.buckets[bucket] = (series.buckets[bucket] ?? 0) + 1
  series.totalDuration += duration
}

/** The subresources whose requests are long-running. */
export const connectSubresources = new Set(['log', 'exec', 'portforward', 'attach', 'proxy'])

function verbOf({ info, request }: ResourceRequest): string {
  if (connectSubresources.has(info.subresource)) return 'CONNECT'
  if (info.verb === 'watch') return 'WATCH'
  if (info.verb === 'list' && !info.name) return 'LIST'
  return request.contentType === 'application/apply-patch+yaml' ? 'APPLY' : request.method
}

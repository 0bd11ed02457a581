// The API server's `/metrics`, in Prometheus' text format.

import type { ApiResponse } from '../../../client/request'
import { recordComponentGap } from '../../../sim/notices'
import { seconds } from '../../../sim/time'
import { ignoredGap } from '../../../std/gap'
import { builtInResources } from '../resources'
import type { ServerBackend } from '../server-backend'
import { durationBoundsSeconds, type RequestSeries } from './request-metrics'

const objectsHelp =
  'Number of stored objects at the time of last check split by kind. In case of a fetching error, the value will be -1.'

/** The help text of each metric, whose name lacks the prefix `apiserver_` here. */
const helpTexts = {
  audit_event_total: '[ALPHA] Counter of audit events generated and sent to the audit backend.',
  longrunning_requests:
    '[STABLE] Gauge of all active long-running apiserver requests broken out by verb, group, version, resource, scope and component. Not all requests are tracked this way.',
  request_duration_seconds:
    '[STABLE] Response latency distribution in seconds for each verb, dry run value, group, version, resource, subresource, scope and component.',
  request_total:
    '[STABLE] Counter of apiserver requests broken out for each verb, dry run value, group, version, resource, scope, component, and HTTP response code.',
  requested_deprecated_apis:
    '[STABLE] Gauge of deprecated APIs that have been requested, broken out by API group, version, resource, subresource, and removed_release.',
  resource_objects: `[ALPHA] ${objectsHelp}`,
  storage_objects: `[STABLE] (Deprecated since 1.34.0) [DEPRECATED, consider using apiserver_resource_objects instead] ${objectsHelp}`,
}

/** The value of each sample, by its name and labels. */
type Samples = Map<string, number>

function sampleKey(name: string, labels: object, bound?: number): string {
  const pairs = Object.entries(labels).map(([label, value]) => `${label}="${value}"`)
  const le = bound === undefined ? '' : `,le="${Number.isFinite(bound) ? bound : '+Inf'}"`
  return `${name}{${pairs.sort().join(',')}${le}}`
}

export function serveMetrics(backend: ServerBackend): ApiResponse {
  const samples: Samples = new Map([['audit_event_total', backend.audit?.eventCount ?? 0]])
  // Upstream reconciles the `kubernetes` Endpoints through its own API, and `MasterEndpoints` doesn't.
  markDeprecated(samples, { group: '', version: 'v1', resource: 'endpoints', subresource: '' })
  for (const metrics of backend.metrics) {
    for (const series of [...metrics.series.values()].flat()) addRequests(samples, series)
  }
  addObjectCounts(samples, backend)
  const lines = [...samples].map(([key, value]) => `apiserver_${key} ${value}\n`)
  const families = Object.entries(helpTexts).map(([suffix, help]) => {
    const name = `apiserver_${suffix}`
    const isHistogram = name.endsWith('_seconds')
    const type = isHistogram ? 'histogram' : name.endsWith('_total') ? 'counter' : 'gauge'
    const own = lines.filter((line) => line.startsWith(name))
    return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${(isHistogram ? own : own.sort()).join('')}`
  })
  const gap = ignoredGap(
    'operand',
    '/metrics',
    "Kubarium doesn't simulate the API server's other metrics.",
  )
  if (!backend.isReadOnlyEnv) recordComponentGap(backend.env, gap)
  const body = `${families.join('')}# ${gap.notice}\n`
  const headers = { 'Content-Type': 'text/plain; version=0.0.4; charset=utf-8' }
  return { status: 200, body, headers }
}

function markDeprecated(samples: Samples, api: RequestSeries['info']): void {
  samples.set(sampleKey('requested_deprecated_apis', { ...api, removed_release: '' }), 1)
}

function addRequests(samples: Samples, series: RequestSeries): void {
  const add = (key: string, value: number) => samples.set(key, (samples.get(key) ?? 0) + value)
  const { group, version, resource, subresource } = series.info
  const api = { group, version, resource, subresource }
  const route = { ...api, component: 'apiserver', scope: series.scope, verb: series.verb }
  const labels = { ...route, dry_run: series.isDryRun ? 'All' : '' }
  if (series.openStreams !== undefined)
    add(sampleKey('longrunning_requests', route), series.openStreams)
  if (series.countByCode.size === 0) return
  if (series.isDeprecated) markDeprecated(samples, api)
  for (const [code, count] of series.countByCode)
    add(sampleKey('request_total', { ...labels, code }), count)
  let total = 0
  durationBoundsSeconds.forEach((bound, index) => {
    total += series.buckets[index] ?? 0
    add(sampleKey('request_duration_seconds_bucket', labels, bound), total)
  })
  add(sampleKey('request_duration_seconds_sum', labels), series.totalDuration / seconds(1))
  add(sampleKey('request_duration_seconds_count', labels), total)
}

function addObjectCounts(samples: Samples, { resources, cache }: ServerBackend): void {
  const builtIn = builtInResources.filter(
    ({ verbs, conversion }) => verbs.has('watch') && !conversion,
  )
  const custom = resources.definitions.flatMap(({ spec }) =>
    spec.versions.flatMap(({ name }) => resources.find(spec.group, name, spec.names.plural) ?? []),
  )
  for (const { group, version, resource, prefix } of [...builtIn, ...custom]) {
    if (!resources.find(group, version, resource)) continue
    const { size } = cache.resource(prefix).objects
    const qualified = group ? `${resource}.${group}` : resource
    samples.set(sampleKey('resource_objects', { group, resource }), size)
    samples.set(sampleKey('storage_objects', { resource: qualified }), size)
  }
}

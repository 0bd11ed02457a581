// The REST endpoints of metrics.k8s.io/v1beta1: metrics-server's `pkg/api`.
import type { Node, Pod } from '../../api/generated/core-v1'
import type { Status } from '../../api/generated/meta-v1'
import { negotiate } from '../../api/machinery/negotiation'
import { addQuantity, formatQuantity, mustQuantity } from '../../api/machinery/quantity'
import type { QueryParameters, RequestInfo } from '../../api/machinery/request-info'
import {
  matchesLabels,
  parseFieldSelector,
  parseLabelSelector,
} from '../../api/machinery/selectors'
import {
  badRequestStatus,
  methodNotAllowedStatus,
  notFoundStatus,
  resourceNotFoundStatus,
} from '../../api/machinery/status'
import { NODEMETRICS, type NodeMetrics, PODMETRICS, type PodMetrics } from '../../api/metrics'
import { apiVersionOf, type KubeObject, type ResourceRef } from '../../api/object'
import { type IncludeObject, tableOf } from '../../api/tables/table'
import type { ApiResponse } from '../../client/request'
import type { Micros } from '../../sim/time'
import { compareText } from '../../std/go-text'
import type { MetricsStorage } from './storage'

type Metrics = NodeMetrics | PodMetrics

/** The objects that metrics-server watches, and the samples that it has of them. */
export interface MetricsSources {
  readonly storage: MetricsStorage
  nodes(): readonly Node[]
  /** Returns the running pods of a namespace, or all of them if `namespace` is empty. */
  pods(namespace: string): readonly Pod[]
}

export interface MetricsRequest {
  readonly info: RequestInfo
  readonly query: QueryParameters
  readonly accept: string | undefined
  readonly now: Micros
}

const { group, version } = PODMETRICS
const apiVersion = apiVersionOf(PODMETRICS)
const refs: readonly ResourceRef[] = [NODEMETRICS, PODMETRICS]

const groupVersion = { groupVersion: apiVersion, version }
const apiGroup = { name: group, versions: [groupVersion], preferredVersion: groupVersion }
const resources = refs.map(({ resource: name, namespaced, kind }) => {
  return { name, singularName: '', namespaced, kind, verbs: ['get', 'list'] }
})

const discoveryDocuments: ReadonlyMap<string, object> = new Map<string, object>([
  ['/apis', { kind: 'APIGroupList', groups: [apiGroup] }],
  [`/apis/${group}`, { kind: 'APIGroup', apiVersion: 'v1', ...apiGroup }],
  [
    `/apis/${apiVersion}`,
    { kind: 'APIResourceList', apiVersion: 'v1', groupVersion: apiVersion, resources },
  ],
])

const column = (name: string, format: string, description = '') =>
  ({ name, type: 'string', format, description, priority: 0 }) as const

const printer = {
  columns: [
    column('Name', 'name', 'Name of the resource'),
    column('cpu', 'quantity'),
    column('memory', 'quantity'),
    column('Window', 'duration'),
  ],
  cells(object: KubeObject) {
    const metrics = object as Metrics
    const usages = 'usage' in metrics ? [metrics.usage] : metrics.containers.map((c) => c.usage)
    const total = (resource: 'cpu' | 'memory') =>
      formatQuantity(usages.map((usage) => mustQuantity(usage[resource])).reduce(addQuantity))
    return [metrics.metadata.name, total('cpu'), total('memory'), metrics.window]
  },
}

export const statusResponse = (status: Status): ApiResponse => ({
  status: status.code ?? 500,
  body: status,
})

/** Returns the predicate of a list's selectors, or the Status that refuses them. */
function parseSelectors(query: QueryParameters): ((object: KubeObject) => boolean) | Status {
  const labels = parseLabelSelector(query.labelSelector ?? '')
  if (!labels.ok) return badRequestStatus(labels.error)
  const fields = parseFieldSelector(query.fieldSelector ?? '')
  if (!fields.ok) return badRequestStatus(fields.error)
  const unknown = fields.selector.find(({ field }) => !/^metadata\.name(space)?$/.test(field))
  if (unknown) {
    const known = '"metadata.name", "metadata.namespace"'
    return badRequestStatus(`"${unknown.field}" is not a known field selector: only ${known}`)
  }
  return ({ metadata }) =>
    matchesLabels(labels.selector, metadata.labels) &&
    fields.selector.every(({ field, operator, value }) => {
      const actual = field === 'metadata.name' ? metadata.name : (metadata.namespace ?? '')
      return (actual === value) === (operator === '=')
    })
}

const byNamespaceAndName = ({ metadata: a }: KubeObject, { metadata: b }: KubeObject): number =>
  compareText(a.namespace ?? '', b.namespace ?? '') || compareText(a.name, b.name)

/** Returns the metrics that a get or a list asks for, or the Status of the error. */
function findMetrics(
  sources: MetricsSources,
  { info, query, now }: MetricsRequest,
): readonly Metrics[] | Status {
  const { verb, resource, namespace, name } = info
  const isPod = resource === PODMETRICS.resource
  const matches =
    verb === 'get' ? ({ metadata }: KubeObject) => metadata.name === name : parseSelectors(query)
  if (typeof matches !== 'function') return matches
  const objects = (isPod ? sources.pods(namespace) : sources.nodes()).filter(matches)
  const metrics = objects.flatMap((object): Metrics | [] => {
    const { storage } = sources
    const found = isPod
      ? storage.podMetrics(object as Pod, now)
      : storage.nodeMetrics(object as Node, now)
    return found ?? []
  })
  if (verb !== 'get' || metrics.length > 0) return metrics.sort(byNamespaceAndName)
  // An object that metrics-server doesn't know gets the error of client-go's lister.
  if (objects.length === 0) return notFoundStatus({ group: '', name: isPod ? 'pod' : 'node' }, name)
  const subject = { group, name: isPod ? 'podmetrics' : 'nodemetrics' }
  return notFoundStatus(subject, isPod ? `${namespace}/${name}` : name)
}

export function serveMetricsApi(sources: MetricsSources, request: MetricsRequest): ApiResponse {
  const { info, query, now } = request
  const document = discoveryDocuments.get(info.path.replace(/\/$/, ''))
  if (document) return { status: 200, body: document }
  const ref = refs.find(({ resource }) => resource === info.resource)
  const isServed = info.isResource && info.group === group && info.version === version
  const isMisplaced = ref?.namespaced
    ? info.verb === 'get' && info.namespace === ''
    : info.namespace !== ''
  if (!ref || !isServed || isMisplaced || info.subresource !== '') {
    return statusResponse(resourceNotFoundStatus())
  }
  if (info.verb !== 'get' && info.verb !== 'list') return statusResponse(methodNotAllowedStatus())
  const objects = findMetrics(sources, request)
  if (!Array.isArray(objects)) return statusResponse(objects as Status)
  const { kind } = ref
  if (negotiate(request.accept)?.transform === 'Table') {
    const includeObject = query.includeObject as IncludeObject | undefined
    const typed = objects.map((object) => ({ kind, apiVersion, ...object }))
    const table = { group, kind, printer, objects: typed, metadata: {}, now, includeObject }
    return { status: 200, body: tableOf(table) }
  }
  if (info.verb === 'get') return { status: 200, body: { kind, apiVersion, ...objects[0] } }
  return { status: 200, body: { kind: `${kind}List`, apiVersion, metadata: {}, items: objects } }
}

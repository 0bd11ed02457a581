// The calls of stand-in workloads, as links of the graph.
import type { ConfigMap, Container, Secret } from '#engine/api/generated/core-v1'
import { type KubeObject, splitKey } from '#engine/api/object'
import { templateOf } from '#engine/explain/references/pod-template'
import { itemsAt } from '#engine/explain/references/reference'
import { callsAnnotation } from '#engine/lab/calls/annotation'
import type { ServiceCall, Services } from '#engine/lab/calls/call'
import { findCalls } from '#engine/lab/calls/find-calls'
import { mayCreate } from '#engine/lab/calls/operators'
import { isStandIn } from '#engine/lab/calls/stand-in-images'
import type { FieldPath } from '#engine/lab/diagnosis/diagnosis'
import { hasToolName } from '#engine/lab/entrances/side-tools'
import { groupBy } from '#engine/std/group-by'
import type { CallOrigin } from '../../session/owners/features'
import type { AppGraph, GraphEdge } from './graph'
import type { GraphLink, LinkScope } from './links'
import { missingObject, missingPart } from './mistakes'
import { idOf, nodeId, type ObjectIdentifier } from './node-id'
import type { GraphEntry, GraphIndex } from './object-index'

export function annotationPath(workload: KubeObject, key = callsAnnotation): FieldPath {
  return [...(templateOf(workload)?.path ?? []), 'metadata', 'annotations', key]
}

/** Returns a workload's stand-in containers with their paths. Empty for other kinds. */
export function standInsOf(object: KubeObject | undefined): readonly [Container, FieldPath][] {
  const { spec, path = [] } = (object && templateOf(object)) ?? {}
  return itemsAt(spec?.containers, ...path, 'spec', 'containers').filter(([one]) => isStandIn(one))
}

export interface FoundCall {
  readonly call: ServiceCall
  readonly origin: CallOrigin
  /** A Service, or a `Host` if the call isn't simulated. */
  readonly target: ObjectIdentifier
}

export interface Search {
  /** The ConfigMaps and Secrets that the finder asked for. Undefined for one that is absent. */
  readonly reads: readonly (readonly [ObjectIdentifier, KubeObject | undefined])[]
  readonly calls: readonly FoundCall[]
}

/**
 * The two latest searches, live and planned, for each list of Services and each workload. With 200
 * workloads that name each other, it makes the graph five to ten times faster.
 */
const searchCache = new WeakMap<Services, WeakMap<KubeObject, readonly Search[]>>()

/** Undefined if the workload, its configuration or a Service has changed since the last search. */
export function cachedSearch(workload: KubeObject, index: GraphIndex): Search | undefined {
  const cached = searchCache.get(index.services)?.get(workload)
  const objectOf = (name: ObjectIdentifier) => index.entries.get(nodeId(name))?.object
  return cached?.find(({ reads }) => reads.every(([name, object]) => objectOf(name) === object))
}

/** Finds the calls of all of a workload's stand-ins. */
export function searchCalls(workload: KubeObject, index: GraphIndex): Search {
  const search = cachedSearch(workload, index) ?? runSearch(workload, index)
  const searches = searchCache.get(index.services) ?? new WeakMap<KubeObject, readonly Search[]>()
  const others = searches.get(workload)?.filter((other) => other !== search) ?? []
  searchCache.set(index.services, searches.set(workload, [search, ...others.slice(0, 1)]))
  return search
}

function runSearch(workload: KubeObject, { services, entries }: GraphIndex): Search {
  const { namespace = '' } = workload.metadata
  const reads: Search['reads'][number][] = []
  const read = (type: string) => (name: string) => {
    const object = entries.get(nodeId({ type, namespace, name }))?.object
    reads.push([{ type, namespace, name }, object])
    return object as (ConfigMap & Secret) | undefined
  }
  const { metadata = {}, spec } = templateOf(workload) ?? {}
  const pod = { namespace, metadata, configMap: read('ConfigMap'), secret: read('Secret') }
  const calls = standInsOf(workload).flatMap(([container, at]) =>
    findCalls({ ...pod, spec: spec!, container }, services).map((call) => ({
      call,
      origin: originOf(call, workload, at),
      target:
        call.target.type === 'not simulated'
          ? { type: 'Host', namespace, name: call.host }
          : { type: 'Service', namespace: call.target.namespace, name: call.target.name },
    })),
  )
  return { reads, calls }
}

/** Returns the field that names a call's host, or has its mistake. `container` is the caller's path. */
export function originOf(
  call: ServiceCall,
  workload: KubeObject,
  container: FieldPath,
): CallOrigin {
  const { source, target } = call
  const { namespace = '' } = workload.metadata
  const id = idOf(workload)
  if (source.type === 'demo') return { id, path: [...container, 'image'] }
  if (source.type === 'annotation') return { id, path: annotationPath(workload) }
  const { type, from, path } = source
  const isMistake = target.type === 'missing' || target.type === 'wrong port'
  if (from && (from.kind === 'ConfigMap' || isMistake))
    return { id: nodeId({ type: from.kind, namespace, name: from.name }), path: ['data', from.key] }
  return { id, path: [...container, ...path, ...(type === 'variable' && !from ? ['value'] : [])] }
}

/** Returns a link for each call of a workload, the required calls first. */
export function callLinks(
  source: GraphEntry,
  { index, isLoaded }: LinkScope,
  search: typeof searchCalls,
): readonly GraphLink[] {
  if (!source.object || !templateOf(source.object)) return []
  const { reads, calls } = search(source.object, index)
  // Configuration that the page hasn't loaded may override what the finder saw.
  const isSure = reads.every(([{ type, namespace }, object]) => object || isLoaded(type, namespace))
  const links = calls.map(({ call, origin, target }): GraphLink => {
    const link = { source, target, relation: 'calls', call, origin } as const
    const { type } = call.target
    if (type === 'service') return link
    if (type === 'not simulated') return { ...link, absence: 'optional' }
    const { path } = origin
    const service = index.entries.get(nodeId(target))
    if (service) {
      const parts = isSure && call.port ? [{ noun: 'port', value: call.port, path } as const] : []
      return { ...link, mistake: missingPart({ parts }, [service]) }
    }
    const isOperated = [...index.entries.values()].some((one) => mayCreate(one.object, target))
    if (!isSure || isOperated || !isLoaded('Service', target.namespace))
      return { ...link, absence: 'unchecked' }
    const suggest = () => (call.target.type === 'missing' ? call.target.nearMatch : undefined)
    return {
      ...link,
      absence: 'missing',
      mistake: { ...missingObject(target, path, index), suggest },
    }
  })
  return links.sort((a, b) => Number(a.call!.isOptional) - Number(b.call!.isOptional))
}

/** Describes a call in a few words, such as `:5432, optional, guessed`. */
export function callLabel({ port, isOptional, source, target }: ServiceCall): string {
  const basis = source.type === 'annotation' ? 'annotated' : 'guessed'
  return [port && `:${port}`, isOptional && target.type !== 'not simulated' && 'optional', basis]
    .filter(Boolean)
    .join(', ')
}

/** Compares a live call with the same call after Apply, which is undefined if there is none. */
export function changeOf(
  live: ServiceCall,
  planned: ServiceCall | undefined,
): GraphEdge['afterApply'] {
  if (!planned) return 'removed'
  if (planned.isOptional === live.isOptional) return undefined
  return planned.isOptional ? 'optional' : 'required'
}

/** Returns the live edges that requests to some Services pass, the nearest first. */
function edgesBehind({ edges }: AppGraph, services: readonly string[]): readonly GraphEdge[] {
  const carrying = edges.filter(
    ({ relation, isDraft, problem }) =>
      ['selects', 'calls'].includes(relation) && !isDraft && !problem,
  )
  const outgoing = groupBy(carrying, ({ from }) => from)
  const reached = new Set(services)
  for (const id of reached) for (const { to } of outgoing.get(id) ?? []) reached.add(to)
  return [...reached].flatMap((id) => outgoing.get(id) ?? [])
}

/** Returns the host of each gray call of the live workloads that requests to some Services reach. */
export function unsimulatedCalls(graph: AppGraph, services: readonly string[]): string[] {
  return edgesBehind(graph, services).flatMap(({ call }) =>
    call?.target.type === 'not simulated' ? call.host : [],
  )
}

/**
 * Suggests the call that would lead requests from the Services `entered` to one of `targets`. It goes
 * to the start of a chain, such as `api` for `db`. Undefined if requests reach them all, or no stand-in.
 */
export function missingCall(
  graph: AppGraph,
  entered: readonly string[],
  targets: readonly string[],
) {
  const reached = [...entered, ...edgesBehind(graph, entered).map(({ to }) => to)]
  const from = reached.find((id) =>
    graph.nodes.some((one) => one.id === id && one.isStandIn && !one.owner),
  )
  const target = targets.find((id) => !reached.includes(id))
  if (!from || !target) return undefined
  const reversed = graph.edges.map((edge) => ({ ...edge, from: edge.to, to: edge.from }))
  const callers = edgesBehind({ ...graph, edges: reversed }, [target])
  const first = callers.findLast(
    ({ relation, to }) => relation === 'selects' && !hasToolName(splitKey(to).name),
  )
  return { from, to: first?.to ?? target }
}

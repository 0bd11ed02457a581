// The page's reads of resource usage, from the same API as `kubectl top`.
import { useMemo } from 'react'
import { NODEMETRICS, PODMETRICS } from '#engine/api/metrics'
import { resourcePath } from '#engine/api/object'
import { PODS } from '#engine/api/resources'
import { supports } from '../capabilities'
import { useSession } from '../owners/contexts'
import type { Session } from '../owners/session'
import { perSession } from '../owners/stores'
import { type Derived, derive, deriveAsIs } from '../sources/derive'
import { useValue } from '../sources/hooks'
import { accessTo } from './kind-access'
import {
  type MetricsPoller,
  MetricsQuery,
  type MetricsResult,
  NOT_LOADED,
  REAL_CLUSTER_LIMITS,
  type Sample,
  SIMULATOR_LIMITS,
} from './metrics-query'

/** In a cluster with more nodes than this, each visible node is requested by name. */
const LISTED_NODES_MAX = 100

/** The metrics of all pods aren't requested in a cluster with more pods than this. */
const LISTED_PODS_MAX = 3000
/** The most namespaces of a real cluster whose pods' metrics are requested one by one. */
const LISTED_NAMESPACES_MAX = 5

const clientOf = perSession(
  (session): MetricsPoller => ({
    ...(supports(session, 'clock') ? SIMULATOR_LIMITS : REAL_CLUSTER_LIMITS),
    transport: session.engine.transport,
    lab: session.lab,
    absentUntilMicros: 0,
  }),
)

/** The queries that all readers of a list share, by path. */
const listQueriesOf = perSession(() => new Map<string, MetricsQuery>())

function listQuery(session: Session, path: string): MetricsQuery {
  const queries = listQueriesOf(session)
  const query = queries.get(path) ?? new MetricsQuery(clientOf(session), path)
  queries.set(path, query)
  return query
}

export function nodeMetricsOf(session: Session): Derived<MetricsResult> {
  return listQuery(session, resourcePath(NODEMETRICS, {}))
}

/** Returns the metrics of the pods in a namespace, or else of all pods. */
function podMetricsOf(session: Session, namespace?: string): Derived<MetricsResult> {
  return listQuery(session, resourcePath(PODMETRICS, { namespace }))
}

/** Whether the cluster is small enough to list the metrics of all nodes for the stage. */
export function canListNodeMetrics({ spec }: Session): boolean {
  return spec.workers <= LISTED_NODES_MAX
}

/** Returns the result of a metrics query that covers the named node. */
export function useNodeMetrics(name: string): MetricsResult {
  const session = useSession()
  const query = useMemo(() => {
    if (canListNodeMetrics(session)) return nodeMetricsOf(session)
    const path = resourcePath(NODEMETRICS, { name })
    return new MetricsQuery(clientOf(session), path)
  }, [session, name])
  return useValue(query)
}

export function usePodMetrics(namespace: string, name: string): MetricsResult {
  const session = useSession()
  const query = useMemo(() => {
    // The stage's list has the same samples at the same time, so the two never disagree.
    const list = podMetricsOf(session, namespace)
    if (list.get() !== NOT_LOADED) return list
    const path = resourcePath(PODMETRICS, { namespace, name })
    return new MetricsQuery(clientOf(session), path)
  }, [session, namespace, name])
  return useValue(query)
}

/**
 * Returns the samples of the pods in these namespaces, or else of all visible pods, by the pod's key.
 * Undefined if no request has succeeded.
 */
export function usePodSamples(
  namespaces?: readonly string[],
): ReadonlyMap<string, Sample> | undefined {
  const session = useSession()
  const key = namespaces?.join(' ')
  const scopes = useValue(
    useMemo(() => {
      const { pods, access } = session.cluster
      const wanted = key?.split(' ').filter(Boolean)
      return derive([pods, access], () => scopesOf(session, wanted))
    }, [session, key]),
  )
  const source = useMemo(() => {
    const queries = scopes.map((namespace) => podMetricsOf(session, namespace))
    return deriveAsIs(queries, () => {
      const results = queries.map((query) => query.get()).filter(({ state }) => state === 'ok')
      return results.length > 0
        ? new Map(results.flatMap(({ samples }) => [...samples]))
        : undefined
    })
  }, [session, scopes])
  return useValue(source)
}

/** Returns the namespaces whose metrics to request, in which `undefined` is the whole cluster. */
function scopesOf(session: Session, wanted?: readonly string[]): readonly (string | undefined)[] {
  if (wanted && (supports(session, 'clock') || wanted.length <= LISTED_NAMESPACES_MAX))
    return wanted
  const { pods, access } = session.cluster
  const toPods = accessTo(access.get(), PODS)
  if (toPods.state === 'partial') return wanted ?? toPods.namespaces
  return toPods.state === 'listed' && pods.all().length <= LISTED_PODS_MAX ? [undefined] : []
}

// Finds the workloads that suffer from another's failure, in the engine's request counts.
import type { RequestCount } from '#engine/lab/traffic/requests'
import type { GraphEdge } from '../../kinds/graph/graph'

/** A failure begins at a workload that is `down`, and spreads to those that are `suffering`. */
export type MapTrouble = 'down' | 'suffering' | 'unresolved'

export const TROUBLE_WORDS = {
  down: 'Down',
  suffering: 'Its calls fail',
  unresolved: 'Name lookup failed',
}

/** Returns a key `from to` for each call that its caller can't work without. */
export function requiredCalls(edges: readonly GraphEdge[]): ReadonlySet<string> {
  return new Set(
    edges.flatMap(({ from, to, call }) => (call && !call.isOptional ? `${from} ${to}` : [])),
  )
}

/** Returns the ids of the workloads that answer with an upstream error, or whose required calls fail. */
export function sufferingIn(
  counts: readonly RequestCount[],
  required: ReadonlySet<string>,
  workloadOfPod: (key: string) => string | undefined,
): readonly string[] {
  const suffering = new Set<string>()
  for (const { route, outcome, perSecond } of counts) {
    if (outcome === 'ok' || perSecond === 0) continue
    const server = route.pod && workloadOfPod(route.pod)
    const caller = route.caller.startsWith('pod/') && workloadOfPod(route.caller.slice(4))
    if (server && outcome === 'upstream error') suffering.add(server)
    if (caller && required.has(`${caller} Service ${route.service}`)) suffering.add(caller)
  }
  return [...suffering].sort()
}

/**
 * Returns the ids of the workloads that couldn't resolve a name, just now or in their latest call.
 * A name that is no Service's has no wire that could show this.
 */
export function unresolvedIn(
  counts: readonly RequestCount[],
  workloadOfPod: (key: string) => string | undefined,
): readonly string[] {
  return counts.flatMap(({ route: { caller, service }, outcome, recent, lastAt }) => {
    if (outcome !== 'no name' || service || !caller.startsWith('pod/')) return []
    const isOutdated =
      recent === 0 && counts.some((one) => one.route.caller === caller && one.lastAt > lastAt)
    return isOutdated ? [] : (workloadOfPod(caller.slice('pod/'.length)) ?? [])
  })
}

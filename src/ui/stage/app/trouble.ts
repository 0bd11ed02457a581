// Finds the workloads that are down, and those that suffer from it, in the engine's request counts.
import type { RequestCount } from '../../../lab/traffic/requests'
import type { GraphEdge } from '../../kinds/graph/graph'
import type { PodState } from '../../kinds/pod/state'
import { UNANSWERED } from '../requests/flows'

/** A failure begins at a workload that is `down`, and spreads to those that are `suffering`. */
export type Trouble = 'down' | 'suffering'

export const TROUBLE_WORDS = { down: 'Down', suffering: 'Its calls fail' }

/** What fails now, as the ids of workloads. */
export interface Failures {
  /** The workloads whose Services' requests get no response. */
  readonly unanswered: readonly string[]
  /** The workloads that return the failure of a later leg, or whose required calls fail. */
  readonly suffering: readonly string[]
}

export interface Relations {
  /** The ids of the edges that are required calls. */
  readonly required: ReadonlySet<string>
  /** The workloads that each Service selects. */
  readonly selected: ReadonlyMap<string, readonly string[]>
}

export function relationsOf(edges: readonly GraphEdge[]): Relations {
  const required = new Set<string>()
  const selected = new Map<string, readonly string[]>()
  for (const { from, to, relation, call } of edges) {
    if (call && !call.isOptional) required.add(`${from} ${to}`)
    if (relation === 'selects') selected.set(from, [...(selected.get(from) ?? []), to])
  }
  return { required, selected }
}

export function failuresIn(
  counts: readonly RequestCount[],
  { required, selected }: Relations,
  workloadOfPod: (key: string) => string | undefined,
): Failures {
  const [unanswered, suffering] = [new Set<string>(), new Set<string>()]
  for (const { route, outcome, perSecond } of counts) {
    if (outcome === 'ok' || perSecond === 0) continue
    const service = `Service ${route.service}`
    const server = route.pod && workloadOfPod(route.pod)
    const caller = route.caller.startsWith('pod/') && workloadOfPod(route.caller.slice(4))
    if (server && outcome === 'upstream error') suffering.add(server)
    if (caller && required.has(`${caller} ${service}`)) suffering.add(caller)
    if (UNANSWERED.includes(outcome))
      for (const id of selected.get(service) ?? []) unanswered.add(id)
  }
  return { unanswered: [...unanswered].sort(), suffering: [...suffering].sort() }
}

/** Undefined if the workload has no trouble. `pods` are as they really are, not as the API has them. */
export function troubleOf(
  id: string,
  pods: readonly PodState[],
  { unanswered, suffering }: Failures,
): Trouble | undefined {
  const isMissed = pods.includes('off') || unanswered.includes(id)
  if (isMissed && !pods.includes('ready')) return 'down'
  return suffering.includes(id) ? 'suffering' : undefined
}

// The limits of a rolling update: `maxSurge` and `maxUnavailable`, as numbers of pods.
import type { DaemonSet, Deployment } from '../generated/apps-v1'
import { scaledValue } from '../machinery/int-or-string'

export interface Fenceposts {
  readonly surge: number
  readonly unavailable: number
}

/** If both limits come to 0, one pod may be unavailable, so that the update can go on. */
const passable = (surge = 0, unavailable = 0): Fenceposts => ({
  surge,
  unavailable: surge === 0 && unavailable === 0 ? 1 : unavailable,
})

/** Upstream's `ResolveFenceposts`. Percentages round up for surge, and down for unavailable. */
export function fenceposts({ spec: { replicas = 1, strategy } }: Deployment): Fenceposts {
  if (strategy?.type === 'Recreate') return { surge: 0, unavailable: 0 }
  const { maxSurge = '25%', maxUnavailable = '25%' } = strategy?.rollingUpdate ?? {}
  return passable(
    scaledValue(maxSurge, replicas, 'up'),
    scaledValue(maxUnavailable, replicas, 'down'),
  )
}

/** Both percentages round up. `nodes` counts those that should run a pod. */
export function daemonFenceposts(
  { spec: { updateStrategy } }: DaemonSet,
  nodes: number,
): Fenceposts {
  if (updateStrategy?.type === 'OnDelete') return { surge: 0, unavailable: 0 }
  const { maxSurge = 0, maxUnavailable = 1 } = updateStrategy?.rollingUpdate ?? {}
  return passable(scaledValue(maxSurge, nodes, 'up'), scaledValue(maxUnavailable, nodes, 'up'))
}

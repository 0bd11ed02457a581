import { BY_SEVERITY, type PodState } from '../../kinds/pod/state'
import { STATE_LOOKS } from '../../marks/looks'
import type { Cell } from '../pods/cell-allocator'

export interface StateCount {
  readonly state: PodState
  readonly count: number
  /** True if the Nodes of these pods are NotReady or gone, but all of the pods still run. */
  readonly stillRun?: true
  /** What the API reports about the pods. Undefined unless the state is `off`. */
  readonly reported?: string
}

/** Counts a stack's pods by state, with the most severe state first. */
export function countPodsByState({ pods }: Pick<Cell, 'pods'>): readonly StateCount[] {
  return BY_SEVERITY.flatMap((state) => {
    const views = pods.map(({ view }) => view).filter((view) => view.state === state)
    if (views.length === 0) return []
    if (views.every(({ stillRuns }) => stillRuns))
      return { state, count: views.length, stillRun: true }
    if (state !== 'off') return { state, count: views.length }
    const ready = views.filter(({ reported }) => reported?.state === 'ready')
    return { state, count: views.length, reported: `API: ${ready.length} ready` }
  })
}

export function formatStateCounts(counts: readonly StateCount[]): string {
  return counts
    .flatMap(({ state, count, stillRun, reported = [] }) =>
      [`${count} ${stillRun ? 'still running' : STATE_LOOKS[state].word}`].concat(reported),
    )
    .join(', ')
}

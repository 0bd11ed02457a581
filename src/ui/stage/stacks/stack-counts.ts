import { BY_SEVERITY, type PodState } from '../../kinds/pod/state'
import { stateWords } from '../../marks/state-words'
import type { Cell } from '../pods/cell-allocator'

/**
 * The labels of pod states in a stack. A running pod is labeled "not ready", to distinguish it from
 * the ready ones.
 */
export const STACK_STATE_LABELS: typeof stateWords = { ...stateWords, running: 'not ready' }

export interface StateCount {
  readonly state: PodState
  readonly count: number
  /** What the API reports about the pods. Undefined unless the state is `off`. */
  readonly reported?: string
}

/** Counts a stack's pods by state, with the most severe state first. */
export function countPodsByState({ pods }: Pick<Cell, 'pods'>): readonly StateCount[] {
  return BY_SEVERITY.flatMap((state) => {
    const views = pods.map(({ view }) => view).filter((view) => view.state === state)
    if (views.length === 0) return []
    if (state !== 'off') return { state, count: views.length }
    const ready = views.filter(({ reported }) => reported?.state === 'ready')
    return { state, count: views.length, reported: `API: ${ready.length} ready` }
  })
}

export function formatStateCounts(counts: readonly StateCount[]): string {
  return counts
    .flatMap(({ state, count, reported = [] }) =>
      [`${count} ${STACK_STATE_LABELS[state]}`].concat(reported),
    )
    .join(', ')
}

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
}

/** Counts a stack's pods by state, with the most severe state first. */
export function countPodsByState({ pods }: Pick<Cell, 'pods'>): readonly StateCount[] {
  return BY_SEVERITY.map((state) => ({
    state,
    count: pods.filter(({ view }) => view.state === state).length,
  })).filter(({ count }) => count > 0)
}

export function formatStateCounts(counts: readonly StateCount[]): string {
  return counts.map(({ state, count }) => `${count} ${STACK_STATE_LABELS[state]}`).join(', ')
}

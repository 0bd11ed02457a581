import { BY_SEVERITY, type PodState } from '../../kinds/pod/state'
import { stateWords } from '../../marks/state-words'
import type { Cell } from '../pods/cell-book'

/**
 * The labels of pod states in a stack. A running pod is labeled "not ready", to distinguish it from
 * the ready ones.
 */
export const STATE_WORDS: typeof stateWords = { ...stateWords, running: 'not ready' }

export interface Count {
  readonly state: PodState
  readonly count: number
}

/** Counts a stack's pods by state, with the most severe state first. */
export function breakdown({ pods }: Pick<Cell, 'pods'>): readonly Count[] {
  return BY_SEVERITY.map((state) => ({
    state,
    count: pods.filter(({ view }) => view.state === state).length,
  })).filter(({ count }) => count > 0)
}

export function wordsOf(counts: readonly Count[]): string {
  return counts.map(({ state, count }) => `${count} ${STATE_WORDS[state]}`).join(', ')
}

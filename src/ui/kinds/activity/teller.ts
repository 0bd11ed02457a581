import type { Subject } from '../../session/ui-state'
import type { ActivityContext, TableChanges } from './facts'
import type { Telling } from './telling'

/**
 * Turns the changes in one part of the cluster into captions. A narrator keeps only the state that
 * it needs to finish its ongoing captions.
 */
export interface Teller {
  /**
   * Returns the captions for everything that is in progress or has just ended. An `interim` caption
   * is removed as soon as a call no longer returns it.
   */
  look(changes: TableChanges, facts: ActivityContext): readonly Telling[]
}

export function machineSubject(key: string): Subject {
  return { kind: 'machine', key }
}

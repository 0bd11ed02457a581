import type { Subject } from '../../session/ui-state'
import type { ActivityContext, TableChanges } from './activity-context'
import type { Caption } from './caption'

/**
 * Turns the changes in one part of the cluster into captions. A narrator keeps only the state that
 * it needs to finish its ongoing captions.
 */
export interface Narrator {
  /**
   * Returns the captions for everything that is in progress or has just ended. An `interim` caption
   * is removed as soon as a call no longer returns it.
   */
  narrate(changes: TableChanges, context: ActivityContext): readonly Caption[]
}

export function machineSubject(key: string): Subject {
  return { kind: 'machine', key }
}

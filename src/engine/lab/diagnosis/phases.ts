// The phases into which a result and the timeline divide an action's time.

import type { Phase } from '../inspections/history'

/** The tone of each kind of phase. If several hold at once, the first one counts. */
export const phaseTones = {
  'no quorum': 'bad',
  'API unreachable': 'bad',
  'no leader': 'bad',
  electing: 'warn',
  'taking over': 'warn',
  unnoticed: 'bad',
  'waiting for': 'warn',
  Pending: 'warn',
  stuck: 'bad',
  'back-off': 'warn',
  initializing: 'busy',
  'probe delay': 'busy',
  updating: 'busy',
  stopping: 'busy',
  starting: 'busy',
  scheduled: 'busy',
  autoscaling: 'busy',
} as const satisfies { readonly [label: string]: Phase['tone'] }

export type PhaseName = keyof typeof phaseTones

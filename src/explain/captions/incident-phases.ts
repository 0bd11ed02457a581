// Names the phase of an incident, from the entries of the diagnosis that it has hit.
import type { Entry } from '../../lab/diagnosis/diagnosis'
import type { Phase } from '../../lab/inspections/history'
import { namesOrCount } from './narrator'
import type { ObjectIndex } from './object-index'

/** The tone of each kind of phase. If several hold at once, the first one counts. */
const phaseTones = {
  'no quorum': 'bad',
  'API unreachable': 'bad',
  electing: 'warn',
  'taking over': 'warn',
  unnoticed: 'bad',
  'waiting for': 'warn',
  Pending: 'warn',
  'back-off': 'warn',
  stopping: 'busy',
  starting: 'busy',
} as const satisfies { readonly [label: string]: Phase['tone'] }

/** A kind of phase, and what it waits for. */
type Label = readonly [kind: keyof typeof phaseTones, ...subjects: string[]]

/** Returns the most serious phase. Undefined if there is no problem, and no process is restarting. */
export function phaseOf(
  problems: readonly Entry[],
  index: ObjectIndex,
  isRestarting: boolean,
): Omit<Phase, 'from'> | undefined {
  const labels = problems.map((entry) => labelOf(entry, index))
  if (isRestarting) labels.push(['starting'])
  for (const [kind, tone] of Object.entries(phaseTones)) {
    const found = labels.filter(([one]) => one === kind)
    if (found.length === 0) continue
    const subjects = [...new Set(found.flatMap((label) => label.slice(1)))].sort()
    const label = `${kind} ${namesOrCount(subjects, 'node')}`.trim()
    return { label, tone, isWait: kind === 'waiting for' }
  }
  return undefined
}

function labelOf({ type, state, cause, wait, counts, pod }: Entry, index: ObjectIndex): Label {
  switch (cause?.type) {
    case 'noQuorum':
    case 'mastersOff':
    case 'mastersReset':
      return ['no quorum']
    case 'electing':
      return ['electing']
    case 'takeover':
    case 'noLeader':
      return ['taking over']
    case 'podsLost':
      if (cause.fate === 'stopping') return ['stopping']
      if (cause.fate === 'returning') return ['starting']
      return counts?.reportedReady ? ['unnoticed'] : ['waiting for', ...cause.machines]
    case 'storage':
      return ['waiting for', 'a volume']
  }
  if (type === 'control-plane') return ['API unreachable']
  if (wait?.type === 'nodeNotReady') return ['unnoticed']
  if (wait?.type === 'gracePeriod') return ['stopping']
  // A container's first restart has no delay.
  if (wait?.type === 'backOff' && wait.until !== undefined) return ['back-off']
  if (state !== 'stuck') return ['starting']
  if (type === 'service' && cause && 'machine' in cause) return ['waiting for', cause.machine]
  return index.pods.get(pod ?? '')?.spec.nodeName ? ['back-off'] : ['Pending']
}

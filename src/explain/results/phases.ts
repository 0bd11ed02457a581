// Names the phases of the user's actions, from the entries of the diagnosis that they have touched.

import type { Pod } from '../../api/generated/core-v1'
import type { Entry } from '../../lab/diagnosis/diagnosis'
import type { Phase } from '../../lab/inspections/history'
import { type Micros, seconds } from '../../sim/time'
import { namesOrCount } from '../captions/narrator'
import type { ObjectStore } from '../diagnosis/object-store'

const phasesMax = 200
/** A phase goes on after a shorter gap, as between a Job's pods. */
const gapMax = seconds(2)

/** The tone of each kind of phase. If several hold at once, the first one counts. */
const phaseTones = {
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
  updating: 'busy',
  stopping: 'busy',
  starting: 'busy',
  scheduled: 'busy',
  autoscaling: 'busy',
} as const satisfies { readonly [label: string]: Phase['tone'] }

/** A kind of phase, and what it waits for. */
type Label = readonly [kind: keyof typeof phaseTones, ...subjects: string[]]

export class Phases {
  /** The latest phases, oldest first. */
  readonly all: Phase[] = []

  /** Ends the open phase at `time`, and begins the next, unless the problems are of the same kind. */
  update(problems: readonly Entry[], objects: ObjectStore, time: Micros): void {
    const { all } = this
    const next = phaseOf(problems, objects)
    const open = all.at(-1)?.to === undefined ? all.at(-1) : undefined
    if (open?.label === next?.label) return
    if (open) all.pop()
    if (open && open.from < time) all.push({ ...open, to: time })
    const last = all.at(-1)
    const resumes = last?.label === next?.label && time < (last?.to ?? 0) + gapMax
    if (next) all.push({ ...next, from: resumes ? all.pop()!.from : time })
    if (all.length > phasesMax) all.shift()
  }
}

/** Returns the most serious phase. Undefined if there is no problem. */
function phaseOf(
  problems: readonly Entry[],
  objects: ObjectStore,
): Omit<Phase, 'from'> | undefined {
  const labels = problems.map((entry) => labelOf(entry, objects))
  for (const [kind, tone] of Object.entries(phaseTones)) {
    const found = labels.filter(([one]) => one === kind)
    if (found.length === 0) continue
    const subjects = [...new Set(found.flatMap((label) => label.slice(1)))].sort()
    const label = `${kind} ${namesOrCount(subjects, 'node')}`.trim()
    return { label, tone, isWait: kind === 'waiting for' }
  }
  return undefined
}

function labelOf({ type, state, cause, wait, counts, pod }: Entry, objects: ObjectStore): Label {
  switch (cause?.type) {
    case 'noQuorum':
    case 'mastersOff':
    case 'mastersReset':
      return ['no quorum']
    case 'electing':
      return ['electing']
    case 'noLeader':
    case 'noLease':
      return ['no leader']
    case 'takeover':
      return ['taking over']
    case 'podsLost':
      if (cause.fate === 'stopping') return ['stopping']
      if (cause.fate === 'returning') return ['starting']
      return counts?.reportedReady ? ['unnoticed'] : ['waiting for', ...cause.machines]
    case 'staleRules':
      return ['waiting for', ...cause.all]
    case 'storage':
      return ['waiting for', 'a volume']
  }
  if (type === 'control-plane') return ['API unreachable']
  if (wait?.type === 'nodeNotReady') return ['unnoticed']
  if (wait?.type === 'gracePeriod' || wait?.type === 'shutdown') return ['stopping']
  if (wait?.type === 'schedule') return ['scheduled']
  if (wait && type === 'autoscaler') return ['autoscaling']
  // A container's first restart has no delay.
  if (wait?.type === 'backOff' && wait.until !== undefined) return ['back-off']
  if (state !== 'stuck') return [counts?.old ? 'updating' : 'starting']
  if (type === 'service' && cause && 'machine' in cause) return ['waiting for', cause.machine]
  const found = objects.get<Pod>('Pod', pod ?? '')
  return found && !found.spec.nodeName ? ['Pending'] : ['stuck']
}

// What Auto can skip: the waits of the diagnosis, and the components' other timers.
import type { Deadline } from '../../api/deadline'
import { type Diagnosis, entryOf, machineId } from '../../lab/diagnosis/diagnosis'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { LabState } from '../../lab/state'
import type { Wait } from './plan'

export type Timers = Pick<LabState, 'deadlines' | 'rescales' | 'detachWaits'>
type Timer = Pick<Wait, 'type' | 'until'>

/** The waits of the diagnosis for which the page has words. */
const namedTypes: readonly Wait['type'][] = [
  'nodeNotReady',
  'nodeTaint',
  'podEviction',
  'pressureEnd',
  'leaseExpiry',
  'detach',
  'rescale',
  'gracePeriod',
  'backOff',
  'probeDelay',
]

/** Returns the waits that have a deadline. DNS is left out, because the stage hides its pods. */
export function diagnosedWaits(diagnosis: Diagnosis | undefined): readonly Timer[] {
  return (diagnosis?.entries ?? []).flatMap(({ type: entryType, wait }) => {
    if (entryType === 'dns' || wait?.until === undefined) return []
    const type = namedTypes.find((one) => one === wait.type)
    return type ? { type, until: wait.until } : []
  })
}

/** Returns the timers that concern the user's pods and the leaders, whether or not an entry waits. */
export function componentTimers(
  { deadlines = [], rescales = [], detachWaits = [] }: Timers,
  diagnosis: Diagnosis | undefined,
  masters: readonly string[],
): readonly Timer[] {
  const isHidden = (deadline: Deadline) => {
    if (deadline.type === 'leaseExpiry') return false
    // A machine that is on its way back cancels its deadlines, which its controller can't know.
    const { wait } = entryOf(diagnosis, machineId(deadline.machine)) ?? {}
    if (wait?.type === 'boot') return true
    return deadline.type === 'podEviction'
      ? isSystemNamespace(deadline.pod.split('/')[0])
      : masters.includes(deadline.machine)
  }
  return [
    ...deadlines.filter((one) => !isHidden(one)).map(({ type, at }) => ({ type, until: at })),
    ...rescales.map(({ at }) => ({ type: 'rescale', until: at }) as const),
    ...detachWaits.map(({ until }) => ({ type: 'detach', until }) as const),
  ]
}

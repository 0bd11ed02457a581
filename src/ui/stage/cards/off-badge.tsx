import { useSyncExternalStore } from 'react'
import { SECOND } from '../../base/time'
import type { MachineView } from '../../kinds/machine/state'
import { useDirection } from '../../session/direction-state'
import { useValue } from '../../session/hooks'
import { useSession } from '../../session/session'

/**
 * The state of a machine that is off, and its Node's status while the API responds. Under a focus,
 * it also shows for how long the machine has been off.
 */
export function OffBadge({ view, since }: { readonly view: MachineView; readonly since: number }) {
  const { api, lab } = useSession()
  const hasFocus = useDirection(({ shown }) => shown.focus.length > 0)
  const minutes = useSyncExternalStore(lab.subscribe, () => {
    const seconds = (lab.get()!.time - since) / SECOND
    return hasFocus && seconds >= 60 ? Math.round(seconds / 60) : 0
  })
  const isReported = useValue(api).state !== 'silent' && view.ready !== 'missing'
  return (
    <span className="off-badge" data-testid={view.disagreement && 'disagreement'}>
      <span>Off{minutes > 0 && ` for ${minutes} min`}</span>
      {isReported && <span> · API says {view.ready === 'True' ? 'Ready' : 'NotReady'}</span>}
    </span>
  )
}

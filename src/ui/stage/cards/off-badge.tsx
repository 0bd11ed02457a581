import type { MachineView } from '../../kinds/machine/state'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'

/** The state of a machine that is off, and its Node's status while the API responds. */
export function OffBadge({ view }: { readonly view: MachineView }) {
  const isReported = useValue(useSession().api).state !== 'silent' && view.ready !== 'missing'
  return (
    <span className="off-badge" data-testid={view.disagreement && 'disagreement'}>
      <span>Off</span>
      {isReported && (
        <span>
          <span className="not-narrow"> · </span>
          <span className="off-source">API</span>
          {view.ready === 'True' && <span className="wide-only"> still</span>}
          <span className="not-narrow"> says</span> {view.ready === 'True' ? 'Ready' : 'NotReady'}
        </span>
      )}
    </span>
  )
}

import { Plus } from 'lucide-react'
import { addWorker } from '../../commands/machines/machine-commands'
import { useSession } from '../../session/owners/contexts'
import { ADD_WORKER } from '../../session/view/bubble-state'
import { useStageContext } from '../stage-context'
import { StageButton } from '../stage-item'
import { Card } from './card'

export function AddWorkerButton() {
  const session = useSession()
  return (
    <Card rect={useStageContext().layout.addWorker} isMagnified>
      <StageButton
        id={ADD_WORKER}
        className="add-worker quiet-button nopan"
        onClick={(event) => {
          event.stopPropagation()
          void addWorker(session, {})
        }}
      >
        <Plus size={14} aria-hidden />
        Add worker
      </StageButton>
    </Card>
  )
}

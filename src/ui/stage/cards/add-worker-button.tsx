import { Plus } from 'lucide-react'
import { addWorker } from '../../commands/machines/machine-commands'
import { useSession } from '../../session/owners/contexts'
import { ADD_WORKER } from '../../session/view/bubble-state'
import { addWorkerRect } from '../layout/add-worker'
import { useStageContext } from '../stage-context'
import { StageButton } from '../stage-item'
import { Card } from './card'

export function AddWorkerButton() {
  const session = useSession()
  const { layout, model } = useStageContext()
  const rect = addWorkerRect(layout, model.workers)
  return (
    <Card rect={rect}>
      <StageButton
        id={ADD_WORKER}
        className="add-worker nopan"
        data-tall={(rect && rect.height > rect.width) || undefined}
        onClick={(event) => {
          event.stopPropagation()
          void addWorker(session, {})
        }}
      >
        <span>
          <Plus size={14} aria-hidden /> Add worker
        </span>
      </StageButton>
    </Card>
  )
}

import { Plus } from 'lucide-react'
import { addWorker } from '../../commands/machines/machine-commands'
import { useSession } from '../../session/owners/contexts'
import { ADD_WORKER } from '../../session/view/bubble-state'
import { addWorkerRect } from '../layout/add-worker'
import { useStageContext } from '../stage-context'
import { StageButton } from '../stage-item'
import { Card } from './card'

const LABEL_LENGTH = 84

export function AddWorkerButton() {
  const session = useSession()
  const { layout, model } = useStageContext()
  const rect = addWorkerRect(layout, model.workers)
  const isShort = rect && rect.height > rect.width && rect.height < LABEL_LENGTH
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
          <Plus size={14} aria-hidden />
          <span className={isShort ? 'sr-only' : undefined}>Add worker</span>
        </span>
      </StageButton>
    </Card>
  )
}

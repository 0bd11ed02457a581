import '../../join/class.css'
import { Undo2 } from 'lucide-react'
import { useEffect } from 'react'
import { Button } from '../../base/button'
import { small } from '../../base/window-width'
import { usePage } from '../../session/owners/contexts'
import { perPage } from '../../session/owners/stores'
import { lessonTabStore } from '../../session/teaching/lesson-tab'
import { dialogStore, openDialog } from '../../session/view/ui-state'
import { leaveWelcome } from '../../welcome/welcome-state'
import { startAsking } from './asking'
import { keepDamage, latestActionStore, startBreaking, stopBreaking, undoDamage } from './breaking'
import { ClassDialog } from './class-dialog'
import { ConnectionOffer } from './connection-offer'
import { labelOf } from './teacher'
import TeacherButton from './teacher-button'
import { teachingStore } from './teaching'

/** Starts the teacher's effects. A newly opened link begins with the students' address. */
const startTeaching = perPage((page) => {
  startAsking(page)
  startBreaking(page)
  leaveWelcome(page)
  if (!teachingStore(page).getState().hasInvited) openDialog(page, 'class')
})

/** What the class shows above the teacher's page, and its dialog. */
export default function TeacherLayer() {
  const page = usePage()
  const isOpen = dialogStore.use(({ dialog }) => dialog === 'class')
  const isExam = lessonTabStore.use(({ examView }) => examView === 'screen')
  const isSmall = small.use()
  useEffect(() => startTeaching(page), [])
  return (
    <>
      <aside className="class-bars" aria-label="Class">
        <ConnectionOffer />
        {(isExam || isSmall) && (
          <p className="class-note bg-surface">
            Live class <TeacherButton />
          </p>
        )}
        <BreakingBar />
      </aside>
      {isOpen && <ClassDialog />}
    </>
  )
}

function BreakingBar() {
  const page = usePage()
  const { breaking, showsNames } = teachingStore.use()
  const { student, text } = latestActionStore.use()
  if (!breaking) return null
  return (
    <div className="class-note enlarged tone-blue" data-testid="breaking">
      <p role="status" className="min-w-40 flex-1 truncate">
        <b>{breaking.isOn ? 'The class can break this cluster.' : 'The class has stopped.'}</b>{' '}
        {student && (
          <>
            <bdi>{labelOf(student, showsNames)}</bdi> {text}
          </>
        )}
      </p>
      {breaking.isOn ? (
        <Button onClick={() => stopBreaking(page)}>Stop</Button>
      ) : (
        <Button onClick={() => keepDamage(page)}>Keep damage</Button>
      )}
      <Button icon={Undo2} onClick={() => undoDamage(page)}>
        Undo damage
      </Button>
    </div>
  )
}

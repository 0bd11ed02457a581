import '../../join/class.css'
import { Undo2 } from 'lucide-react'
import { useEffect, useState } from 'react'
import { Button } from '../../base/button'
import { clockText } from '../../base/time'
import { small } from '../../base/window-width'
import { formatCount } from '../../base/words'
import { returnToPresent } from '../../lessons/lesson-actions'
import { usePage } from '../../session/owners/contexts'
import { perPage } from '../../session/owners/stores'
import { lessonTabStore } from '../../session/teaching/lesson-tab'
import { dialogStore, openDialog } from '../../session/view/ui-state'
import { postponeWelcome } from '../../welcome/welcome-state'
import { startAsking } from './asking'
import { keepDamage, latestActionStore, startBreaking, stopBreaking, undoDamage } from './breaking'
import { ClassDialog } from './class-dialog'
import { ConnectionBar } from './connection-bar'
import { studentClusterStore } from './student-cluster'
import { labelOf } from './teacher'
import TeacherButton from './teacher-button'
import { teachingStore } from './teaching'

/** The most of a student's commands that are listed. The latest are kept. */
const COMMANDS_SHOWN_MAX = 200

/** Starts the teacher's effects. A newly opened link begins with the students' address. */
const startTeaching = perPage((page) => {
  startAsking(page)
  startBreaking(page)
  postponeWelcome(page)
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
        <ConnectionBar />
        {(isExam || isSmall) && (
          <p className="class-note bg-surface">
            Live class <TeacherButton />
          </p>
        )}
        <BreakingBar />
        <StudentClusterBar />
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

function StudentClusterBar() {
  const page = usePage()
  const { student, commands = [] } = studentClusterStore.use()
  const showsNames = teachingStore.use((state) => state.showsNames)
  const [showsCommands, setShowsCommands] = useState(false)
  if (!student) return null
  return (
    <div className="class-note enlarged tone-blue" data-testid="student-cluster">
      <p role="status" className="min-w-40 flex-1">
        <b>
          A copy of <bdi>{labelOf(student, showsNames)}</bdi>'s cluster.
        </b>{' '}
        Your own is paused.
      </p>
      <Button
        aria-expanded={showsCommands}
        disabled={commands.length === 0}
        onClick={() => setShowsCommands(!showsCommands)}
      >
        {showsCommands ? 'Hide' : 'Show'} {formatCount(commands.length, 'command')}
      </Button>
      <Button icon={Undo2} onClick={() => returnToPresent(page)}>
        Return to my cluster
      </Button>
      {showsCommands && (
        <ol
          // biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys scroll the focused list
          tabIndex={0}
          aria-label="Commands"
          translate="no"
          className="max-h-24 w-full overflow-auto font-mono text-[13px] text-ink"
          ref={(list) => list?.scrollTo?.(0, list.scrollHeight)}
        >
          {commands.slice(-COMMANDS_SHOWN_MAX).map(({ at, line }, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes order
            <li key={index} className="wrap-anywhere">
              <span className="text-muted">{clockText(at, 0)}</span> {line}
            </li>
          ))}
        </ol>
      )}
    </div>
  )
}

import '../lesson-panel.css'
import { type ReactNode, useEffect, useState } from 'react'
import { finishExam } from '#teaching/lessons/play/exam'
import { setDialog } from '../../commands/dialog-state'
import { shellStore } from '../../commands/shell/shell-state'
import { usePage } from '../../session/owners/contexts'
import { lessonStore, type OpenLesson } from '../../session/teaching/open-lesson'
import { raisePanel } from '../../session/view/panel-order'
import { setSpeed } from '../lesson-actions'
import { OpeningFailureView, OpeningView } from '../opening-view'
import { ExamRules } from './exam-rules'
import { pausedTimerStore } from './restoring'
import { RestoringView } from './restoring-view'
import { type ExamPanels, RunningExam } from './running-exam'
import { useSitting } from './sitting'

/** Takes the place of the whole page until the exam is judged. */
export default function ExamScreen(panels: ExamPanels) {
  const { open, opening, failure } = lessonStore.use()
  const { seconds } = pausedTimerStore.use()
  if (open && !opening && !failure) return <OpenExam open={open} {...panels} />
  return (
    <Card>
      {opening && seconds === undefined && <OpeningView opening={opening} />}
      {opening && seconds !== undefined && (
        <RestoringView opening={opening} secondsLeft={seconds} />
      )}
      {failure && <OpeningFailureView failure={failure} />}
    </Card>
  )
}

function OpenExam({ open, ...panels }: ExamPanels & { readonly open: OpenLesson }) {
  const sitting = useSitting(open)
  if (sitting && !sitting.isOver) return <RunningExam open={open} sitting={sitting} {...panels} />
  return <Card>{sitting ? <Judging open={open} /> : <ExamRules open={open} />}</Card>
}

function Card({ children }: { readonly children: ReactNode }) {
  return (
    <main className="flex min-h-0 flex-1 overflow-y-auto bg-stage p-3">
      <div className="enlarged m-auto w-full max-w-xl rounded-2xl border border-line bg-surface p-2">
        {children}
      </div>
    </main>
  )
}

/** Ends the exam in the engine. The terminal has been unmounted by then, which closes its shells. */
function Judging({ open: { session } }: { readonly open: OpenLesson }) {
  const page = usePage()
  const [error, setError] = useState<string>()
  useEffect(() => {
    shellStore(session).setState({ tabs: [], isOpen: false })
    setDialog(page, undefined)
    raisePanel(page, 'lesson')
    setSpeed(session, 1)
      .then(() => finishExam(session.engine.lab))
      .catch((failure) => setError(`Couldn't judge the exam. Reload the page. ${failure}`))
  }, [session])
  return (
    <div className="lesson-section p-4" role="status">
      <h1 className="lesson-title">The exam has ended</h1>
      <p className="text-muted">{error ?? 'Waiting for the cluster to settle…'}</p>
    </div>
  )
}

import { Timer, TriangleAlert } from 'lucide-react'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { formatCount } from '#engine/lab/explanations/words'
import { Button } from '../../base/controls/button'
import { setDialog } from '../../commands/dialog-state'
import { NoticeText } from '../../commands/notice-line'
import { shellStore } from '../../commands/shell/shell-state'
import { usePage } from '../../session/owners/contexts'
import type { OpenLesson } from '../../session/teaching/open-lesson'
import { announce } from '../../session/view/announce'
import { setSpeed } from '../lesson-actions'
import type { Sitting } from '../progress-format'
import { ExamTasks, type SittingProps } from './exam-tasks'
import { secondsLeft, timeLeftText, updateSitting } from './sitting'

export interface ExamPanels {
  readonly terminal: ReactNode
  /** False unless a command has opened a file. */
  readonly editor: ReactNode
}

const WARNING_SECONDS = 5 * 60
const TIMER_POLL_MS = 250

/** A running exam: the tasks, the terminal and the time left. */
export function RunningExam({ open, sitting, terminal, editor }: SittingProps & ExamPanels) {
  const { lesson, session } = open
  const hasShell = shellStore.use(({ isOpen }) => isOpen)
  /** The terminal's or the editor's input, whichever had the keyboard focus last. */
  const lastInput = useRef<HTMLElement>(undefined)
  useEffect(() => void setSpeed(session, 1), [session])
  useEffect(() => {
    if (!hasShell) shellStore(session).getState().open()
  }, [session, hasShell])
  return (
    <>
      <header className="enlarged flex min-h-11 shrink-0 items-center gap-3 border-b border-line bg-surface px-4">
        <h1 className="flex-1 truncate text-[15px] font-semibold" lang={lesson.language}>
          {lesson.title}
        </h1>
        <NoticeText isHidden={false} />
        {sitting.isTimed ? <TimeLeft open={open} sitting={sitting} /> : <p>Untimed</p>}
        <Button onClick={() => confirmFinish(open, sitting)}>Finish…</Button>
      </header>
      <main className="flex min-h-0 flex-1 max-md:flex-col zoomed:flex-none">
        <ExamTasks open={open} sitting={sitting} focusInput={() => lastInput.current?.focus()} />
        <div
          className="flex min-h-0 min-w-0 flex-1 flex-col"
          onFocusCapture={({ target }) => {
            if (target.matches('textarea, [role="textbox"]')) lastInput.current = target
          }}
        >
          {editor && (
            <div className="enlarged min-h-0 flex-3 border-b border-line zoomed:h-80 zoomed:flex-none">
              {editor}
            </div>
          )}
          <div className="min-h-0 flex-1 zoomed:h-screen zoomed:flex-none">{terminal}</div>
        </div>
      </main>
    </>
  )
}

/** Counts the wall time down, and ends the exam at zero. */
function TimeLeft({ open, sitting }: SittingProps) {
  const page = usePage()
  const [left, setLeft] = useState(() => secondsLeft(open.lesson, sitting))
  const isShort = left <= WARNING_SECONDS
  useEffect(() => {
    const timer = setInterval(() => setLeft(secondsLeft(open.lesson, sitting)), TIMER_POLL_MS)
    return () => clearInterval(timer)
  }, [open, sitting])
  useEffect(() => {
    if (left === 0) updateSitting(open, { isOver: true })
  }, [open, left])
  useEffect(() => {
    if (isShort) announce(page, 'Less than five minutes are left.')
  }, [isShort])
  const Icon = isShort ? TriangleAlert : Timer
  const tone = isShort ? 'text-red' : ''
  return (
    <p role="timer" className={`flex items-center gap-1.5 font-semibold tabular-nums ${tone}`}>
      <Icon size={15} aria-hidden />
      {timeLeftText(left)}
    </p>
  )
}

function confirmFinish(open: OpenLesson, { flagged }: Sitting): void {
  const flags =
    flagged.length > 0 ? `You have ${formatCount(flagged.length, 'flagged task')}. ` : ''
  setDialog(open.session.page, {
    kind: 'confirm',
    title: 'Finish the exam?',
    text: `${flags}Running commands stop, and unsaved edits are lost. This can't be undone.`,
    submitLabel: 'Finish exam',
    run: () => updateSitting(open, { isOver: true }),
  })
}

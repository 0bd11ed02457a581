import { FastForward } from 'lucide-react'
import { useSyncExternalStore } from 'react'
import { gesturesOf } from '#teaching/lessons/format/moves'
import { awaitsCommand } from '#teaching/lessons/play/pacing'
import { Button } from '../base/controls/button'
import { autoStore } from '../session/engine/auto-state'
import { usePage, useRun } from '../session/owners/contexts'
import { type OpenLesson, phaseOf, stepOf } from '../session/teaching/open-lesson'
import { ADD_WORKER, usePointAt } from '../session/view/bubble-state'
import { raisePanel } from '../session/view/panel-order'
import { GoalList } from './goal-list'
import { resumeClock, setSpeed } from './lesson-actions'
import { scriptQueueStore } from './script-queue'
import { useStepActions } from './step-story'
import { waitOf } from './wait'

interface Props {
  readonly open: OpenLesson
  readonly isAboveEditor: boolean
}

/** The step's goals with their state, the mistakes that hold, and what the step is waiting for. */
export function Goals({ open, isAboveEditor }: Props) {
  const page = usePage()
  const isDone = phaseOf(open) === 'done'
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the goals
    <div className="lesson-goals scrolling" tabIndex={0}>
      <GoalList open={open} />
      {!isDone && <WaitLine open={open} />}
      {isDone && isAboveEditor && (
        <p className="lesson-wait">
          The step is done.
          <Button variant="primary" onClick={() => raisePanel(page, 'lesson')}>
            Show result
          </Button>
        </p>
      )}
    </div>
  )
}

/** Takes the goals' place above the editor while a question is open, whose choices are hidden then. */
export function ChoicesLink() {
  const page = usePage()
  return (
    <div className="lesson-goals">
      <p className="lesson-wait">
        Make your prediction first.
        <Button variant="primary" onClick={() => raisePanel(page, 'lesson')}>
          Show choices
        </Button>
      </p>
    </div>
  )
}

function WaitLine({ open }: Pick<Props, 'open'>) {
  const page = usePage()
  const { session, status } = open
  const firstActionAt = useStepActions(open, ([first]) => first?.time)
  const firstRunAt = scriptQueueStore.use((state) => state.firstRunAt)
  // This button is easy to overlook, and the first lesson begins with it.
  const addsWorker =
    gesturesOf(stepOf(open))[0]?.text === 'lab addWorker' && phaseOf(open) === 'doing'
  usePointAt(ADD_WORKER, addsWorker && firstActionAt === undefined ? 'Press here' : undefined)
  const actedAt = firstRunAt ?? (awaitsCommand(stepOf(open), status) ? undefined : firstActionAt)
  const isRewind = useRun((run) => run.isRewind)
  const wait = useSyncExternalStore(session.lab.subscribe, () => {
    const lab = session.lab.get()
    return lab && waitOf(lab, status, actedAt)
  })
  const isAuto = autoStore.use(({ isOn }) => isOn)
  if (wait === undefined || (wait === 'slow' && isAuto)) return null
  if (wait === 'paused') {
    return (
      <p className="lesson-wait">
        {isRewind ? 'Goals count only in the present.' : 'The clock is paused.'}
        <Button onClick={() => resumeClock(page)}>Resume</Button>
      </p>
    )
  }
  if (wait === 'holding') return <p className="lesson-wait">Checking that this lasts…</p>
  const speed = wait === 'slow' ? 10 : 60
  return (
    <p className="lesson-wait">
      {wait === 'slow' ? 'Waiting for the cluster?' : 'The clock runs fast.'}
      {wait !== 'fastest' && (
        <Button data-testid="lesson-faster" onClick={() => setSpeed(session, speed)}>
          <FastForward size={13} aria-hidden /> Speed {speed}×
        </Button>
      )}
    </p>
  )
}

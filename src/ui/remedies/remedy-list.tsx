import './remedies.css'
import { ChevronDown, ChevronUp, CircleCheck, LoaderCircle, Wrench, X } from 'lucide-react'
import { useEffect, useState } from 'react'
import type { Obstacle } from '../../transfer/remedies/obstacle'
import { Button } from '../base/button'
import { Unbroken } from '../base/unbroken'
import { formatCount } from '../base/words'
import { shellStore } from '../commands/shell/shell-state'
import { usePage, useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { announce } from '../session/view/announce'
import { fix, fixStore } from './fix'
import { useObstacles } from './use-obstacles'

/** Lists what keeps the user's app from running here, with a remedy for each. */
export default function RemedyList() {
  const page = usePage()
  const session = useSession()
  const { stop, fixed, shell } = fixStore.use()
  const [closed, setClosed] = useState<readonly string[]>([])
  const [isFolded, setFolded] = useState<boolean>()
  const obstacles = useObstacles()
  const isNew = ({ id }: Obstacle) => !closed.includes(id)
  const isShown = obstacles.some(isNew) || fixed.length > 0 || stop !== undefined
  const isDone = obstacles.length === 0 && !stop
  const isPending = ({ id }: Obstacle) => obstacles.some((other) => other.id === id)
  const gone = fixed.filter((obstacle) => !isPending(obstacle))
  const heading = stop ? `Fixing… ${fixed.length} done` : headingOf(obstacles, gone.length)
  useEffect(() => void (isShown && !stop && announce(page, heading)), [isShown, stop, heading])
  if (!isShown) return null
  // The open list covers a part of the stage, so it opens by itself only while the app is stuck.
  const isStuck = fixed.length === 0 && obstacles.some(({ isMinor }) => !isMinor)
  const isOpen = !(isFolded ?? !isStuck)
  const wasRun = ({ id }: Obstacle) => fixed.some((other) => other.id === id)
  const Icon = stop ? LoaderCircle : isDone ? CircleCheck : Wrench
  const Chevron = isOpen ? ChevronUp : ChevronDown
  const fixAll = () => {
    setFolded(undefined)
    void fix(session)
  }
  const close = () => {
    setClosed(obstacles.map(({ id }) => id))
    setFolded(undefined)
    fixStore(session).setState({ fixed: [] })
  }
  return (
    <section
      className="remedies enlarged"
      aria-label="Remedies"
      data-testid="remedies"
      data-done={isDone}
    >
      <header>
        <button
          type="button"
          className="remedies-heading"
          aria-expanded={isOpen}
          onClick={() => setFolded(isOpen)}
        >
          <Icon size={15} aria-hidden className={stop && 'motion-safe:animate-spin'} />
          <b className="line-clamp-2">{heading}</b>
          <Chevron size={14} aria-hidden />
        </button>
        {(stop || obstacles.some(({ remedy }) => remedy)) && (
          <Button
            className={stop ? '' : 'btn-primary'}
            data-testid="fix-all"
            onClick={stop ?? fixAll}
          >
            {stop ? 'Stop' : 'Fix all'}
          </Button>
        )}
        {!stop && (
          <Button variant="quiet" aria-label="Close the remedies" onClick={close}>
            <X size={14} aria-hidden />
          </Button>
        )}
      </header>
      {isOpen && (
        <ul>
          {obstacles.map((obstacle) => (
            <Row
              key={obstacle.id}
              obstacle={obstacle}
              state={wasRun(obstacle) ? 'waiting' : 'open'}
              onFix={() => setFolded(false)}
            />
          ))}
          {gone.map((obstacle) => (
            <Row key={obstacle.id} obstacle={obstacle} state="fixed" />
          ))}
          <li className="text-muted">
            <p>Remedies change the cluster, not your files.</p>
            {fixed.length > 0 && (
              <Button onClick={() => showShell(session, shell)}>Show terminal</Button>
            )}
          </li>
        </ul>
      )}
    </section>
  )
}

function headingOf(obstacles: readonly Obstacle[], fixedCount: number): string {
  const [only] = obstacles
  const done = fixedCount > 0 ? `Fixed ${formatCount(fixedCount, 'thing')}. ` : ''
  if (obstacles.length <= 1) return done + (only?.title ?? '')
  return `${done}This app needs ${obstacles.length} things that the cluster lacks.`
}

function showShell(session: Session, id: number | undefined): void {
  const { tabs, showWithoutFocus } = shellStore(session).getState()
  showWithoutFocus(tabs.find((tab) => tab.id === id)?.id)
}

interface RowProps {
  readonly obstacle: Obstacle
  /** `waiting` means that the remedy has run, and the obstacle is still there. */
  readonly state: 'open' | 'waiting' | 'fixed'
  readonly onFix?: () => void
}

function Row({ obstacle, state, onFix }: RowProps) {
  const session = useSession()
  const isBusy = fixStore.use(({ stop }) => stop !== undefined)
  const { title, detail, remedy } = obstacle
  return (
    <li data-testid="obstacle" data-state={state}>
      <div>
        <b>
          <Unbroken text={title} />
        </b>
        <p className="text-muted">
          <Unbroken text={detail} />
        </p>
        {state === 'waiting' && (
          <p>The remedy has run. Kubernetes can take five minutes to try again.</p>
        )}
      </div>
      {state === 'fixed' ? (
        <span className="remedies-fixed">
          <CircleCheck size={14} aria-hidden /> Fixed
        </span>
      ) : remedy ? (
        <Button
          title={remedy.lines.join('\n')}
          aria-description={title}
          disabled={isBusy}
          onClick={() => {
            onFix?.()
            void fix(session, obstacle)
          }}
        >
          {state === 'waiting' ? 'Retry' : remedy.label}
        </Button>
      ) : (
        <span className="text-muted">No remedy</span>
      )}
    </li>
  )
}

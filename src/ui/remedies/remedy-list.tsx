import { CircleCheck } from 'lucide-react'
import { useState } from 'react'
import type { Obstacle } from '#engine/import-export/remedies/obstacle'
import { Button } from '../base/controls/button'
import { Unbroken } from '../base/controls/unbroken'
import { formatCount } from '../base/words'
import { useEndAtNextAction } from '../commands/notice-rule'
import { shellStore } from '../commands/shell/shell-state'
import { reportOf } from '../kinds/cluster/diagnosis'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { useValue } from '../session/sources/hooks'
import { Offer } from '../session/view/offer'
import { fix, fixStore } from './fix'
import { useObstacles } from './use-obstacles'

/** Offers the list of what keeps the user's app from running here, with a remedy for each. */
export default function RemedyList() {
  const session = useSession()
  const { stop, fixed, shell } = fixStore.use()
  const [closed, setClosed] = useState<readonly string[]>([])
  const obstacles = useObstacles()
  const report = useValue(reportOf(session))
  const isNew = ({ id }: Obstacle) => !closed.includes(id)
  const isShown = obstacles.some(isNew) || fixed.length > 0 || stop !== undefined
  const isDone = obstacles.length === 0 && !stop
  const isPending = ({ id }: Obstacle) => obstacles.some((other) => other.id === id)
  const gone = fixed.filter((obstacle) => !isPending(obstacle))
  const forgetFixed = () => fixStore(session).setState({ fixed: [] })
  useEndAtNextAction(!stop && fixed.length > 0, forgetFixed)
  if (!isShown) return null
  const wasRun = ({ id }: Obstacle) => fixed.some((other) => other.id === id)
  const close = () => {
    setClosed(obstacles.map(({ id }) => id))
    forgetFixed()
  }
  const canFix = obstacles.some(({ remedy }) => remedy)
  const fixAll = canFix ? { label: 'Fix all', isPrimary: true, run: () => fix(session) } : undefined
  const isMinor = obstacles.every(({ isMinor }) => isMinor)
  // Such a remedy comes before the failed Apply, whose own button only shows the error.
  const fixesApply = obstacles.some(({ remedy }) => remedy?.appliesAgain)
  // A remedy for an app that starts or works follows its result.
  const isSettled = isMinor || (!canFix && fixed.length > 0)
  const isUrgent = !isSettled && (!report || [report.tone, report.problem?.tone].includes('bad'))
  const isNamed = !fixesApply && report?.problem?.tone === 'bad'
  const heading = stop ? `Fixing… ${fixed.length} done` : headingOf(obstacles, gone.length, isNamed)
  const content = (
    <ul className="divide-y divide-line">
      {obstacles.map((obstacle) => (
        <Row key={obstacle.id} obstacle={obstacle} state={wasRun(obstacle) ? 'waiting' : 'open'} />
      ))}
      {gone.map((obstacle) => (
        <Row key={obstacle.id} obstacle={obstacle} state="fixed" />
      ))}
      <li className={`${ROW_CLASS} text-muted`}>
        <p>Remedies change the cluster. They don't edit your files.</p>
        {fixed.length > 0 && (
          <Button onClick={() => showShell(session, shell)}>Show terminal</Button>
        )}
      </li>
    </ul>
  )
  return (
    <Offer
      id="remedies"
      rank={stop || (fixesApply && !isSettled) ? 'task' : isUrgent ? 'prompt' : 'guide'}
      lendsAction={isUrgent || report?.hasRemark === true}
      tone={stop ? 'busy' : isDone ? 'good' : fixesApply ? 'bad' : 'warn'}
      text={heading}
      isSilent={stop !== undefined}
      action={stop ? { label: 'Stop fixing', run: stop } : fixAll}
      rows={{ count: obstacles.length + gone.length, content }}
      onClose={stop ? undefined : close}
    />
  )
}

const ROW_CLASS = 'flex items-center justify-between gap-2 py-1.5'

/** `isNamed` if the result above names a cause, which an obstacle's title would repeat. */
function headingOf(obstacles: readonly Obstacle[], fixedCount: number, isNamed: boolean): string {
  const [only] = obstacles
  const done = fixedCount > 0 ? `Fixed ${formatCount(fixedCount, 'thing')}. ` : ''
  if (!only || (obstacles.length === 1 && !isNamed)) return done + (only?.title ?? '')
  return `${done}This app needs ${formatCount(obstacles.length, 'thing')} that the cluster lacks.`
}

function showShell(session: Session, id: number | undefined): void {
  const { tabs, showWithoutFocus } = shellStore(session).getState()
  showWithoutFocus(tabs.find((tab) => tab.id === id)?.id)
}

interface RowProps {
  readonly obstacle: Obstacle
  /** `waiting` means that the remedy has run, and the obstacle is still there. */
  readonly state: 'open' | 'waiting' | 'fixed'
}

function Row({ obstacle, state }: RowProps) {
  const session = useSession()
  const isBusy = fixStore.use(({ stop }) => stop !== undefined)
  const { title, detail, remedy } = obstacle
  return (
    <li className={ROW_CLASS} data-testid="obstacle" data-state={state}>
      <div>
        <b className="font-semibold">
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
        <span className="flex shrink-0 items-center gap-1.5 text-green">
          <CircleCheck size={14} aria-hidden /> Fixed
        </span>
      ) : remedy ? (
        <Button
          title={remedy.lines.join('\n')}
          aria-description={title}
          disabled={isBusy}
          onClick={() => void fix(session, obstacle)}
        >
          {state === 'waiting' ? 'Retry' : remedy.label}
        </Button>
      ) : (
        <span className="shrink-0 text-muted">No remedy</span>
      )}
    </li>
  )
}

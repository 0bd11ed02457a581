// The votes that no slide shows, above the teacher's page.
import { Undo2 } from 'lucide-react'
import { countVotes, onlineIn } from '#teaching/live-class/room'
import { Button } from '../../base/controls/button'
import { formatCount } from '../../base/words'
import { letterOf } from '../../join/ballot'
import { VoteAdvice } from '../../lessons/presenter/vote-advice'
import { totalOf } from '../../lessons/presenter/votes'
import { useCapability } from '../../session/capabilities'
import { usePage } from '../../session/owners/contexts'
import { leaveExample } from '../../session/teaching/open-example'
import { lessonStore } from '../../session/teaching/open-lesson'
import { presenterStore } from '../../session/view/presenter-mode'
import { allowBreaking, closeOwnVote, keepDamage, undoDamage } from './breaking'
import { useTeacher } from './teacher'
import { type Teaching, teachingStore } from './teaching'

const BAR = 'class-note enlarged tone-blue wrap-anywhere'

export function VoteBars() {
  const page = usePage()
  const { asked, own, breaking } = teachingStore.use()
  const open = lessonStore.use((state) => state.open)
  const isPresenting = presenterStore.use((state) => state.on)
  const hasLessons = useCapability('lessons')
  return (
    <>
      {open && asked?.poll && !asked.poll.isClosed && !isPresenting && hasLessons && (
        <div className={BAR}>
          <b className="flex-1">The class is voting.</b>
          <VoteAdvice open={open} />
        </div>
      )}
      {(own || breaking) && (
        <div className={BAR} data-testid="own-vote">
          {own ? <OwnVote {...own} /> : <b className="flex-1">The class has stopped.</b>}
          {!own && <Button onClick={() => keepDamage(page.home)}>Keep damage</Button>}
          {breaking && (
            <Button icon={Undo2} onClick={() => undoDamage(leaveExample(page))}>
              Undo damage
            </Button>
          )}
        </div>
      )}
    </>
  )
}

function OwnVote({ poll, actions }: NonNullable<Teaching['own']>) {
  const page = usePage()
  const room = useTeacher((view) => view.room)
  const { question, choices, counts, isClosed, outcome } = poll
  const total = totalOf(counts ?? countVotes(room, poll))
  return (
    <>
      <b role="status" className="min-w-40 flex-1">
        {outcome ?? question}
      </b>
      <span>
        {total} of {Math.max(total, onlineIn(room).length)} voted
      </span>
      {(actions || !isClosed) && (
        <Button variant="primary" onClick={() => (isClosed ? allowBreaking : closeOwnVote)(page)}>
          {isClosed ? 'Next round' : 'Close vote'}
        </Button>
      )}
      <Button onClick={() => teachingStore(page).setState({ own: undefined })}>Stop</Button>
      {!actions && (
        <ol className="order-last flex w-full flex-wrap gap-x-8 text-ink">
          {choices.map((sentence, choice) => (
            <li key={letterOf(choice)}>
              <b>{letterOf(choice)}</b> {sentence}{' '}
              {counts && <b>({formatCount(counts[choice] ?? 0, 'vote')})</b>}
            </li>
          ))}
        </ol>
      )}
    </>
  )
}

import '../../join/class.css'
import { useStore } from 'zustand'
import type { Poll } from '#teaching/live-class/state'
import type { StudentClient } from '#teaching/live-class/student-client'
import { Button } from '../../base/controls/button'
import { small } from '../../base/window-width'
import { Ballot, letterOf } from '../../join/ballot'
import { useClassProblem } from '../../join/class-status'
import { usePage } from '../../session/owners/contexts'
import { lessonTabStore } from '../../session/teaching/lesson-tab'
import { lessonStore } from '../../session/teaching/open-lesson'
import { Offer } from '../../session/view/offer'
import { postponedStore } from './destination'
import HelpButton from './help-button'
import { isAskedInLesson } from './prediction-vote'
import { copyNoticeStore, studentOf } from './student'

/** What the class shows above a student's playground. */
export default function StudentLayer() {
  const page = usePage()
  const client = studentOf(page)
  const isSmall = small.use()
  const examView = lessonTabStore.use((state) => state.examView)
  const { follow, isPractice } = postponedStore.use()
  if (!client) return null
  return (
    <aside className="class-bars zoomed:max-h-none" aria-label="Class">
      {(isSmall || examView === 'screen') && (
        <p className="class-note bg-surface">
          <span className="flex-1">Live class</span> <HelpButton />
        </p>
      )}
      <ClassOffers client={client} />
      {isPractice && examView === 'screen' && (
        <p role="status" className="class-note tone-blue">
          Your teacher has now set this exam. Finish this practice, then follow the class.
        </p>
      )}
      {follow && examView !== 'screen' && (
        <p role="status" className="class-note tone-blue">
          The class has moved on.
          <Button onClick={follow}>Follow the class</Button>
        </p>
      )}
      <Question client={client} />
    </aside>
  )
}

function Question({ client }: { readonly client: StudentClient }) {
  const poll = useStore(client.store, ({ board }) => board.poll)
  const isInLesson = lessonStore.use(({ open }) => poll && open && isAskedInLesson(poll, open))
  const vote = useStore(client.store, ({ membership }) => membership.vote)
  if (!poll || !isInLesson) return <Ballot client={client} />
  return (
    <p role="status" className="class-note tone-blue">
      {describeVote(poll, vote?.poll === poll.id ? vote.choice : undefined)}
    </p>
  )
}

/** `choice` is undefined if the student hasn't voted. */
function describeVote({ isClosed, isSecondRound }: Poll, choice: number | undefined): string {
  const voted = choice === undefined ? undefined : `You voted for ${letterOf(choice)}.`
  if (isClosed) return `The vote is closed. ${voted ?? "You didn't vote."}`
  const round = isSecondRound ? 'Second vote.' : 'The class is voting.'
  return `${round} ${voted ?? 'Your prediction is your vote.'}`
}

function ClassOffers({ client }: { readonly client: StudentClient }) {
  const page = usePage()
  const problem = useClassProblem(client)
  const isCopied = copyNoticeStore.use((state) => state.isShown)
  const alias = useStore(client.store, (view) => view.alias)
  const { needsHelp, name, seat } = useStore(client.store, (view) => view.membership)
  return (
    <>
      {problem && <Offer id="class-status" rank="task" tone="warn" {...problem} />}
      {needsHelp && seat && (
        <Offer
          id="help-note"
          rank="aside"
          tone="plain"
          text="You asked for help."
          // The marks keep a name that is written from right to left in its place.
          detail={`Your teacher sees you as \u2068${name}\u2069${alias ? `, or ${alias}` : ''}.`}
        />
      )}
      {isCopied && (
        <Offer
          id="copy-notice"
          rank="task"
          tone="plain"
          text="Your teacher opened a copy of your cluster. Yours doesn't change."
          onClose={() => copyNoticeStore(page).setState({ isShown: false })}
        />
      )}
    </>
  )
}

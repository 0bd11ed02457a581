// A question's choices side by side: first with fields for the votes, then with the result.
// biome-ignore-all lint/suspicious/noArrayIndexKey: a question's choices never change order
import { Check, X } from 'lucide-react'
import type { CheckedItem } from '../../../lessons/format/lesson'
import { choiceLetter, trueChoices } from '../../../lessons/predictions/solution'
import { Button } from '../../base/controls/button'
import { usePage } from '../../session/owners/contexts'
import type { OpenLesson } from '../../session/teaching/open-lesson'
import { answerQuestion } from '../lesson-actions'
import { InlineText } from '../lesson-text'
import { Unjudged } from '../unjudged'
import { hidesWhy, useVerdict } from '../verdict'
import {
  type Counts,
  isSplit,
  NO_VOTES,
  parseCount,
  percentOf,
  questionOf,
  totalOf,
  type Votes,
  votesStore,
} from './votes'

interface Props {
  readonly open: OpenLesson
  readonly choices: readonly CheckedItem[]
}

export function OpenChoices({ open, choices }: Props) {
  const page = usePage()
  const question = questionOf(open)
  const votes = votesStore.use((all) => all[question] ?? NO_VOTES)
  const setCount = (choice: number, text: string) => {
    const counts = choices.map((_, other) =>
      other === choice ? parseCount(text) : votes.counts[other],
    )
    votesStore(page).setState({ [question]: { ...votes, counts } })
  }
  const isLive = votes.voters !== undefined
  return (
    <ol className="slide-choices">
      {choices.map(({ sentence }, choice) => (
        <li key={choice} className="slide-choice" data-testid="slide-choice" data-live={isLive}>
          <button
            type="button"
            className="slide-choice-text"
            onClick={() => answerQuestion(page, choice)}
          >
            <b className="text-accent">{choiceLetter(choice)}</b>{' '}
            <span>
              <InlineText inlines={sentence} />
            </span>
          </button>
          {votes.isShown && <VoteBar votes={votes} choice={choice} />}
          {!isLive && (
            <input
              className="slide-count"
              inputMode="numeric"
              autoComplete="off"
              placeholder="Votes"
              aria-label={`Votes for ${choiceLetter(choice)}`}
              value={votes.counts[choice] ?? ''}
              onChange={(event) => setCount(choice, event.target.value)}
            />
          )}
        </li>
      ))}
    </ol>
  )
}

function VoteBar({ votes, choice }: { readonly votes: Votes; readonly choice: number }) {
  const { counts, earlier = [] } = votes
  return (
    <p className="slide-verdict">
      <span className="slide-bar" aria-hidden>
        {[earlier, counts].map(
          (round, index) =>
            totalOf(round) > 0 && (
              <span key={index} style={{ width: `${percentOf(round, choice)}%` }} />
            ),
        )}
      </span>
      <Tally counts={counts} earlier={earlier} choice={choice} />
    </p>
  )
}

/** Suggests a discussion after a split first vote. The second vote starts with no counts. */
export function VoteAdvice({ open }: Pick<Props, 'open'>) {
  const page = usePage()
  const question = questionOf(open)
  const votes = votesStore.use((all) => all[question] ?? NO_VOTES)
  const { counts, earlier, voters, isShown, isClosed } = votes
  const setVotes = (next: Votes) => votesStore(page).setState({ [question]: next })
  const total = totalOf(counts)
  const isLive = voters !== undefined
  // The first few live votes say nothing about the class.
  const suggestsDiscussion = !earlier && isSplit(counts) && 2 * total > (voters ?? 0)
  return (
    <>
      <span role="status" className="font-semibold text-ink">
        {suggestsDiscussion && (isLive ? 'Split vote' : 'The vote is split. Discuss in pairs.')}
        {earlier && 'Second vote'}
      </span>
      {isLive && (
        <>
          <span className="tabular-nums" data-testid="slide-voted">
            {total} of {voters} voted
          </span>
          <Button onClick={() => setVotes({ ...votes, isShown: !isShown })}>
            {isShown ? 'Hide votes' : 'Show votes'}
          </Button>
          <Button onClick={() => setVotes({ ...votes, isClosed: !isClosed })}>
            {isClosed ? 'Reopen vote' : 'Close vote'}
          </Button>
        </>
      )}
      {(suggestsDiscussion || (isLive && !earlier && total > 0)) && (
        <Button onClick={() => setVotes({ counts: [], earlier: counts, voters })}>
          Vote again
        </Button>
      )}
    </>
  )
}

export function ResultChoices({ open, choices }: Props) {
  const { counts, earlier = [] } = votesStore.use((all) => all[questionOf(open)] ?? NO_VOTES)
  const verdict = useVerdict(open)
  if (verdict && hidesWhy(verdict)) return <Unjudged verdict={verdict} />
  const right = trueChoices(open.status)
  return (
    <ol className="slide-choices">
      {choices.map(({ sentence }, choice) => {
        const isRight = right.includes(choice)
        const Icon = isRight ? Check : X
        return (
          <li key={choice} className="slide-choice" data-testid="slide-choice" data-right={isRight}>
            <p className="slide-choice-text">
              <b>{choiceLetter(choice)}</b>{' '}
              <span>
                <InlineText inlines={sentence} />
              </span>
            </p>
            <p className="slide-verdict">
              <Icon size="1.2em" aria-hidden />
              <b className={isRight ? '' : 'sr-only'}>{isRight ? 'Happened' : "Didn't happen"}</b>
              {open.answer === choice && <span>You predicted this</span>}
              <Tally counts={counts} earlier={earlier} choice={choice} />
            </p>
          </li>
        )
      })}
    </ol>
  )
}

interface TallyProps {
  readonly counts: Counts
  readonly earlier: Counts
  readonly choice: number
}

/** A choice's share in each vote that has counts, such as `40% → 75% (18)`. */
function Tally({ counts, earlier, choice }: TallyProps) {
  const rounds = [earlier, counts].filter((round) => percentOf(round, choice) !== undefined)
  const latest = rounds.at(-1)
  if (!latest) return null
  const count = latest[choice] ?? 0
  return (
    <span className="ml-auto tabular-nums" data-testid="slide-votes">
      {rounds.map((round) => `${percentOf(round, choice)}%`).join(', then ')} ({count}{' '}
      {count === 1 ? 'vote' : 'votes'})
    </span>
  )
}

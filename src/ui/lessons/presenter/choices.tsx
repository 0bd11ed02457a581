// A question's choices: first as buttons, then with the outcome.
// biome-ignore-all lint/suspicious/noArrayIndexKey: a question's choices never change order

import { Check, X } from 'lucide-react'
import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import { choiceLetter, trueChoices } from '#teaching/lessons/predictions/solution'
import { formatCount } from '../../base/words'
import { usePage } from '../../session/owners/contexts'
import { type OpenLesson, stepOf } from '../../session/teaching/open-lesson'
import { InlineText } from '../lesson-text'
import {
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
  /** Whether there is room for a show of hands, for both rounds of votes, and for every outcome. */
  readonly isWide: boolean
}

const useVotes = (open: OpenLesson) => votesStore.use((all) => all[questionOf(open)] ?? NO_VOTES)

export function Choices({ open, isWide, onPredict }: Props & { onPredict(choice: number): void }) {
  const page = usePage()
  const votes = useVotes(open)
  const choices = stepOf(open).prediction?.choices ?? []
  const setCount = (choice: number, text: string) => {
    const counts = choices.map((_, other) =>
      other === choice ? parseCount(text) : votes.counts[other],
    )
    votesStore(page).setState({ [questionOf(open)]: { ...votes, counts } })
  }
  return (
    <ol className="slide-choices">
      {choices.map(({ sentence }, choice) => (
        <li
          key={choice}
          className="slide-choice"
          data-testid={hasTrait(open.lesson, 'ownPage') ? 'example-choice' : 'slide-choice'}
        >
          <button
            type="button"
            className="slide-choice-text"
            aria-pressed={open.answer === choice}
            onClick={() => onPredict(choice)}
          >
            <b className="text-accent">{choiceLetter(choice)}</b>{' '}
            <span>
              <InlineText inlines={sentence} />
            </span>
          </button>
          {votes.isShown && <Tally votes={votes} choice={choice} isWide={isWide} />}
          {isWide && votes.voters === undefined && (
            <input
              className="field slide-count"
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

/** Where room is short, it has only the choice that came true, and the user's own. */
export function Outcome({ open, isWide }: Props) {
  const votes = useVotes(open)
  const right = trueChoices(open.status)
  return (
    <ol
      className="slide-choices"
      data-testid={hasTrait(open.lesson, 'ownPage') ? 'example-outcome' : undefined}
    >
      {stepOf(open).prediction?.choices.map(({ sentence }, choice) => {
        const isRight = right.includes(choice)
        if (!isWide && !isRight && open.answer !== choice) return null
        const [Icon, label] = isRight ? [Check, 'Happened'] : [X, "Didn't happen"]
        return (
          <li key={choice} className="slide-choice" data-right={isRight}>
            <p className="slide-choice-text">
              <Icon size="1em" role="img" aria-label={label} />
              <span>
                <b>{choiceLetter(choice)}</b> <InlineText inlines={sentence} />
                {open.answer === choice && ' (your prediction)'}
              </span>
            </p>
            <Tally votes={votes} choice={choice} isWide={isWide} />
          </li>
        )
      })}
    </ol>
  )
}

interface TallyProps extends Pick<Props, 'isWide'> {
  readonly votes: Votes
  readonly choice: number
}

/** A choice's share in each round that has votes, such as `40%, then 75% (18 votes)`. */
function Tally({ votes: { counts, earlier = [] }, choice, isWide }: TallyProps) {
  const rounds = [earlier, counts].filter((round) => totalOf(round) > 0)
  const shares = rounds.map((round) => `${percentOf(round, choice)}%`)
  const latest = rounds.at(-1)
  if (!latest) return null
  if (!isWide) return <b className="slide-votes">{percentOf(counts, choice) ?? 0}%</b>
  return (
    <p className="slide-votes" data-testid="slide-votes">
      <span className="slide-bar" aria-hidden>
        {shares.map((width, round) => (
          <span key={round} style={{ width }} />
        ))}
      </span>
      {shares.join(', then ')} ({formatCount(latest[choice] ?? 0, 'vote')})
    </p>
  )
}

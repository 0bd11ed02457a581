// biome-ignore-all lint/suspicious/noArrayIndexKey: a question's choices never change order

import { Check } from 'lucide-react'
import { useStore } from 'zustand'
import type { StudentClient } from '#teaching/live-class/student-client'
import { formatCount } from '../base/words'

export const letterOf = (choice: number): string => String.fromCharCode(65 + choice)

/** The teacher's question. The student may change the vote until the question closes. */
export function Ballot({ client }: { readonly client: StudentClient }) {
  const { board, membership, status } = useStore(client.store)
  const { poll } = board
  if (!poll) return null
  const chosen = membership.vote?.poll === poll.id ? membership.vote.choice : undefined
  const advice =
    chosen === undefined
      ? 'Choose one.'
      : status === 'connected'
        ? `You voted for ${letterOf(chosen)}. You can still change it.`
        : 'Your vote is sent when the connection is back.'
  return (
    <section className="class-offer" aria-label="Vote" data-testid="ballot">
      <p role="status">
        <b>
          {poll.isSecondRound && 'Second vote: '}
          {poll.question}
        </b>{' '}
        <span className="text-muted">{poll.isClosed ? 'The vote is closed.' : advice}</span>{' '}
        {poll.outcome && <b>{poll.outcome}</b>}
      </p>
      <div className="class-choices">
        {poll.choices.map((sentence, choice) => (
          <button
            key={choice}
            type="button"
            className="btn class-choice"
            aria-pressed={choice === chosen}
            aria-disabled={poll.isClosed}
            onClick={() => client.vote(choice)}
          >
            <b>{letterOf(choice)}</b> <span className="flex-1">{sentence}</span>
            {choice === chosen && poll.isClosed && <b className="text-xs">Yours</b>}
            {choice === chosen && !poll.isClosed && (
              <Check size={16} aria-hidden className="shrink-0" />
            )}
            {poll.counts && (
              <span className="shrink-0">{formatCount(poll.counts[choice] ?? 0, 'vote')}</span>
            )}
          </button>
        ))}
      </div>
    </section>
  )
}

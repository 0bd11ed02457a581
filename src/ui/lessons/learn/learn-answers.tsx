import type { Answer } from '#teaching/lessons/search/search-index'
import { DOUBTFUL_HEADING, openAnswer, useAnswers } from '../../commands/answers'
import { AnswerText } from '../../marks/answer-text'
import { TermDefinition } from '../../marks/term-definition'
import { usePage } from '../../session/owners/contexts'
import { closeDialog } from '../homework/homework-dialog'

/** The answers to Learn's search, in the courses' place. Enter presses the first, unless it is doubtful. */
export function LearnAnswers({ query }: { readonly query: string }) {
  const page = usePage()
  const { answers, sections, term, isDoubtful, isLoading, excuse } = useAnswers(query)
  const all = [...answers, ...sections]
  const status = answers[0] && isDoubtful ? DOUBTFUL_HEADING : excuse
  const open = (answer: Answer) => {
    closeDialog(page)
    openAnswer(page, answer)
  }
  return (
    <div className="h-[min(420px,60vh)] overflow-auto" aria-busy={isLoading}>
      <div role="status" className={status || isLoading ? 'p-2 text-sm text-muted' : 'mb-1'}>
        {isLoading ? 'Searching…' : status}
        {term && <TermDefinition term={term} />}
        {!isLoading && <span className="sr-only"> {all.length} found</span>}
      </div>
      {all.map((answer) => (
        <button
          key={`${answer.kind} ${answer.id}`}
          type={status === DOUBTFUL_HEADING ? 'button' : 'submit'}
          className="flex w-full rounded-lg px-2.5 py-1 -outline-offset-2 hover:bg-hover"
          data-answer={answer.kind}
          onClick={(event) => {
            event.preventDefault()
            open(answer)
          }}
        >
          <AnswerText answer={answer} />
        </button>
      ))}
    </div>
  )
}

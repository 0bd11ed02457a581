import { Button } from '../base/controls/button'
import { CloseButton } from '../base/controls/close-button'
import { usePage } from '../session/owners/contexts'
import { lessonStore, type Opening, type OpeningFailure } from '../session/teaching/open-lesson'
import { Revealed } from './revealed'

export function SetupProgress({ fraction }: Pick<Opening, 'fraction'>) {
  return <progress className="block w-full" aria-label="Setup" value={fraction} />
}

/** The progress of a cluster that is being set up for a step. */
export function OpeningView({ opening }: { readonly opening: Opening }) {
  return (
    <Revealed label={`Opening ${opening.title}`} className="p-4">
      <h2 className="lesson-title">{opening.title}</h2>
      <p className="text-muted">Setting up the cluster…</p>
      <SetupProgress fraction={opening.fraction} />
      <Button className="mt-1 justify-self-end" onClick={opening.cancel}>
        Cancel
      </Button>
    </Revealed>
  )
}

/** Why a lesson didn't open: the problems, with their lines in the lesson's file. */
export function OpeningFailureView({ failure }: { readonly failure: OpeningFailure }) {
  const page = usePage()
  const dismiss = () => lessonStore(page).setState({ failure: undefined })
  return (
    <Revealed label="Error" className="overflow-y-auto p-4" testId="lesson-failure">
      <div className="flex items-start justify-between gap-2">
        <h2 className="lesson-title">{failure.title}</h2>
        <CloseButton label="Close the error" onClick={dismiss} />
      </div>
      <div role="alert" className="lesson-section">
        <p>The lesson couldn't be set up. Your cluster hasn't changed.</p>
        {failure.problems.map(({ line, message }) => (
          <p key={`${line} ${message}`} className="callout tone-red lesson-problem">
            <b>Line {line}:</b> {message}
          </p>
        ))}
      </div>
    </Revealed>
  )
}

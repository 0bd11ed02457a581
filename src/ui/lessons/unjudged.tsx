import { FlaskConical } from 'lucide-react'
import { Button } from '../base/controls/button'
import type { StepVerdict } from './verdict'

interface Props {
  readonly verdict: StepVerdict
  onRetry(): void
}

/** Stands in for the result and Why while a prediction isn't judged. */
export function Unjudged({ verdict, onRetry }: Props) {
  return (
    <div className="callout lesson-outcome tone-blue" role="status" data-testid="lesson-unjudged">
      <FlaskConical size="1.1em" aria-hidden />
      {verdict.type === 'differed' ? (
        <div className="grid justify-items-start gap-1.5">
          <b>Your experiment differed, so it doesn't answer the question.</b>
          <p>{verdict.text}</p>
          <Button variant="primary" onClick={onRetry}>
            Retry step
          </Button>
        </div>
      ) : (
        <p>Comparing your experiment with the lesson's…</p>
      )}
    </div>
  )
}

import { Button } from '../base/controls/button'
import type { GraphProblem } from '../kinds/graph/graph'
import { useSession } from '../session/owners/contexts'
import { useValue } from '../session/sources/hooks'
import { type Correction, editorLinkOf } from '../session/work/editor-link'

/** Returns the edit for a problem's near match. Undefined unless the active tab can be corrected. */
export function useCorrection(problem: GraphProblem | undefined): Correction | undefined {
  const corrections = useValue(editorLinkOf(useSession()).corrections)
  return corrections.find(
    ({ line, right }) => line === problem?.line && right === problem.nearMatch,
  )
}

interface Props {
  readonly correction: Correction | undefined
  readonly className?: string
}

/** The button for a "Did you mean …?". It edits the manifest, and applies nothing. */
export function CorrectionButton({ correction, className = 'mt-1 flex' }: Props) {
  if (!correction) return null
  return (
    <Button
      className={`h-6 max-w-full px-2 text-xs ${className}`}
      title={`Change ${correction.wrong} to ${correction.right} in line ${correction.changedLine}`}
      onClick={(event) => {
        event.stopPropagation()
        // The second click of a double click could land on the next correction.
        if (event.detail < 2) correction.run()
      }}
      data-testid="correction"
    >
      <span className="truncate">Use {correction.right}</span>
    </Button>
  )
}

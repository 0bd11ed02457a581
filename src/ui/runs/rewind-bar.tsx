import { GitCompare, Undo2 } from 'lucide-react'
import { Button } from '../base/controls/button'
import { clockText } from '../base/time'
import { usePage } from '../session/owners/contexts'
import { continueFromRewind, endRewind } from '../session/runs/rewind'
import { openDialog } from '../session/view/ui-state'

/** The controls of an earlier moment: compare it with the present, return, or continue from it. */
export function RewindBar({ moment }: { readonly moment: number }) {
  const page = usePage()
  return (
    <div data-testid="rewind" className="moment-bar">
      <b role="status" className="font-semibold">
        You went back to {clockText(moment, 0)}.
      </b>
      <Button icon={Undo2} onClick={() => endRewind(page.run)}>
        Return to the present
      </Button>
      <Button onClick={() => continueFromRewind(page.run)}>Continue from here</Button>
      <Button
        icon={GitCompare}
        aria-label="Compare with the present"
        onClick={() => openDialog(page, 'compare')}
      >
        Compare
      </Button>
    </div>
  )
}

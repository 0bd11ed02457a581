import { GitCompare, History, Undo2 } from 'lucide-react'
import { Button } from '../base/button'
import { clockText } from '../base/time'
import { usePage } from '../session/owners/contexts'
import { continueFromVisit, endVisit, visitStore } from '../session/runs/visit'
import { openDialog } from '../session/view/ui-state'

/**
 * The banner shown while the user visits an earlier moment. It offers to compare with the present,
 * return to it, or continue from that moment.
 */
export function VisitBar() {
  const page = usePage()
  const moment = visitStore.use((state) => (state.isForeign ? undefined : state.moment))
  if (moment === undefined) return null
  return (
    <div
      role="status"
      data-testid="visit"
      className="flex flex-wrap items-center gap-x-3 gap-y-1.5 border-t border-line bg-accent-soft px-3 py-1.5 text-sm text-accent"
    >
      <History size={15} aria-hidden className="shrink-0" />
      <span className="min-w-60 flex-1">
        You went back to {clockText(moment, 0)}. The present is waiting for you.
      </span>
      <Button icon={GitCompare} onClick={() => openDialog(page, 'compare')}>
        Compare with the present
      </Button>
      <Button icon={Undo2} onClick={() => endVisit(page.run)}>
        Return to the present
      </Button>
      <Button onClick={() => continueFromVisit(page.run)}>Continue from here</Button>
    </div>
  )
}

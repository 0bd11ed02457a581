import { Save, TriangleAlert } from 'lucide-react'
import { Button } from '../base/button'
import { useSession } from '../session/owners/contexts'
import { persistenceStatusStore } from '../session/runs/persist-run'
import { saveRun } from './save-run'

/** Warns that a kind of browser storage is blocked or full, and offers to save the run to a file. */
export function PersistenceWarning() {
  const failure = persistenceStatusStore.use((state) => state.failure)
  const session = useSession()
  if (failure === undefined) return null
  return (
    <div
      role="status"
      data-testid="keeping-warning"
      title={failure}
      className="flex items-center gap-3 border-t border-line bg-amber-soft px-3 py-1.5 text-sm text-amber"
    >
      <TriangleAlert size={15} aria-hidden className="shrink-0" />
      <span className="flex-1">
        This browser can't store your cluster or progress, so reloading the page may lose them.
      </span>
      <Button icon={Save} onClick={() => saveRun(session)}>
        Save this run…
      </Button>
    </div>
  )
}

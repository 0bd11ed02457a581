import { Server, Waypoints } from 'lucide-react'
import type { Mismatch } from '../kinds/kind'
import { hidesExplanations, spoilersStore } from '../session/teaching/spoilers'

/** Shows the state that the API reports next to the actual simulated state, when the two differ. */
export function ApiMismatch({ mismatch }: { readonly mismatch?: Mismatch }) {
  const isHidden = spoilersStore.use(hidesExplanations)
  if (!mismatch || isHidden) return null
  const { title = 'The API is out of date', reportedBy = 'API', reported, actual } = mismatch
  return (
    <div
      className="mb-3 rounded-xl border border-amber px-3 py-2.5 text-[13px]"
      data-testid="api-mismatch"
    >
      <p className="mb-1 font-semibold text-amber">{title}</p>
      <p className="flex gap-1.5">
        <Waypoints size={14} className="mt-0.5 shrink-0 text-muted" aria-hidden />
        <span className="min-w-0">
          <b className="font-medium">{reportedBy}:</b> {reported}
        </span>
      </p>
      <p className="mt-1 flex gap-1.5">
        <Server size={14} className="mt-0.5 shrink-0 text-muted" aria-hidden />
        <span className="min-w-0">
          <b className="font-medium">Actual:</b> {actual}
        </span>
      </p>
    </div>
  )
}

import { Unplug } from 'lucide-react'
import { whatIfStore } from '../session/work/what-if'

/** Marks a workload whose failure took the app down in What if?. `id` is `Deployment default/web`. */
export function WeakSpot({ id, hasText }: { readonly id: string; readonly hasText?: boolean }) {
  if (!whatIfStore.use(({ weakSpots }) => weakSpots.includes(id))) return null
  return (
    <span
      role="img"
      aria-label="Weak spot"
      title="In What if?, the app went down when this workload failed."
      data-testid="weak-spot"
      className={`pointer-events-auto absolute -top-2 flex h-4 items-center gap-1 rounded-lg border border-red bg-surface px-0.5 text-xs font-semibold text-red ${hasText ? 'right-2 px-1.5' : '-right-1'}`}
    >
      <Unplug size={11} strokeWidth={2.5} aria-hidden />
      {hasText && 'Weak spot'}
    </span>
  )
}

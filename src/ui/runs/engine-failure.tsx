import { RotateCcw, Save, TriangleAlert } from 'lucide-react'
import type { RecordedRun } from '#engine/lab/runs/run'
import { Button } from '../base/controls/button'
import { usePage } from '../session/owners/contexts'
import { saveFailedRun } from './save-run'

export interface StoppedEngine {
  readonly message: string
  /** The run that led to the crash. Undefined if the engine could not send it. */
  readonly run?: RecordedRun | undefined
}

interface Props extends StoppedEngine {
  onRestart(): void
}

/** The alert shown when the engine crashes. It offers to save the run and to restart. */
export function EngineFailure({ message, run, onRestart }: Props) {
  const page = usePage()
  return (
    <div
      role="alert"
      data-testid="engine-failure"
      className="fixed inset-x-0 top-14 z-50 mx-auto flex w-[min(640px,92vw)] items-start gap-3 rounded-xl border border-red bg-red-soft p-4 text-red shadow-lg"
    >
      <TriangleAlert size={20} aria-hidden className="mt-0.5 shrink-0" />
      <div className="min-w-0 flex-1">
        <p className="font-semibold">The simulation crashed.</p>
        <p className="mt-1 break-words font-mono text-xs">{message}</p>
        <p className="mt-1 text-ink">
          Your manifests are safe, but the cluster will restart empty.
        </p>
      </div>
      {run && (
        <Button icon={Save} onClick={() => saveFailedRun(page, run)}>
          Save this run…
        </Button>
      )}
      <Button icon={RotateCcw} onClick={onRestart}>
        Restart
      </Button>
    </div>
  )
}

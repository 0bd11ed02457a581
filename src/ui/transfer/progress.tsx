/** How far a long operation has come. */
export interface ProgressState {
  readonly label: string
  /** The finished share of the work, from 0 to 1. Undefined if it is unknown. */
  readonly fraction?: number
}

export function Progress({ label, fraction }: ProgressState) {
  const percent = fraction === undefined ? undefined : Math.round(Math.min(1, fraction) * 100)
  return (
    <div className="grid gap-2" data-testid="copy-progress">
      <p className="tabular-nums wrap-anywhere">{label}</p>
      <div
        role="progressbar"
        aria-label="Progress"
        aria-valuenow={percent}
        aria-valuetext={label}
        className="h-1.5 overflow-hidden rounded-full bg-grey-soft"
      >
        <div
          className={`h-full bg-accent ${percent === undefined ? 'opacity-40 motion-safe:animate-pulse' : ''}`}
          style={{ width: `${percent ?? 100}%` }}
        />
      </div>
    </div>
  )
}

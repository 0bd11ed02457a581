/** How far a long operation has come. */
export interface TransferProgress {
  readonly label: string
  /** The finished share of the work, from 0 to 1. Undefined if it is unknown. */
  readonly fraction?: number
}

export function Progress({ label, fraction }: TransferProgress) {
  return (
    <div className="grid gap-2" data-testid="copy-progress">
      <p className="tabular-nums wrap-anywhere">{label}</p>
      <progress className="w-full" aria-label="Progress" aria-valuetext={label} value={fraction} />
    </div>
  )
}

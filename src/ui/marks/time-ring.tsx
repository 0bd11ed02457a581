const CIRCUMFERENCE = 2 * Math.PI * 6

/** Renders a countdown ring. `part` is the remaining fraction of the wait, from 0 to 1. */
export function TimeRing({ part, size = 16 }: { readonly part: number; readonly size?: number }) {
  const left = Math.min(1, Math.max(0, part))
  return (
    <svg
      width={size}
      height={size}
      viewBox="0 0 16 16"
      aria-hidden
      className="shrink-0 text-accent"
    >
      <g fill="none" stroke="currentColor" strokeWidth="2.5" transform="rotate(-90 8 8)">
        <circle cx="8" cy="8" r="6" opacity="0.25" />
        <circle cx="8" cy="8" r="6" strokeDasharray={`${CIRCUMFERENCE * left} ${CIRCUMFERENCE}`} />
      </g>
    </svg>
  )
}

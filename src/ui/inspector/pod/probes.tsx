import type { Container } from '#engine/api/generated/core-v1'
import type { ProbeInspection } from '#engine/lab/inspections/inspection'
import { TimeRing } from '../../marks/time-ring'
import { ToneIcon } from '../../marks/tone-icon'
import { useNow } from '../use-now'

const TENTH_SECOND_MICROS = 100_000
const EFFECTS: { readonly [type in ProbeInspection['type']]: string } = {
  startup: 'Other probes start when it passes',
  liveness: 'If it fails, the container is restarted',
  readiness: 'If it fails, Services stop sending requests to the pod',
}

interface Props {
  readonly probes: readonly ProbeInspection[]
  readonly container: Container
}

/** Lists a container's probes: what each checks, its recent results, and when it runs next. */
export function Probes({ probes, container }: Props) {
  const declared = [container.startupProbe, container.livenessProbe, container.readinessProbe]
  if (!declared.some(Boolean)) return null
  if (probes.length === 0) {
    return <p className="mt-1.5 text-xs text-muted">Probes start when the container runs.</p>
  }
  return (
    <ul className="mt-2 space-y-1.5 border-t border-line pt-2 text-[13px]" aria-label="Probes">
      {probes.map((probe) => (
        <ProbeLine key={probe.type} probe={probe} />
      ))}
    </ul>
  )
}

function ProbeLine({ probe }: { readonly probe: ProbeInspection }) {
  const { type, check, nextAt, periodMicros, streak, threshold, passing } = probe
  const now = useNow(TENTH_SECOND_MICROS)
  const remaining = nextAt === undefined ? 0 : Math.max(0, nextAt - now)
  const result = passing ? 'passing' : 'failing'
  const streakText =
    streak >= threshold ? `${result}, ${streak} in a row` : `${result}: ${streak} of ${threshold}`
  return (
    <li className="flex gap-2" data-testid="probe" data-type={type} data-passing={passing}>
      <span className="mt-0.5">
        <TimeRing part={nextAt === undefined ? 1 : remaining / Math.max(1, periodMicros)} />
      </span>
      <div className="min-w-0 flex-1" title={EFFECTS[type]}>
        <p className="flex flex-wrap items-center gap-x-1.5">
          <span className="font-medium">{type}</span>
          <span className="flex items-center gap-1">
            <ToneIcon tone={passing ? 'green' : 'red'} size={13} />
            {streakText}
          </span>
          <span className="ml-auto text-xs text-muted tabular-nums">
            {nextAt === undefined ? 'running now' : `in ${(remaining / 1_000_000).toFixed(1)} s`}
          </span>
        </p>
        <p className="font-mono text-xs wrap-anywhere text-muted">{check}</p>
      </div>
    </li>
  )
}

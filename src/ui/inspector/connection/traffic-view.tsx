import { splitKey } from '../../../api/object'
import { recentSeconds, type TrafficSecond, type TrafficState } from '../../../lab/state'
import { hopText } from '../../../lab/traffic/hop-text'
import { failedHopsOf } from '../../../lab/traffic/hops'
import { clockText } from '../../base/time'
import { formatCount } from '../../base/words'
import { sourceLabel } from '../../kinds/traffic/request-source'
import { rateText, recentText, responseTimeText, sharesOf } from '../../kinds/traffic/traffic'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import { Hint, Section } from '../parts'
import { TrafficControls, useTraffic } from './traffic-controls'

/** Shows the live results of each traffic generator that "Keep sending" started. */
export function TrafficView() {
  return useTraffic().map((traffic) => <Stream key={traffic.name} traffic={traffic} />)
}

function Stream({ traffic }: { readonly traffic: TrafficState }) {
  const { name, url, answered, failed, recent, seconds } = traffic
  // Names of pods and machines are in lowercase anyway.
  const from = traffic.worker
    ? `a shell on ${traffic.worker}`
    : sourceLabel(traffic.from).toLowerCase()
  return (
    <Section title="Traffic">
      <div
        data-testid="traffic"
        data-name={name}
        data-answered={answered}
        data-failed={failed}
        className="text-[13px]"
      >
        <TrafficControls traffic={traffic} />
        <LatencyChart seconds={seconds} />
        <p className={`mt-2 font-semibold ${recent.failed > 0 ? 'text-red' : 'text-green'}`}>
          {recentText(traffic)}
        </p>
        <p className="text-muted">{rateText(traffic)} since the start</p>
        <RequestChart seconds={seconds} />
        <LastFailure traffic={traffic} />
        <PodShares traffic={traffic} />
        <p className="mt-1.5 wrap-anywhere text-muted">
          From {from} to {url}.
        </p>
      </div>
    </Section>
  )
}

const HEIGHT = 36
const WIDTH = 4
const SECONDS = 60

/** The latency chart has room for at least this, so that a healthy latency looks low. */
const LATENCY_MICROS_MIN = 1_000_000

/** A bar chart of the 95th percentile of the latency in each second of the last minute. */
function LatencyChart({ seconds }: { readonly seconds: readonly TrafficSecond[] }) {
  const peak = Math.max(0, ...seconds.map(({ p95Micros = 0 }) => p95Micros))
  const top = Math.max(LATENCY_MICROS_MIN, peak)
  const label = `p95 in the last minute: up to ${responseTimeText(peak)}`
  return (
    <>
      <svg
        viewBox={`0 0 ${SECONDS * WIDTH} ${HEIGHT}`}
        className="mt-1.5 h-9 w-full rounded bg-page"
        preserveAspectRatio="none"
        aria-hidden
      >
        {seconds.map(({ at, p95Micros = 0 }, index) => {
          const height = p95Micros && Math.max(1, (p95Micros / top) * HEIGHT)
          const x = (SECONDS - seconds.length + index) * WIDTH
          const bar = { x, y: HEIGHT - height, width: WIDTH - 1, height }
          return <rect key={at} {...bar} fill="var(--accent)" />
        })}
      </svg>
      <p className="text-xs text-muted tabular-nums">{label}</p>
    </>
  )
}

/**
 * A bar chart of successful and failed requests per second over the last minute, with the newest on
 * the right.
 */
function RequestChart({ seconds }: { readonly seconds: readonly TrafficSecond[] }) {
  const peak = Math.max(1, ...seconds.map(({ answered, failed }) => answered + failed))
  const failed = seconds.reduce((sum, second) => sum + second.failed, 0)
  const label = `Latest ${seconds.length} seconds: ${failed} failed`
  return (
    <>
      <svg
        viewBox={`0 0 ${SECONDS * WIDTH} ${HEIGHT}`}
        className="mt-1.5 h-9 w-full rounded bg-page"
        preserveAspectRatio="none"
        role="img"
        aria-label={label}
      >
        {seconds.map((second, index) => {
          const successHeight = (second.answered / peak) * HEIGHT
          // Give failures a minimum height, so that a single failure among many requests is
          // visible.
          const failureHeight =
            second.failed === 0 ? 0 : Math.max(6, (second.failed / peak) * HEIGHT)
          const x = (SECONDS - seconds.length + index) * WIDTH
          return (
            <g key={second.at}>
              <rect
                x={x}
                y={HEIGHT - successHeight}
                width={WIDTH - 1}
                height={successHeight}
                fill="var(--green)"
              />
              <rect x={x} y={0} width={WIDTH - 1} height={failureHeight} fill="var(--red)" />
            </g>
          )
        })}
      </svg>
      <p className="flex justify-between text-xs text-muted" aria-hidden>
        <span>1 minute ago</span>
        <span>now</span>
      </p>
    </>
  )
}

const SHARES_MAX = 6

function PodShares({ traffic }: { readonly traffic: TrafficState }) {
  const shares = sharesOf(traffic.recent)
  if (shares.length === 0) return null
  return (
    <dl
      className="mt-1.5 space-y-0.5"
      aria-label={`Share of each pod in the last ${recentSeconds} s`}
    >
      {shares.slice(0, SHARES_MAX).map(([pod, percent]) => (
        <div key={pod} className="flex justify-between gap-2">
          <dt className="min-w-0 truncate">{splitKey(pod).name}</dt>
          <dd className="tabular-nums">{percent}%</dd>
        </div>
      ))}
      {shares.length > SHARES_MAX && (
        <p className="text-muted">and {formatCount(shares.length - SHARES_MAX, 'more pod')}</p>
      )}
    </dl>
  )
}

function LastFailure({ traffic: { lastFailure } }: { readonly traffic: TrafficState }) {
  const isHidden = spoilersStore.use(hidesExplanations)
  if (!lastFailure) return null
  const { status, error, hops = [], mend } = lastFailure.response
  const [failedHop] = failedHopsOf(hops)
  const reason = failedHop && !isHidden ? hopText(failedHop) : (error ?? `Status ${status}`)
  return (
    <div className="mt-2" data-testid="traffic-failure">
      <p className="font-medium">Last failure, at {clockText(lastFailure.at, 0)}</p>
      <p className="wrap-anywhere">{reason}</p>
      {mend && !isHidden && <Hint>{mend}</Hint>}
    </div>
  )
}

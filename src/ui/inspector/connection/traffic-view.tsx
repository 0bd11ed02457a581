import { splitKey } from '#engine/api/object'
import { recentSeconds, type TrafficState } from '#engine/lab/state'
import { hopText } from '#engine/lab/traffic/hop-text'
import { failedHopsOf } from '#engine/lab/traffic/hops'
import { clockText } from '../../base/time'
import { formatCount } from '../../base/words'
import { sourceLabel } from '../../kinds/traffic/request-source'
import { rateText, recentText, sharesOf } from '../../kinds/traffic/traffic'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import { ChartButton } from '../chart-button'
import { Hint, Section } from '../parts'
import { TrafficControls, useTraffic } from './traffic-controls'

/** Shows the live results of each traffic generator that "Keep sending" started. */
export function TrafficView() {
  return useTraffic().map((traffic) => <Stream key={traffic.name} traffic={traffic} />)
}

function Stream({ traffic }: { readonly traffic: TrafficState }) {
  const { name, url, answered, failed, ended } = traffic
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
        <p className={`mt-2 font-semibold ${ended.failed > 0 ? 'text-red' : 'text-green'}`}>
          {recentText(traffic)}
        </p>
        <p className="text-muted">{rateText(traffic)} since the start</p>
        <ChartButton />
        <LastFailure traffic={traffic} />
        <PodShares traffic={traffic} />
        <p className="mt-1.5 wrap-anywhere text-muted">
          From {from} to {url}.
        </p>
      </div>
    </Section>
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

import { Minus, Plus } from 'lucide-react'
import type { TrafficState } from '#engine/lab/state'
import { Button } from '../../base/controls/button'
import { IconButton } from '../../base/controls/icon-button'
import { browserAction } from '../../commands/browser/browser-action'
import { setTrafficRate, stopTraffic } from '../../commands/connection-test'
import { latencyText, TRAFFIC_RATES } from '../../kinds/traffic/traffic'
import { useSession } from '../../session/owners/contexts'
import { useLab } from '../../session/sources/hooks'

const NO_TRAFFIC: readonly TrafficState[] = []

/** Returns the running traffic streams. */
export function useTraffic(): readonly TrafficState[] {
  return useLab((state) => state?.traffic ?? NO_TRAFFIC, [])
}

/** The buttons that change the rate of a traffic stream or stop it, and the stream's latency. */
export function TrafficControls({ traffic }: { readonly traffic: TrafficState }) {
  const session = useSession()
  const { name, perSecond, recent } = traffic
  const browse = browserAction(session, traffic.url)
  const step = (label: string, Icon: typeof Plus, rate: number | undefined) => (
    <Button
      className="w-7 px-0 aria-disabled:opacity-50"
      aria-label={label}
      title={label}
      // A disabled button would lose the keyboard's focus.
      aria-disabled={rate === undefined}
      onClick={() => rate !== undefined && void setTrafficRate(session, traffic, rate)}
    >
      <Icon size={14} aria-hidden />
    </Button>
  )
  return (
    <div className="text-[13px] tabular-nums">
      <div className="flex items-center gap-1.5">
        {step(
          'Lower the rate',
          Minus,
          TRAFFIC_RATES.findLast((rate) => rate < perSecond),
        )}
        <output className="min-w-[7.5em] text-center" data-testid="traffic-per-second">
          <b className="font-semibold">{perSecond}</b> per second
        </output>
        {step(
          'Raise the rate',
          Plus,
          TRAFFIC_RATES.find((rate) => rate > perSecond),
        )}
        <IconButton
          className="ml-auto"
          icon={browse.icon}
          label={browse.label}
          onClick={browse.run}
        />
        <Button onClick={() => void stopTraffic(session, name)} data-testid="traffic-stop">
          Stop
        </Button>
      </div>
      <p className="mt-1.5" data-testid="latency" data-micros={recent.latency?.medianMicros}>
        {latencyText(recent)}
      </p>
    </div>
  )
}

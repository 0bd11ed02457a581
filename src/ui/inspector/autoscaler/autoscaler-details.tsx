import { Repeat } from 'lucide-react'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import { Button } from '../../base/controls/button'
import { openTrafficTo } from '../../commands/workloads/autoscale'
import { targetsText } from '../../kinds/load/autoscaler-outlook'
import { useAutoscaler } from '../../marks/autoscaler-hooks'
import { Needs, useCapability } from '../../session/capabilities'
import { useSession } from '../../session/owners/contexts'
import { ChartButton } from '../chart-button'
import { TrafficControls, useTraffic } from '../connection/traffic-controls'
import { Facts } from '../parts'

/** An autoscaler's load, the reason for its latest decision, and the traffic that drives it. */
export function AutoscalerDetails({
  autoscaler,
}: {
  readonly autoscaler: HorizontalPodAutoscaler
}) {
  const { outlook } = useAutoscaler(autoscaler)
  const hasDecisions = useCapability('xray')
  return (
    <section className="mb-3 space-y-2.5" aria-label="Load and replicas">
      <Facts facts={[['Current/target', targetsText(autoscaler)]]} />
      {hasDecisions && <ChartButton />}
      <Needs capability="traffic">
        <Traffic autoscaler={autoscaler} />
      </Needs>
      {outlook.reason && (
        <p className="text-[13px]" data-testid="autoscaler-reason">
          {outlook.reason}
        </p>
      )}
    </section>
  )
}

function Traffic({ autoscaler }: { readonly autoscaler: HorizontalPodAutoscaler }) {
  const session = useSession()
  const streams = useTraffic()
  if (streams.length > 0) {
    return streams.map((traffic) => (
      <fieldset key={traffic.name} className="min-w-0">
        <legend className="mb-1 max-w-full truncate text-[13px] text-muted">
          Traffic to {traffic.url.replace(/^https?:\/\//, '')}
        </legend>
        <TrafficControls traffic={traffic} />
      </fieldset>
    ))
  }
  return (
    <Button
      icon={Repeat}
      onClick={() => openTrafficTo(session, autoscaler)}
      data-testid="autoscaler-traffic"
    >
      Send traffic…
    </Button>
  )
}

import { Repeat } from 'lucide-react'
import type { HorizontalPodAutoscaler } from '../../../api/generated/autoscaling-v2'
import { Button } from '../../base/button'
import { clockText } from '../../base/time'
import { openTrafficTo } from '../../commands/workloads/autoscale'
import {
  type AutoscalerChart,
  chartText,
  metricTitle,
  metricValueText,
} from '../../kinds/load/autoscaler-chart'
import { targetsText } from '../../kinds/load/autoscaler-outlook'
import { useAutoscaler } from '../../marks/autoscaler-hooks'
import { AutoscalerPlot, loadMaxOf, replicasMaxOf } from '../../marks/autoscaler-plot'
import { Needs, useCapability } from '../../session/capabilities'
import { useSession } from '../../session/owners/contexts'
import { TrafficControls, useTraffic } from '../connection/traffic-controls'
import { Facts } from '../parts'

/** An autoscaler's chart, the reason for its latest decision, and the traffic that drives it. */
export function AutoscalerDetails({
  autoscaler,
}: {
  readonly autoscaler: HorizontalPodAutoscaler
}) {
  const { chart, outlook } = useAutoscaler(autoscaler)
  const hasDecisions = useCapability('xray')
  return (
    <section className="mb-3 space-y-2.5" aria-label="Load and replicas">
      {chart && <Chart chart={chart} />}
      {!hasDecisions && <Facts facts={[['Current/target', targetsText(autoscaler)]]} />}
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

const ROW_CLASS = 'flex justify-between gap-2'
const AXIS_CLASS = 'flex flex-col justify-between text-right text-xs leading-none text-muted'
const PLOT_CLASS = 'w-full border-b border-l border-line-strong'

function Chart({ chart }: { readonly chart: AutoscalerChart }) {
  const { metric, points, startMicros, endMicros } = chart
  const [loadMax, replicasMax] = [loadMaxOf(points), replicasMaxOf(points)]
  return (
    <div
      role="img"
      aria-label={chartText(chart)}
      className="grid grid-cols-[auto_1fr] gap-x-1.5 gap-y-1 text-[13px] tabular-nums"
      data-testid="autoscaler-chart"
    >
      {metric && (
        <>
          <p className={`col-span-2 ${ROW_CLASS} text-accent`}>
            <span className="min-w-0 truncate">{metricTitle(metric)}</span>
            <span className="shrink-0">
              <b>
                {metric.current === undefined ? 'unknown' : metricValueText(metric, metric.current)}
              </b>
              <span className="text-muted">, target {metricValueText(metric, metric.target)}</span>
            </span>
          </p>
          <p className={`relative min-w-[3em] ${AXIS_CLASS}`}>
            <span>{metricValueText(metric, loadMax)}</span>
            <span
              className="absolute right-0 translate-y-1/2"
              style={{ bottom: `${(100 * metric.target) / loadMax}%` }}
            >
              target
            </span>
          </p>
          <AutoscalerPlot points={points} loadMax={loadMax} className={`h-16 ${PLOT_CLASS}`} />
        </>
      )}
      <p className={`col-span-2 ${ROW_CLASS} text-green`}>
        <span>Replicas</span>
        <b>{points.at(-1)?.replicas}</b>
      </p>
      <p className={AXIS_CLASS}>
        <span>{replicasMax}</span>
        <span>0</span>
      </p>
      <AutoscalerPlot points={points} replicasMax={replicasMax} className={`h-9 ${PLOT_CLASS}`} />
      <p className={`col-start-2 ${ROW_CLASS} text-xs text-muted`}>
        <span>{clockText(startMicros, 0)}</span>
        <span>cluster time</span>
        <span>{clockText(endMicros, 0)}</span>
      </p>
    </div>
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

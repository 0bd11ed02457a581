// Reads the autoscalers' forecasts for the page's countdowns, without affecting the run.
import type { AutoscalerReport } from '../../api/autoscaler-report'
import type { Inspectors } from '../../control-plane/controllers/context'
import type { RescaleState } from '../../lab/state'

/** The most autoscalers whose forecasts are computed for each published state. */
const autoscalersMax = 50

export function plannedRescales({
  autoscaler,
  autoscalerKeys,
}: Inspectors): readonly RescaleState[] {
  const keys = [...(autoscalerKeys?.() ?? [])].slice(0, autoscalersMax)
  return keys.flatMap((key) => rescaleOf(key, autoscaler?.(key)) ?? [])
}

function rescaleOf(
  autoscaler: string,
  report: AutoscalerReport | undefined,
): RescaleState | undefined {
  const last = report?.decisions.at(-1)
  if (!report?.forecast || !last) return undefined
  const { decisions, forecast } = report
  const since = decisions.findLast(({ limit }) => limit !== last.limit)?.at ?? last.at
  return { autoscaler, from: last.desiredReplicas, to: forecast.replicas, since, at: forecast.at }
}

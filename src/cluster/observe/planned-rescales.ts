// Reads the autoscalers' forecasts for the page's countdowns, without affecting the run.
import type { AutoscalerReport } from '../../api/autoscaler-report'
import type { ControllerManagerProcess } from '../../control-plane/controllers/controller-manager'
import type { ClusterSpec } from '../../lab/spec'
import type { RescaleState } from '../../lab/state'
import type { Simulation } from '../../sim/simulation'
import { masterNames } from '../addresses'

/** The most autoscalers whose forecasts are computed for each published state. */
const autoscalersMax = 50

export function plannedRescales(sim: Simulation, spec: ClusterSpec): readonly RescaleState[] {
  for (const machine of masterNames(spec)) {
    const process = sim.machine(machine)?.process('kube-controller-manager')
    if (process?.status !== 'running') continue
    const { autoscaler, autoscalerKeys } =
      (process.program as ControllerManagerProcess).inspectors ?? {}
    const keys = [...(autoscalerKeys?.() ?? [])].slice(0, autoscalersMax)
    if (keys.length > 0) return keys.flatMap((key) => rescaleOf(key, autoscaler?.(key)) ?? [])
  }
  return []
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

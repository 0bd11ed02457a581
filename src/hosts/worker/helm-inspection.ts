import type { Cluster } from '#engine/cluster/cluster'
import type { ChartInspection, HelmRequest } from '#engine/lab/inspections/charts'
import type { InspectRequest } from '#engine/lab/inspections/inspection'
import { millis } from '#engine/sim/time'

export const isHelmRequest = (request: InspectRequest): request is HelmRequest =>
  ['chartPreview', 'packChart'].includes(request.kind)

/** Loads Helm, and calls it outside the simulation. So even a bug in it doesn't stop the run. */
export async function inspectWithHelm(
  cluster: Cluster,
  request: HelmRequest,
): Promise<ChartInspection | undefined> {
  try {
    const { inspectChart } = await import('#engine/terminal-tools/helm/editor/inspect')
    const { homeDirectory: home, spec, sim } = cluster
    const now = millis(spec.epochMs) + sim.now
    return inspectChart(request, home && { home, objects: cluster.objects(), now })
  } catch (error) {
    return { kind: 'helmFailure', message: (error as Error).message }
  }
}

import type { Cluster } from '#engine/cluster/cluster'
import { placesText } from '#engine/lab/explanations/result'

/** Returns the narrator's two places now, with a bar between them. */
export function narratorLine(cluster: Cluster): string {
  const report = cluster.results.report(cluster.diagnose())
  // The setup's result is none of a step's, until a step has disrupted its pods.
  const isSetup = report && report.actedAt <= (cluster.stepStatuses?.[0]?.beganAt ?? 0)
  const isDisrupted = report?.effects.some(({ type }) => type === 'restarted')
  if (!report || (isSetup && !isDisrupted)) return '(no result)'
  const { problem } = report
  const places = [report.lead, ...(problem ? [problem] : [])]
  return places.map(placesText).join(' | ')
}

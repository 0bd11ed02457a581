import type { Cluster } from '#engine/cluster/cluster'
import { InvariantReporter } from '../reporter'
import { StatementRules } from './statement-rules'

/** Checks each summary that anything asks a cluster for, as the page does for each state that it shows. */
export function checkStatements(cluster: Cluster, onViolation: (message: string) => void): void {
  const rules = new StatementRules(new InvariantReporter(cluster.sim), cluster)
  const { results } = cluster
  const summarizeResult = results.resultSummary.bind(results)
  results.resultSummary = (diagnosis) => {
    const resultSummary = summarizeResult(diagnosis)
    try {
      rules.sample(resultSummary)
    } catch (error) {
      onViolation(String(error))
    }
    return resultSummary
  }
}

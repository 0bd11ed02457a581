import type { Cluster } from '#engine/cluster/cluster'
import { InvariantReporter } from '../reporter'
import { StatementRules } from './statement-rules'

/** Checks each account that anything asks a cluster for, as the page does for each state that it shows. */
export function checkStatements(cluster: Cluster, onViolation: (message: string) => void): void {
  const rules = new StatementRules(new InvariantReporter(cluster.sim), cluster)
  const { results } = cluster
  const accountOf = results.account.bind(results)
  results.account = (diagnosis) => {
    const account = accountOf(diagnosis)
    try {
      rules.sample(account)
    } catch (error) {
      onViolation(String(error))
    }
    return account
  }
}

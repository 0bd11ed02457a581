import type { Cluster } from '../../cluster/cluster'
import { seconds } from '../../sim/time'
import { EffectRules } from '../checkers/effect-rules'
import { InvariantReporter, Violation } from '../checkers/reporter'

/** A write that starts nothing has its result by then. */
const settleTime = seconds(3)

/**
 * Checks rule DG15 before each typed line of a play, and adds what breaks it to `faults`. Returns a
 * function that lets the last action settle, and checks it too.
 */
export function watchResults(cluster: Cluster, faults: Set<string>): () => void {
  const { sim } = cluster
  const rules = new EffectRules(new InvariantReporter(sim), sim)
  const check = () => {
    const report = cluster.results.report(cluster.diagnose())
    try {
      if (report) rules.sample(report)
    } catch (error) {
      if (!(error instanceof Violation)) throw error
      faults.add(error.message)
    }
  }
  sim.causes.subscribe(({ verb }) => verb === 'typeLine' && check())
  return () => {
    sim.runUntil(sim.now + settleTime)
    check()
  }
}

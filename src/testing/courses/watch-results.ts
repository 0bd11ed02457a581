import type { Cluster } from '#engine/cluster/cluster'
import { seconds } from '#engine/sim/time'
import type { Lesson } from '#teaching/lessons/format/lesson'
import { EffectRules } from '../checkers/effect-rules'
import { InvariantReporter, Violation } from '../checkers/reporter'

/** A write that starts nothing has its result by then. */
const settleTime = seconds(3)

/** Adds the title of each step in which a visit fails before the lesson has shown Visitors. */
export function watchHiddenVisits(cluster: Cluster, { steps }: Lesson, titles: Set<string>): void {
  const firstShown = steps.findIndex(
    ({ show }) => !show?.focus[0] || show.focus.some(({ type }) => type === 'visitors'),
  )
  cluster.visitListeners.add(({ failure, isLoad }) => {
    const index = cluster.stepStatuses?.at(-1)?.step
    if (failure && !isLoad && index !== undefined && (firstShown < 0 || index < firstShown))
      titles.add(steps[index]!.title)
  })
}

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
      // A lesson's earlier lines may still be at work.
      if (report) rules.sample(report, false)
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

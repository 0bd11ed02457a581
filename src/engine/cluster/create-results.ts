import type { ResultSources, Results } from '../explain/results/results'
import type { Simulation } from '../sim/simulation'
import type { VisitListener } from './traffic/traffic-generator'

/** Starts to follow a cluster's steps and visits. The class is an argument, because it loads lazily. */
export function createResults(
  ResultsClass: typeof Results,
  {
    sim,
    visitListeners,
  }: { readonly sim: Simulation; readonly visitListeners: Set<VisitListener> },
  sources: Omit<ResultSources, 'now' | 'step' | 'observeAt'>,
): Results {
  const results = new ResultsClass({
    ...sources,
    now: () => sim.now,
    step: (id) => sim.causes.step(id),
    observeAt: (time, observe) => sim.observeAt(time, observe),
  })
  sim.causes.subscribe((step) => results.read(step))
  visitListeners.add((visit) => results.onVisit({ ...visit, endedAt: sim.now }))
  return results
}

// Adds what only the simulator knows about a pod to its view.
import type { PodFacts } from '#engine/lab/state'
import { formatCount } from '../../base/words'
import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import type { PodView, PodWarning } from './state'

export type FactsByPod = { readonly [key: string]: PodFacts }

/** Empty on an attached cluster, and while a question or a challenge hides explanations. */
export const podFactsOf = perSession(({ page, lab }) =>
  derive<FactsByPod>([lab, spoilersStore(page)], () =>
    hidesExplanations(spoilersOf(page)) ? {} : (lab.get()?.podFacts ?? {}),
  ),
)

export function withFacts(view: PodView, facts: PodFacts | undefined): PodView {
  if (!facts) return view
  const { state } = view
  if (facts.stillRuns && (state === 'unknown' || state === 'terminating')) {
    const sentence = `It still runs, but Kubernetes can't know that. ${view.sentence}`
    return { ...view, sentence, stillRuns: true }
  }
  const warning = state === 'ready' || state === 'running' ? warningOf(facts) : undefined
  return warning ? { ...view, warning, sentence: `${view.sentence} ${warning.sentence}` } : view
}

function warningOf({
  failingProbe,
  refusingBudget,
  hasOldValue,
}: PodFacts): PodWarning | undefined {
  if (refusingBudget) {
    return {
      type: 'budget',
      texts: ['budget refused eviction', 'eviction refused', 'protected'],
      sentence: `PodDisruptionBudget ${refusingBudget} has refused its eviction.`,
    }
  }
  if (failingProbe) {
    const { type, failures, threshold } = failingProbe
    const counted = failures < threshold ? [`${type} failed ${failures} of ${threshold}`] : []
    return {
      type: 'probe',
      texts: [...counted, `${type} fails`, 'probe fails'],
      sentence: `Its ${type} probe has failed ${formatCount(failures, 'time')} in a row.`,
    }
  }
  if (!hasOldValue) return undefined
  return {
    type: 'old-value',
    texts: ['old config value', 'old value'],
    sentence: 'A variable or a file in it differs from its ConfigMap or Secret.',
  }
}

import type { Deployment } from '#engine/api/generated/apps-v1'
import { formatList } from '#engine/lab/explanations/words'
import type { Flaw, TestedWorkload } from '../report'

/** The verb and the rest of a predicate. */
const predicates: { readonly [flaw in Flaw]: readonly [string, string] } = {
  'lost data': ['loses', 'its data'],
  'guessed loss': ['seems', 'to keep data on an emptyDir'],
  'shared directory': ['starts', 'two servers on one data directory'],
  'no controller': ['has', 'no controller'],
  'one pod': ['has', 'one pod'],
  'one node': ['has', 'all its pods on one worker'],
  'one zone': ['has', 'all its pods in one zone'],
  'no budget': ['has', 'no disruption budget'],
  'no probe': ['has', 'no readiness probe'],
  'early probe': ['has', 'a readiness probe that passes too early'],
  'early stop': ['can', 'drop requests when a pod stops'],
  'stops first': ['stops', 'before its new version is ready'],
  'strict budget': ['has', 'a disruption budget that blocks a drain'],
  'stuck rollout': ['has', 'a rollout that can get stuck'],
  'unready endpoints': ['gets', "requests at pods that aren't ready"],
  'no recovery': ['can', 'keep failing visits after a fault'],
  dependent: ['goes', 'down when other pods do'],
  other: ['fails', 'requests'],
}

/** Returns a predicate for a workload's name: `has one pod and no readiness probe`. */
export function flawsText(flaws: readonly Flaw[], { object }: TestedWorkload): string {
  const { replicas = 1 } = (object as Deployment | undefined)?.spec ?? {}
  const parts = [...new Set(flaws)].map((flaw) =>
    flaw === 'one pod' && replicas > 1 ? ['has', 'only one ready pod'] : predicates[flaw],
  )
  return formatList(
    parts.map(([verb, rest], at) => (verb === parts[at - 1]?.[0] ? rest : `${verb} ${rest}`)),
  )
}

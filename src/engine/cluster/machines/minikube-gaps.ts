// The objects that work on the preset `minikube`, and wouldn't on a real one.
import { type Gap, ignoredGap } from '../../std/gap'

const policyGap = ignoredGap(
  'option',
  'minikube start without --cni',
  'Kubarium enforces this NetworkPolicy, but a real minikube ignores it unless it is started with a network plugin such as --cni=calico',
)

/** Returns the API server's `creationGap`. */
export function minikubeGaps(hasPolicyPlugin: () => boolean) {
  return (kind: string | undefined): Gap | undefined =>
    kind === 'NetworkPolicy' && !hasPolicyPlugin() ? policyGap : undefined
}

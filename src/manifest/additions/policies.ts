// Keeps the app's NetworkPolicies from blocking a new caller.
import type { NetworkPolicy, NetworkPolicyPeer } from '../../api/generated/networking-v1'
import { type Labels, selectorMatches } from '../../api/machinery/selectors'
import { INGRESS_NAMESPACE } from '../../lab/spec/system-namespaces'
import { append, noted } from './draft'
import type { Survey } from './survey'
import type { Workload } from './workload'

/** The pods of a caller. */
export type Peer = Pick<Workload, 'name' | 'namespace' | 'labels' | 'selector'>

const nameLabel = 'kubernetes.io/metadata.name'

export const ingressController: Peer = {
  name: 'the ingress controller',
  namespace: INGRESS_NAMESPACE,
  labels: { 'app.kubernetes.io/name': 'ingress-nginx' },
  selector: {},
}

/** Returns an item of `from` or `to`, for a policy in the namespace `home`. */
export function peerItem({ namespace, selector }: Peer, home: string): NetworkPolicyPeer {
  const podSelector = Object.keys(selector).length > 0 ? { matchLabels: selector } : undefined
  if (namespace === home) return { podSelector: podSelector ?? {} }
  const namespaceSelector = { matchLabels: { [nameLabel]: namespace } }
  return { namespaceSelector, ...(podSelector && { podSelector }) }
}

/** Returns the policies that limit the calls to a workload. */
export const policiesOf = (survey: Survey, { namespace, labels }: Workload) =>
  survey
    .all<NetworkPolicy>('NetworkPolicy', namespace)
    .filter(({ spec }) => selectorMatches(spec?.podSelector ?? {}, labels))
    .filter(({ spec }) => !spec?.policyTypes?.length || spec.policyTypes.includes('Ingress'))

/** Returns a policy that keeps a peer out, or without a peer all visitors. Undefined if none does. */
export function blockingPolicy(survey: Survey, workload: Workload, peer?: Peer) {
  const matches = ({ namespaceSelector, podSelector, ipBlock }: NetworkPolicyPeer) => {
    if (!peer || ipBlock) return false
    const own: Labels | undefined = survey.find('Namespace', peer.namespace)?.metadata.labels
    const isInNamespace = namespaceSelector
      ? selectorMatches(namespaceSelector, { ...own, [nameLabel]: peer.namespace })
      : peer.namespace === workload.namespace
    return isInNamespace && selectorMatches(podSelector ?? {}, peer.labels)
  }
  const policies = policiesOf(survey, workload)
  const rules = policies.flatMap(({ spec }) => spec?.ingress ?? [])
  if (rules.some(({ from = [] }) => from.length === 0 || from.some(matches))) return undefined
  // A rule in a policy for all pods would open more than this workload.
  return policies.find(({ spec }) => spec?.podSelector?.matchLabels) ?? policies[0]
}

/** Returns the rules that let a peer call the workloads, or a warning for a policy that it can't edit. */
export function admit(survey: Survey, workloads: readonly Workload[], peer: Peer) {
  const policies = [...new Set(workloads.flatMap((one) => blockingPolicy(survey, one, peer) ?? []))]
  const indexOf = (policy: NetworkPolicy) =>
    policy.spec?.podSelector?.matchLabels ? survey.app.file.indexOf(policy) : -1
  const fields = policies
    .filter((policy) => indexOf(policy) >= 0)
    .flatMap((policy) => {
      const from = [peerItem(peer, policy.metadata.namespace ?? '')]
      const rule = noted(`Lets ${peer.name} call these pods`, { from })
      const edits = append(['spec', 'ingress'], policy.spec?.ingress, rule)
      return edits.map((edit) => ({ ...edit, object: indexOf(policy) }))
    })
  const warnings = policies
    .filter((policy) => indexOf(policy) < 0)
    .map(({ metadata }) => `The NetworkPolicy ${metadata.name} doesn't admit ${peer.name} yet.`)
  return { fields, warnings }
}

// Finds the NetworkPolicies that have dropped a request in the last minute. That may be intended, so it is a remark.

import type { Pod, Service } from '../../../api/generated/core-v1'
import { type KubeObject, splitKey } from '../../../api/object'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import type { DiagnosisContext } from '../context'
import { fieldSource, remark } from '../verdict'
import { blockingPolicy, callBlocker, lookupBlocker } from './policy-blocks'

/** Returns a remark for each workload whose policy dropped a request, or for its peer if the pod is gone. */
export function dropRemarks(context: DiagnosisContext): ReadonlyMap<KubeObject, Verdict> {
  const { objects, machinery } = context
  const remarks = new Map<KubeObject, Verdict>()
  const requests = (objects.list('NetworkPolicy')[0] && machinery?.requests()) || []
  const drops = requests.filter(({ policies }) => policies).sort((a, b) => a.lastAt - b.lastAt)
  for (const { route, policies = [], direction = 'ingress', lastAt } of drops) {
    const policy = blockingPolicy(context, { direction, policies })
    if (!policy) continue
    const callerKey = route.caller.replace(/^pod\//, '')
    const pods = [callerKey, route.pod ?? ''].map((key) => objects.get<Pod>('Pod', key))
    // Skip the drop if a policy or a pod has changed since, because the next request may be allowed.
    const inputs = [...pods, ...objects.listIn('NetworkPolicy', policy.metadata.namespace)]
    if (inputs.some((one) => one && context.writtenAt(one) > lastAt)) continue
    const [from, to] = pods.map((pod) => pod && context.workloadOf(pod))
    const subject = direction === 'ingress' ? (to ?? from) : (from ?? to)
    const caller = from?.metadata.name ?? splitKey(callerKey).name
    const [sender] = pods
    const service = objects.get<Service>('Service', route.service ?? '')
    // A request whose lookup was dropped has reached no pod.
    const blocker =
      (sender && !route.pod ? lookupBlocker(context, sender) : undefined) ??
      (sender && service?.spec.ports?.length === 1
        ? callBlocker(context, sender, { service })
        : undefined)
    const { target, source } =
      blocker?.policy === policy
        ? blocker
        : {
            target: route.service ? splitKey(route.service).name : to?.metadata.name,
            source: fieldSource(policy, ['spec', direction]),
          }
    const cause = { type: 'policyDropped', policy: policy.metadata.name, caller, target } as const
    if (subject) remarks.set(subject, remark(cause, source))
  }
  return remarks
}

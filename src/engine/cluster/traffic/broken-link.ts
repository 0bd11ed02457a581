// Names the first call of a failed request that broke, says why, and finds the step that caused it.
import type { Pod, Service } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { isReplacedWhileTerminating } from '../../api/machinery/replacement'
import { keyOf, splitKey } from '../../api/object'
import { faultCause, specCause, versionCause } from '../../client/causes'
import { workloadNameOf } from '../../lab/explanations/pod-names'
import { hopText, policiesText, shortName } from '../../lab/traffic/hop-text'
import { brokenHopOf, type Hop, hopsOfCall, type PolicyHop } from '../../lab/traffic/hops'
import { serviceOfName } from '../../node/network/service-names'
import { type EventCause, unknownCause } from '../../sim/causes'
import type { Simulation } from '../../sim/simulation'
import { type DiagnosisObjects, podsOf } from './diagnosis'
import { serviceRulesOf } from './request-observer'

export interface BrokenLink {
  /** A clause such as `orders can't reach db, whose only pod was on worker-2`. */
  readonly text: string
  readonly cause: EventCause
}

/** Returns the hop at which a request first failed, with the hops of its call, that one included. */
function failureOf(hops: readonly Hop[]) {
  const failed = brokenHopOf(hops)
  const own = failed ? [...hopsOfCall(hops, hops.indexOf(failed)), failed] : []
  return { failed, own, call: own.find((hop) => hop.type === 'call') }
}

/** Returns the host of the first call that failed. Undefined if the client's own request failed. */
export const brokenHostOf = (hops: readonly Hop[]): string | undefined => failureOf(hops).call?.host

/** Undefined if the client's own request failed, and its error says as much as is known. */
export function findBrokenLink(
  hops: readonly Hop[],
  sim: Simulation,
  objects: DiagnosisObjects,
): BrokenLink | undefined {
  const { failed, own, call } = failureOf(hops)
  if (!failed) return undefined
  const { namespace } = splitKey(call?.pod ?? 'default/')
  const pod = call && objects.pods(namespace).find((one) => keyOf(one) === call.pod)
  const caller = pod ? workloadNameOf(pod) : shortName(call?.pod ?? 'they')
  const rules = call && serviceRulesOf(sim.machine(call.machine))
  const key =
    own.findLast((hop) => hop.type === 'service')?.service ??
    (rules && serviceOfName(rules, call.host, namespace)?.key)
  const service = objects.services().find((one) => keyOf(one) === key)
  const target = service?.metadata.name ?? call?.host
  const reason = explain(failed, service, { sim, objects })
  if (reason && target)
    return { ...reason, text: `${caller} can't reach ${target}, ${reason.text}` }
  if (!call) return undefined
  const text = `${caller}'s call to ${target} fails. ${hopText(failed).replace(/\.$/, '')}`
  return { text, cause: unknownCause }
}

interface Sources {
  readonly sim: Simulation
  readonly objects: DiagnosisObjects
}

/** Returns the clause that follows the target's name. Undefined if the hop's own text is best. */
function explain(
  failed: Hop,
  service: Service | undefined,
  sources: Sources,
): BrokenLink | undefined {
  const { causes } = sources.sim
  if (failed.type === 'policy') return explainPolicy(failed, sources)
  if (failed.type === 'name' && failed.fault === 'silent') {
    return { text: 'because no name server answers', cause: unknownCause }
  }
  if (!service) {
    const text = "because that name doesn't exist"
    return failed.type === 'name' ? { text, cause: unknownCause } : undefined
  }
  if (failed.type === 'service' && failed.fault === 'no port') {
    const text = `which has no port ${failed.address.split(':').at(-1)}`
    return { text, cause: versionCause(causes, service) }
  }
  return explainPods(service, failed.type === 'wire', sources)
}

function explainPolicy({ policies }: PolicyHop, { sim, objects }: Sources): BrokenLink {
  const newest = policies
    .flatMap((key) => objects.policy(key) ?? [])
    .map((policy) => specCause(sim.causes, policy))
    .sort((a, b) => (b.steps[0] ?? 0) - (a.steps[0] ?? 0))
  const verb = policies.length === 1 ? "doesn't" : "don't"
  return {
    text: `because ${policiesText(policies)} ${verb} allow it`,
    cause: newest[0] ?? unknownCause,
  }
}

/** Undefined if the Service has a ready pod, unless the request was lost on the way to its machine. */
function explainPods(
  service: Service,
  isLinkFault: boolean,
  { sim, objects }: Sources,
): BrokenLink | undefined {
  const machineOf = (pod: Pod) => pod.spec.nodeName ?? ''
  const isLost = (pod: Pod) => faultCause(sim.causes, machineOf(pod), []).steps.length > 0
  // An evicted pod on a lost machine stays Terminating. It counts only if nothing replaces it.
  const isIrreplaceable = (pod: Pod) => !isReplacedWhileTerminating(pod, () => undefined)
  const pods = podsOf(service, objects).filter(
    (pod) => !pod.metadata.deletionTimestamp || (isLost(pod) && isIrreplaceable(pod)),
  )
  // A machine that boots again still has the fault of its power.
  const down = pods.filter((pod) => isLost(pod) && sim.machine(machineOf(pod))?.power !== 'on')
  const isOff = down.length > 0
  const lost = isOff ? down : pods.filter(isLost)
  const machines = [...new Set(lost.map(machineOf))]
  const isServed = pods.some((pod) => isReady(pod) && !isLost(pod))
  if (isServed && !isLinkFault) return undefined
  if (machines[0] !== undefined) {
    const [one, many, has] = isOff ? ['was', 'were', 'had'] : ['is', 'are', 'has']
    const all = pods.length === 1 ? `whose only pod ${one}` : `whose ${pods.length} pods ${many}`
    const some = `which ${has} ${lost.length} of its ${pods.length} pods`
    const state = isOff ? '' : ', behind a network fault'
    const text = `${lost.length === pods.length ? all : some} on ${machines.join(' and ')}${state}`
    return { text, cause: faultCause(sim.causes, machines[0], []) }
  }
  if (isServed || !service.spec.selector) return undefined
  const unready = pods.length === 1 ? "whose only pod isn't ready" : "whose pods aren't ready"
  const changed =
    pods[0] ?? podsOf(service, objects)[0] ?? objects.endpointSlice(service) ?? service
  return { text: pods[0] ? unready : 'which has no pods', cause: versionCause(sim.causes, changed) }
}

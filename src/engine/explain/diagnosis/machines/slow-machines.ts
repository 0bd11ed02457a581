// What slow or lossy links and slow disks do to machines, the control plane, Services and deadlines.

import type { Pod, Service } from '../../../api/generated/core-v1'
import { keyOf } from '../../../api/object'
import { traitsOf } from '../../../lab/diagnosis/causes'
import type { Verdict, WaitType } from '../../../lab/diagnosis/diagnosis'
import { controlPlaneBlockers, severeParts, slownessOf } from '../../../lab/diagnosis/find-slowness'
import type { SlowMachines, Slowness } from '../../../lab/diagnosis/slowness'
import { jsonEqual } from '../../../std/json-equal'
import type { DiagnosisContext } from '../context'
import { machineSource, remark, stuck } from '../verdict'

/** The waits that a controller ends, so that a slow kubelet can't delay them. */
const controllerWaits: readonly WaitType[] = ['nodeNotReady', 'nodeTaint', 'podEviction', 'detach']

const findSlowness = ({ machinery }: DiagnosisContext) =>
  slownessOf(machinery?.state.machines ?? [])
const findSevere = (context: DiagnosisContext) =>
  severeParts(context.once(findSlowness), context.machinery?.state.etcd ?? [])

/** Returns the first severely slow machine that matches, and all matches that are as slow. Undefined if none does. */
export function slowAmong(
  context: DiagnosisContext,
  matches: (id: string, slowness: Slowness) => boolean,
): SlowMachines | undefined {
  const all = [...context.once(findSevere)].filter(([id, slowness]) => matches(id, slowness))
  const first = all[0]?.[1]
  return (
    first && { ...first, machines: all.flatMap(([id, one]) => (jsonEqual(one, first) ? id : [])) }
  )
}

export const slowSource = ({ machines: [first = ''] }: SlowMachines) => machineSource(first)

/** Undefined unless a master, an etcd machine or the load balancer is severely slow. */
export const slowInControlPlane = (context: DiagnosisContext): SlowMachines | undefined =>
  slowAmong(context, (id) => !['worker', 'client'].includes(context.machine(id)?.role ?? ''))

export function slowMachineRemark(context: DiagnosisContext, id: string): Verdict | undefined {
  const slowness = context.once(findSlowness).get(id)
  return slowness && remark({ type: 'slowMachine', machines: [id], ...slowness }, machineSource(id))
}

/** Undefined unless the control plane can't do without machines that are too slow for it. */
export function tooSlowVerdict(context: DiagnosisContext): Verdict | undefined {
  const state = context.machinery?.state
  const blockers = state ? controlPlaneBlockers(state, context.once(findSevere)) : []
  const slow = slowAmong(context, (id) => blockers.includes(id))
  return slow && stuck({ type: 'slowControlPlane', ...slow }, slowSource(slow))
}

/** Replaces a control-plane verdict, such as an election, with the slow machines that cause it, if there are any. */
export function unlessTooSlow(
  context: DiagnosisContext,
  verdict: Verdict | undefined,
): Verdict | undefined {
  const isSymptom = traitsOf(verdict?.cause).followsSlowness
  return (isSymptom && context.once(tooSlowVerdict)) || verdict
}

/** Finds slow machines that delay a Service's requests. Any worker can forward a request, so all workers count. */
export function slowServiceVerdict(
  context: DiagnosisContext,
  service: Service,
): Verdict | undefined {
  const { machinery, objects } = context
  if (context.once(findSevere).size === 0) return undefined
  const hosts = objects
    .slicesOf(service)
    .flatMap(({ endpoints }) => endpoints ?? [])
    .map(({ nodeName }) => nodeName)
  const target = `Service ${service.metadata.name}`
  const blamed = slowAmong(context, (id) => !!machinery?.hasTimedOut(keyOf(service), id))
  if (blamed)
    return {
      ...stuck({ type: 'slowTimeouts', target, ...blamed }, slowSource(blamed)),
      isPartial: true,
    }
  const slow = slowAmong(
    context,
    (id, { extraLatencyMicros, lossPermille }) =>
      !!(extraLatencyMicros || lossPermille) &&
      (context.machine(id)?.role === 'worker' || hosts.includes(id)),
  )
  return slow && hosts.length > 0
    ? remark({ type: 'slowRequests', target, ...slow }, slowSource(slow))
    : undefined
}

/** Removes a verdict's deadline if the control plane, or the machine of its pod, is so slow that it may be missed. */
export function withoutUnsafeDeadline<T extends Verdict>(context: DiagnosisContext, verdict: T): T {
  const { wait, pod = '' } = verdict
  if (wait?.until === undefined) return verdict
  const node = context.objects.get<Pod>('Pod', pod)?.spec.nodeName ?? ''
  const isKubeletSlow = context.once(findSevere).has(node) && !controllerWaits.includes(wait.type)
  return isKubeletSlow || slowInControlPlane(context)
    ? { ...verdict, wait: { type: wait.type } }
    : verdict
}

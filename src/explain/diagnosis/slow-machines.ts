// What slow or lossy links and slow disks do to machines, the control plane, Services and deadlines.

import type { Pod, Service } from '../../api/generated/core-v1'
import { keyOf } from '../../api/object'
import type { Cause } from '../../lab/diagnosis/causes'
import type { Verdict, WaitType } from '../../lab/diagnosis/diagnosis'
import { hasGrade, type SlowMachines, type Slowness } from '../../lab/diagnosis/slowness'
import { isCutBetween, quorumOf, voters } from '../../lab/quorum'
import type { MachineState } from '../../lab/state'
import { jsonEqual } from '../../std/json-equal'
import type { DiagnosisContext } from './context'
import { outlookOf } from './processes'
import { machineSource, remark, stuck } from './verdict'

/** The troubles of a control plane that slowness can cause. */
const symptoms: readonly Cause['type'][] = [
  'electing',
  'takeover',
  'noLease',
  'noLeader',
  'noApiServer',
  'apiSilent',
]
/** The waits that end without the pod's kubelet. */
const controllerWaits: readonly WaitType[] = ['nodeNotReady', 'nodeTaint', 'podEviction', 'detach']

const slowLinksOf = (machine: MachineState | undefined) =>
  machine?.links.filter((link) => link.extraLatencyMicros || link.lossPermille) ?? []

/** Returns the slow machines that are on. A link counts for the end that has more slow links. */
function findSlowness(context: DiagnosisContext): ReadonlyMap<string, Slowness> {
  const machines = context.machinery?.state.machines ?? []
  const counts = new Map(machines.map((one) => [one.id, slowLinksOf(one).length]))
  const countOf = (id: string) => counts.get(id) ?? Number.MAX_SAFE_INTEGER
  const found = new Map<string, Slowness>()
  for (const machine of machines) {
    const { id, power, diskLatencyMicros } = machine
    const [link] = slowLinksOf(machine)
      .filter(({ to }) => countOf(to) <= countOf(id))
      .sort((a, b) => countOf(a.to) - countOf(b.to))
    const { extraLatencyMicros, lossPermille } = link ?? {}
    if (power === 'on' && (link || diskLatencyMicros))
      found.set(id, { extraLatencyMicros, lossPermille, diskLatencyMicros })
  }
  return found
}

/** Like `findSlowness`, with only what can make requests time out. Only etcd waits for its disk. */
function findSevere(context: DiagnosisContext): ReadonlyMap<string, Slowness> {
  const found = new Map<string, Slowness>()
  for (const [id, { diskLatencyMicros, ...network }] of context.once(findSlowness)) {
    const hasEtcd = context.machinery?.state.etcd.some(({ machine }) => machine === id)
    const parts = [network, hasEtcd ? { diskLatencyMicros } : {}]
    const severe = parts.filter((part) => hasGrade(part, 'severe'))
    if (severe[0]) found.set(id, { ...severe[0], ...severe[1] })
  }
  return found
}

/** Returns the first severely slow machine that matches, with its equals. Undefined if there is none. */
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
  const isTooSlow = (id: string) => hasGrade(context.once(findSevere).get(id), 'disabling')
  if (!state || !slowInControlPlane(context)) return undefined
  const running = (process: string, ids = state.machines.map(({ id }) => id)) =>
    ids.filter(
      (id) =>
        context.machine(id)?.role !== 'worker' && outlookOf(context, id, process) === 'running',
    )
  const members = running(
    'etcd',
    voters(state).map(({ machine }) => machine),
  )
  const fast = members.filter((id) => !isTooSlow(id))
  const votesOf = (id: string) => fast.filter((other) => !isCutBetween(state, id, other)).length
  const servers = [running('kube-apiserver'), running('load-balancer')]
  const blockers = [
    ...(fast.some((id) => votesOf(id) >= quorumOf(state).needed) ? [] : members),
    ...servers.filter((ids) => ids.every(isTooSlow)).flat(),
  ]
  const slow = slowAmong(context, (id) => isTooSlow(id) && blockers.includes(id))
  return slow && stuck({ type: 'slowControlPlane', ...slow }, slowSource(slow))
}

/** Replaces a symptom of the control plane with the slowness that causes it, if any. */
export function unlessTooSlow(
  context: DiagnosisContext,
  verdict: Verdict | undefined,
): Verdict | undefined {
  const isSymptom = verdict?.cause && symptoms.includes(verdict.cause.type)
  return (isSymptom && context.once(tooSlowVerdict)) || verdict
}

/** Explains a Service with sound endpoints. Every worker forwards its requests, so each one counts. */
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
  const timedOutAt = (id: string) =>
    !!machinery
      ?.requests()
      .some((one) => one.route.service === keyOf(service) && one.slowMachine === id)
  const target = `Service ${service.metadata.name}`
  const blamed = slowAmong(context, timedOutAt)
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

/** Removes a deadline that a slow control plane, or the slow machine of the verdict's pod, can break. */
export function withoutUnsafeDeadline<T extends Verdict>(context: DiagnosisContext, verdict: T): T {
  const { wait, pod = '' } = verdict
  if (wait?.until === undefined) return verdict
  const node = context.objects.get<Pod>('Pod', pod)?.spec.nodeName ?? ''
  const isKubeletSlow = context.once(findSevere).has(node) && !controllerWaits.includes(wait.type)
  return isKubeletSlow || slowInControlPlane(context)
    ? { ...verdict, wait: { type: wait.type } }
    : verdict
}

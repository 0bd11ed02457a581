// What Kubernetes doesn't do, although a newcomer expects it after an action.
import type { Node, Pod, PodCondition } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { controllerOf, keyOf } from '../../api/object'
import { isPodActive } from '../../api/workloads/pod-phase'
import { machineOf } from '../../lab/diagnosis/alarms'
import { type Diagnosis, entryOf, objectId } from '../../lab/diagnosis/diagnosis'
import { actsAsWorker } from '../../lab/machine-roles'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { Facts } from '../diagnosis/facts'
import { roles } from '../diagnosis/machines/control-plane'
import { nameOf } from '../diagnosis/verdict'
import { workloadOf } from '../effects/cause-search'
import type { MaybeStatement, Statement } from '../statements/statement'
import type { ActionGroup } from './action-group'
import { oldConfiguration } from './no-effect'

const { 'kube-controller-manager': controllers, 'kube-scheduler': scheduler } = roles

export const faultSurprises = (diagnosis: Diagnosis, facts: Facts): readonly MaybeStatement[] => [
  withoutApi(diagnosis),
  lostDns(diagnosis, facts),
  stillRunning(diagnosis, facts),
]

export const outcomeSurprises = (
  group: ActionGroup,
  diagnosis: Diagnosis,
  facts: Facts,
): readonly MaybeStatement[] => [
  emptyWorkers(group, diagnosis, facts),
  oldConfiguration(group, facts.objects),
  group.incident && stillRunning(diagnosis, facts),
]

/** Whether a pod is the user's, and could run on any worker. */
const isMovable = (pod: Pod) =>
  !isSystemNamespace(pod.metadata.namespace) &&
  !/^(DaemonSet|Node)$/.test(controllerOf(pod)?.kind ?? '')

function absentRoles(diagnosis: Diagnosis): readonly string[] {
  const { cause } = entryOf(diagnosis, 'control-plane') ?? {}
  return cause?.type === 'noLeader' || cause?.type === 'takeover' ? cause.roles : []
}

/** Whether a statement's missing scheduler or controller manager is still missing. A standby may have taken over. */
export const isStillAbsent = ({ kind }: Statement, diagnosis: Diagnosis): boolean =>
  absentRoles(diagnosis).includes(kind === 'unreplaced' ? controllers : scheduler)

/** Reports that pods stay Pending without a scheduler, or aren't replaced without a controller manager. */
export function absenceOf(
  group: ActionGroup,
  diagnosis: Diagnosis,
  { objects }: Facts,
): MaybeStatement {
  const absent = absentRoles(diagnosis)
  if (!absent[0]) return undefined
  const workloads = group.deletedReplicas.map(workloadOf).filter((one) => {
    const { wanted = 0, ready = 0, starting = 0 } = entryOf(diagnosis, objectId(one))?.counts ?? {}
    return ready + starting < wanted
  })
  if (absent.includes(controllers) && workloads[0] && !group.effects.of('added')[0])
    return { kind: 'unreplaced', workloads }
  const pods = objects
    .list<Pod>('Pod')
    .filter((pod) => isMovable(pod) && !pod.spec.nodeName && group.pods.has(keyOf(pod)))
  return pods[0] && absent.includes(scheduler) && { kind: 'unscheduled', pods: pods.map(nameOf) }
}

function withoutApi(diagnosis: Diagnosis): MaybeStatement {
  const { state, cause } = entryOf(diagnosis, 'control-plane') ?? {}
  const workloads = diagnosis.entries.filter(({ counts }) => counts?.wanted)
  if (state !== 'stuck' || !workloads[0]) return undefined
  if (cause?.type === 'noQuorum' && workloads.every((one) => one.state === 'ok'))
    return { kind: 'podsKeepRunning', areLost: false }
  const isRunning = workloads.every((one) => one.cause?.type === 'podsLost' && one.cause.isRunning)
  return cause?.type === 'balancerDown' && isRunning && { kind: 'podsKeepRunning', areLost: true }
}

/** Without a control plane, a DNS pod that has stopped stays in its Service. */
function lostDns(diagnosis: Diagnosis, { objects, machinery }: Facts): MaybeStatement {
  if (['control-plane', 'dns'].some((id) => entryOf(diagnosis, id)?.state !== 'stuck'))
    return undefined
  const pods = objects
    .listIn<Pod>('Pod', 'kube-system')
    .filter((pod) => pod.metadata.labels?.['k8s-app'] === 'kube-dns' && isReady(pod))
  const { length } = pods.filter((pod) => machinery?.runs(pod) === false)
  return length > 0 && { kind: 'dnsStopped', count: length, total: pods.length }
}

/** Pod GC sets the DisruptionTarget condition too, but it deletes the pod at once, which is no eviction. */
const isEviction = ({ type, reason }: PodCondition) =>
  type === 'DisruptionTarget' && reason !== 'DeletionByPodGC'

/** A kubelet that is cut off or stopped doesn't learn that its pods were evicted. */
function stillRunning({ entries }: Diagnosis, { objects, machinery }: Facts): MaybeStatement {
  const pods = entries
    .filter(
      ({ type, state, cause }) =>
        type === 'machine' && state === 'stuck' && cause?.type !== 'linkCut',
    )
    .flatMap((entry) => objects.podsOn(machineOf(entry)))
    .filter((pod) => pod.metadata.deletionTimestamp && isMovable(pod) && machinery?.runs(pod))
    .filter(({ status }) => status.conditions?.some(isEviction))
  const machines = [...new Set(pods.map(({ spec }) => spec.nodeName ?? ''))]
  return pods[0] && { kind: 'evictedRun', machines, pods: pods.map(nameOf) }
}

function emptyWorkers(group: ActionGroup, diagnosis: Diagnosis, facts: Facts): MaybeStatement {
  const { objects, machinery } = facts
  if (group.command?.verb === 'crashProcess' || group.effects.of('ended', 'pressure')[0])
    return undefined
  const isServing = (pod: Pod) => isMovable(pod) && isPodActive(pod) && pod.spec.nodeName
  // Workers also become Ready again when a master or a load balancer returns, without having been away.
  const repaired = group.command?.machine
  const wasAway = (id: string) => !repaired || id === repaired || group.booted.has(id)
  const restored = group.restoredIn(diagnosis).filter(({ type }) => type === 'machine')
  const returned = new Set([
    ...restored.map(machineOf).filter(wasAway),
    ...group.changesBy('uncordoned').map(({ object }) => object.metadata.name),
  ])
  const empty = (machinery?.state.machines ?? [])
    .filter((machine) => actsAsWorker(machine) && returned.has(machine.id))
    .map(({ id }) => id)
    .filter((id) => !objects.podsOn(id).some(isServing))
    .filter((id) => !objects.get<Node>('Node', id)?.spec?.unschedulable)
  if (!empty[0] || !objects.list<Pod>('Pod').some(isServing)) return undefined
  return { kind: 'podsNeverMove', machines: empty, isNew: group.command?.verb === 'addWorker' }
}

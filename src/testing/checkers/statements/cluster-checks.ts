// Checks what the narrator says about machines, drains and the control plane, and that nothing happened.
import type { ConfigMap, Node, Pod } from '#engine/api/generated/core-v1'
import type { RoleBinding } from '#engine/api/generated/rbac-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { controllerOf } from '#engine/api/object'
import { electionOf } from '#engine/cluster/observe/programs'
import type { clusterKinds } from '#engine/explain/statements/cluster-kinds'
import { quorumOf } from '#engine/lab/quorum'
import { jsonEqual } from '#engine/std/json-equal'
import { statementDelayMax } from '../diagnosis-exemptions'
import { roleNameOf } from './access-checks'
import { checkCause } from './cause-checks'
import { type ChecksOf, type Evidence, hasEnded, isAlive, isUsers, objectIn } from './evidence'

const processes: Record<string, string> = {
  'the scheduler': 'kube-scheduler',
  'the controller manager': 'kube-controller-manager',
  'the cloud controller manager': 'cloud-controller-manager',
}

/** Undefined if no machine's process holds its Lease. */
export const activeMachine = (e: Evidence, process: string): string | undefined =>
  e.witness.cluster.sim.machines.find(
    (machine) => machine.alive && electionOf(machine, process)?.leading,
  )?.id

/** Whether an API server runs, and a majority of etcd. It doesn't look at the network. */
export function servesApi(e: Evidence): boolean {
  const { machines } = e.witness.cluster.sim
  const masters = machines.filter(({ spec }) => spec.role === 'master')
  const running = (process: string) =>
    machines.filter(({ id }) => e.runsProcess(id, process)).length
  return running('kube-apiserver') > 0 && running('etcd') > masters.length / 2
}

const nodeOf = (e: Evidence, name: string) => e.get<Node>({ kind: 'Node', name })
const isCordoned = ({ node }: { readonly node: string }, e: Evidence) =>
  nodeOf(e, node)?.spec.unschedulable === true

/** The pods that a drain would evict. */
const movableOn = (e: Evidence, node: string) =>
  e
    .list<Pod>('Pod')
    .filter(
      (pod) =>
        pod.spec.nodeName === node &&
        !hasEnded(pod) &&
        !/^(DaemonSet|Node)$/.test(controllerOf(pod)?.kind ?? ''),
    )

const keepsPods = (about: { readonly node: string }, e: Evidence) =>
  isCordoned(about, e) && movableOn(e, about.node).some(isAlive)

const isUp = ({ machines }: { readonly machines: readonly string[] }, e: Evidence) =>
  machines.every(
    (name) =>
      e.machine(name)?.power === 'on' &&
      (e.machine(name)?.spec.role === 'load-balancer' || isReady(nodeOf(e, name))),
  )

/** The writes that began or ended a pod, apart from a Job's ordinary work. */
const podTurns = (e: Evidence) =>
  e.writesOf<Pod>('Pod').filter((one) => {
    const pod = objectIn(one)
    return (
      isAlive(one.before) !== isAlive(one.after) &&
      controllerOf(pod)?.kind !== 'Job' &&
      !hasEnded(pod)
    )
  })

/** Those of them that a write of the result's own actions has caused. */
function ownTurns(e: Evidence) {
  const actions = new Set(e.inputs.map(({ action }) => action))
  return podTurns(e).filter(({ step }) => actions.has(step?.action))
}

/** Machines have no history, so the delay that a statement may have needs the steps. */
const hasJustStopped = (e: Evidence, { spec }: Pod) =>
  e.since(e.at - statementDelayMax).happenings.some(({ machine }) => machine === spec.nodeName)

export const clusterChecks: ChecksOf<typeof clusterKinds> = {
  fault: checkCause,
  awaited: checkCause,
  warning: checkCause,
  remark: checkCause,
  alarm: checkCause,

  machinesBack: isUp,
  machinesJoined: (about, e) =>
    isUp(about, e) && about.machines.every((name) => !nodeOf(e.before, name)),
  processBack: ({ machine, process }, e) => e.runsProcess(machine, process),
  leaders({ etcd, roles, machine }, e) {
    const leader = quorumOf(e.witness.cluster.physicalState()).leader?.machine
    const places = roles.map((role) => activeMachine(e, processes[role]!))
    return (
      (!etcd || leader === etcd) &&
      places.every((place) => place && (!machine || place === machine))
    )
  },
  nothingToHeal: (_, e) => !ownTurns(e).some((one) => isUsers(objectIn(one))),
  podsKeepRunning: (_, e) =>
    e
      .list<Pod>('Pod')
      .every((pod) => !isUsers(pod) || !isAlive(pod) || !isReady(pod) || e.runs(pod)),
  dnsStopped({ count, total }, e) {
    const dns = { kind: 'Deployment', namespace: 'kube-system', name: 'coredns' }
    const pods = e.list<Pod>('Pod').filter((pod) => e.belongs(pod, dns) && isReady(pod))
    return pods.length === total && pods.filter((pod) => !e.runs(pod)).length === count
  },
  evictedRun: ({ machines, pods }, e) =>
    pods
      .map((one) => e.get<Pod>(one))
      .every(
        (pod) =>
          pod?.metadata.deletionTimestamp &&
          machines.includes(pod.spec.nodeName ?? '') &&
          (e.runs(pod) || hasJustStopped(e, pod)),
      ),
  podsNeverMove: ({ machines }, e) =>
    machines.every((name) => !movableOn(e, name).some((pod) => isUsers(pod) && isAlive(pod))),

  cordoned: isCordoned,
  closedToPods: isCordoned,
  podsStay: keepsPods,
  onlyCordoned: keepsPods,
  drained: (about, e) => isCordoned(about, e) && movableOn(e, about.node).length === 0,
  drainUndone: ({ node, pods }, e) =>
    !isCordoned({ node }, e) &&
    pods.every((one) =>
      e
        .writesTo<Pod>(one)
        .some(({ before, step }) => step?.verb === 'evict' && before?.spec.nodeName === node),
    ),
  notDrained: ({ node, count }, e) => movableOn(e, node).length === count,

  noPodChanged: ({ isOwnOnly, image }, e) =>
    !ownTurns(e).some((one) => !isOwnOnly || isUsers(objectIn(one))) &&
    (!image ||
      (e.inputs.some(({ verb }) => verb === 'setImageTag') &&
        e.list<Pod>('Pod').some(({ spec }) => spec.containers.some((one) => one.image === image)))),
  whyNoEffect({ object, sentences }, e) {
    const binding = e.get<RoleBinding>(object)
    const role = binding?.roleRef && roleNameOf(binding)
    if (role && sentences[0]?.includes('gives no rights') === !!e.get(role)) return false
    return e.userWritesTo(object).length > 0 && !ownTurns(e).some((one) => isUsers(objectIn(one)))
  },
  oldConfiguration({ object }, e) {
    const isChanged = !jsonEqual(
      e.before.get<ConfigMap>(object)?.data,
      e.get<ConfigMap>(object)?.data,
    )
    const uses = (pod: Pod) => isAlive(pod) && JSON.stringify(pod.spec).includes(`"${object.name}"`)
    const old = new Set(
      e.before
        .list<Pod>('Pod')
        .filter(uses)
        .map(({ metadata }) => metadata.uid),
    )
    return isChanged && e.list<Pod>('Pod').some((pod) => uses(pod) && old.has(pod.metadata.uid))
  },
}

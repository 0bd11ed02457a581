// Checks a cause's figures against the objects, the machines and the logs. DG1 to DG8 check its state.
import type { StatefulSet } from '#engine/api/generated/apps-v1'
import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { controllerOf } from '#engine/api/object'
import { runtimeOf } from '#engine/cluster/observe/inspection'
import type { Diagnosed } from '#engine/explain/statements/cluster-kinds'
import type { Cause } from '#engine/lab/diagnosis/causes'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import { callCauseChecks } from './call-cause-checks'
import { type CauseChecks, containersOf, runsOf } from './cause-scope'
import { containerCauseChecks } from './container-cause-checks'
import type { Evidence } from './evidence'
import { referenceCauseChecks } from './reference-cause-checks'
import { uncheckedCauses } from './unchecked-causes'
import { workloadCauseChecks } from './workload-cause-checks'

const processes: Record<string, string> = {
  'the kubelet': 'kubelet',
  'the scheduler': 'kube-scheduler',
  'the controller manager': 'kube-controller-manager',
  'the API server': 'kube-apiserver',
  etcd: 'etcd',
}

const masters = (e: Evidence) =>
  e.witness.cluster.sim.machines.filter(({ spec }) => spec.role === 'master')

/** For each container with an image, whether its kubelet has to pull that before a start. */
const needsPull = (e: Evidence, image: string): readonly boolean[] =>
  e.list<Pod>('Pod').flatMap(({ spec }) => {
    const machine = e.machine(spec.nodeName)
    const runtime = machine && runtimeOf(machine)
    return [...(spec.initContainers ?? []), ...spec.containers, ...(spec.ephemeralContainers ?? [])]
      .filter((container) => container.image === image)
      .map(({ imagePullPolicy }) => imagePullPolicy === 'Always' || !runtime?.image(image))
  })

/** A pod stays Ready in the API for a moment after one of its containers has ended. */
const runsWhole = (e: Evidence, pod: Pod): boolean =>
  e.runs(pod) &&
  containersOf(pod)
    .filter(({ spec }) => pod.spec.containers.includes(spec))
    .every((container) => runsOf(e, container).some(({ state }) => state === 'running'))

type UncheckedType = (typeof uncheckedCauses)[number]
type CheckedType = Exclude<Cause['type'], UncheckedType>

/** Each cause is either here or in `uncheckedCauses`. Anything else is a type error. */
type TotalChecks = Required<Pick<CauseChecks, CheckedType>> & { [Type in UncheckedType]?: never }

const causeChecks: TotalChecks = {
  ...callCauseChecks,
  ...containerCauseChecks,
  ...referenceCauseChecks,
  ...workloadCauseChecks,
  off: ({ machine }, e) => e.machine(machine)?.power === 'off',
  mastersOff: ({ count }, e) => masters(e).filter(({ power }) => power !== 'on').length === count,
  processDown: ({ machine, process, isReturning, fault }, e) =>
    isReturning ||
    fault?.type === 'noEtcd' ||
    fault?.type === 'probeFails' ||
    !e.runsProcess(machine, processes[process] ?? process),
  noQuorum: ({ off, stopped }, e) =>
    off.every((name) => e.machine(name)?.power !== 'on') &&
    stopped.every((name) => !e.runsProcess(name, 'etcd')),
  podsLost({ machines, count, isRunning, fate, lacks }, e, { object }) {
    const isThere = ({ spec }: Pod) => machines.includes(spec.nodeName ?? '')
    const pods = e
      .list<Pod>('Pod')
      .filter((pod) => isThere(pod) && (!object || e.belongs(pod, object)))
    const running = pods.filter((pod) => e.runs(pod))
    if (fate === 'noController' && pods.some(controllerOf)) return false
    // A kubelet that runs and reaches the API sends heartbeats, with or without a runtime.
    if (fate === 'unnoticed' && machines.every((name) => e.sendsHeartbeats(name))) return false
    const lacksNode = machines.every((name) => !e.get({ kind: 'Node', name }))
    if (isRunning && (lacksNode ? !lacks : lacks === 'Node')) return false
    return pods.length >= count && (!lacks || !isRunning || running.length > 0)
  },
  quotaExceeded({ resource }, e, { object }) {
    const set = object?.kind === 'StatefulSet' ? e.latest<StatefulSet>(object) : undefined
    if (!set || resource !== 'persistentvolumeclaims') return true
    const { namespace, name } = set.metadata
    const ordinals = Array.from({ length: set.spec.replicas ?? 1 }, (_, index) => index)
    return ordinals.some((ordinal) =>
      set.spec.volumeClaimTemplates?.some(
        ({ metadata }) =>
          !e.get({
            kind: 'PersistentVolumeClaim',
            namespace,
            name: `${metadata?.name}-${name}-${ordinal}`,
          }),
      ),
    )
  },
  retrying: ({ what }, e) =>
    !what.startsWith('pull ') || needsPull(e, what.slice('pull '.length)).includes(true),
  imageArrived: ({ image }, e) => needsPull(e, image).includes(false),
  starting: (_, e, { object, counts }) =>
    !object || !counts || e.podsOf(object).some((pod) => !isReady(pod) || !runsWhole(e, pod)),
}

export function checkCause({ entry }: Pick<Diagnosed, 'entry'>, e: Evidence): boolean {
  const { cause, object, via } = entry
  if (object && !e.latest(object)) return false
  // An inherited cause is about the entry from which it comes.
  const own = via ? { ...entry, object: undefined, counts: undefined } : entry
  if (!cause || uncheckedCauses.some((type) => type === cause.type)) return true
  const check = causeChecks[cause.type as CheckedType] as (
    ...args: [Cause, Evidence, Entry]
  ) => boolean
  return check(cause, e, own)
}

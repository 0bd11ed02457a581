// Checks the causes of a workload as a whole against its pods, its claims and the Nodes.
import type { DaemonSet, StatefulSet } from '#engine/api/generated/apps-v1'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import type { Job } from '#engine/api/generated/batch-v1'
import type { Node, PersistentVolumeClaim, Pod, ResourceQuota } from '#engine/api/generated/core-v1'
import { hasCondition, isReady } from '#engine/api/machinery/conditions'
import { selectorMatches } from '#engine/api/machinery/selectors'
import { controllerOf } from '#engine/api/object'
import { newestMember } from '#engine/cluster/etcd-members'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import {
  type CauseChecks,
  containersOf,
  listFor,
  namedFor,
  namespaceOf,
  podsFor,
} from './cause-scope'
import { type Evidence, isAlive } from './evidence'

const pendingPods = (e: Evidence, entry: Entry): readonly Pod[] =>
  podsFor(e, entry).filter((pod) => isAlive(pod) && !pod.spec.nodeName)

/** `taint` is such as `gpu=true:NoSchedule`. */
const haveTaint = (e: Evidence, machines: readonly string[], taint: string): boolean =>
  machines.length > 0 &&
  machines.every((name) =>
    e
      .get<Node>({ kind: 'Node', name })
      ?.spec?.taints?.some(({ key }) => key === taint.split(/[=:]/)[0]),
  )

/** The witness misses an autoscaler's routine writes, so these come from etcd. */
function autoscalersFor(e: Evidence, entry: Entry): readonly HorizontalPodAutoscaler[] {
  const { sim, spec } = e.witness.cluster
  const prefix = `/registry/horizontalpodautoscalers/${namespaceOf(entry)}/`
  const stored = newestMember(sim, spec)?.peek(prefix)
  return stored
    ? stored.map(({ value }) => value as HorizontalPodAutoscaler)
    : listFor(e, entry, 'HorizontalPodAutoscaler')
}

export const workloadCauseChecks = {
  held: ({ name, finalizer }, e, entry) =>
    namedFor(e, entry, name).some(
      ({ metadata }) => metadata.deletionTimestamp && metadata.finalizers?.includes(finalizer),
    ),
  claimInUse: ({ claim, pods }, e, entry) =>
    namedFor(e, entry, claim).some(({ metadata }) => metadata.deletionTimestamp) &&
    pods.every((name) =>
      e
        .get<Pod>({ kind: 'Pod', namespace: namespaceOf(entry), name })
        ?.spec.volumes?.some(
          (volume) => volume.ephemeral || volume.persistentVolumeClaim?.claimName === claim,
        ),
    ),
  nameTaken({ pod: name, owner }, e, entry) {
    const pod = e.get<Pod>({ kind: 'Pod', namespace: namespaceOf(entry), name })
    const set = listFor<StatefulSet>(e, entry, 'StatefulSet').find(
      ({ metadata }) => metadata.name === name.replace(/-\d+$/, ''),
    )
    if (!pod || !set) return false
    const controller = controllerOf(pod)
    if (controller) return owner === `${controller.kind} ${controller.name}`
    return !owner && !selectorMatches(set.spec.selector, pod.metadata.labels)
  },
  oldPodBlocks: ({ pod: name }, e, entry) =>
    listFor<Pod>(e, entry, 'Pod').some((pod) => {
      const owner = controllerOf(pod)
      if (pod.metadata.name !== name || isReady(pod) || !owner) return false
      const set = e.get<StatefulSet>({ ...owner, namespace: pod.metadata.namespace })
      return set?.status?.updateRevision !== pod.metadata.labels?.['controller-revision-hash']
    }),
  jobFailed: ({ message }, e, entry) =>
    listFor<Job>(e, entry, 'Job').some(({ status }) =>
      status?.conditions?.some((one) => one.type.startsWith('Fail') && one.message === message),
    ),
  noEligibleNode: (_, e, { object }) =>
    !object || e.get<DaemonSet>(object)?.status?.desiredNumberScheduled === 0,
  daemonTainted: ({ machines, taint }, e) => haveTaint(e, machines, taint),
  tainted: ({ machines, taint }, e, entry) =>
    haveTaint(e, machines, taint) && pendingPods(e, entry).length > 0,
  noNodeLabel({ label }, e, entry) {
    const [key = '', value] = label.split('=')
    return (
      pendingPods(e, entry).some(({ spec }) => spec.nodeSelector?.[key] === value) &&
      e.list<Node>('Node').every(({ metadata }) => metadata.labels?.[key] !== value)
    )
  },
  tooLittle: ({ resource }, e, entry) =>
    pendingPods(e, entry).some((pod) =>
      [pod.spec, ...containersOf(pod).map(({ spec }) => spec)].some(
        ({ resources }) => resources?.requests?.[resource === 'CPU' ? 'cpu' : resource],
      ),
    ),
  quotaDemands: ({ name, resource }, e, entry) =>
    listFor<ResourceQuota>(e, entry, 'ResourceQuota').some(
      ({ metadata, spec }) => metadata.name === name && spec?.hard?.[resource] !== undefined,
    ),
  unschedulable: (_, e, entry) =>
    pendingPods(e, entry).some((pod) => !hasCondition(pod, 'PodScheduled')),
  storage({ sentence }, e, entry) {
    const [, storageClass] = /StorageClass (\S+) doesn't exist/.exec(sentence) ?? []
    if (storageClass && e.get({ kind: 'StorageClass', name: storageClass })) return false
    const claims = listFor<PersistentVolumeClaim>(e, entry, 'PersistentVolumeClaim')
    const isUsable = ({ metadata, status }: PersistentVolumeClaim) =>
      status?.phase === 'Bound' && !metadata.deletionTimestamp
    const pods = listFor<Pod>(e, entry, 'Pod')
    return !claims.every(isUsable) || !pods.every((pod) => isReady(pod) && e.runs(pod))
  },
  noMetrics: (_, e, entry) =>
    autoscalersFor(e, entry).some(
      (one) => !hasCondition(one, 'ScalingActive') || !hasCondition(one, 'AbleToScale'),
    ),
  unknownTarget: ({ meant }, e, entry) =>
    autoscalersFor(e, entry).some(({ spec: { scaleTargetRef } }) => {
      const [field, value] = meant.split(': ') as ['kind' | 'apiVersion', string]
      const targets = namedFor(e, entry, scaleTargetRef.name)
      return scaleTargetRef[field] !== value && targets.some((one) => one[field] === value)
    }),
} satisfies CauseChecks

// Checks what the narrator says about workloads and their pods.
import type { Deployment, StatefulSet } from '#engine/api/generated/apps-v1'
import type { Job } from '#engine/api/generated/batch-v1'
import type { Pod, Service } from '#engine/api/generated/core-v1'
import { hasCondition, isReady } from '#engine/api/machinery/conditions'
import { serviceSelects } from '#engine/api/networking/service-selector'
import { controllerOf } from '#engine/api/object'
import type { Claims, RolloutPace, workloadKinds } from '#engine/explain/statements/workload-kinds'
import { seconds } from '#engine/sim/time'
import { jsonEqual } from '#engine/std/json-equal'
import { effectDelayMax } from '../diagnosis-exemptions'
import { specOf } from './action-checks'
import { checkEffect } from './effect-checks'
import { type ChecksOf, type Evidence, isAlive, isUsers, objectIn, uidsOf } from './evidence'
import type { Named } from './witness'

type Range = { readonly workload: Named; readonly from: number; readonly to: number }

const templateOf = (e: Evidence, workload: Named) => e.get<Deployment>(workload)?.spec.template
const imagesOf = (spec: Pod['spec'] | undefined) => spec?.containers.map(({ image }) => image) ?? []

export function hasSucceeded(e: Evidence, workload: Named): boolean {
  const object = e.latest(workload)
  return (
    hasCondition(object as Job, 'Complete') ||
    (object as Pod | undefined)?.status?.phase === 'Succeeded'
  )
}

/** Whether a pod was made from its workload's present template. */
export function isFresh(e: Evidence, pod: Pod, workload: Named): boolean {
  const template = templateOf(e, workload)
  const owner = controllerOf(pod)
  if (owner?.kind === 'ReplicaSet' && workload.kind === 'Deployment') {
    const own = templateOf(e, { ...workload, kind: owner.kind, name: owner.name })
    return (
      jsonEqual(own?.spec, template?.spec) &&
      jsonEqual(own?.metadata?.annotations, template?.metadata?.annotations)
    )
  }
  const createdAt = e.ever
    .creationsOf(workload)
    .findLast((one) => objectIn(one).metadata.uid === pod.metadata.uid)?.time
  const then = templateOf(e.asOf(createdAt ?? 0), workload)
  return jsonEqual(then, template)
}

const hasOnlyFreshPods = (e: Evidence, workload: Named) =>
  e.podsOf(workload).every((pod) => isFresh(e, pod, workload))

export const isWhole = (e: Evidence, workload: Named): boolean =>
  e.readyPodsOf(workload).length >= Math.max(1, e.wanted(workload))

function works(e: Evidence, subject: Named): boolean {
  if (subject.kind === 'Service' || subject.kind === 'Ingress') {
    const service = e.get<Service>(subject)
    const isBehind = (pod: Pod) =>
      subject.kind === 'Ingress' || !service?.spec.selector || serviceSelects(service, pod.metadata)
    const hasPod = e.list<Pod>('Pod').some((pod) => isAlive(pod) && isReady(pod) && isBehind(pod))
    const latest = e
      .requests()
      .filter(({ startedAt }) => startedAt > e.from + seconds(3))
      .slice(-3)
    return (
      !!service && hasPod && !(latest.length === 3 && latest.every(({ hasFailed }) => hasFailed))
    )
  }
  if (!e.get(subject)) return false
  if (subject.kind === 'Job') return !hasCondition(e.get<Job>(subject), 'Failed')
  const hasPods = /^(Deployment|StatefulSet|DaemonSet|ReplicaSet|ReplicationController|Pod)$/.test(
    subject.kind,
  )
  const names = e.podsOf(subject).map(({ metadata }) => metadata.name)
  const failsProbe = e.witness
    .events()
    .some(
      ({ involvedObject: { name = '' }, message = '' }) =>
        names.includes(name) && message.startsWith('Liveness probe failed'),
    )
  return !hasPods || (isWhole(e, subject) && !failsProbe) || hasSucceeded(e, subject)
}

/** Returns how many pods from before the result have ended, and have a successor now. */
function replacedCount(e: Evidence, workload: Named): number {
  const [old, present] = [e.before.podsOf(workload), e.podsOf(workload)]
  const kept = old.filter(({ metadata }) => uidsOf(present).has(metadata.uid))
  return Math.min(old.length, present.length) - kept.length
}

function keptPace(e: Evidence, workload: Named, pace: RolloutPace): boolean {
  const creations = e.creationsOf(workload)
  const old = uidsOf(e.before.podsOf(workload))
  const isOld = ({ metadata }: Pod) => old.has(metadata.uid)
  if (pace === undefined) return true
  if (pace === 'all')
    return !e
      .asOf(creations[0]?.time ?? e.at)
      .podsOf(workload)
      .some(isOld)
  const starting = (time: number) =>
    e
      .asOf(time)
      .podsOf(workload)
      .filter((pod) => !isOld(pod) && !isReady(pod))
  return (
    e.before.wanted(workload) === e.wanted(workload) &&
    creations.every(({ time }) => starting(time).length <= pace)
  )
}

function limitHolds(
  given: string | number | undefined,
  count: number,
  wanted: number,
  round: (n: number) => number,
) {
  return (
    count ===
    (typeof given === 'string' ? round((Number.parseInt(given, 10) * wanted) / 100) : given)
  )
}

function went({ workload, from, to }: Range, e: Evidence): boolean {
  const counts = e.writesTo(workload).flatMap(({ before }) => specOf(before).replicas)
  return counts.includes(from) && specOf(e.get(workload)).replicas === to
}

const wasAutoscaled = (range: Range, e: Evidence) =>
  went(range, e) &&
  e.writesTo(range.workload).some(({ step }) => step?.actor === 'horizontal-pod-autoscaler')

/** The UIDs of a pod's claims, as they were at an instant. */
const claimUids = (e: Evidence, { metadata, spec }: Pod) =>
  (spec.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) => {
    const name = {
      kind: 'PersistentVolumeClaim',
      namespace: metadata.namespace,
      name: claim?.claimName ?? '',
    }
    return claim ? [e.get(name)?.metadata.uid] : []
  })

/** Whether every successor of a workload's ended pods has its claims in the stated way. */
function hasClaims(e: Evidence, workload: Named, claims: Claims): boolean {
  // A pod that has ended twice is compared with the first of its name.
  const firstEnds = new Map(
    e
      .endsOf(workload)
      .toReversed()
      .map((one) => [objectIn(one).metadata.name, one]),
  )
  const old = [...firstEnds.values()].flatMap((one) => claimUids(e.asOf(one.time), objectIn(one)))
  const added = e.creationsOf(workload).map(objectIn)
  const wayOf = (pod: Pod): Claims => {
    const own = claimUids(e, pod)
    return own.length === 0 ? 'none' : own.every((uid) => uid && old.includes(uid)) ? 'same' : 'new'
  }
  // A workload that also grew has pods which succeed none.
  return (
    e.endsOf(workload).length > 0 &&
    added.some((pod) => wayOf(pod) === claims) &&
    added.filter((pod) => isSuccessor(e, pod, workload)).every((pod) => wayOf(pod) === claims)
  )
}

const isSuccessor = (e: Evidence, { metadata }: Pod, workload: Named) =>
  e
    .endsOf(workload)
    .map(objectIn)
    .some((old) => old.metadata.name === metadata.name && old.metadata.uid !== metadata.uid)

const hasNewNames = (e: Evidence, workload: Named) =>
  e.creationsOf(workload).every((one) => !isSuccessor(e, objectIn(one), workload))

const usesImage = (e: Evidence, workload: Named, images: readonly string[]) =>
  images.some((image) => JSON.stringify(specOf(e.get(workload))).includes(image))

export const workloadChecks: ChecksOf<typeof workloadKinds> = {
  ready: ({ workloads, count }, e) =>
    workloads.flatMap((one) => e.readyPodsOf(one)).length === count,
  succeeded: ({ workloads }, e) => workloads.every((one) => hasSucceeded(e, one)),
  needsNoPods: ({ workload }, e) => e.podsOf(workload).length === 0,
  worksNow: ({ subjects, images }, e) =>
    subjects[0]
      ? subjects.every((one) => works(e, one)) &&
        images.every((image) => subjects.some((one) => usesImage(e, one, [image])))
      : e.readyPodsOf({ kind: 'Deployment', namespace: 'kube-system', name: 'coredns' }).length > 0,
  othersReady: ({ workloads }, e) => workloads.every((one) => e.readyPodsOf(one).length > 0),
  othersDone: ({ workloads }, e) => workloads.every((one) => hasSucceeded(e, one)),
  operated: ({ owner, workload }, e) =>
    e
      .writesTo(workload)
      .some(
        ({ before, after, step }) =>
          !before && step?.actor !== 'user' && controllerOf(after!)?.name === owner.name,
      ),
  installed: ({ workloads }, e) =>
    workloads.every((one) => e.writesTo(one).some(({ before }) => !before)),
  addOnPods({ workloads, ready, total }, e) {
    const pods = workloads.flatMap((one) => e.podsOf(one))
    return pods.length === total && pods.filter((pod) => isReady(pod)).length === ready
  },
  standIns: ({ workloads, images }, e) => workloads.every((one) => usesImage(e, one, images)),
  guessedSuccess: ({ workloads }, e) =>
    workloads.every((one) => e.latest(one) && !hasCondition(e.get<Job>(one), 'Failed')),

  runsImages({ workload, images, count }, e) {
    const pods = e.podsOf(workload).filter((pod) => isFresh(e, pod, workload) && e.runs(pod))
    const own = imagesOf(templateOf(e, workload)?.spec)
    return (
      pods.length === count && own.some((image) => images.includes(image?.split('/').at(-1) ?? ''))
    )
  },
  runLatest: ({ workloads }, e) =>
    workloads.every((one) => hasOnlyFreshPods(e, one) && e.podsOf(one).length > 0),
  rolloutPaused: ({ workload }, e) =>
    specOf(e.get(workload)).paused === true && !hasOnlyFreshPods(e, workload),
  oldPodsStay({ workload, desired, updated, partition, isOnDelete }, e) {
    const strategy = e.get<StatefulSet>(workload)?.spec.updateStrategy
    const fresh = e.podsOf(workload).filter((pod) => isFresh(e, pod, workload))
    const isRuled = isOnDelete
      ? strategy?.type === 'OnDelete'
      : strategy?.rollingUpdate?.partition === partition
    return (
      isRuled && e.wanted(workload) === desired && fresh.length === updated && updated < desired
    )
  },
  replaced: ({ workload, count, pace }, e) =>
    replacedCount(e, workload) === count && keptPace(e, workload, pace),
  pacesDiffer: ({ paces }, e) =>
    paces.every(
      ({ workload, pace }) => replacedCount(e, workload) > 0 && keptPace(e, workload, pace),
    ),
  changedFields({ workload, fields }, e) {
    const [old, present] = [e.before, e].map((one) => JSON.stringify(templateOf(one, workload)))
    const lastKey = (field: string) =>
      field
        .replace(/\[.*?\]/g, '')
        .split('.')
        .at(-1) ?? ''
    return old !== present && fields.every((field) => `${old}${present}`.includes(lastKey(field)))
  },
  rollingLimits({ workload, surge, unavailable }, e) {
    const versions = e.writesTo<Deployment>(workload).map(objectIn)
    const wanted = e.wanted(workload)
    const fits = ({ spec }: Deployment) => {
      const { rollingUpdate } = spec.strategy ?? (spec as StatefulSet['spec']).updateStrategy ?? {}
      const given = rollingUpdate as { maxSurge?: unknown; maxUnavailable?: unknown } | undefined
      return given?.maxSurge === surge.given && given?.maxUnavailable === unavailable.given
    }
    // Kubernetes allows one unavailable pod if both limits come to 0.
    const isRaised = surge.count === 0 && unavailable.count === 1
    return (
      versions.some(fits) &&
      limitHolds(surge.given, surge.count, wanted, Math.ceil) &&
      (isRaised || limitHolds(unavailable.given, unavailable.count, wanted, Math.floor))
    )
  },
  recreates: ({ workload }, e) => e.get<Deployment>(workload)?.spec.strategy?.type === 'Recreate',
  highestFirst: ({ workload }, e) =>
    e.get<StatefulSet>(workload)?.spec.updateStrategy?.type === 'RollingUpdate',
  inOrder: ({ workload }, e) =>
    e.get<StatefulSet>(workload)?.spec.podManagementPolicy === 'OrderedReady',
  constraint({ plugin }, e) {
    const fields = {
      NodeAffinity: /"(nodeSelector|nodeAffinity)"/,
      InterPodAffinity: /"pod(Anti)?Affinity"/,
      PodTopologySpread: /"topologySpreadConstraints"/,
      NodePorts: /"hostPort"/,
    }
    return e
      .list<Pod>('Pod')
      .some((pod) => isUsers(pod) && fields[plugin].test(JSON.stringify(pod.spec)))
  },

  scaled: (range, e) => went(range, e) && e.podsOf(range.workload).length === range.to,
  alsoScaled: went,
  autoscaled: wasAutoscaled,
  autoscaledInSteps: wasAutoscaled,
  lastStepUp: wasAutoscaled,
  lastStepDown: wasAutoscaled,

  effect: ({ effect, isReplaced }, e) =>
    checkEffect(effect, isReplaced, e.since(e.from - effectDelayMax)),
  releasedRun: ({ pods }, e) =>
    pods
      .map((one) => e.get<Pod>(one))
      .every((pod) => isAlive(pod) && !controllerOf(pod) && e.runs(pod)),
  moreEffects: ({ count }, e) =>
    e.writesOf<Pod>('Pod').filter((one) => isUsers(objectIn(one))).length >= count,
  lostReplaced: ({ pods, micros }, e) =>
    e.spans(micros) &&
    pods.every((one) => {
      const lost = e
        .writesTo<Pod>(one)
        .find(({ before, after }) => isAlive(before) && !isAlive(after))?.before
      const owner = lost && controllerOf(lost)
      return owner && e.creationsOf({ ...owner, namespace: one.namespace }).length > 0
    }),
  podsBack: ({ workload, pods, claims }, e) =>
    hasClaims(e, workload, claims) &&
    pods.every((one) => isAlive(e.get<Pod>(one)) && e.writesTo(one).some(({ before }) => !before)),
  identity: ({ workload, claims }, e) =>
    workload.kind === 'StatefulSet' && hasClaims(e, workload, claims),
  identitiesDiffer: ({ renamed, workload, claims }, e) =>
    e.creationsOf(renamed).length > 0 &&
    hasNewNames(e, renamed) &&
    !hasNewNames(e, workload) &&
    hasClaims(e, workload, claims),
  replacement({ workload, claims, hasEmptyDir }, e) {
    const volumes = e.creationsOf(workload).map((one) => objectIn(one).spec.volumes ?? [])
    const hasDirs = !hasEmptyDir || volumes.every((all) => all.some(({ emptyDir }) => emptyDir))
    return hasDirs && hasNewNames(e, workload) && hasClaims(e, workload, claims)
  },
}

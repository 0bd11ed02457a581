// The content of the workloads' cards: owners, the objects they own and their autoscalers.

import type { ReplicaSet } from '#engine/api/generated/apps-v1'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import { controllerOf, type KubeObject, keyOf } from '#engine/api/object'
import { traitsOf } from '#engine/lab/diagnosis/causes'
import type { Diagnosis } from '#engine/lab/diagnosis/diagnosis'
import { storedRevision } from '#engine/lab/inspections/helm-release'
import { compareText } from '#engine/std/go-text'
import { entryFor, stuckText } from '../../kinds/cluster/diagnosis'
import { type Focus, isInFocus } from '../../kinds/cluster/focus'
import type { KindProgress, Tone } from '../../kinds/kind'
import { byAge } from '../../kinds/objects/by-age'
import { createdAt } from '../../kinds/objects/created-at'
import { isSystemNamespace } from '../../kinds/objects/system-namespaces'
import { isInUse } from '../../kinds/workloads/replica-set'
import { revisionOf } from '../../kinds/workloads/revisions'
import { type Replicas, replicasOf } from '../../kinds/workloads/sockets'
import type { ClusterTables } from '../../session/objects/cluster-store'
import { subjectOf } from '../../session/objects/object-path'
import type { Subject } from '../../session/subject'
import { estimateWidth } from '../layout/sizes'
import type { ChainOutline } from '../layout/workload-cards'
import { WORKLOAD_RANK } from '../layout/workload-cards'
import { subjectId } from '../surface/surface-geometry'

/** One object on a card. */
export interface Chip {
  readonly subject: Subject
  /** The object's `namespace/name`. */
  readonly key: string
  readonly kind: string
  readonly name: string
  /** The name that the chip shows. An owned object's name omits that of its owner. */
  readonly shortName: string
  /** The chip's state in full, such as `0 of 3 ready`. */
  readonly text: string
  /** The state in few words, such as `0 of 3`. */
  readonly briefText: string
  /** What `text` and `briefText` append to the counts, such as `paused`, or ''. */
  readonly note: string
  /** Why the object is stuck, even if the cause is in a machine. Undefined if it isn't stuck. */
  readonly stuck?: string | undefined
  /** True if it is stuck because no scheduler or controller manager runs. */
  readonly lacksComponent?: boolean
  /** Undefined for an object that has no state, such as a ConfigMap. */
  readonly tone?: Tone
  readonly progress?: KindProgress
  readonly replicas?: Replicas
  /** The key of a HorizontalPodAutoscaler, which has its own chip. Undefined for other kinds. */
  readonly autoscalerKey?: string
  /** A ReplicaSet's revision. Undefined unless its Deployment has several that are in use. */
  readonly revision?: { readonly text: string; readonly latest: boolean }
}

/** An object with its autoscaler and the objects through which it owns pods, oldest first. */
export interface WorkloadChain {
  readonly autoscaler?: Chip
  readonly root: Chip
  readonly owned: readonly Chip[]
}

export interface ChainInput {
  readonly cluster: ClusterTables
  readonly kinds: Pick<
    typeof import('../../kinds/built-in-kinds'),
    'isBuiltInObject' | 'kindOf' | 'statusWithoutRelated' | 'summaryOf'
  >
  readonly diagnosis?: Diagnosis | undefined
  readonly showSystem: boolean
  readonly focus?: Focus | undefined
}

/** The tables from which `workloadChains` reads. */
export function chainTables(cluster: ChainInput['cluster']) {
  const { deployments, statefulSets, daemonSets, cronJobs, replicationControllers } = cluster
  const { networkPolicies, podDisruptionBudgets, resourceQuotas, limitRanges } = cluster
  const { namespaces, priorityClasses, configMaps, secrets, storageClasses } = cluster
  return {
    workloads: [deployments, statefulSets, daemonSets, cronJobs, replicationControllers],
    owned: [cluster.replicaSets, cluster.jobs],
    autoscalers: [cluster.horizontalPodAutoscalers],
    custom: [cluster.customObjects],
    others: [
      networkPolicies,
      podDisruptionBudgets,
      resourceQuotas,
      limitRanges,
      namespaces,
      priorityClasses,
      configMaps,
      secrets,
      storageClasses,
      cluster.policyObjects,
      cluster.definitions,
    ],
  }
}

/** The kinds that only the App arrangement draws, with wires to each other and to their pods. */
const ACCESS_KINDS = /^(ServiceAccount|(Cluster)?Role(Binding)?)$/

/** The most dependents that one chain shows. */
const OWNED_MAX = 3

/**
 * Builds the chains of the workload row, oldest first. Of objects created in the same second,
 * workloads come last, so that they are next to their pending pods.
 */
export function workloadChains(input: ChainInput): readonly WorkloadChain[] {
  const tables = chainTables(input.cluster)
  const objectsOf = (group: readonly { all(): readonly KubeObject[] }[]) =>
    group
      .flatMap((table) => table.all())
      .filter(
        (one) =>
          isInFocus(input.focus, one) ??
          (input.showSystem || !isSystemNamespace(one.metadata.namespace)),
      )
      .sort(byAge)
  const ownedBy = new Map<string | undefined, KubeObject[]>()
  /** Adds objects to their owners' chains. Returns the others, which can own later objects. */
  const rootsAmong = (objects: readonly KubeObject[]) =>
    objects.filter((object) => {
      const siblings = ownedBy.get(controllerOf(object)?.uid)
      if (siblings) siblings.push(object)
      else ownedBy.set(object.metadata.uid ?? '', [])
      return !siblings
    })
  const custom = rootsAmong(objectsOf(tables.custom))
  const configuration = rootsAmong(
    objectsOf(tables.others).filter(
      (object) =>
        !ACCESS_KINDS.test(object.kind ?? '') &&
        (input.focus || !(input.kinds.isBuiltInObject(object) || storedRevision(object))),
    ),
  )
  const workloads = [...custom, ...rootsAmong(objectsOf(tables.workloads))]
  // If a custom resource owns a Deployment, the resource's card has no room for the Deployment's ReplicaSets.
  const chained = new Set([...ownedBy.values()].flat().map(({ metadata }) => metadata.uid))
  const owned = objectsOf(tables.owned).filter((one) => !chained.has(controllerOf(one)?.uid ?? ''))
  workloads.push(...rootsAmong(owned))
  const autoscalers = objectsOf(tables.autoscalers) as HorizontalPodAutoscaler[]
  const autoscalerOf = new Map(
    workloads.map((target) => [target, autoscalers.find((one) => isScaledBy(target, one))]),
  )
  const attached = new Set(autoscalerOf.values())
  const others = [...configuration, ...autoscalers.filter((one) => !attached.has(one))]
  const all = [...others, ...workloads].sort((a, b) => compareText(createdAt(a), createdAt(b)))
  return all.map((object) => {
    const autoscaler = autoscalerOf.get(object)
    const owned = ownedChips(object, ownedBy.get(object.metadata.uid) ?? [], input)
    const root = chipOf(object, input)
    return { autoscaler: autoscaler && chipOf(autoscaler, input), root, owned }
  })
}

function isScaledBy(target: KubeObject, { metadata, spec }: HorizontalPodAutoscaler): boolean {
  const { kind, name } = spec.scaleTargetRef
  return kind === target.kind && `${metadata.namespace}/${name}` === keyOf(target)
}

/**
 * Returns the chips of an owner's latest dependents, or of a Deployment's ReplicaSets while several are
 * in use, after a rollback, and while a lesson points at them.
 */
function ownedChips(owner: KubeObject, owned: readonly KubeObject[], input: ChainInput): Chip[] {
  if (owner.kind !== 'Deployment') {
    const prefix = `${owner.metadata.name}-`
    return owned.slice(-OWNED_MAX).map((dependent) => {
      const chip = chipOf(dependent, input)
      return { ...chip, shortName: chip.name.replace(prefix, '') }
    })
  }
  const sets = (owned as ReplicaSet[]).toSorted((a, b) => revisionOf(a) - revisionOf(b))
  const newest = sets.at(-1)
  // A rollback reuses an old ReplicaSet. The card then also keeps showing the ReplicaSet that was rolled back from.
  const isRolledBack = !!newest?.metadata.annotations?.['deployment.kubernetes.io/revision-history']
  const inUse = sets.filter(
    (set) => set === newest || isInUse(set) || (isRolledBack && set === sets.at(-2)),
  )
  const isPointedAt = input.focus?.kinds.includes('ReplicaSet')
  if (inUse.length === 1 && !isPointedAt) return []
  return inUse.slice(-OWNED_MAX).map((set) => {
    const chip = chipOf(set, input)
    const revision = { text: `rev ${revisionOf(set)}`, latest: set === newest }
    return { ...chip, shortName: '', revision: inUse.length > 1 ? revision : undefined }
  })
}

/** The kinds that have no state to show, or whose status depends on all pods. */
const STATELESS_KINDS = ['ConfigMap', 'Secret', 'LimitRange', 'PriorityClass', 'NetworkPolicy']

function chipOf(object: KubeObject, { kinds, diagnosis }: ChainInput): Chip {
  const { kind = '', metadata } = object
  const status = kinds.statusWithoutRelated(object, 0)
  const progress = kinds.kindOf(object).progress?.(object)
  const entry = entryFor(diagnosis, object)
  const stuck = stuckText(entry)
  // A later object of the same Apply often removes the reason for a refusal.
  const isRetrying = status.word === 'FailedCreate' && entry?.state === 'waiting'
  const tone = stuck ? 'red' : isRetrying ? 'blue' : status.tone
  const lacksComponent = !!stuck && !!progress && traitsOf(entry?.cause).mark === 'component'
  const note = (!isRetrying && NOTES[status.word]) || ''
  const suffix = note && `, ${note}`
  const summary = progress ? progressSummary(progress) : (kinds.summaryOf(object) ?? status.word)
  const hasState =
    status.word === 'Terminating' || !(status.word === 'Stored' || STATELESS_KINDS.includes(kind))
  return {
    subject: subjectOf(object),
    key: keyOf(object),
    kind,
    name: metadata.name,
    shortName: kind === 'CustomResourceDefinition' ? metadata.name.split('.')[0]! : metadata.name,
    text: progress ? summary + suffix : summary,
    briefText: progress ? `${progress.done} of ${progress.desired}${suffix}` : summary,
    note,
    stuck,
    lacksComponent,
    tone: hasState ? tone : undefined,
    progress,
    replicas: replicasOf(object, progress),
    autoscalerKey: object.apiVersion === 'autoscaling/v2' ? keyOf(object) : undefined,
  }
}

export const labelOf = ({ kind, name, text }: Chip): string => `${kind} ${name}, ${text}`

/** What a workload's chip adds to its counts, keyed by the word of the workload's status. */
const NOTES: { readonly [word: string]: string } = {
  Paused: 'paused',
  Suspended: 'suspended',
  Terminating: 'being deleted',
  FailedCreate: "can't create pods",
  ProgressDeadlineExceeded: 'stuck',
  BackoffLimitExceeded: 'failed',
  DeadlineExceeded: 'failed',
}

function progressSummary({ done, desired, label }: KindProgress): string {
  return done > desired ? `${done} ${label}, wants ${desired}` : `${done} of ${desired} ${label}`
}

/** The App view draws these kinds beside their workloads. */
const ATTACHED_KINDS = ['ConfigMap', 'Secret', 'NetworkPolicy', 'PodDisruptionBudget']

function rankOf({ kind, progress }: Chip): number {
  if (ATTACHED_KINDS.includes(kind)) return 0
  if (kind === 'CronJob' || kind === 'Job') return 2
  return progress ? WORKLOAD_RANK : 1
}

/** The font of the name is this many times as large as that of the kind. */
const NAME_SCALE = 1.15

/** Reduces a chain to what the stage layout needs, which changes far less often than its counts. */
export function outlineOf({ autoscaler, root, owned }: WorkloadChain): ChainOutline {
  const { kind, shortName, replicas } = root
  return {
    id: subjectId(root.subject),
    label: shortName,
    textWidth: Math.ceil(Math.max(estimateWidth(kind), estimateWidth(shortName) * NAME_SCALE)),
    hasBody: !!replicas || kind === 'CronJob' || owned.length > 0,
    rank: Math.max(rankOf(root), ...owned.map(rankOf)),
    isActive: autoscaler !== undefined || ['blue', 'amber', 'red'].includes(root.tone ?? ''),
  }
}

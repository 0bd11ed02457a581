// Groups the pods and ReplicaSets of a real cluster under their top-level controllers.
import type { ReplicaSet } from '../../api/generated/apps-v1'
import type { Pod, PodTemplateSpec } from '../../api/generated/core-v1'
import type { LabelSelector } from '../../api/generated/meta-v1'
import { type Labels, matchesLabels, selectorRequirements } from '../../api/machinery/selectors'
import { controllerOf, type KubeObject } from '../../api/object'
import { groupKindOf } from '../manifests/group-kind'
import type { PodController } from './controller'
import { standInController } from './missing-controllers'
import type { Notes } from './notes'
import type { CopiedSnapshot } from './snapshot'

export interface SourceWorkload {
  /** The controller that no copied object controls, or a pod without a copied controller. */
  readonly root: PodController | Pod
  /** The ReplicaSets of a Deployment. Empty for other kinds. */
  readonly replicaSets: ReplicaSet[]
  readonly pods: Pod[]
}

const podControllerKinds = [
  'ReplicaSet.apps',
  'ReplicationController',
  'StatefulSet.apps',
  'DaemonSet.apps',
]
export const controllerKinds: readonly string[] = ['Deployment.apps', ...podControllerKinds]

export const isPod = (object: KubeObject): object is Pod => groupKindOf(object) === 'Pod'

export const templateOf = ({ spec }: PodController): PodTemplateSpec =>
  spec.template as PodTemplateSpec

/** The object that controls another. Undefined if there is none, or the source lacks it. */
export function controllerIn(
  snapshot: CopiedSnapshot,
  object: KubeObject,
): PodController | undefined {
  const owner = controllerOf(object)
  const kind = owner ? groupKindOf(owner) : ''
  if (!owner || !controllerKinds.includes(kind)) return undefined
  return snapshot.find<PodController>(kind, owner.name, object.metadata.namespace)
}

/** Adds a controller to the snapshot for the pods whose own is missing, and returns those. */
export function addMissingControllers(
  snapshot: CopiedSnapshot,
  pods: readonly Pod[],
  notes: Notes,
): readonly PodController[] {
  const orphans = new Map<string, Pod[]>()
  for (const pod of pods) {
    const owner = controllerOf(pod)
    if (!owner?.name || !podControllerKinds.includes(groupKindOf(owner))) continue
    if (controllerIn(snapshot, pod)) continue
    const key = `${owner.kind} ${pod.metadata.namespace}/${owner.name}`
    const siblings = orphans.get(key) ?? []
    siblings.push(pod)
    orphans.set(key, siblings)
  }
  return [...orphans.values()].map((siblings) => {
    const controller = snapshot.add(standInController(snapshot, siblings))
    notes.guess('The source lacks these controllers. Each is rebuilt from its pods.', controller)
    return controller
  })
}

/** Returns a workload for each top-level controller, and for each pod that has none. */
export function groupWorkloads(
  snapshot: CopiedSnapshot,
  controllers: readonly PodController[],
  pods: readonly Pod[],
): readonly SourceWorkload[] {
  const workloads = new Map<KubeObject, SourceWorkload>()
  const workloadOf = (object: PodController | Pod): SourceWorkload => {
    const parent = isPod(object) || object.kind === 'ReplicaSet' ? parentOf(object) : undefined
    if (parent) return workloadOf(parent)
    const workload = workloads.get(object) ?? { root: object, replicaSets: [], pods: [] }
    workloads.set(object, workload)
    return workload
  }
  const included = new Set(controllers)
  const parentOf = (object: KubeObject): PodController | undefined => {
    const parent = controllerIn(snapshot, object)
    const isPossible = isPod(object) !== (parent?.kind === 'Deployment')
    return parent && isPossible && included.has(parent) ? parent : undefined
  }
  for (const controller of controllers) {
    const { root, replicaSets } = workloadOf(controller)
    if (root !== controller) replicaSets.push(controller as ReplicaSet)
  }
  for (const pod of pods) workloadOf(pod).pods.push(pod)
  return [...workloads.values()]
}

function selectorOf({ kind, spec }: PodController): LabelSelector | undefined {
  if (kind !== 'ReplicationController') return spec.selector
  return { matchLabels: (spec.selector ?? spec.template?.metadata?.labels) as Labels }
}

/**
 * Returns the workloads whose selector also matches the pods or ReplicaSets of another. In the copy
 * those have no owner at first, so the wrong controller could adopt them.
 */
export function overlappingWorkloads(
  workloads: readonly SourceWorkload[],
): ReadonlySet<SourceWorkload> {
  const byNamespace = new Map<string | undefined, SourceWorkload[]>()
  for (const workload of workloads) {
    const neighbors = byNamespace.get(workload.root.metadata.namespace) ?? []
    neighbors.push(workload)
    byNamespace.set(workload.root.metadata.namespace, neighbors)
  }
  const overlaps = (workload: SourceWorkload): boolean => {
    const { root } = workload
    // A StatefulSet adopts only the pods that are named after it.
    if (isPod(root) || root.kind === 'StatefulSet') return false
    const requirements = selectorRequirements(selectorOf(root))
    const isSelected = ({ metadata }: KubeObject) =>
      requirements !== undefined && matchesLabels(requirements, metadata.labels)
    return (byNamespace.get(root.metadata.namespace) ?? []).some(
      (other) => other !== workload && adoptableBy(root, other).some(isSelected),
    )
  }
  return new Set(workloads.filter(overlaps))
}

/** The objects of a workload that a controller of this kind could adopt. */
function adoptableBy(
  { kind }: PodController,
  { root, replicaSets, pods }: SourceWorkload,
): readonly KubeObject[] {
  if (kind !== 'Deployment') return isPod(root) ? [] : pods
  return root.kind === 'ReplicaSet' ? [root] : replicaSets
}

// Classifies a write by what it asks of the cluster.

import type { ReplicaSet } from '../../api/generated/apps-v1'
import type { Node } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import type { Write } from '../../client/causes'
import { objectId } from '../../lab/diagnosis/diagnosis'
import type { HelmRevision } from '../../lab/inspections/helm-release'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { CauseStep } from '../../sim/causes'
import type { Micros } from '../../sim/time'
import {
  isWorkloadKind,
  type RollingWorkload,
  workloadProgress,
} from '../captions/workload-progress'
import { isRollout } from '../captions/workload-text'
import { causeOf, pastTemplatesMax } from '../captions/workloads'
import { nameOf } from '../diagnosis/verdict'
import { typeOf } from '../references/object-type'

export type Verb =
  | 'created'
  | 'updated'
  | 'restarted'
  | 'rolled-back'
  | 'scaled'
  | 'deleted'
  | 'evicted'
  | 'cordoned'
  | 'uncordoned'
  | 'changed'

/** What an action did to one object. */
export interface ActionChange {
  verb: Verb
  /** The latest version that was stored. */
  object: KubeObject
  /** The version that the action's own last write stored, without later writes by controllers. */
  readonly written: KubeObject
  /** The time of the latest write, by any actor. */
  writtenAt: Micros
  isGone: boolean
  /** Whether one of the action's writes has changed the number of replicas. */
  readonly wasResized: boolean
  /** The version before the action. Undefined if the action created the object. */
  readonly before: KubeObject | undefined
  readonly step: CauseStep
}

/** Returns the id that an object's diagnosis entry has, or would have. A custom kind includes its API group. */
export const entryId = (object: KubeObject): string =>
  objectId({ ...nameOf(object), kind: typeOf(object) })

export const isRolloutVerb = (verb: Verb | undefined): boolean =>
  verb === 'updated' || verb === 'restarted' || verb === 'rolled-back'

/** Whether a change is to a workload in a system namespace. */
export const isAddOn = ({ object }: ActionChange): boolean =>
  isWorkloadKind(typeOf(object)) && isSystemNamespace(object.metadata.namespace)

export const isHelmRollback = ({ release }: { release: HelmRevision | undefined }): boolean =>
  release?.status === 'pending-rollback'

export const replicasOf = (object: KubeObject | undefined): number | undefined =>
  (object as ReplicaSet | undefined)?.spec?.replicas

/** Returns the net effect of two writes to one object. */
export function mergeChanges(first: ActionChange | undefined, second: ActionChange): ActionChange {
  if (!first || first.isGone) return second
  const isLesser =
    second.verb === 'changed' ||
    (second.verb === 'scaled' && first.verb !== 'changed') ||
    (first.verb === 'created' && second.verb !== 'deleted')
  const wasResized = first.wasResized || second.wasResized
  return { ...second, before: first.before, wasResized, verb: isLesser ? first.verb : second.verb }
}

/** Keeps the workloads' earlier pod templates, because a return to one of them is a rollback. */
export class ChangeReader {
  readonly #templatesByUid = new Map<string | undefined, readonly unknown[]>()

  read(step: CauseStep, write: Write): ActionChange {
    const { before, after } = write
    const object = (after ?? before) as KubeObject
    if (!after) this.#templatesByUid.delete(object.metadata.uid)
    const verb = this.#verbOf(step, write)
    const wasResized = replicasOf(before) !== replicasOf(after)
    return {
      verb,
      object,
      written: object,
      writtenAt: step.time,
      isGone: !after,
      wasResized,
      before,
      step,
    }
  }

  #verbOf({ verb }: CauseStep, { before, after }: Write): Verb {
    if (verb === 'evict') return 'evicted'
    if (verb === 'delete' || !after) return 'deleted'
    if (!before) return 'created'
    const [was, is] = [before, after].map((one) => (one as Node).spec?.unschedulable === true)
    if (typeOf(after) === 'Node' && was !== is) return is ? 'cordoned' : 'uncordoned'
    const rollout = isWorkloadKind(typeOf(after)) && this.#rolloutOf(before, after)
    return rollout || (replicasOf(before) === replicasOf(after) ? 'changed' : 'scaled')
  }

  /** Undefined if the pod template is the same. */
  #rolloutOf(before: KubeObject, after: KubeObject): Verb | undefined {
    const past = this.#templatesByUid.get(after.metadata.uid) ?? []
    const was = workloadProgress(before as RollingWorkload)
    const cause = causeOf(was, workloadProgress(after as RollingWorkload), past)
    if (!cause || !isRollout(cause)) return undefined
    this.#templatesByUid.set(after.metadata.uid, [...past, was.template].slice(-pastTemplatesMax))
    return cause.kind as Verb
  }
}

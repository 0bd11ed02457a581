import type { ReplicaSet, ReplicaSetStatus } from '../../../api/generated/apps-v1'
import type {
  PodTemplateSpec,
  ReplicationController,
  ReplicationControllerStatus,
} from '../../../api/generated/core-v1'
import { type Requirements, selectorRequirements } from '../../../api/machinery/selectors'
import type { KubeObject, ResourceRef } from '../../../api/object'
import { REPLICASETS, REPLICATIONCONTROLLERS } from '../../../api/resources'
import type { ReplicaSpec } from './plan'

/**
 * The differences between ReplicaSets and ReplicationControllers, which one controller
 * implementation reconciles.
 */
export interface ReplicaKind<T extends KubeObject> {
  readonly name: string
  readonly ref: ResourceRef<T>
  /** The name of the client's service account, also used as the source component of events. */
  readonly account: string
  readonly countsTerminating: boolean
  /** Whether a sync waits until the caches have observed the previous sync's writes. */
  readonly readsOwnWrites: boolean
  spec(object: T): ReplicaSpec
  /**
   * Returns the object's pod selector. Undefined if it is empty or invalid, in which case the
   * object is not synced.
   */
  selector(object: T): Requirements | undefined
  template(object: T): PodTemplateSpec | undefined
  status(object: T): ReplicaSetStatus | undefined
  withStatus(object: T, status: ReplicaSetStatus): T
}

export const replicaSetKind: ReplicaKind<ReplicaSet> = {
  name: 'replicaset-controller',
  ref: REPLICASETS,
  account: 'replicaset-controller',
  countsTerminating: true,
  readsOwnWrites: true,
  spec: ({ spec, metadata }) => ({
    replicas: spec.replicas ?? 1,
    minReadySeconds: spec.minReadySeconds ?? 0,
    templateLabels: spec.template?.metadata?.labels,
    generation: metadata.generation,
  }),
  selector: ({ spec }) => nonEmpty(selectorRequirements(spec.selector)),
  template: ({ spec }) => spec.template,
  status: ({ status }) => status,
  withStatus: (object, status) => ({ ...object, status }),
}

export const replicationControllerKind: ReplicaKind<ReplicationController> = {
  name: 'replicationcontroller-controller',
  ref: REPLICATIONCONTROLLERS,
  account: 'replication-controller',
  countsTerminating: false,
  readsOwnWrites: false,
  spec: ({ spec, metadata }) => ({
    replicas: spec.replicas ?? 1,
    minReadySeconds: spec.minReadySeconds ?? 0,
    templateLabels: spec.template?.metadata?.labels,
    generation: metadata.generation,
  }),
  selector: ({ spec }) => nonEmpty(selectorRequirements({ matchLabels: spec.selector ?? {} })),
  template: ({ spec }) => spec.template,
  status: ({ status }) => status,
  withStatus: (object, status) => ({
    ...object,
    status: status as ReplicationControllerStatus,
  }),
}

function nonEmpty(requirements: Requirements | undefined): Requirements | undefined {
  return requirements && requirements.length > 0 ? requirements : undefined
}

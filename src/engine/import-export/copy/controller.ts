import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from '../../api/generated/apps-v1'

/** An object that keeps pods of one template running. */
export type PodController = Deployment | ReplicaSet | StatefulSet | DaemonSet

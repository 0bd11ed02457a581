import type { ReplicaSet } from '#engine/api/generated/apps-v1'
import { controllerOf, type KubeObject } from '#engine/api/object'

const REVISION = 'deployment.kubernetes.io/revision'

/**
 * Returns the revision number that the Deployment controller assigned to a Deployment or
 * ReplicaSet, or 0 if it hasn't yet.
 */
export function revisionOf(object: KubeObject): number {
  return Number(object.metadata.annotations?.[REVISION] ?? 0)
}

/** Returns the ReplicaSets of a Deployment, newest revision first. */
export function replicaSetsOf(
  deployment: KubeObject | undefined,
  all: readonly ReplicaSet[],
): readonly ReplicaSet[] {
  return all
    .filter((set) => controllerOf(set)?.uid === deployment?.metadata.uid)
    .sort((a, b) => revisionOf(b) - revisionOf(a))
}

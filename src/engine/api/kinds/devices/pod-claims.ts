// The relation of pods and ResourceClaims: `k8s.io/dynamic-resource-allocation/resourceclaim`.
import type { Pod, PodResourceClaim } from '../../generated/core-v1'
import type { ResourceClaim } from '../../generated/resource-v1'

/** Keeps a claim while the devices that the scheduler allocated for it are in use. */
export const claimFinalizer = 'resource.kubernetes.io/delete-protection'

/** Returns the name of a pod's ResourceClaim. Undefined until it is created from its template. */
export function podClaimName({ status }: Pod, entry: PodResourceClaim): string | undefined {
  const generated = status?.resourceClaimStatuses?.find(({ name }) => name === entry.name)
  return entry.resourceClaimName ?? generated?.resourceClaimName
}

export function isReservedFor({ status }: ResourceClaim, pod: Pod): boolean {
  return !!status?.reservedFor?.some(({ uid }) => uid === pod.metadata.uid)
}

export function withReservation(claim: ResourceClaim, pod: Pod): ResourceClaim {
  const { name, uid = '' } = pod.metadata
  const others = claim.status.reservedFor?.filter((other) => other.uid !== uid) ?? []
  const reservedFor = [...others, { resource: 'pods', name, uid }]
  return { ...claim, status: { ...claim.status, reservedFor } }
}

import type { Lease } from '../../../api/generated/coordination-v1'

/**
 * Extracts the machine name from a Lease's `holderIdentity`: `master-2_3f0c…` → `master-2`.
 * Undefined if the Lease has no holder.
 */
export function leaseMachine(object: Lease | undefined): string | undefined {
  const holder = object?.spec?.holderIdentity
  if (!holder) return undefined
  const end = holder.indexOf('_')
  return end < 0 ? holder : holder.slice(0, end)
}

import type { Lease } from '#engine/api/generated/coordination-v1'
import type { Node } from '#engine/api/generated/core-v1'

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

/**
 * Returns the name of the Node with a host name, which may differ from it in case and domain. Returns
 * the host name if no single Node matches.
 */
export function nodeOfHost(host: string, nodes: readonly Node[]): string {
  const withoutDomain = (name = '') => name.toLowerCase().replace(/\..*/, '')
  const wanted = withoutDomain(host)
  const matches = nodes.filter(({ metadata: { name, labels } }) =>
    [name, labels?.['kubernetes.io/hostname']].some((one) => withoutDomain(one) === wanted),
  )
  return matches.length === 1 ? matches[0]!.metadata.name : host
}

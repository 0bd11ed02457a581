import type { UserInfo } from './access'

const nodeUserPrefix = 'system:node:'

/**
 * Returns the name of the node that a user is the kubelet of. Undefined unless the user is called
 * `system:node:NAME` and is in the group `system:nodes`. Upstream's `NodeIdentity`.
 */
export function nodeNameOfUser({ user, groups }: UserInfo): string | undefined {
  if (!user.startsWith(nodeUserPrefix) || !groups.includes('system:nodes')) return undefined
  return user.slice(nodeUserPrefix.length)
}

// The duties that a master takes over in a small cluster: a worker's, and the API load balancer's.

interface Roles {
  readonly role?: string
  readonly runsWorkloads?: true
}

/** Whether ordinary pods run on a machine: a worker, or a master without the taint. */
export const actsAsWorker = ({ role, runsWorkloads }: Roles): boolean =>
  role === 'worker' || runsWorkloads === true

/** Returns the machine that is both the only master and the only worker. Undefined if none is. */
export function onlyNodeOf<T extends Roles>(machines: readonly T[]): T | undefined {
  const [first, second] = machines.filter(actsAsWorker)
  return first?.runsWorkloads && !second ? first : undefined
}

/** Returns the machine to which clients of the API connect: the load balancer, or else the master. */
export const apiEndpointOf = <T extends Roles>(machines: readonly T[]): T | undefined =>
  machines.find(({ role }) => role === 'load-balancer') ??
  machines.find(({ role }) => role === 'master')

/**
 * Returns a filter for the machines that an isolated machine has lost. The user's computer counts
 * only beside one or two others, whose own links can't show which of them is cut off.
 */
export function peerFilter(machines: readonly Roles[]): (machine: Roles) => boolean {
  const isTiny = machines.length <= 3 && apiEndpointOf(machines)?.role === 'master'
  return ({ role }) => isTiny || role !== 'client'
}

import type { ClusterFacts } from './cluster-facts'

/** Returns the number of votes that etcd needs: a majority of its members. */
export function votesNeeded({ etcdMachines }: ClusterFacts): number {
  return Math.floor(etcdMachines.length / 2) + 1
}

/** Returns the number of running etcd members that a member is connected to, counting itself. */
export function votesAt(facts: ClusterFacts, member: string): number {
  if (!facts.isRunning(member, 'etcd')) return 0
  const isConnected = (other: string) =>
    other === member || (facts.isRunning(other, 'etcd') && !facts.isLinkCut(member, other))
  return facts.etcdMachines.filter(isConnected).length
}

/** Returns the most votes that any member can get. */
export function votesLeft(facts: ClusterFacts): number {
  return Math.max(0, ...facts.etcdMachines.map((member) => votesAt(facts, member)))
}

export function hasQuorum(facts: ClusterFacts): boolean {
  return votesLeft(facts) >= votesNeeded(facts)
}

/** Undefined if etcd has no leader that a majority can reach. */
export function etcdLeader(facts: ClusterFacts): string | undefined {
  const leads = (one: string) => facts.leadsEtcd(one) && votesAt(facts, one) >= votesNeeded(facts)
  return facts.etcdMachines.find(leads)
}

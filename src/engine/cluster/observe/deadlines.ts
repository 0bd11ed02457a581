// Collects the components' deadlines for the page's countdowns, without affecting the run. Every
// Lease always has a deadline, so only those that may be missed count: a healthy cluster has none.
import type { Deadline } from '../../api/deadline'
import { apiEndpointOf } from '../../lab/machine-roles'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { MachineState } from '../../lab/state'
import { Kubelet } from '../../node/kubelet/kubelet'
import type { Simulation } from '../../sim/simulation'
import { etcdHosts, masterNames } from '../addresses'
import { electionOf, leaderInspectors, programOf } from './programs'

/**
 * Keyed weakly by the list of machines, which `MachineStateCache` replaces whenever power, a process
 * or a link changes. With 500 workers, it cuts `pendingDeadlines` from 0.26 ms to 0.08 ms.
 */
const disconnectedCache = new WeakMap<readonly MachineState[], readonly string[]>()

export function pendingDeadlines(
  sim: Simulation,
  spec: ClusterSpec,
  machines: readonly MachineState[],
): readonly Deadline[] {
  const disconnected = disconnectedCache.get(machines) ?? disconnectedMachines(sim, machines)
  disconnectedCache.set(machines, disconnected)
  const takeover = leaseExpiry(sim, spec, 'kube-controller-manager')
  // A leader that is about to be replaced won't reach its deadlines, and its successor sets new ones.
  const inspectors = takeover.length > 0 ? {} : leaderInspectors(sim, spec)
  return [
    ...takeover,
    ...leaseExpiry(sim, spec, 'kube-scheduler'),
    ...(inspectors.nodeDeadlines?.(disconnected) ?? []),
    ...(inspectors.evictionDeadlines?.() ?? []),
    ...(inspectors.nodesUnderPressure?.() ?? []).flatMap((node) => {
      const kubelet = programOf(sim.machine(node), 'kubelet')
      return kubelet instanceof Kubelet && !disconnected.includes(node) ? kubelet.deadlines() : []
    }),
  ]
}

/** Returns the machines that are removed, run no kubelet, or can't reach the API's endpoint. */
function disconnectedMachines(
  sim: Simulation,
  machines: readonly MachineState[],
): readonly string[] {
  const endpoint = apiEndpointOf(machines)
  const isConnected = ({ id, processes, links }: MachineState) => {
    const isOpen = (to: MachineState) =>
      to.power === 'on' && (links.length + to.links.length === 0 || !isLinkCut(sim, id, to.id))
    const hasKubelet = processes.some(
      ({ name, state }) => name === 'kubelet' && state === 'running',
    )
    return hasKubelet && (!endpoint || endpoint.id === id || isOpen(endpoint))
  }
  const removed = sim.everyMachine.filter(({ id, power }) => power === 'off' && !sim.machine(id))
  return [...removed, ...machines.filter((machine) => !isConnected(machine))].map(({ id }) => id)
}

/** Returns the first standby's deadline to take over. Empty while a leader can renew its Lease. */
function leaseExpiry(sim: Simulation, spec: ClusterSpec, component: string): readonly Deadline[] {
  const elections = masterNames(spec).flatMap((master) => {
    const members = etcdHosts(spec).filter(({ name }) => name !== master)
    const isIsolated =
      members.length > 0 && members.every(({ name }) => isLinkCut(sim, master, name))
    return isIsolated ? [] : (electionOf(sim.machine(master), component) ?? [])
  })
  if (elections.some(({ leading }) => leading)) return []
  return elections
    .flatMap(({ expiry }) => (expiry && expiry.latest > sim.now ? expiry : []))
    .sort((a, b) => a.at - b.at)
    .slice(0, 1)
}

/** Whether the link between two machines is cut in either direction, or one of them is gone. */
function isLinkCut(sim: Simulation, a: string, b: string): boolean {
  const [from, to] = [sim.machine(a), sim.machine(b)]
  if (!from || !to) return true
  return sim.links.fault(from, to)?.cut === true || sim.links.fault(to, from)?.cut === true
}

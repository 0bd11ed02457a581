// Node ports as a client outside sees them: at one machine's address, or at the host `any-worker`.

import { actsAsWorker } from '../../lab/machine-roles'
import { parseUrl } from '../../node/network/url'
import type { Machine } from '../../sim/machine'
import type { Simulation } from '../../sim/simulation'
import { serviceRulesOf } from './request-observer'

/**
 * Returns the worker for the `turn`th request to `any-worker`, which stands for a load balancer. The
 * workers that pass its health check take turns. The check has no delay: a worker passes while `client`
 * reaches it and its rules forward the port. If none passes, all take turns, as in a load balancer that
 * fails open. Undefined if the cluster has no nodes.
 */
export function chooseWorker(client: Machine, port: number, turn: number): Machine | undefined {
  const { machines, links } = client.sim
  const withRole = (role: string) => machines.filter(({ spec }) => spec.role === role)
  const workers = machines.filter(({ spec }) => actsAsWorker(spec))
  const nodes = workers.length > 0 ? workers : withRole('master')
  const healthy = nodes.filter((node) => {
    const rule = serviceRulesOf(node)?.byNodePort(port, 'TCP')
    if (!rule || !links.canDeliver(client, node) || !links.canDeliver(node, client)) return false
    const local = rule.isLocal ? rule.endpoints.localEndpoints(node.id) : undefined
    return local?.some(({ endpoint }) => endpoint.conditions?.ready !== false) ?? true
  })
  const targets = healthy.length > 0 ? healthy : nodes
  return targets[turn % targets.length]
}

/**
 * Returns the name of the machine whose node port a URL names, if that machine is off while a worker
 * still has the port. Undefined otherwise.
 */
export function findMachineOff(sim: Simulation, url: string): string | undefined {
  const { host = '', port = 0 } = parseUrl(url) ?? {}
  const machine = sim.machine(host)
  if (!machine || machine.alive) return undefined
  const hasPort = (other: Machine) =>
    actsAsWorker(other.spec) && serviceRulesOf(other)?.byNodePort(port, 'TCP')
  return sim.machines.some(hasPort) ? machine.id : undefined
}

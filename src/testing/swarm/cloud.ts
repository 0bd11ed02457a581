import { providerName } from '../../add-ons/cloud/provider/api'
import type { Deployment } from '../../api/generated/apps-v1'
import type { Service } from '../../api/generated/core-v1'
import { DEPLOYMENTS, SERVICES } from '../../api/resources'
import type { Random } from '../../sim/random'
import type { Scenario } from '../scenario/scenario'
import { duration, type Fault, lab } from './faults'
import { anyOf, change, type Wish } from './workload'

function anyInstance(c: Scenario, chance: Random, prefix: string): string {
  const names = (c.state.provider?.instances ?? []).map(({ machine }) => machine)
  const fitting = names.filter((name) => name.startsWith(prefix))
  return fitting[chance.below(Math.max(1, fitting.length))] ?? ''
}

const breakApi =
  (state: 'failing' | 'throttled'): Fault =>
  (c, chance, heal) => {
    lab(c, { type: 'setCloudApi', state })
    heal(duration(chance), () => lab(c, { type: 'setCloudApi', state: 'ok' }))
  }

/**
 * The faults that are specific to a cloud provider. Cloud runs use them in addition to `faults`.
 */
export const cloudFaults: Readonly<Record<string, Fault>> = {
  failApi: breakApi('failing'),
  throttleApi: breakApi('throttled'),
  deleteInstance: (c, chance) =>
    lab(c, { type: 'deleteInstance', machine: anyInstance(c, chance, 'worker-') }),
  stopInstance(c, chance, heal) {
    const machine = anyInstance(c, chance, '')
    lab(c, { type: 'stopInstance', machine })
    heal(duration(chance), () => lab(c, { type: 'startInstance', machine }))
  },
  buyWorker: (c) => lab(c, { type: 'addWorker' }),
  loseProvider(c, chance, heal) {
    lab(c, { type: 'isolate', machine: providerName, from: 'all' })
    heal(duration(chance), () => lab(c, { type: 'reconnect', machine: providerName }))
  },
  killCloudManager: (c) => killLeader(c, 'cloud-controller-manager'),
  killAutoscaler: (c) => killLeader(c, 'cluster-autoscaler'),
}

function killLeader(c: Scenario, process: string): void {
  const leader = c.sim.machines.find((machine) => {
    const found = machine.process(process)
    if (found?.status !== 'running') return false
    return (found.program.inspect?.() as { readonly leading: boolean } | undefined)?.leading
  })
  if (leader) lab(c, { type: 'crashProcess', machine: leader.id, process })
}

/** The workload actions that are specific to a cloud provider. */
export const cloudWishes: Readonly<Record<string, Wish>> = {
  balance(world, chance) {
    const service = anyOf<Service>(world, chance, '/registry/services/')
    if (!service?.spec.selector) return undefined
    const externalTrafficPolicy = chance.chance(300) ? 'Local' : 'Cluster'
    return change(SERVICES, service, { spec: { type: 'LoadBalancer', externalTrafficPolicy } })
  },
  endBalancing(world, chance) {
    const service = anyOf<Service>(world, chance, '/registry/services/')
    if (service?.spec.type !== 'LoadBalancer') return undefined
    return change(SERVICES, service, { spec: { type: 'ClusterIP', externalTrafficPolicy: null } })
  },
  /** Scales a Deployment beyond the workers' capacity, to trigger the cluster autoscaler. */
  outgrow(world, chance) {
    const deployment = anyOf<Deployment>(world, chance, '/registry/apps/deployments/')
    const replicas = chance.between(8, 16)
    return deployment && change(DEPLOYMENTS, deployment, { spec: { replicas } })
  },
}

import { providerName } from '#engine/add-ons/cloud/provider/api'
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { Service } from '#engine/api/generated/core-v1'
import { DEPLOYMENTS, SERVICES } from '#engine/api/resources'
import type { Random } from '#engine/sim/random'
import type { Scenario } from '../scenario/scenario'
import { randomDuration, type SwarmFault, tryCommand } from './faults'
import { anyStoredObject, patchRequest, type WorkloadAction } from './workload'

function anyInstance(c: Scenario, random: Random, prefix: string): string {
  const names = (c.state.provider?.instances ?? []).map(({ machine }) => machine)
  const matching = names.filter((name) => name.startsWith(prefix))
  return matching[random.below(Math.max(1, matching.length))] ?? ''
}

const cloudApiFault =
  (state: 'failing' | 'throttled'): SwarmFault =>
  (c, random, heal) => {
    tryCommand(c, { type: 'setCloudApi', state })
    heal(randomDuration(random), () => tryCommand(c, { type: 'setCloudApi', state: 'ok' }))
  }

/**
 * The faults that are specific to a cloud provider. Cloud runs use them in addition to `faults`.
 */
export const cloudFaults: Readonly<Record<string, SwarmFault>> = {
  failApi: cloudApiFault('failing'),
  throttleApi: cloudApiFault('throttled'),
  deleteInstance: (c, random) =>
    tryCommand(c, { type: 'deleteInstance', machine: anyInstance(c, random, 'worker-') }),
  deleteRoute: (c, random) =>
    tryCommand(c, { type: 'deleteRoute', machine: anyInstance(c, random, '') }),
  stopInstance(c, random, heal) {
    const machine = anyInstance(c, random, '')
    tryCommand(c, { type: 'stopInstance', machine })
    heal(randomDuration(random), () => tryCommand(c, { type: 'startInstance', machine }))
  },
  addWorker: (c) => tryCommand(c, { type: 'addWorker' }),
  isolateProvider(c, random, heal) {
    tryCommand(c, { type: 'isolate', machine: providerName, from: 'all' })
    heal(randomDuration(random), () => tryCommand(c, { type: 'reconnect', machine: providerName }))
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
  if (leader) tryCommand(c, { type: 'crashProcess', machine: leader.id, process })
}

/** The workload actions that are specific to a cloud provider. */
export const cloudActions: Readonly<Record<string, WorkloadAction>> = {
  addLoadBalancer(context, random) {
    const service = anyStoredObject<Service>(context, random, '/registry/services/specs/')
    if (!service?.spec.selector) return undefined
    const externalTrafficPolicy = random.chance(300) ? 'Local' : 'Cluster'
    return patchRequest(SERVICES, service, {
      spec: { type: 'LoadBalancer', externalTrafficPolicy },
    })
  },
  removeLoadBalancer(context, random) {
    const service = anyStoredObject<Service>(context, random, '/registry/services/specs/')
    if (service?.spec.type !== 'LoadBalancer') return undefined
    return patchRequest(SERVICES, service, {
      spec: { type: 'ClusterIP', externalTrafficPolicy: null },
    })
  },
  /** Scales a Deployment beyond the workers' capacity, to trigger the cluster autoscaler. */
  scaleBeyondCapacity(context, random) {
    const deployment = anyStoredObject<Deployment>(context, random, '/registry/deployments/')
    const replicas = random.between(8, 16)
    return deployment && patchRequest(DEPLOYMENTS, deployment, { spec: { replicas } })
  },
}

// The storage swarm's faults: the driver is down, a worker is dead or isolated, attaching is slow.
import type { Node } from '#engine/api/generated/core-v1'
import { type ResourceRef, resourcePath } from '#engine/api/object'
import { DAEMONSETS, DEPLOYMENTS, NODES } from '#engine/api/resources'
import type { ApiRequest } from '#engine/client/request'
import type { LabCommand } from '#engine/lab/commands/commands'
import { driverWorkloads } from '#engine/lab/spec/storage-driver'
import type { Random } from '#engine/sim/random'
import { type Micros, seconds } from '#engine/sim/time'
import type { Scenario } from '../../scenario/scenario'
import { faults, type SwarmFault, tryCommand } from '../faults'
import { patchRequest } from '../workload'

const { namespace, controller, node: nodePlugin } = driverWorkloads
const outOfService = { key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' }

const driverPatch = (ref: ResourceRef, name: string, spec: object) =>
  patchRequest(ref, { metadata: { namespace, name } }, { spec })
const scaleController = (replicas: number) => driverPatch(DEPLOYMENTS, controller, { replicas })
const selectPluginNodes = (nodeSelector: object | null) =>
  driverPatch(DAEMONSETS, nodePlugin, { template: { spec: { nodeSelector } } })

const send = (c: Scenario, request: ApiRequest) => void c.cluster.outside.send(request)
const nodesOf = (c: Scenario) => c.cluster.objects().filter(({ kind }) => kind === 'Node') as Node[]

function taintRequest(node: Node, isOutOfService: boolean): ApiRequest {
  const others = (node.spec.taints ?? []).filter(({ key }) => key !== outOfService.key)
  const taints = isOutOfService ? [...others, outOfService] : others
  const metadata = { resourceVersion: node.metadata.resourceVersion }
  return patchRequest(NODES, node, { metadata, spec: { taints } })
}

function setOutOfService(c: Scenario, name: string, isOutOfService: boolean): void {
  const node = nodesOf(c).find(({ metadata }) => metadata.name === name)
  if (node) send(c, taintRequest(node, isOutOfService))
}

/** Picks a worker, usually one that holds a disk. */
function anyWorker(c: Scenario, random: Random): string {
  const holders = (c.cluster.storage?.state().disks ?? []).flatMap(({ machine }) => machine ?? [])
  const workers = c.sim.machines.filter(({ spec }) => spec.role === 'worker').map(({ id }) => id)
  const names = holders.length > 0 && random.chance(800) ? holders : workers
  return names[random.below(names.length)] as string
}

const outage = (random: Random): Micros => seconds(random.between(5, 120))

/**
 * Loses a worker: briefly, or until after the forced detach, or with the out-of-service taint. On
 * an isolated worker that taint is a mistake, which must still not lead to two writers.
 */
function loseWorker(lose: 'powerOff' | 'isolate', recover: 'powerOn' | 'reconnect'): SwarmFault {
  return (c, random, heal) => {
    const machine = anyWorker(c, random)
    tryCommand(c, { type: lose, machine })
    const downtime = seconds([30, 150, 150, 540][random.below(4)] as number)
    if (downtime === seconds(150)) heal(seconds(60), () => setOutOfService(c, machine, true))
    heal(downtime, () => {
      tryCommand(c, { type: recover, machine })
      setOutOfService(c, machine, false)
    })
  }
}

function temporary(start: LabCommand, end: LabCommand): SwarmFault {
  return (c, random, heal) => {
    tryCommand(c, start)
    heal(outage(random), () => tryCommand(c, end))
  }
}

const fastAttach: LabCommand = { type: 'slowAttach', delay: '0s' }
const workingBackend: LabCommand = { type: 'setStorageBackend', state: 'ok' }

export const storageFaults: Readonly<Record<string, SwarmFault>> = {
  deadWorker: loseWorker('powerOff', 'powerOn'),
  isolatedWorker: loseWorker('isolate', 'reconnect'),
  restartWorker: (c, random) => tryCommand(c, { type: 'restart', machine: anyWorker(c, random) }),
  replaceWorker(c, random) {
    const machine = anyWorker(c, random)
    const { zone } = c.sim.machine(machine)?.spec ?? {}
    tryCommand(c, { type: 'removeWorker', machine })
    tryCommand(c, { type: 'addWorker', zone })
    if (random.chance(500)) send(c, deleteNode(machine))
  },
  controllerDown(c, random, heal) {
    send(c, scaleController(0))
    heal(outage(random), () => send(c, scaleController(2)))
  },
  nodePluginsDown(c, random, heal) {
    send(c, selectPluginNodes({ outage: 'true' }))
    heal(outage(random), () => send(c, selectPluginNodes(null)))
  },
  crashDriver(c, random) {
    const isDriver = (name: string) => name.startsWith(controller) || name.startsWith(nodePlugin)
    const pods = c.cluster.objects().filter((o) => o.kind === 'Pod' && isDriver(o.metadata.name))
    const pod = pods[random.below(Math.max(1, pods.length))]?.metadata.name
    if (pod) tryCommand(c, { type: 'crashContainer', namespace, pod })
  },
  slowAttach: temporary({ type: 'slowAttach', delay: '90s' }, fastAttach),
  backendDown: temporary({ type: 'setStorageBackend', state: 'failing' }, workingBackend),
  killControlPlane: faults.killControlPlane as SwarmFault,
  killNodeProcess: faults.killNodeProcess as SwarmFault,
  loseMessages: faults.loseMessages as SwarmFault,
  cutOneWay: faults.cutOneWay as SwarmFault,
}

const deleteNode = (name: string): ApiRequest => ({
  method: 'DELETE',
  path: resourcePath(NODES, { name }),
})

/**
 * Undoes the storage faults, as an administrator would. Requests may fail, so the caller repeats
 * this until the cluster has converged.
 */
export function healStorage(c: Scenario): void {
  tryCommand(c, fastAttach)
  tryCommand(c, workingBackend)
  send(c, scaleController(2))
  send(c, selectPluginNodes(null))
  for (const node of nodesOf(c)) {
    const isTainted = node.spec.taints?.some(({ key }) => key === outOfService.key)
    if (!c.sim.machine(node.metadata.name)) send(c, deleteNode(node.metadata.name))
    else if (isTainted) send(c, taintRequest(node, false))
  }
}

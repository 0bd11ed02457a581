// The faults, repairs and edits of the diagnosis swarm. None is undone unless a later action does it.

import type { Pod } from '#engine/api/generated/core-v1'
import { type KubeObject, resourcePath } from '#engine/api/object'
import { NODES, PODS } from '#engine/api/resources'
import type { ApiRequest } from '#engine/client/request'
import type { CommandTypeOf } from '#engine/lab/commands/command-roles'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { Random } from '#engine/sim/random'
import { hasSlowLinks } from '../../checkers/health'
import { refOf, type Scenario } from '../../scenario/scenario'
import { pick } from '../faults'
import { patchRequest } from '../workload'
import { baseObjects, claimSpec, type SwarmWorkloadKind, workload } from './app'
import { mistakes } from './mistakes'
import { containerPaths, withField, withValueAt } from './plant'

export type SwarmInput = LabCommand | ApiRequest
type Target = Pick<Scenario, 'cluster' | 'sim' | 'spec'>
type Draw = (c: Target, random: Random) => SwarmInput | readonly SwarmInput[]

const job = withField(workload('Job', 'report'), 'spec.template.spec.containers', [
  { name: 'main', image: 'busybox:1.36', command: ['sleep', '150'] },
])
const database = Object.entries({
  'spec.volumeClaimTemplates': [{ metadata: { name: 'data' }, spec: claimSpec }],
  'spec.template.spec.containers[0].volumeMounts[2]': { name: 'data', mountPath: '/data' },
}).reduce((set, [field, value]) => withField(set, field, value), workload('StatefulSet', 'db'))
const edited = [
  withField(workload('Deployment', 'web'), 'spec.replicas', 3),
  database,
  workload('DaemonSet', 'agent'),
]
export const app: readonly KubeObject[] = [...baseObjects, ...edited, workload('Pod', 'solo'), job]

const machines = (c: Target, ...roles: readonly string[]) =>
  c.sim.machines.filter(({ spec }) => roles.includes(spec.role as string)).map(({ id }) => id)
const allMachines = (c: Target) => machines(c, 'master', 'worker', 'load-balancer')
const anyMachine = (c: Target, random: Random) => pick(random, allMachines(c))
const anyWorker = (c: Target, random: Random) => pick(random, machines(c, 'worker'))
const anyMaster = (c: Target, random: Random) => pick(random, machines(c, 'master'))

const podsOf = (c: Target) => c.cluster.objects().filter(({ kind }) => kind === 'Pod') as Pod[]
const anyPod = (c: Target, random: Random) =>
  pick(
    random,
    podsOf(c).filter(({ metadata }) => metadata.namespace === 'default'),
  )?.metadata.name ?? 'solo'

const pathOf = (object: KubeObject) =>
  resourcePath(refOf(object), { namespace: 'default', ...object.metadata })
const put = (body: KubeObject): ApiRequest => ({ method: 'PUT', path: pathOf(body), body })
const cordon = (name: string, unschedulable: boolean) =>
  patchRequest(NODES, { metadata: { name } }, { spec: { unschedulable } })

function powerOff(machine: string, random: Random): LabCommand {
  return { type: 'powerOff', machine, how: random.chance(250) ? 'graceful' : 'abrupt' }
}

function split(c: Target, random: Random): LabCommand {
  const left = allMachines(c).filter(() => random.chance(400))
  return { type: 'splitNetwork', groups: [left, allMachines(c).filter((m) => !left.includes(m))] }
}

function drain(c: Target, random: Random): readonly ApiRequest[] {
  const node = anyWorker(c, random)
  const evicted = podsOf(c).filter(
    ({ metadata, spec }) =>
      spec.nodeName === node && metadata.ownerReferences?.[0]?.kind !== 'DaemonSet',
  )
  const evictions = evicted.map(
    ({ metadata: { namespace, name } }): ApiRequest => ({
      method: 'POST',
      path: resourcePath(PODS, { namespace, name, subresource: 'eviction' }),
      body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { namespace, name } },
    }),
  )
  return [cordon(node, true), ...evictions]
}

function plantMistake(_: Target, random: Random): readonly ApiRequest[] {
  const { kind, metadata } = pick(random, edited)
  const site = {
    kind: kind as SwarmWorkloadKind,
    name: metadata.name ?? '',
    container: pick(random, containerPaths),
    namespace: 'default',
  }
  const simple = Object.values(mistakes).filter(
    ({ given, needs, isFirstOnly }) => !given && !needs && !isFirstOnly,
  )
  const broken = withValueAt(app, pick(random, simple), site)
  return broken.filter((object) => !app.includes(object)).map(put)
}

const masterProcesses = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler']
const nodeProcesses = ['kubelet', 'kube-proxy', 'containerd']

/** The draws of each command with a role, or the reason why it has none. */
type Draws<Role extends 'fault' | 'repair'> = {
  readonly [type in CommandTypeOf<Role>]: readonly Draw[] | string
}

const drawsIn = (table: { readonly [type: string]: readonly Draw[] | string }) =>
  Object.values(table).flatMap((draws) => (typeof draws === 'string' ? [] : draws))

const anyLatency = (random: Random) => pick(random, ['50ms', '200ms', '800ms', '3s'])

const machineDraws = {
  powerOff: [anyWorker, anyWorker, anyMaster, anyMaster, () => 'lb-1'].map(
    (choose): Draw =>
      (c, random) =>
        powerOff(choose(c, random), random),
  ),
  restart: [(c, random) => ({ type: 'restart', machine: anyMachine(c, random) })],
  isolate: [
    (c, random) => ({ type: 'isolate', machine: anyMachine(c, random) }),
    (c, random) => ({ type: 'isolate', machine: anyMaster(c, random), from: 'peers' }),
    (c, random) => ({
      type: 'isolate',
      machine: anyWorker(c, random),
      direction: pick(random, ['in', 'out'] as const),
    }),
  ],
  slowLinks: [anyMachine, anyWorker].map(
    (choose): Draw =>
      (c, random) => ({
        type: 'slowLinks',
        machine: choose(c, random),
        latency: anyLatency(random),
        lossPermille: pick(random, [0, 0, 20, 300, 990]),
      }),
  ),
  slowDisk: [anyMachine, anyMaster].map(
    (choose): Draw =>
      (c, random) => ({
        type: 'slowDisk',
        machine: choose(c, random),
        latency: anyLatency(random),
      }),
  ),
  cutLink: [
    (c, random) => ({ type: 'cutLink', from: anyMachine(c, random), to: anyMachine(c, random) }),
  ],
  crashProcess: [
    (c, random) => ({
      type: 'crashProcess',
      machine: anyMaster(c, random),
      process: pick(random, masterProcesses),
    }),
    (c, random) => ({
      type: 'crashProcess',
      machine: anyWorker(c, random),
      process: pick(random, nodeProcesses),
    }),
  ],
} satisfies Partial<Draws<'fault'>>

const inCloudFaults = 'Only for a cloud, in `cloudFaults`'

const faultDraws: Draws<'fault'> = {
  ...machineDraws,
  splitNetwork: [split],
  crashContainer: [(c, random) => ({ type: 'crashContainer', pod: anyPod(c, random) })],
  setRegistry: [() => ({ type: 'setRegistry', state: 'down' })],
  slowAttach: [() => ({ type: 'slowAttach', delay: '40s' })],
  setStorageBackend: [() => ({ type: 'setStorageBackend', state: 'failing' })],
  stopInstance: inCloudFaults,
  deleteInstance: inCloudFaults,
  deleteRoute: inCloudFaults,
  setCloudApi: inCloudFaults,
  removeWorker: 'The other draws need a worker',
  setCloudQuota: 'The app has no load balancer, and the cluster no autoscaler',
  upgradeMasters: 'No cluster of this swarm has hosted masters',
}

/** The faults that harm one machine or one link. */
export const machineFaults: readonly Draw[] = drawsIn(machineDraws)

export const faults: readonly Draw[] = [
  ...drawsIn(faultDraws),
  (c, random) => cordon(anyWorker(c, random), true),
  drain,
  (c, random) => ({ method: 'DELETE', path: pathOf(workload('Pod', anyPod(c, random))) }),
]

export const cloudFaults: readonly Draw[] = [
  (c, random) => ({ type: 'stopInstance', machine: anyWorker(c, random) }),
  (c, random) => ({ type: 'deleteInstance', machine: anyWorker(c, random) }),
  (c, random) => ({ type: 'deleteRoute', machine: anyWorker(c, random) }),
  (_, random) => ({ type: 'setCloudApi', state: pick(random, ['failing', 'ok'] as const) }),
  () => ({ type: 'addWorker' }),
]

export const edits: readonly Draw[] = [
  plantMistake,
  plantMistake,
  (_, random) => {
    const object = pick(random, edited.slice(0, 2))
    const scaled = { metadata: { ...object.metadata, namespace: 'default' } }
    return patchRequest(refOf(object), scaled, { spec: { replicas: random.below(5) } })
  },
  (_, random) => {
    const image = pick(random, ['nginx:1.26', 'nginx:1.28'])
    return put(withField(pick(random, edited), 'spec.template.spec.containers[0].image', image))
  },
]

const repairDraws: Draws<'repair'> = {
  powerOn: [
    (c, random) => {
      const off = allMachines(c).filter((id) => c.sim.machine(id)?.power === 'off')
      const type = c.spec.provider === 'cloud' ? 'startInstance' : 'powerOn'
      return off.filter(() => random.chance(700)).map((machine) => ({ type, machine }))
    },
  ],
  healNetwork: [() => ({ type: 'healNetwork' })],
  reconnect: [
    (c) =>
      allMachines(c)
        .filter((id) => hasSlowLinks(c.sim, id))
        .map((machine) => ({ type: 'reconnect', machine })),
  ],
  healLink: [
    (c, random) => ({ type: 'healLink', from: anyMachine(c, random), to: anyMachine(c, random) }),
  ],
  startInstance: 'Takes the place of `powerOn` in a cloud',
  addWorker: inCloudFaults,
}

export const repairs: readonly Draw[] = [
  ...drawsIn(repairDraws),
  (c) =>
    allMachines(c)
      .filter((id) => c.sim.machine(id)?.disk.slowness !== 1)
      .map((machine) => ({ type: 'slowDisk', machine, latency: '0ms' })),
  () => [
    { type: 'setRegistry', state: 'up' },
    { type: 'setStorageBackend', state: 'ok' },
  ],
  (c) => machines(c, 'worker').map((name) => cordon(name, false)),
  () => [...edited, ...baseObjects.filter(({ kind }) => kind === 'Service')].map(put),
]

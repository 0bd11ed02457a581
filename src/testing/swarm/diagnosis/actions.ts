// The faults, repairs and edits of the diagnosis swarm. None is undone unless a later action does it.
import type { Pod } from '../../../api/generated/core-v1'
import { type KubeObject, resourcePath } from '../../../api/object'
import { NODES, PODS } from '../../../api/resources'
import type { ApiRequest } from '../../../client/request'
import type { LabCommand } from '../../../lab/commands/commands'
import type { Random } from '../../../sim/random'
import { refOf, type Scenario } from '../../scenario/scenario'
import { pick } from '../faults'
import { patchRequest } from '../workload'
import { baseObjects, claimSpec, type WorkloadKind, workload } from './app'
import { mistakes } from './mistakes'
import { containerPaths, withField, withValueAt } from './plant'

export type Input = LabCommand | ApiRequest
type Target = Pick<Scenario, 'cluster' | 'sim' | 'spec'>
type Action = (c: Target, random: Random) => Input | readonly Input[]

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
    kind: kind as WorkloadKind,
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

export const faults: readonly Action[] = [
  (c, random) => powerOff(anyWorker(c, random), random),
  (c, random) => powerOff(anyWorker(c, random), random),
  (c, random) => powerOff(anyMaster(c, random), random),
  (c, random) => powerOff(anyMaster(c, random), random),
  (_, random) => powerOff('lb-1', random),
  (c, random) => ({ type: 'restart', machine: anyMachine(c, random) }),
  (c, random) => ({ type: 'isolate', machine: anyMachine(c, random) }),
  (c, random) => ({ type: 'isolate', machine: anyMaster(c, random), from: 'peers' }),
  (c, random) => ({
    type: 'isolate',
    machine: anyWorker(c, random),
    direction: pick(random, ['in', 'out'] as const),
  }),
  (c, random) => ({ type: 'cutLink', from: anyMachine(c, random), to: anyMachine(c, random) }),
  split,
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
  (c, random) => ({ type: 'crashContainer', pod: anyPod(c, random) }),
  () => ({ type: 'setRegistry', state: 'down' }),
  (c, random) => cordon(anyWorker(c, random), true),
  drain,
  (c, random) => ({ method: 'DELETE', path: pathOf(workload('Pod', anyPod(c, random))) }),
]

export const cloudFaults: readonly Action[] = [
  (c, random) => ({ type: 'stopInstance', machine: anyWorker(c, random) }),
  (c, random) => ({ type: 'deleteInstance', machine: anyWorker(c, random) }),
  () => ({ type: 'addWorker' }),
]

export const edits: readonly Action[] = [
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

export const repairs: readonly Action[] = [
  (c, random) => {
    const off = allMachines(c).filter((id) => c.sim.machine(id)?.power === 'off')
    const type = c.spec.provider === 'cloud' ? 'startInstance' : 'powerOn'
    return off.filter(() => random.chance(700)).map((machine) => ({ type, machine }))
  },
  () => ({ type: 'healNetwork' }),
  () => ({ type: 'setRegistry', state: 'up' }),
  (c) => machines(c, 'worker').map((name) => cordon(name, false)),
  () => [...edited, ...baseObjects.filter(({ kind }) => kind === 'Service')].map(put),
]

// Describes the values that depend on the engine's random draws and timing. Stored runs have these
// traits, so never change the wording of one.
import type { Lease } from '#engine/api/generated/coordination-v1'
import type { Node, PersistentVolume, Pod, Service } from '#engine/api/generated/core-v1'
import { controllerOf, type KubeObject, keyOf } from '#engine/api/object'
import type { Cluster } from '#engine/cluster/cluster'
import { memberOn } from '#engine/cluster/etcd-members'
import {
  type DrawnValues,
  type RunInput,
  stepBegunBy,
  type UntimedInput,
} from '#engine/lab/runs/run'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import type { Machine } from '#engine/sim/machine'
import { familyOf, tokensOf } from './counterparts'
import { wordEndedBy } from './keystrokes'
import { isDownload } from './stored-downloads'
import { textIn } from './translate'

/** A value, which is undefined until it is assigned, and its traits. */
type Described = readonly [value: string | number | undefined, ...traits: string[]]

/** The length of a container's id in the output of `crictl ps`. */
const shortIdLength = 13

/** The drawn values that a new input mentions. Undefined if there are none. */
export function drawnValuesIn(
  action: UntimedInput,
  earlier: readonly RunInput[],
  cluster: Cluster,
): DrawnValues | undefined {
  if (stepBegunBy(action) || isDownload(action)) return undefined
  const text = wordEndedBy(action, earlier) ?? textIn(action)
  const tokens = new Set(tokensOf(text).filter((token) => /\d/.test(token) || familyOf(token)))
  if (tokens.size === 0) return undefined
  const mentioned = Object.entries(drawnValuesOf(cluster)).filter(([value]) => tokens.has(value))
  return mentioned.length > 0 ? Object.fromEntries(mentioned) : undefined
}

/** All drawn values of a cluster. Machines come first, because the traits of pods name them. */
export function drawnValuesOf(cluster: Cluster): DrawnValues {
  const objects = cluster.objects()
  const list = <T extends KubeObject>(kind: string, apiVersion = 'v1') =>
    objects.filter((object) => object.kind === kind && object.apiVersion === apiVersion) as T[]
  const pods = list<Pod>('Pod')
  const placed = {
    nodes: list<Node>('Node'),
    leases: list<Lease>('Lease', 'coordination.k8s.io/v1'),
    pods: pods.filter(({ metadata }) => !isSystemNamespace(metadata.namespace)),
  }
  const described = [
    ...cluster.sim.machines.flatMap((machine) => describeMachine(machine, placed)),
    ...pods.flatMap(describePod),
    ...list<Service>('Service').flatMap(describeService),
    ...list<PersistentVolume>('PersistentVolume').flatMap(describeVolume),
  ]
  return Object.fromEntries(
    described.flatMap(([value, ...traits]) => (value ? [[value, traits]] : [])),
  )
}

interface Placement {
  readonly nodes: readonly Node[]
  readonly leases: readonly Lease[]
  /** The user's pods. */
  readonly pods: readonly Pod[]
}

/** A machine's name is fixed, but users pick a machine for its faults, its leaders or its pods. */
function describeMachine(machine: Machine, { nodes, leases, pods }: Placement): Described[] {
  const { id, ip, spec, alive } = machine
  if (!/\d/.test(id)) return []
  const node = nodes.find(({ metadata }) => metadata.name === id)
  const led = leases.filter((lease) => lease.spec?.holderIdentity?.startsWith(`${id}_`))
  const workloads = pods.map(workloadOf)
  const sizeOf = (workload: string) => workloads.filter((other) => other === workload).length
  const own = new Set(workloads.filter((_, index) => pods[index]?.spec.nodeName === id))
  const traits = [
    alive ? 'on' : 'off',
    `taints ${node?.spec.taints?.map(({ key }) => key).sort() ?? ''}`,
    memberOn(machine)?.isLeader ? 'leads etcd' : 'no etcd leader',
    ...led.map(({ metadata }) => `leads ${metadata.name}`),
    // A workload with few pods tells machines apart best.
    ...[...own].sort((a, b) => sizeOf(a) - sizeOf(b)).map((workload) => `runs ${workload}`),
    `${own.size} workloads`,
  ]
  return [
    [id, `machine ${spec.role}`, ...traits, id],
    [ip, 'machine address', id],
  ]
}

/** What a pod's name shares with the names of its replicas and its replacements. */
function workloadOf({ metadata: { namespace, name }, spec }: Pod): string {
  return `${namespace}/${familyOf(name) ?? name.replace(`-${spec.nodeName}`, '-*')}`
}

function describePod(pod: Pod): Described[] {
  const { metadata, spec, status } = pod
  const { containerStatuses = [] } = status
  const workload = workloadOf(pod)
  const owner = controllerOf(pod)
  const node = `on ${spec.nodeName ?? 'no node'}`
  const state = [
    `owner ${owner?.name ?? ''}`,
    `images ${spec.containers.map(({ image }) => image)}`,
    metadata.deletionTimestamp ? 'terminating' : 'not terminating',
    `${containerStatuses.filter(({ ready }) => ready).length} ready`,
  ]
  // A static pod follows its machine.
  const traits = owner?.kind === 'Node' ? [node] : [...state, node, metadata.name]
  return [
    [workload === keyOf(pod) ? undefined : metadata.name, `pod ${workload}`, ...traits],
    [spec.hostNetwork ? undefined : status.podIP, `pod address ${workload}`, ...traits],
    ...containerStatuses.map(({ name, containerID }): Described => {
      const id = containerID?.split('://')[1]?.slice(0, shortIdLength)
      return [id, `container ${name} ${workload}`, ...traits]
    }),
  ]
}

function describeService(service: Service): Described[] {
  const { spec, status } = service
  const key = keyOf(service)
  return [
    [spec.clusterIP, `cluster IP ${key}`],
    [status?.loadBalancer?.ingress?.[0]?.ip, `external IP ${key}`],
    ...(spec.ports ?? []).map(
      ({ port, nodePort }): Described => [nodePort, `node port ${port} ${key}`],
    ),
  ]
}

function describeVolume({ metadata: { name }, spec: { claimRef } }: PersistentVolume): Described[] {
  const isProvisioned = claimRef && name === `pvc-${claimRef.uid}`
  return isProvisioned ? [[name, `volume ${claimRef.namespace}/${claimRef.name}`]] : []
}

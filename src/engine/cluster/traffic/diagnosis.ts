// Explains a failed test request from the Services and pods in etcd. The network's own error says
// only where a packet ended, and the cluster's diagnosis is `ok` if only the request's URL is wrong.

import type { Pod, Service, ServicePort } from '../../api/generated/core-v1'
import { parseAddress, withPort } from '../../api/networking/address-range'
import { resolveServiceHost } from '../../api/networking/service-host'
import { serviceSelects } from '../../api/networking/service-selector'
import { type KubeObject, keyOf } from '../../api/object'
import { storagePrefix } from '../../control-plane/apiserver/storage/keys'
import type { TrafficResponse } from '../../lab/commands/commands'
import { type Diagnosis, type Entry, objectId } from '../../lab/diagnosis/diagnosis'
import type { ClusterSpec } from '../../lab/spec/spec'
import { shortName } from '../../lab/traffic/hop-text'
import {
  type Hop,
  hopsOfCall,
  type NameHop,
  portLabel,
  type ServerHop,
  type ServiceHop,
} from '../../lab/traffic/hops'
import type { RequestTarget } from '../../node/network/target'
import { parseUrl } from '../../node/network/url'
import type { Simulation } from '../../sim/simulation'
import { newestMember } from '../etcd-members'
import { slowMachineOn } from './slow-path'

export interface DiagnosisObjects {
  services(): readonly Service[]
  pods(namespace: string): readonly Pod[]
  policy(key: string): KubeObject | undefined
  endpointSlice(service: Service): KubeObject | undefined
  /** The Service's entry in the cluster's diagnosis. Undefined for a Service of the system. */
  entry(service: Service): Entry | undefined
  adviceOf(entry: Entry): string
  /** The address of a node, for an example URL. Undefined if there is no node. */
  nodeIp(): string | undefined
  /** Undefined unless the hops pass a machine whose network can make a request time out. */
  slowMachine(hops: readonly Hop[]): string | undefined
}

export interface ObservedCluster {
  readonly sim: Simulation
  readonly spec: ClusterSpec
  diagnose(onlyId: string): Diagnosis
}

/**
 * Reads the objects directly from etcd, which doesn't affect the run. `adviceOf` is passed in, so
 * that the causes' sentences stay out of the engine's first script.
 */
export function storedObjects(
  cluster: ObservedCluster,
  adviceOf: DiagnosisObjects['adviceOf'],
): DiagnosisObjects {
  const { sim, spec } = cluster
  const list = <T extends KubeObject>(prefix: string) =>
    (newestMember(sim, spec)?.peek(prefix) ?? []).map(({ value, modRevision }): T => {
      const object = value as T
      return { ...object, metadata: { ...object.metadata, resourceVersion: `${modRevision}` } }
    })
  const runningAs = (role: string) =>
    sim.machines.find((one) => one.alive && one.spec.role === role)
  return {
    services: () => list<Service>(storagePrefix('', 'services')),
    pods: (namespace) => list<Pod>(`${storagePrefix('', 'pods')}${namespace}/`),
    policy: (key) =>
      list<KubeObject>(storagePrefix('networking.k8s.io', 'networkpolicies')).find(
        (one) => keyOf(one) === key,
      ),
    endpointSlice: ({ metadata: { namespace, name } }) =>
      list<KubeObject>(`${storagePrefix('discovery.k8s.io', 'endpointslices')}${namespace}/`).find(
        ({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name,
      ),
    entry: ({ metadata: { namespace = '', name } }) =>
      cluster.diagnose(objectId({ kind: 'Service', namespace, name })).entries[0],
    adviceOf,
    slowMachine: (hops) => slowMachineOn(sim, hops),
    nodeIp: () => (runningAs('worker') ?? (spec.hosted ? undefined : runningAs('master')))?.ip,
  }
}

interface Advice {
  /** A more precise replacement for the hop that failed. Undefined to keep that hop. */
  readonly hop?: Hop
  readonly mend: string
}

/** Returns the response with a more precise failed hop and fix, if the objects provide them. */
export function diagnose(
  response: TrafficResponse,
  url: string,
  objects: DiagnosisObjects,
): TrafficResponse {
  const { hops = [], status } = response
  const index = hops.findIndex((hop) => 'fault' in hop && hop.type !== 'certificate')
  const target = parseUrl(url)
  if (index < 0 || !target || (status > 0 && status < 500)) return response
  const before = hopsOfCall(hops, index)
  const call = before.find((hop) => hop.type === 'call')
  const found = diagnoseHop(hops[index] as Hop, before, { ...target, ...call }, objects)
  if (!found) return response
  const { hop = hops[index] as Hop, mend } = found
  return { ...response, hops: hops.with(index, hop), mend }
}

function diagnoseHop(
  failed: Hop,
  before: readonly Hop[],
  target: RequestTarget,
  objects: DiagnosisObjects,
): Advice | undefined {
  if (failed.type === 'name') {
    const caller = before.find((hop) => hop.type === 'call')?.pod
    return diagnoseName(failed, caller?.split('/')[0], objects)
  }
  if (failed.type === 'wire' && failed.fault === 'timeout') {
    const slowMachine = objects.slowMachine([...before, failed])
    if (slowMachine)
      return { hop: { ...failed, slowMachine }, mend: `Repair the connections of ${slowMachine}.` }
  }
  const serviceHop = [...before, failed].findLast((hop) => hop.type === 'service')
  if (serviceHop) {
    const service = objects.services().find((one) => keyOf(one) === serviceHop.service)
    if (!service) return undefined
    if (failed.type === 'server') return diagnoseTargetPort(failed, service, objects)
    if (failed === serviceHop && serviceHop.fault === 'no port')
      return diagnosePort(serviceHop, service)
    const isEmpty = failed === serviceHop && serviceHop.fault === 'no endpoints'
    return isEmpty ? diagnoseEndpoints(service, objects) : undefined
  }
  const endsAtAddress =
    failed.type === 'route' ||
    failed.type === 'balancer' ||
    (failed.type === 'server' && !failed.pod)
  const resolved = before.find((hop) => hop.type === 'name')?.addresses[0]
  const requested = parseAddress(target.host) === undefined ? resolved : target.host
  const address = requested ?? (failed.type === 'route' ? failed.address : undefined)
  return endsAtAddress && address !== undefined
    ? diagnoseAddress(failed, { ...target, address }, objects)
    : undefined
}

const nameOf = (service: Service): string => `Service ${shortName(keyOf(service))}`
const isTcp = ({ protocol = 'TCP' }: ServicePort): boolean => protocol === 'TCP'
const tcpPortsOf = ({ spec }: Service): readonly ServicePort[] => spec.ports?.filter(isTcp) ?? []

/** Explains a name that a Service has, but not for this client, whose namespace may be unknown. */
function diagnoseName(
  hop: NameHop,
  clientNamespace: string | undefined,
  objects: DiagnosisObjects,
): Advice | undefined {
  if (hop.fault !== 'unknown') return undefined
  const direct = resolveServiceHost(hop.name, '').find(({ hostname }) => hostname === undefined)
  const [name, namespace] = [direct?.name, direct?.namespace || undefined]
  const named = objects.services().filter(({ metadata }) => metadata.name === name)
  const exact = named.find(
    ({ metadata }) => metadata.namespace === (namespace ?? clientNamespace ?? 'default'),
  )
  if (hop.machine === 'internet') {
    const service = exact ?? (namespace === undefined ? named[0] : undefined)
    return service && { hop: { ...hop, service: keyOf(service) }, mend: wayIn(service, objects) }
  }
  const empty = exact?.spec.clusterIP === 'None' && diagnoseEndpoints(exact, objects)
  if (empty) return { ...empty, hop: { ...hop, service: keyOf(exact) } }
  const other = named.find(({ metadata }) => metadata.namespace !== namespace)
  if (!other || (exact && namespace !== undefined)) return undefined
  const { namespace: actual } = other.metadata
  return { mend: `Service ${name} is in the namespace ${actual}. Use ${name}.${actual}.` }
}

/** Suggests how a client outside the cluster can reach a Service. */
function wayIn(service: Service, objects: DiagnosisObjects): string {
  const [{ port = 80, nodePort = 0 } = {}] = tcpPortsOf(service)
  const [external] = externalAddresses(service)
  const nodeIp = objects.nodeIp()
  if (external) return `From outside, use its external address: ${withPort(external, port)}.`
  if (nodePort && nodeIp) return `From outside, use its node port: ${withPort(nodeIp, nodePort)}.`
  return `Test from a pod, or expose ${nameOf(service)} with type NodePort or LoadBalancer, or with an Ingress.`
}

function externalAddresses({ spec, status }: Service): readonly string[] {
  const balancers = status?.loadBalancer?.ingress ?? []
  return [
    ...balancers.flatMap(({ ip, hostname }) => ip ?? hostname ?? []),
    ...(spec.externalIPs ?? []),
  ]
}

/** Explains a request that matched none of kube-proxy's rules. */
function diagnoseAddress(
  failed: Hop,
  { host, address, port }: RequestTarget & { readonly address: string },
  objects: DiagnosisObjects,
): Advice | undefined {
  const services = objects.services()
  const internal = services.find(({ spec }) => spec.clusterIPs?.includes(address))
  if (internal && failed.type === 'route' && failed.fault === 'inside only') {
    return { hop: { ...failed, service: keyOf(internal) }, mend: wayIn(internal, objects) }
  }
  const isRequested = (external: string) => external === address || external === host
  const service = internal ?? services.find((one) => externalAddresses(one).some(isRequested))
  if (!service) return failed.type === 'server' ? diagnoseNodePort(port, services) : undefined
  const hop: ServiceHop = {
    type: 'service',
    machine: failed.machine,
    service: keyOf(service),
    reach: internal ? 'clusterIP' : failed.type === 'balancer' ? 'balancer' : 'externalIP',
    address: withPort(address, port),
    endpoints: [],
  }
  return diagnosePort(hop, service)
}

/** Tells a port that a Service lacks from one for which kube-proxy hasn't written a rule. */
function diagnosePort({ ports: _, ...hop }: ServiceHop, service: Service): Advice | undefined {
  const port = Number(hop.address.split(':').at(-1))
  if (tcpPortsOf(service).some((one) => one.port === port)) {
    if (hop.reach !== 'clusterIP') return undefined
    const mend = `Check that kube-proxy on ${hop.machine} runs, and reaches the API server.`
    return { hop: { ...hop, fault: 'no rule' }, mend }
  }
  const ports = (service.spec.ports ?? []).map(portLabel)
  return { hop: { ...hop, ports, fault: 'no port' }, mend: fixForPort(service, port) }
}

function fixForPort(service: Service, port: number): string {
  if (service.spec.ports?.some((one) => one.port === port)) {
    return `HTTP uses TCP. Add port ${port} with protocol TCP to ${nameOf(service)}.`
  }
  const ports = tcpPortsOf(service)
  const byTarget = ports.find(({ targetPort }) => targetPort === port)
  if (byTarget) return `Use port ${byTarget.port}. ${port} is its targetPort, the port of the pods.`
  const byNode = ports.find(({ nodePort }) => nodePort === port)
  if (byNode) return `Use port ${byNode.port}. The node port ${port} works at a node's address.`
  const add = `port ${port} to ${nameOf(service)}`
  return ports[0] ? `Use port ${ports[0].port}, or add ${add}.` : `Add ${add}.`
}

/** Explains a request to a node on a Service's own port, instead of its node port. */
function diagnoseNodePort(port: number, services: readonly Service[]): Advice | undefined {
  for (const service of services) {
    const nodePort = tcpPortsOf(service).find((one) => one.port === port)?.nodePort
    if (nodePort) return { mend: `At a node's address, ${nameOf(service)} has port ${nodePort}.` }
  }
  return undefined
}

/** Explains why a Service's endpoint refused the connection. */
function diagnoseTargetPort(
  hop: ServerHop,
  service: Service,
  objects: DiagnosisObjects,
): Advice | undefined {
  const pod = objects.pods(service.metadata.namespace ?? '').find((one) => keyOf(one) === hop.pod)
  if (hop.fault !== 'refused' || !pod) return undefined
  if (pod.metadata.deletionTimestamp) {
    return { mend: 'The pod is terminating. A preStop hook that sleeps 5 s keeps it serving.' }
  }
  const entry = objects.entry(service)
  if (entry?.state !== 'stuck')
    return { mend: 'If the program is still starting, add a readiness probe.' }
  return { mend: objects.adviceOf(entry), hop: { ...hop, service: keyOf(service) } }
}

/** Returns the pods that a Service selects. */
export function podsOf(service: Service, objects: DiagnosisObjects): readonly Pod[] {
  const pods = objects.pods(service.metadata.namespace ?? '')
  return pods.filter((pod) => serviceSelects(service, pod.metadata))
}

/** Explains why a Service has no ready endpoints. Undefined if the diagnosis has no reason. */
function diagnoseEndpoints(service: Service, objects: DiagnosisObjects): Advice | undefined {
  const entry = objects.entry(service)
  const isExplained = entry && (entry.state !== 'ok' || entry.cause?.type === 'scaledToZero')
  return isExplained ? { mend: objects.adviceOf(entry) } : undefined
}

// Checks whether a Service could serve a client. It sends nothing and wakes no container.
import type { Service } from '../../api/generated/core-v1'
import type { Endpoint, EndpointSlice } from '../../api/generated/discovery-v1'
import { keyOf } from '../../api/object'
import { storagePrefix } from '../../control-plane/apiserver/storage/keys'
import type { ClusterSpec } from '../../lab/spec/spec'
import { kernelNetwork } from '../../node/network/kernel'
import type { Simulation } from '../../sim/simulation'
import type { PodPort } from '../../userland/net/pod-port'
import { newestMember } from '../etcd-members'
import { serviceRulesOf } from '../traffic/request-observer'

const slicePrefix = storagePrefix('discovery.k8s.io', 'endpointslices')
/** The API server's `MaxGeneratedNameLength`. */
const generatedPrefixLengthMax = 58

const isReady = ({ conditions }: Endpoint) => conditions?.ready !== false
const isDraining = ({ conditions }: Endpoint) =>
  conditions?.terminating === true && conditions.serving !== false

/** Whether a Service has an endpoint that is ready, powered, and listening on a target port. */
export function isServiceUp(sim: Simulation, spec: ClusterSpec, service: Service): boolean {
  const slices = slicesOf(sim, spec, service)
  // kube-proxy falls back to terminating endpoints. DNS, for a headless Service, doesn't.
  const fallsBack =
    service.spec?.clusterIP !== 'None' && !slices.some(({ endpoints }) => endpoints?.some(isReady))
  return slices.some(({ endpoints, ports }) =>
    endpoints?.some((endpoint) => {
      const pod = (fallsBack ? isDraining : isReady)(endpoint) && runningPod(sim, endpoint)
      return pod && (listensOn(pod, ports) || !service.spec?.ports?.length)
    }),
  )
}

/** Returns the ready endpoints at which no pod listens. */
export function closedEndpoints(sim: Simulation, slices: readonly EndpointSlice[]): Endpoint[] {
  return slices.flatMap(({ endpoints, ports }) =>
    (endpoints ?? []).filter((endpoint) => {
      if (!ports?.length || !isReady(endpoint)) return false
      const pod = runningPod(sim, endpoint)
      return !pod || !listensOn(pod, ports)
    }),
  )
}

/** A stand-in opens each of its ports for TCP, also one that is declared as UDP. */
const listensOn = (pod: PodPort, ports: EndpointSlice['ports']) =>
  ports?.some(
    ({ port = 0, protocol }) =>
      pod.listens(port, 'tcp') || (protocol === 'UDP' && pod.listens(port, 'udp')),
  )

export function slicesOf(
  sim: Simulation,
  spec: ClusterSpec,
  service: Service,
): readonly EndpointSlice[] {
  const member = newestMember(sim, spec)
  // Nodes keep their rules while no etcd member runs.
  if (!member)
    return serviceRulesOf(sim.machines.find(serviceRulesOf))?.slices(keyOf(service)) ?? []
  const { namespace, name } = service.metadata
  const generated = service.spec?.selector ? `${name}-`.slice(0, generatedPrefixLengthMax) : ''
  return member
    .peek(`${slicePrefix}${namespace}/${generated}`)
    .map(({ value }) => value as EndpointSlice)
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)
}

/** Undefined unless the endpoint's pod has a sandbox on a machine with power. */
function runningPod(sim: Simulation, endpoint: Endpoint): PodPort | undefined {
  const machine = sim.machine(endpoint.nodeName ?? '')
  if (!machine?.alive) return undefined
  const { pods, hostPods } = kernelNetwork(machine.host(machine.bootOwner))
  const { namespace, name } = endpoint.targetRef ?? {}
  return [pods.get(endpoint.addresses[0] ?? ''), ...hostPods.values()].find(
    (pod) => pod && pod.name === name && pod.namespace === namespace,
  )
}

// A Service's endpoints and whether requests can reach them, for the inspector of a wire.

import type { Pod, Service } from '#engine/api/generated/core-v1'
import { selectorTerms, serviceSelects } from '#engine/api/networking/service-selector'
import { keyOf, type ResourceRef } from '#engine/api/object'
import { ENDPOINTSLICES, PODS } from '#engine/api/resources'
import { balancerAddresses } from '#engine/lab/entrances/addresses'
import type { MachineState } from '#engine/lab/state'
import { reachOf } from '../machine/reach'
import type { ServiceEndpoint } from './endpoints'

export type EndpointState = 'ready' | 'not ready' | 'terminating' | 'unreachable'

export interface TrafficEndpoint {
  /** The endpoint's ID within its Service: the pod's key, or the address if there is no pod. */
  readonly id: string
  /** The endpoint's pod, as `namespace/name`. Empty if the endpoint doesn't refer to a pod. */
  readonly pod: string
  readonly address: string
  readonly node: string
  readonly state: EndpointState
  /**
   * A sentence about a fault that makes the endpoint's machine partly or fully unreachable.
   * Undefined if there is none.
   */
  readonly faultText?: string
}

export interface TrafficService {
  readonly type: string
  readonly clusterIp: string
  /** One label per Service port, such as `80 → 8080`. */
  readonly ports: readonly string[]
  readonly ready: number
  readonly endpoints: readonly TrafficEndpoint[]
  /** Why the Service has no ready endpoint to send requests to. Undefined if it has one. */
  readonly reason?: string
  /** True if the user may not list its EndpointSlices, so that its counts mean nothing. */
  readonly areEndpointsHidden?: boolean
}

export interface TrafficModelInput {
  readonly service: Service
  readonly pods: readonly Pod[]
  readonly endpoints: ReadonlyMap<string, readonly ServiceEndpoint[]>
  readonly machines: readonly MachineState[]
  /** Returns why the page lacks objects of a kind. Undefined if it has them all. */
  blindSpotOf?(kind: ResourceRef, namespace: string | undefined): string | undefined
}

export function trafficService({ service, ...input }: TrafficModelInput): TrafficService {
  const allEndpoints = input.endpoints.get(keyOf(service)) ?? []
  const faultOf = machineFaultLookup(input.machines)
  const ready = allEndpoints.filter((endpoint) => endpoint.ready).length
  const { namespace } = service.metadata
  const sliceBlindSpot = input.blindSpotOf?.(ENDPOINTSLICES, namespace)
  const blindSpot = sliceBlindSpot ?? input.blindSpotOf?.(PODS, namespace)
  return {
    ...(sliceBlindSpot ? { areEndpointsHidden: true } : {}),
    type: service.spec?.type ?? 'ClusterIP',
    clusterIp: service.spec?.externalName ?? service.spec?.clusterIP ?? '',
    ports: (service.spec?.ports ?? []).map(portText),
    ready,
    endpoints: allEndpoints.map((endpoint) => trafficEndpoint(endpoint, faultOf)),
    reason:
      ready > 0 ? undefined : (blindSpot ?? noEndpointReason(service, allEndpoints, input.pods)),
  }
}

/** Lists the ways into a Service from outside the cluster, such as `node port 30080`. */
export function externalAddresses(service: Service): readonly string[] {
  const { externalIPs = [], ports = [] } = service.spec ?? {}
  const nodePorts = ports.flatMap(({ nodePort }) => (nodePort ? `node port ${nodePort}` : []))
  return [...balancerAddresses(service), ...externalIPs, ...nodePorts]
}

/**
 * Formats a Service port, such as `80 → 8080` or `80 → http, node port 30080`. The protocol is
 * shown unless it is TCP.
 */
export function portText(port: NonNullable<Service['spec']['ports']>[number]): string {
  const to = port.targetPort ?? port.port
  const protocol = port.protocol === 'TCP' || !port.protocol ? '' : ` ${port.protocol}`
  const node = port.nodePort ? `, node port ${port.nodePort}` : ''
  return `${port.port} → ${to}${protocol}${node}`
}

function trafficEndpoint(
  endpoint: ServiceEndpoint,
  faultOf: (node: string) => MachineFault | undefined,
): TrafficEndpoint {
  const { pod, address, node = '' } = endpoint
  const fault = faultOf(node)
  const listed: EndpointState = endpoint.terminating
    ? 'terminating'
    : endpoint.ready
      ? 'ready'
      : 'not ready'
  const state = fault?.unreachable ? 'unreachable' : listed
  const still = listed === 'ready' ? ' The API still lists it as ready.' : ''
  const sentence = fault && `${fault.sentence}${fault.unreachable ? still : ''}`
  return { id: pod || address, pod, address, node, state, faultText: sentence }
}

interface MachineFault {
  readonly unreachable: boolean
  readonly sentence: string
}

/**
 * Returns a lookup from node name to the fault that affects packets to that machine. The lookup
 * returns undefined for a healthy machine.
 */
function machineFaultLookup(
  machines: readonly MachineState[],
): (node: string) => MachineFault | undefined {
  const faults = new Map<string, MachineFault>()
  for (const machine of machines) {
    const { id, power } = machine
    const reach = reachOf(machine, machines)
    if (power === 'off') faults.set(id, { unreachable: true, sentence: `${id} is off.` })
    else if (power === 'booting') {
      faults.set(id, { unreachable: true, sentence: `${id} is starting up.` })
    } else if (reach.kind === 'nobody') {
      faults.set(id, { unreachable: true, sentence: `${id} is cut off from the network.` })
    } else if (reach.kind === 'some') {
      const sentence = `The connection from ${id} to ${reach.cutTo.join(', ')} is cut.`
      faults.set(id, { unreachable: false, sentence })
    }
  }
  return (node) => faults.get(node)
}

/** Explains why a Service has no ready endpoint. */
function noEndpointReason(
  service: Service,
  endpoints: readonly ServiceEndpoint[],
  pods: readonly Pod[],
): string | undefined {
  const { spec } = service
  if (spec?.externalName) return `an alias for ${spec.externalName}`
  const text = selectorTerms(service).join()
  if (!text)
    return endpoints.length > 0 ? undefined : 'no selector, so its endpoints are set by hand'
  const matching = pods.filter((pod) => serviceSelects(service, pod.metadata))
  const count = matching.length === 1 ? '1 pod matches' : `${matching.length} pods match`
  if (matching.length === 0) return `the selector ${text} matches no pods`
  if (endpoints.length === 0) return `${count}, none has an IP yet`
  if (endpoints.every((endpoint) => endpoint.terminating)) return `${count}, all terminating`
  return `${count}, none ready`
}

/** Whether a Service's load balancer opens its own connections to the nodes, as one with a host name does. */
export const isBalancerProxy = ({ status }: Service): boolean =>
  status?.loadBalancer?.ingress?.some(({ ip, ipMode }) => !ip || ipMode === 'Proxy') ?? false

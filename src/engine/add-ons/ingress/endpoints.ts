import type { Service, ServicePort } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { withPort } from '../../api/networking/address-range'

/** A backend address that a proxy can send a request to. */
export interface ProxyEndpoint {
  /** An IP address, or the DNS name of an ExternalName Service. */
  readonly host: string
  readonly port: number
  /** The pod behind the address, as `namespace/name`. Undefined if the endpoint is not a pod. */
  readonly pod?: string
}

/** Returns an endpoint's name in request traces: its pod, or else `host:port`. */
export const endpointName = ({ pod, host, port }: ProxyEndpoint): string =>
  pod ?? withPort(host, port)

/**
 * Looks up Services and their EndpointSlices by `namespace/name`, for proxies that send directly to
 * pods.
 */
export interface ServiceLookup {
  service(key: string): Service | undefined
  slices(key: string): readonly EndpointSlice[]
}

/** Returns the ready TCP endpoints behind one port of a Service. */
export function readyEndpoints(
  port: ServicePort,
  slices: readonly EndpointSlice[],
): ProxyEndpoint[] {
  const found = new Map<string, ProxyEndpoint>()
  for (const slice of slices) {
    const slicePort = slice.ports?.find(({ name }) => (name ?? '') === (port.name ?? ''))
    if (slicePort?.port === undefined || (slicePort.protocol ?? 'TCP') !== 'TCP') continue
    for (const { addresses, conditions, targetRef } of slice.endpoints ?? []) {
      const [host] = addresses
      if (host === undefined || conditions?.ready === false) continue
      const isPod = targetRef?.kind === 'Pod'
      const pod = isPod ? { pod: `${targetRef.namespace}/${targetRef.name}` } : {}
      found.set(withPort(host, slicePort.port), { host, port: slicePort.port, ...pod })
    }
  }
  return [...found.values()]
}

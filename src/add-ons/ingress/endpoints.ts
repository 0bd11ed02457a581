import type { Service, ServicePort } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { withPort } from '../../api/machinery/address-range'

/** Where a request can be sent. */
export interface Endpoint {
  /** An address, or the name behind an ExternalName. */
  readonly host: string
  readonly port: number
  /** `namespace/name`, if a pod has the address. */
  readonly pod?: string
}

/** As the lab names it. */
export const endpointName = ({ pod, host, port }: Endpoint): string => pod ?? withPort(host, port)

/** What a program that sends to pods itself knows of Services. */
export interface Backends {
  service(key: string): Service | undefined
  slices(key: string): readonly EndpointSlice[]
}

/** The ready endpoints behind one port of a Service. */
export function readyEndpoints(port: ServicePort, slices: readonly EndpointSlice[]): Endpoint[] {
  const found = new Map<string, Endpoint>()
  for (const slice of slices) {
    const own = slice.ports?.find(({ name }) => (name ?? '') === (port.name ?? ''))
    if (own?.port === undefined || (own.protocol ?? 'TCP') !== 'TCP') continue
    for (const { addresses, conditions, targetRef } of slice.endpoints ?? []) {
      const [host] = addresses
      if (host === undefined || conditions?.ready === false) continue
      const isPod = targetRef?.kind === 'Pod'
      const pod = isPod ? { pod: `${targetRef.namespace}/${targetRef.name}` } : {}
      found.set(withPort(host, own.port), { host, port: own.port, ...pod })
    }
  }
  return [...found.values()]
}

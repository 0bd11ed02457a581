// Labels and keys that the EndpointSlice controller and the mirroring controller share.
import type { EndpointPort, EndpointSlice } from '../../api/generated/discovery-v1'
import { serviceNameLabel } from '../../api/networking/endpoint-slice'

const managedByLabel = 'endpointslice.kubernetes.io/managed-by'

/**
 * Returns the labels that identify an EndpointSlice's Service and the controller that manages the
 * slice.
 */
export function sliceLabels(service: string, manager: string): { [label: string]: string } {
  return { [serviceNameLabel]: service, [managedByLabel]: manager }
}

/**
 * Returns the slice's Service as `namespace/name`, or '' if the slice has no Service or is not
 * managed by `manager`.
 */
export function serviceKeyOfSlice({ metadata }: EndpointSlice, manager: string): string {
  const name = metadata.labels?.[serviceNameLabel]
  if (!name || metadata.labels?.[managedByLabel] !== manager) return ''
  return `${metadata.namespace ?? ''}/${name}`
}

/** Returns a key that is equal for equal sets of ports, in any order. Upstream's `PortMapKey`. */
export function portsKey(ports: readonly EndpointPort[]): string {
  return ports
    .map(
      ({ name = '', protocol = 'TCP', port, appProtocol = '' }) =>
        `${name}/${protocol}/${port ?? ''}/${appProtocol}`,
    )
    .sort()
    .join(',')
}

import type { EndpointPort, EndpointSlice } from '../../api/generated/discovery-v1'

const serviceNameLabel = 'kubernetes.io/service-name'
const managedByLabel = 'endpointslice.kubernetes.io/managed-by'

/** What a slice says of itself: the Service that it is for, and the controller that keeps it. */
export function sliceLabels(service: string, manager: string): { [label: string]: string } {
  return { [serviceNameLabel]: service, [managedByLabel]: manager }
}

/** Key of the Service that a slice of this controller is for; '' for the slices of others. */
export function servedBy({ metadata }: EndpointSlice, manager: string): string {
  const name = metadata.labels?.[serviceNameLabel]
  if (!name || metadata.labels?.[managedByLabel] !== manager) return ''
  return `${metadata.namespace ?? ''}/${name}`
}

/** Equal for equal ports, whatever their order. */
export function portsKey(ports: readonly EndpointPort[]): string {
  return ports
    .map(
      ({ name = '', protocol = 'TCP', port, appProtocol = '' }) =>
        `${name}/${protocol}/${port ?? ''}/${appProtocol}`,
    )
    .sort()
    .join(',')
}

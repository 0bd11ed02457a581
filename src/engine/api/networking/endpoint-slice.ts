import type { EndpointSlice } from '../generated/discovery-v1'

/** discovery/v1's `LabelServiceName`: its value names the Service that an EndpointSlice belongs to. */
export const serviceNameLabel = 'kubernetes.io/service-name'

/** The `namespace/name` of a slice's Service. The name is empty if the slice has no such label. */
export function owningServiceKey({ metadata }: Pick<EndpointSlice, 'metadata'>): string {
  return `${metadata.namespace}/${metadata.labels?.[serviceNameLabel] ?? ''}`
}

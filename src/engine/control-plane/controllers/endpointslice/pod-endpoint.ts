import type { Endpoint, EndpointPort } from '../../../api/generated/discovery-v1'

/** One pod's endpoints and ports in a Service's EndpointSlices. */
export interface PodEndpoint {
  /**
   * The pod's endpoint in the Service's primary IP family. Undefined if the pod has no address in
   * that family.
   */
  readonly endpoint?: Endpoint | undefined
  /** The pod's endpoint in the secondary IP family of a dual-stack Service. */
  readonly secondary?: Endpoint
  readonly ports: readonly EndpointPort[]
  /** A key that is equal for equal sets of ports, used to group endpoints into slices. */
  readonly portsKey: string
}

import type { ClusterSpec } from '../../lab/spec/spec'

/** What the driver learns from its surroundings: on a real node, from flags and a metadata service. */
export interface DriverOptions {
  readonly spec: ClusterSpec
  /** The `host:port` of the API server, or of the load balancer in front of it. */
  readonly apiServer: string
  /** The `host:port` of the storage backend's API. */
  readonly backend: string
  /** Returns what the backend knows of a machine. Undefined if disks can't attach to it. */
  metadataOf(machine: string): { readonly zone?: string } | undefined
}

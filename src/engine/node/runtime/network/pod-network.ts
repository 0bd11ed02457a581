import type { Future } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import type { HopSink, NetworkPayload } from '../../../userland/net/network'
import type { HttpOutcome, PodPort } from '../../../userland/net/pod-port'
import type { HostPort } from '../cri'

/** The CNI plugin, as the runtime calls it. The composition root provides the implementation. */
export interface PodNetworkPlugin {
  /** Whether the plugin is configured. False until the node's pod CIDR is known. */
  readonly ready: boolean
  /** The first and last usable address of the pod CIDR, as in `10.244.1.1-10.244.1.254`. */
  readonly rangeSet?: string | undefined
  /** Sets the node's pod CIDR. Dual-stack CIDRs are comma-separated. */
  configure(podCidr: string): void
  /**
   * CNI ADD: assigns a sandbox one address per IP family. Undefined if the plugin is not configured
   * or the pod CIDR is exhausted.
   */
  attach(
    sandboxId: string,
    pod: PodPort,
    options: {
      readonly hostNetwork: boolean
      readonly hostPorts: readonly HostPort[]
      /** Whether the node's plugin doesn't implement NetworkPolicies. */
      readonly ignoresPolicies?: boolean
    },
  ): readonly [ip: string, secondIp?: string] | undefined
  /**
   * Returns the address of the same pod or node in the other IP family. Undefined if it has none.
   */
  otherFamily(ip: string): string | undefined
  /** Returns how many of the cluster's nodes forward a packet from an address on this node. */
  routersBetween?(from: string, to: string): number
  detach(sandboxId: string): void
  /**
   * Detaches all sandboxes. Called when a new shim starts, because no sandbox outlives its shim.
   */
  reset(): void
  /**
   * Creates the trace of a request from a pod (`namespace/name`), or from the machine if `pod` is
   * undefined. Returns undefined if requests aren't counted.
   */
  startTrace?(pod: string | undefined): HopSink | undefined
  /**
   * Sends a payload from a pod or node address to a host and port, and resolves with the outcome.
   */
  request(
    fromIp: string,
    to: { readonly host: string; readonly port: number },
    payload: NetworkPayload,
    timeout: Micros,
  ): Future<HttpOutcome>
}

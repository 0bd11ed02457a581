// The API of the simulated cloud provider, which the cloud-controller-manager and the cluster
// autoscaler call.
import type { Family } from '../../../api/networking/address-range'
import type { Micros } from '../../../sim/time'

/** The name of the machine that represents the cloud provider. */
export const providerName = 'cloud'
export const providerPort = 443

/** A virtual machine, as the provider's API reports it. */
export interface Instance {
  readonly id: string
  /** The instance's host name, which is also the name of its Node. */
  readonly name: string
  readonly type: string
  readonly zone: string
  readonly region: string
  /** The `spec.providerID` of the instance's Node. */
  readonly providerId: string
  readonly state: 'pending' | 'running' | 'stopping' | 'stopped'
  readonly ip: string
}

/** A resizable group of identical instances, like an AWS Auto Scaling group. */
export interface InstanceGroup {
  readonly name: string
  readonly type: string
  readonly cpu: string
  readonly memory: string
  /** The pod capacity of each Node in the group. */
  readonly pods: number
  readonly min: number
  readonly max: number
  /** The group's current target size. */
  readonly size: number
  readonly members: readonly string[]
  /** The zone of each member, in the order of `members`. Empty strings in a region without zones. */
  readonly memberZones: readonly string[]
  /** The zones in which the group can create instances, starting with the one that is next in turn. */
  readonly zones: readonly string[]
  /** The keys of the Node labels whose value is the instance's zone. */
  readonly zoneKeys: readonly string[]
  /** The hourly price of one instance, in thousandths of a dollar. */
  readonly millsPerHour: number
  /** The labels of the group's Nodes. The autoscaler needs them to scale up an empty group. */
  readonly labels: { readonly [label: string]: string }
}

export interface BalancerPort {
  readonly protocol: string
  readonly port: number
  /** The node port to which the load balancer forwards this port's traffic. */
  readonly nodePort: number
}

/** The desired configuration of a load balancer. */
export interface LoadBalancerSpec {
  readonly name: string
  /**
   * The Service, as `namespace/name`. The provider's console shows it as the load balancer's tag.
   */
  readonly service: string
  /**
   * The requested public address (`spec.loadBalancerIP`). Creation fails if the address isn't free.
   */
  readonly ip?: string
  /** The IP families for which the load balancer gets an address. */
  readonly families: readonly Family[]
  readonly ports: readonly BalancerPort[]
  readonly sourceRanges: readonly string[]
  /** Whether a client's connections always go to the same node (`sessionAffinity: ClientIP`). */
  readonly hasClientAffinity: boolean
  /** Whether backends see the client's address as the source (`externalTrafficPolicy: Local`). */
  readonly preservesClientIp: boolean
  /** The port and path of the HTTP health check that is sent to each target. */
  readonly health: { readonly port: number; readonly path: string }
  /** The names of the instances that receive the traffic. */
  readonly targets: readonly string[]
}

export interface CloudRoute {
  readonly cidr: string
  /** The name of the instance that the CIDR is routed to. */
  readonly target: string
}

interface Addresses {
  readonly ips: readonly string[]
  /** The DNS name that clients use instead of `ips`. Undefined if they use the addresses. */
  readonly hostname: string | undefined
}

/**
 * The instances that a resize failed to create, with the error that the autoscaler reports for
 * them.
 */
export interface ResizeShortfall {
  readonly count: number
  readonly code: string
  readonly message: string
}

/** The operations of the provider's API, each with the types of its parameters and its result. */
export interface Operations {
  readonly getInstance: { readonly params: { readonly name: string }; readonly result: Instance }
  readonly listInstances: { readonly params: object; readonly result: readonly Instance[] }
  readonly deleteInstance: { readonly params: { readonly name: string }; readonly result: null }
  readonly listGroups: { readonly params: object; readonly result: readonly InstanceGroup[] }
  readonly resizeGroup: {
    readonly params: {
      readonly name: string
      readonly size: number
      /** The zone of each new instance. By default, instances go round the zones. */
      readonly zones?: readonly string[]
    }
    readonly result: { readonly unmet?: ResizeShortfall }
  }
  readonly getBalancer: {
    readonly params: { readonly name: string }
    readonly result: Addresses
  }
  /** Creates the load balancer, or updates it if it exists. */
  readonly putBalancer: { readonly params: LoadBalancerSpec; readonly result: Addresses }
  /** Replaces the targets of an existing load balancer. Never creates a load balancer. */
  readonly setTargets: {
    readonly params: { readonly name: string; readonly targets: readonly string[] }
    readonly result: Addresses
  }
  readonly deleteBalancer: { readonly params: { readonly name: string }; readonly result: null }
  readonly listRoutes: { readonly params: object; readonly result: readonly CloudRoute[] }
  readonly putRoute: { readonly params: CloudRoute; readonly result: null }
  readonly deleteRoute: { readonly params: { readonly cidr: string }; readonly result: null }
}

export type CloudOperation = keyof Operations

export interface ProviderRequest<O extends CloudOperation = CloudOperation> {
  readonly operation: O
  readonly params: Operations[O]['params']
}

export type ProviderErrorCode =
  | 'NotFound'
  | 'LimitExceeded'
  | 'InvalidParameter'
  | 'RequestLimitExceeded'
  | 'InternalError'
  /** The provider's API did not respond. The client sets this code itself. */
  | 'Unreachable'

export interface ProviderError {
  readonly code: ProviderErrorCode
  readonly message: string
  /**
   * The complete error string in the provider's own format, with its own error code. If set, logs
   * and events use it instead of `code` and `message`.
   */
  readonly text?: string
}

export type ProviderResult<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: ProviderError }

/** The client's request timeout, which is longer than the slowest operation. */
export const providerTimeout: Micros = 60_000_000

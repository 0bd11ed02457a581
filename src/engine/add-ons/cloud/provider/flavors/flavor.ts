import type { QuotaName } from '../../../../lab/state'

/** The facts from which an instance's Node name and labels are derived. */
export interface InstanceIdentity {
  /** The worker's number, starting at 1. Numbers are never reused. */
  readonly number: number
  readonly ip: string
  readonly group: string
  readonly region: string
}

export interface NamedInstance {
  readonly id: string
  readonly name: string
  readonly zone: string
  readonly region: string
}

/** Describes a request that would exceed one of the account's quotas. */
export interface QuotaReached {
  readonly quota: QuotaName
  readonly max: number
  readonly used: number
  /** The amount of the quota that the rejected request needs, on top of `used`. */
  readonly requested: number
  readonly region: string
}

/**
 * The names, labels, error messages and kind of load balancer of one cloud provider. All other behavior is the same for
 * every provider.
 */
export interface ProviderFlavor {
  /** The name of the node group that holds a cluster's initial workers. */
  readonly firstGroup: string
  /** The OS image that the provider's Nodes report, and the suffix of their Kubernetes version. */
  readonly system?: { readonly osImage: string; readonly release: string }
  nodeName(instance: InstanceIdentity): string
  /** The labels that a Node registers with, before any controller has seen it. */
  nodeLabels(instance: InstanceIdentity): { readonly [label: string]: string }
  /** The provider's name for an instance of this size. Undefined if it offers no such type. */
  instanceType(cores: number, gibs: number): string | undefined
  providerId(instance: NamedInstance): string
  /**
   * Returns the DNS name of a load balancer, if this provider's are proxies without a fixed address.
   * Undefined if they forward packets, at an address of their own.
   */
  proxyHostname?(name: string, region: string): string
  /** Formats the provider's quota error, as it appears in controllers' events and logs. */
  formatQuotaError(reached: QuotaReached): string
  /**
   * The error that the autoscaler reports when a quota prevents some of a resize's instances.
   * `message` defaults to the quota error. Undefined if this provider's resizes create all
   * instances or none.
   */
  readonly outOfQuota?: { readonly code: string; readonly message?: string }
}

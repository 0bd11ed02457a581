import type { QuotaName } from '../../../../lab/state'

/** An instance that is to get names and labels. */
export interface InstancePlace {
  /** From 1: none is given twice. */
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

/** A limit of the account that was reached. */
export interface QuotaReached {
  readonly quota: QuotaName
  readonly max: number
  readonly used: number
  /** So much more was asked for. */
  readonly wanted: number
  readonly region: string
}

/** How a provider calls what it rents out, and what it says: all else is the same everywhere. */
export interface Manner {
  /** The group that a cluster's first workers are in. */
  readonly firstGroup: string
  /** What its machines run, as their Nodes tell it. */
  readonly system?: { readonly osImage: string; readonly release: string }
  nodeName(place: InstancePlace): string
  /** Those that come with the machine, before any controller looks at it. */
  nodeLabels(place: InstancePlace): { readonly [label: string]: string }
  instanceType(cores: number, gibs: number): string | undefined
  providerId(instance: NamedInstance): string
  /** As it stands in the errors of controllers. */
  quotaText(reached: QuotaReached): string
  /**
   * Instances of a growing group that a quota has no room for, as the autoscaler tells of them; the
   * message is the quota's, unless given. Missing: the group gets all that it asked for, or none.
   */
  readonly outOfQuota?: { readonly code: string; readonly message?: string }
}

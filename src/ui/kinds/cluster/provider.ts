import type { ManagedName } from '#engine/lab/spec/spec'
import type { BalancerState, ProviderApiState, ProviderState, QuotaName } from '#engine/lab/state'
import { formatCount } from '../../base/words'

const managers: { readonly [name in ManagedName]: string } = {
  plain: 'the provider',
  gke: 'GKE',
  eks: 'EKS',
  aks: 'AKS',
}

/** Returns the display name of the service that manages hosted masters, such as `GKE`. */
export const managerName = (managed: ManagedName): string => managers[managed]

export const quotaLabels: { readonly [name in QuotaName]: string } = {
  instances: 'Instances',
  cpus: 'CPUs',
  loadBalancers: 'Load balancers',
  diskGib: 'Disks (GiB)',
}

/**
 * The Subject that selects the cloud provider. A cluster has at most one provider, so the key is
 * constant.
 */
export const providerSubject = { kind: 'provider', key: 'cloud' } as const

export interface ProviderView {
  readonly tone: 'green' | 'amber' | 'red'
  /** The state of the provider's API: `working`, `throttled` or `failing`. */
  readonly word: string
  readonly sentence: string
  /** The hourly cost of the cluster's cloud resources, such as `$0.56/h`. */
  readonly price: string
  /** A summary of the cluster's cloud resources, such as `3 instances · 1 balancer`. */
  readonly counts: string
}

const views: {
  readonly [state in ProviderApiState]: Pick<ProviderView, 'tone' | 'word' | 'sentence'>
} = {
  ok: {
    tone: 'green',
    word: 'working',
    sentence:
      "The provider's API answers. Nodes, addresses, and load balancers are kept up to date.",
  },
  throttled: {
    tone: 'amber',
    word: 'throttled',
    sentence: "The provider's API answers one request in 10 s. Changes take much longer.",
  },
  failing: {
    tone: 'red',
    word: 'failing',
    sentence:
      "The provider's API returns errors. What runs keeps running, but nothing can be created, changed, or deleted.",
  },
}

export const priceText = (mills: number): string => `$${(mills / 1000).toFixed(2)}/h`

export function providerView({
  api,
  instances,
  balancers,
  millsPerHour,
}: ProviderState): ProviderView {
  const machines = formatCount(instances.length, 'instance')
  return {
    ...views[api],
    price: priceText(millsPerHour),
    counts: `${machines} · ${formatCount(balancers.length, 'balancer')}`,
  }
}

/** Formats the health of a load balancer's targets, such as `2 of 3 healthy`. */
export function targetsText({ targets }: BalancerState): string {
  const healthy = targets.filter(({ isHealthy }) => isHealthy).length
  return `${healthy} of ${targets.length} healthy`
}

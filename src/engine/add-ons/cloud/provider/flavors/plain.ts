import type { ProviderFlavor } from './flavor'

const units = {
  instances: 'instances',
  cpus: 'CPUs',
  loadBalancers: 'load balancers',
  diskGib: 'GiB of disks',
}

/** A generic cloud provider that imitates no vendor. */
export const plain: ProviderFlavor = {
  firstGroup: 'workers',
  nodeName: ({ number }) => `worker-${number}`,
  nodeLabels: () => ({}),
  instanceType: (cores, gibs) => (gibs === cores * 2 ? `standard-${cores}` : undefined),
  providerId: ({ id, zone, region }) => `kubarium://${region}/${zone}/${id}`,
  formatQuotaError: ({ quota, max }) =>
    `LimitExceeded: You have reached your quota of ${max} ${units[quota]}.`,
  outOfQuota: { code: 'OutOfResource.LimitExceeded' },
}

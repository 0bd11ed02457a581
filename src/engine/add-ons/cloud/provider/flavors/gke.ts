import { hash32 } from '../../../../sim/random'
import type { ProviderFlavor } from './flavor'

/**
 * The alphabet of the random-looking suffix of a node name. Each worker number maps to a different
 * suffix.
 */
const alphabet = '0123456789bcdfghjklmnpqrstvwxz'
const suffixLength = 4
/**
 * A multiplier that scatters consecutive worker numbers. It is coprime to the alphabet's size, so
 * suffixes don't collide.
 */
const stride = 104_729

function suffix(number: number): string {
  let rest = (number * stride) % alphabet.length ** suffixLength
  let text = ''
  for (let at = 0; at < suffixLength; at++) {
    text += alphabet[rest % alphabet.length]
    rest = Math.floor(rest / alphabet.length)
  }
  return text
}

const quotas = {
  instances: 'INSTANCES',
  cpus: 'CPUS',
  loadBalancers: 'FORWARDING_RULES',
  diskGib: 'SSD_TOTAL_GB',
}
const families: { readonly [gibsPerCore: number]: string } = {
  1: 'highcpu',
  4: 'standard',
  8: 'highmem',
}

/** The names, labels and quota errors of Google Kubernetes Engine. */
export const gke: ProviderFlavor = {
  firstGroup: 'default-pool',
  system: { osImage: 'Container-Optimized OS from Google', release: '-gke.1000' },
  nodeName: ({ number, group }) => {
    const template = hash32(`gke ${group}`).toString(16).padStart(8, '0')
    return `gke-kubarium-${group}-${template}-${suffix(number)}`
  },
  nodeLabels: ({ group }) => ({
    'cloud.google.com/gke-nodepool': group,
    'cloud.google.com/gke-os-distribution': 'cos',
    'cloud.google.com/machine-family': 'e2',
  }),
  instanceType: (cores, gibs) => {
    const family = families[gibs / cores]
    return family ? `e2-${family}-${cores}` : `e2-custom-${cores}-${Math.round(gibs * 1024)}`
  },
  providerId: ({ zone, name }) => `gce://kubarium/${zone}/${name}`,
  formatQuotaError: ({ quota, max, region }) =>
    `googleapi: Error 403: Quota '${quotas[quota]}' exceeded. Limit: ${max}.0 in region ${region}., quotaExceeded`,
  outOfQuota: { code: 'OutOfResource.QUOTA_EXCEEDED' },
}

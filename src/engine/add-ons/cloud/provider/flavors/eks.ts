import type { QuotaName } from '../../../../lab/state'
import { hash32 } from '../../../../sim/random'
import type { ProviderFlavor } from './flavor'

/**
 * The size part of an EC2 instance type, by core count. The family part depends on the memory per
 * core.
 */
const sizes: { readonly [cores: number]: string } = {
  2: 'large',
  4: 'xlarge',
  8: '2xlarge',
  16: '4xlarge',
  32: '8xlarge',
  64: '16xlarge',
}
const families: { readonly [gibsPerCore: number]: string } = { 2: 'c5', 4: 'm5', 8: 'r5' }
const account = '123456789012'

/**
 * The domain of EC2's private DNS names. Only us-east-1, the oldest region, omits the region's
 * name.
 */
const domainOf = (region: string) =>
  region === 'us-east-1' ? 'ec2.internal' : `${region}.compute.internal`

const quotaErrors: { readonly [quota in QuotaName]: (max: number) => string } = {
  loadBalancers: () => `TooManyLoadBalancers: Exceeded quota of account ${account}`,
  cpus: (max) =>
    `VcpuLimitExceeded: You have requested more vCPU capacity than your current vCPU limit of ${max} allows for the instance bucket that the specified instance type belongs to.`,
  instances: (max) =>
    `InstanceLimitExceeded: You have requested more instances than your current instance limit of ${max} allows for the specified instance type.`,
  diskGib: (max) =>
    `VolumeLimitExceeded: You have exceeded your maximum gp2 storage limit of ${Number((max / 1024).toFixed(3))} TiB in this region. Please contact AWS Support to request an Elastic Block Store service limit increase.`,
}

/** The names, labels and quota errors of Amazon Elastic Kubernetes Service. */
export const eks: ProviderFlavor = {
  firstGroup: 'ng-1',
  system: { osImage: 'Amazon Linux 2023', release: '-eks-1000abc' },
  nodeName: ({ ip, region }) => `ip-${ip.replaceAll('.', '-')}.${domainOf(region)}`,
  nodeLabels: ({ group }) => ({
    'eks.amazonaws.com/capacityType': 'ON_DEMAND',
    'eks.amazonaws.com/nodegroup': group,
    'eks.amazonaws.com/nodegroup-image': `ami-0${hash32('image').toString(16).padStart(16, '0')}`,
  }),
  instanceType: (cores, gibs) => {
    const [family, size] = [families[gibs / cores], sizes[cores]]
    return family && size ? `${family}.${size}` : undefined
  },
  providerId: ({ zone, id }) => `aws:///${zone}/${id}`,
  // By default, a Service gets a Classic Load Balancer.
  proxyHostname: (name, region) => `${name}-${hash32(name) >>> 1}.${region}.elb.amazonaws.com`,
  formatQuotaError: ({ quota, max }) => quotaErrors[quota](max),
  outOfQuota: {
    code: 'OutOfResource.placeholder-cannot-be-fulfilled',
    message: 'AWS cannot provision any more instances for this node group',
  },
}

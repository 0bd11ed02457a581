import { hash32 } from '../../../../sim/random'
import type { ProviderFlavor } from './flavor'

const families: { readonly [gibsPerCore: number]: readonly [string, string] } = {
  2: ['F', 's_v2'],
  4: ['D', 's_v5'],
  8: ['E', 's_v5'],
}
const subscription = '00000000-0000-0000-0000-000000000000'
/**
 * The number of digits in the name of an Azure VM scale set, and in the base-36 instance number
 * that a node name appends to it.
 */
const setDigits = 8
const machineDigits = 6

const setOf = (group: string) =>
  `aks-${group}-${String(hash32('aks') % 10 ** setDigits).padStart(setDigits, '0')}-vmss`

const resourceGroup = (region: string) => `MC_kubarium_kubarium_${region}`

const units = {
  instances: 'Total Regional VMs',
  cpus: 'Total Regional Cores',
  diskGib: 'Standard SSD Disk Size (GiB)',
}

/** The names, labels and quota errors of Azure Kubernetes Service. */
export const aks: ProviderFlavor = {
  firstGroup: 'nodepool1',
  system: { osImage: 'Ubuntu 24.04.3 LTS', release: '' },
  nodeName: ({ number, group }) =>
    `${setOf(group)}${(number - 1).toString(36).padStart(machineDigits, '0')}`,
  nodeLabels: ({ group, region }) => ({
    agentpool: group,
    'kubernetes.azure.com/agentpool': group,
    'kubernetes.azure.com/cluster': resourceGroup(region),
    'kubernetes.azure.com/mode': group === 'nodepool1' ? 'system' : 'user',
    'kubernetes.azure.com/nodepool-type': 'VirtualMachineScaleSets',
    'kubernetes.azure.com/os-sku': 'Ubuntu',
  }),
  instanceType: (cores, gibs) => {
    const [family, version] = families[gibs / cores] ?? []
    return family && `Standard_${family}${cores}${version}`
  },
  providerId: ({ name, region }) => {
    const set = name.slice(0, -machineDigits)
    const machine = Number.parseInt(name.slice(-machineDigits), 36)
    const group = `/subscriptions/${subscription}/resourceGroups/${resourceGroup(region).toLowerCase()}`
    const type = 'providers/Microsoft.Compute/virtualMachineScaleSets'
    return `azure://${group}/${type}/${set}/virtualMachines/${machine}`
  },
  formatQuotaError: ({ quota, max, used, requested }) =>
    quota === 'loadBalancers'
      ? `Code="PublicIPCountLimitReached" Message="Cannot create more than ${max} public IP addresses for this subscription in this region."`
      : `Code="OperationNotAllowed" Message="Operation could not be completed as it results in exceeding approved ${units[quota]} quota. Maximum allowed: ${max}, Current in use: ${used}, Additional requested: ${requested}."`,
}

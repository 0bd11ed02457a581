import type { KubeletConfiguration } from './configuration'

/**
 * Replaces the reserved CPU with the number of CPUs in `reservedSystemCPUs`, a list such as `0-1,3`.
 * Returns the error for an invalid list. The kubelet's `getReservedCPUs`.
 */
export function withReservedCpus(
  configuration: KubeletConfiguration,
  cpuCount: number,
): KubeletConfiguration | string {
  const { reservedSystemCPUs: list, systemReserved } = configuration
  if (list === '') return configuration
  const reserved = new Set<number>()
  for (const range of list.split(',')) {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? []
    if (first === undefined || Number(first) > Number(last))
      return `unable to parse reserved-cpus list: invalid range "${range}"`
    if (Number(last) >= cpuCount)
      return `reserved-cpus: ${list} is not a subset of online-cpus: 0-${cpuCount - 1}`
    for (let cpu = Number(first); cpu <= Number(last); cpu++) reserved.add(cpu)
  }
  const { cpu: _, ...kubeReserved } = configuration.kubeReserved
  const cpu = String(reserved.size)
  return { ...configuration, kubeReserved, systemReserved: { ...systemReserved, cpu } }
}

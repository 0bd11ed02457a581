// The text of `/metrics/cadvisor`: cAdvisor's `PrometheusCollector`, with the kubelet's labels.

import { qosClass } from '../../../api/kinds/pod/qos'
import type { PodStats, StatsUsage, Throttling } from '../../../api/kubelet-stats'
import { mustQuantity, quantityValue } from '../../../api/machinery/quantity'
import { cfsPeriod, quotaOf, sharesOf } from '../../../sim/cpu-weights'
import type { MachineHost } from '../../../sim/process'
import { machineIds } from '../../../userland/linux/machine-ids'
import type { ContainerLimits, Cri } from '../../runtime/cri'
import { sandboxOf } from '../pod-view'
import { formatFloat } from './resource-metrics'
import type { KubeletServerHost } from './server-host'

interface CgroupSample extends StatsUsage, ContainerLimits {
  readonly labels: { readonly [name: string]: string }
  readonly throttling?: Throttling
}

/** Returns a metric's value. Undefined if the cgroup has no such series. */
type Reader = (cgroup: CgroupSample) => number | undefined

const ifLimited =
  (read: (throttling: Throttling, limitMillis: number) => number): Reader =>
  ({ throttling, cpuLimitMillis }) =>
    throttling && cpuLimitMillis ? read(throttling, cpuLimitMillis) : undefined

const metrics: { readonly [name: string]: Reader } = {
  cpu_cfs_periods_total: ifLimited(({ periods }) => periods),
  cpu_cfs_throttled_periods_total: ifLimited(({ throttledPeriods }) => throttledPeriods),
  cpu_cfs_throttled_seconds_total: ifLimited(({ throttledMicros }) => throttledMicros / 1e6),
  cpu_usage_seconds_total: ({ cpuMicros }) => cpuMicros / 1e6,
  memory_usage_bytes: ({ workingSetBytes }) => workingSetBytes,
  memory_working_set_bytes: ({ workingSetBytes }) => workingSetBytes,
  // cAdvisor counts a kill in the victim's own cgroup, which `memory.oom.group` ends with it.
  oom_events_total: () => 0,
  spec_cpu_period: ({ throttling }) => (throttling ? cfsPeriod : 0),
  spec_cpu_quota: ifLimited((_, limitMillis) => quotaOf(limitMillis)),
  spec_cpu_shares: ({ throttling, cpuRequestMillis = 0 }) =>
    throttling && sharesOf(cpuRequestMillis),
  spec_memory_limit_bytes: ({ memoryLimitBytes = 0 }) => memoryLimitBytes,
  start_time_seconds: ({ startedAt }) => Math.floor(startedAt / 1e6),
}

const rootLabels = { container: '', id: '/', image: '', name: '', namespace: '', pod: '' }

/** Returns the cgroups of a pod and its containers, with the paths of the systemd cgroup driver. */
function cgroupsOf(cri: Cri, pod: PodStats, qos: string): readonly CgroupSample[] {
  const parent = qos === 'Guaranteed' ? 'kubepods' : `kubepods-${qos.toLowerCase()}`
  const slices = new Set(['kubepods', parent, `${parent}-pod${pod.uid.replaceAll('-', '_')}`])
  const path = [...slices].map((slice) => `/${slice}.slice`).join('')
  const labels = { ...rootLabels, id: path, namespace: pod.namespace, pod: pod.name }
  const containers = pod.containers.map((stats) => {
    const { config, imageName: image = '' } = cri.container(stats.id) ?? {}
    const id = `${path}/${cri.name === 'containerd' ? 'cri-containerd' : cri.process}-${stats.id}.scope`
    const own = { container: stats.name, id, image, name: stats.id }
    return { ...config, ...stats, labels: { ...labels, ...own } }
  })
  return [{ ...sandboxOf(cri.pod(pod.uid))?.config.limits, ...pod, labels }, ...containers]
}

function formatMetric(name: string, read: Reader, cgroups: readonly CgroupSample[]): string[] {
  const extra = name === 'cpu_usage_seconds_total' ? ['cpu="total"'] : []
  return cgroups.flatMap((cgroup) => {
    const value = read(cgroup)
    if (value === undefined) return []
    const labels = Object.entries(cgroup.labels).map(([label, text]) => `${label}="${text}"`)
    return `container_${name}{${[...labels, ...extra].sort()}} ${formatFloat(value)}`
  })
}

/** cAdvisor's `PrometheusMachineCollector`. */
function formatMachineMetrics({ options }: KubeletServerHost, machine: MachineHost): string[] {
  const { bootID, machineID, systemUUID } = machineIds(options.nodeName, machine.bootCount)
  const labels = `boot_id="${bootID}",machine_id="${machineID}",system_uuid="${systemUUID}"`
  const values = {
    machine_cpu_cores: quantityValue(mustQuantity(options.capacity.cpu)),
    machine_memory_bytes: quantityValue(mustQuantity(options.capacity.memory)),
    machine_swap_bytes: options.swapBytes ?? 0,
  }
  return Object.entries(values).map(
    ([name, value]) => `# TYPE ${name} gauge\n${name}{${labels}} ${formatFloat(value)}\n`,
  )
}

export function formatCadvisorMetrics(host: KubeletServerHost, machine: MachineHost): string {
  const { cri } = host
  const scrapeError = `# TYPE container_scrape_error gauge\ncontainer_scrape_error ${cri ? 0 : 1}\n`
  if (!cri) return scrapeError
  const stats = cri.stats()
  const classes = new Map(host.pods().map(({ metadata, spec }) => [metadata.uid, qosClass(spec)]))
  const cgroups = [
    { ...stats, memoryLimitBytes: cri.nodeUsage().memory.capacityBytes, labels: rootLabels },
    ...stats.pods.flatMap((pod) => cgroupsOf(cri, pod, classes.get(pod.uid) ?? 'Burstable')),
  ]
  const families = Object.entries(metrics).map(([name, read]) => {
    const timestamp = /^(spec|start)_/.test(name) ? '' : ` ${Math.floor(stats.at / 1000)}`
    const lines = formatMetric(name, read, cgroups).map((line) => `${line}${timestamp}\n`)
    const type = name.endsWith('_total') ? 'counter' : 'gauge'
    return lines.length > 0 ? `# TYPE container_${name} ${type}\n${lines.sort().join('')}` : ''
  })
  return [...families, scrapeError, ...formatMachineMetrics(host, machine)].sort().join('')
}

// The text of `/metrics/resource`: the kubelet's `resourceMetricsCollector`.
import type { NodeStats, StatsUsage } from '../../../api/kubelet-stats'

interface Sample {
  /** The sample's labels in braces. Empty for the node. */
  readonly labels: string
  readonly usage: StatsUsage
}

interface Family {
  readonly name: string
  readonly type: 'counter' | 'gauge'
  readonly help: string
  readonly lines: readonly string[]
}

/** Formats a number as Go's `strconv.FormatFloat(value, 'g', -1, 64)` does. */
export function formatFloat(value: number): string {
  const [digits, exponent] = value.toExponential().split('e') as [string, string]
  const power = Number(exponent)
  if (power >= -4 && power < 6) return String(value)
  return `${digits}e${exponent[0]}${exponent.slice(1).padStart(2, '0')}`
}

function usageFamilies(scope: string, samples: readonly Sample[], timestamp: number): Family[] {
  const lines = (valueIn: (usage: StatsUsage) => number) =>
    samples.map(({ labels, usage }) => `${labels} ${formatFloat(valueIn(usage))} ${timestamp}`)
  return [
    {
      name: `${scope}_cpu_usage_seconds_total`,
      type: 'counter',
      help: `Cumulative cpu time consumed by the ${scope} in core-seconds`,
      lines: lines(({ cpuMicros }) => cpuMicros / 1e6),
    },
    {
      name: `${scope}_memory_working_set_bytes`,
      type: 'gauge',
      help: `Current working set of the ${scope} in bytes`,
      lines: lines(({ workingSetBytes }) => workingSetBytes),
    },
  ]
}

function familiesOf(stats: NodeStats): Family[] {
  const timestamp = Math.floor(stats.at / 1000)
  const pods: Sample[] = []
  const containers: Sample[] = []
  for (const pod of stats.pods) {
    const labels = `namespace="${pod.namespace}",pod="${pod.name}"`
    pods.push({ labels: `{${labels}}`, usage: pod })
    for (const usage of pod.containers) {
      containers.push({ labels: `{container="${usage.name}",${labels}}`, usage })
    }
  }
  const startTimes: Family = {
    name: 'container_start_time_seconds',
    type: 'gauge',
    help: 'Start time of the container since unix epoch in seconds',
    lines: containers.map(({ labels, usage }) => `${labels} ${formatFloat(usage.startedAt / 1e6)}`),
  }
  return [
    ...usageFamilies('container', containers, timestamp),
    startTimes,
    ...usageFamilies('node', [{ labels: '', usage: stats }], timestamp),
    ...usageFamilies('pod', pods, timestamp),
  ]
}

/** `stats` is undefined if the runtime is down. */
export function formatResourceMetrics(stats: NodeStats | undefined): string {
  const scrapeError: Family = {
    name: 'resource_scrape_error',
    type: 'gauge',
    help: '1 if there was an error while getting container metrics, 0 otherwise',
    lines: [stats ? ' 0' : ' 1'],
  }
  return [...(stats ? familiesOf(stats) : []), scrapeError]
    .filter(({ lines }) => lines.length > 0)
    .map(({ name, type, help, lines }) => {
      const samples = lines.toSorted().map((line) => `${name}${line}\n`)
      return `# HELP ${name} [STABLE] ${help}\n# TYPE ${name} ${type}\n${samples.join('')}`
    })
    .join('')
}

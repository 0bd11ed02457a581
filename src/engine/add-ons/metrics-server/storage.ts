// Keeps the last two scrapes, and calculates CPU rates from them: metrics-server's `pkg/storage`.
// It calculates only when a client asks, so a scrape costs nothing per pod.
import type { Node, Pod } from '../../api/generated/core-v1'
import type { NodeStats, PodStats, StatsUsage } from '../../api/kubelet-stats'
import { formatQuantity, mustQuantity, quantityOf } from '../../api/machinery/quantity'
import { formatTime } from '../../api/machinery/time'
import type { NodeMetrics, PodMetrics, ResourceUsage } from '../../api/metrics'
import type { KubeObject } from '../../api/object'
import { type Micros, seconds } from '../../sim/time'
import { formatGoDuration } from '../../std/go-duration'

/** The stats of one scrape, by node name. */
export type Batch = ReadonlyMap<string, NodeStats>

/** A container this old can be measured from its start, without an earlier sample. */
const freshContainerAgeMin = seconds(10)

function usageBetween(cpuMicrosBefore: number, last: StatsUsage, window: Micros): ResourceUsage {
  const nanocores = Math.trunc((Math.max(last.cpuMicros - cpuMicrosBefore, 0) / window) * 1e9)
  return {
    cpu: formatQuantity(mustQuantity(`${nanocores}n`)),
    memory: formatQuantity(quantityOf(last.workingSetBytes, 'BinarySI')),
  }
}

/** The kubelet's timestamps have millisecond precision. */
const formatWindow = (window: Micros): string => formatGoDuration(Math.round(window / 1000) * 1e6)

function metadataOf({ metadata }: KubeObject, now: Micros): KubeObject['metadata'] {
  const { name, namespace, labels } = metadata
  return { name, namespace, creationTimestamp: formatTime(now), labels }
}

function findPod(stats: NodeStats | undefined, { metadata }: Pod): PodStats | undefined {
  return stats?.pods.findLast(
    ({ name, namespace }) => name === metadata.name && namespace === metadata.namespace,
  )
}

export class MetricsStorage {
  readonly #resolution: Micros
  #last: Batch = new Map()
  #previous: Batch = new Map()

  constructor(resolution: Micros) {
    this.#resolution = resolution
  }

  /** Whether any node has the two samples that a rate needs. */
  get isReady(): boolean {
    for (const name of this.#last.keys()) if (this.#previous.has(name)) return true
    return false
  }

  /** Stores a scrape. A node that is missing from it has no metrics until it is in two more. */
  store(batch: Batch): void {
    this.#previous = this.#last
    this.#last = batch
  }

  /** Undefined unless the node answered the last two scrapes, without a reboot between them. */
  nodeMetrics(node: Node, now: Micros): NodeMetrics | undefined {
    const last = this.#last.get(node.metadata.name)
    const previous = this.#previous.get(node.metadata.name)
    if (!last || !previous || last.at <= previous.at) return undefined
    if (last.cpuMicros < previous.cpuMicros) return undefined
    const window = last.at - previous.at
    return {
      metadata: metadataOf(node, now),
      timestamp: formatTime(last.at),
      window: formatWindow(window),
      usage: usageBetween(previous.cpuMicros, last, window),
    }
  }

  /** Undefined unless every running container of the pod has two samples since its last start. */
  podMetrics(pod: Pod, now: Micros): PodMetrics | undefined {
    const last = this.#last.get(pod.spec.nodeName ?? '')
    const previous = this.#previous.get(pod.spec.nodeName ?? '')
    const earlier = findPod(previous, pod)?.containers
    const containers: PodMetrics['containers'][number][] = []
    let window = 0
    for (const container of findPod(last, pod)?.containers ?? []) {
      const { at } = last as NodeStats
      const age = at - container.startedAt
      const before = earlier?.find(({ id }) => id === container.id)
      const isFresh = age >= freshContainerAgeMin && age < this.#resolution
      window = isFresh ? age : at - (previous?.at ?? at)
      if ((!isFresh && !before) || window <= 0) return undefined
      const usage = usageBetween(isFresh ? 0 : (before?.cpuMicros ?? 0), container, window)
      containers.push({ name: container.name, usage })
    }
    if (!last || containers.length === 0) return undefined
    const timestamp = formatTime(last.at)
    return { metadata: metadataOf(pod, now), timestamp, window: formatWindow(window), containers }
  }
}

// The sentences in the New cluster dialog that explain the consequences of the chosen spec.

import { hasUntaintedMasters } from '#engine/lab/spec/installers'
import { type ClusterSpec, hasApiBalancer, isExam, managedOf } from '#engine/lab/spec/spec'
import { capitalize } from '../base/words'

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven']

/** Explains the quorum and fault tolerance of this many masters. */
export function explainMasters(masters: number): string {
  const quorum = Math.floor(masters / 2) + 1
  const survives = masters - quorum
  const count = NUMBERS[masters] ?? String(masters)
  const head = `${capitalize(count)} master${masters === 1 ? '' : 's'}`
  if (masters === 1)
    return `${head}. Every write needs it, so if it fails, the control plane stops.`
  if (masters === 2)
    return `${head}. Every write needs both (the quorum), so if either fails, the control plane stops.`
  const comparison = masters % 2 === 0 ? `, the same as with ${NUMBERS[masters - 1]} masters` : ''
  return `${head}. A write needs ${NUMBERS[quorum]} of them (the quorum), so etcd survives the loss of ${NUMBERS[survives]}${comparison}.`
}

/**
 * The wall-clock seconds until a cluster with this many workers is Ready, on a two-core computer.
 * Measured; from 1,000 workers on, estimated from CPU time.
 */
const BOOT_SECONDS: readonly (readonly [workers: number, seconds: number])[] = [
  [0, 0.5],
  [30, 1.3],
  [100, 3],
  [300, 10],
  [1000, 20],
  [5000, 100],
]

/** The engine's memory use per worker, without user pods. */
const WORKER_KILOBYTES = 340
/** The number of workers from which the explanation mentions memory use. */
const MEMORY_HINT_MIN_WORKERS = 500

/** Explains the consequences of this many workers. Empty for an ordinary size. */
function explainWorkers(workers: number): string {
  if (workers === 0) return 'No workers. Your pods stay Pending because the masters are tainted.'
  if (workers < 20)
    return `${workers === 1 ? "With one worker, pods can't move when it fails." : ''}`
  const seconds = bootSeconds(workers)
  const about = seconds < 2 ? 'about a second' : `about ${Math.round(seconds)} s`
  const gigabytes = (workers * WORKER_KILOBYTES) / 1e6
  const memory =
    workers < MEMORY_HINT_MIN_WORKERS
      ? ''
      : ` They need about ${gigabytes.toFixed(1)} GB of memory.`
  return `${workers} workers take ${about} to start.${memory}`
}

function bootSeconds(workers: number): number {
  const above = BOOT_SECONDS.findIndex(([size]) => size >= workers)
  const [high, low] = [BOOT_SECONDS[above], BOOT_SECONDS[Math.max(0, above - 1)]]
  if (!high || !low || high === low) return high?.[1] ?? BOOT_SECONDS.at(-1)![1]
  const fraction = (workers - low[0]) / (high[0] - low[0])
  return low[1] + fraction * (high[1] - low[1])
}

/**
 * Explains whether the masters keep their quorum when a zone fails. Empty with a single zone or
 * fewer than three masters.
 */
function explainZones(masters: number, zones: readonly string[]): string {
  if (zones.length < 2 || masters < 3) return ''
  const quorum = Math.floor(masters / 2) + 1
  const largestZoneMasters = Math.ceil(masters / zones.length)
  if (masters - largestZoneMasters >= quorum)
    return 'Any zone can fail. The remaining masters still have a quorum.'
  return `Zone ${zones[0]} has ${NUMBERS[largestZoneMasters]} of the ${NUMBERS[masters]} masters. If it fails, writes stop.`
}

/**
 * The highest one-way latency between machines that the user can choose. From about 240 ms on,
 * responses arrive after etcd's one-second election timeout, and the cluster never starts.
 */
export const latencyMaxMicros = 200_000
const NOTICEABLE_LATENCY_MICROS = 5000
/**
 * The number of one-way network delays in a write, with one master and with more. A write goes
 * through the load balancer and back; with several masters also to the etcd leader, to a follower
 * and back.
 */
const WRITE_CROSSINGS = { one: 4.4, more: 8 }

/** Explains how long a write takes at this latency. Empty if the latency is too low to notice. */
export function explainLatency(masters: number, latencyMicros: number): string {
  if (latencyMicros < NOTICEABLE_LATENCY_MICROS) return ''
  const crossings = masters === 1 ? WRITE_CROSSINGS.one : WRITE_CROSSINGS.more
  const seconds = (latencyMicros * crossings) / 1_000_000
  return `With ${latencyMicros / 1000} ms between machines, a write takes about ${seconds.toFixed(1)} s.`
}

/**
 * Parses comma-separated zone names: `a, b` → `['a', 'b']`. An empty list gives the single zone
 * `a`.
 */
export function parseZones(text: string): readonly string[] {
  const names = text
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '')
  return names.length > 0 ? [...new Set(names)] : ['a']
}

/**
 * Explains how many masters, or external etcd machines, can fail. For hosted masters, explains that
 * the provider runs them.
 */
export function explainQuorum(spec: ClusterSpec): string {
  const { masters, etcdMachines, hosted } = spec
  if (hosted) {
    const verbs = managedOf(spec) === 'plain' ? 'runs' : 'runs and repairs'
    return `The provider ${verbs} the masters. kubectl sees only the workers.`
  }
  if (etcdMachines === 0) return explainMasters(masters)
  const spare = etcdMachines - Math.floor(etcdMachines / 2) - 1
  const head = `etcd has ${NUMBERS[etcdMachines]} machine${etcdMachines === 1 ? '' : 's'} of its own`
  if (spare === 0) return `${head}. If ${etcdMachines === 1 ? 'it' : 'either'} fails, writes stop.`
  return `${head} and survives the loss of ${NUMBERS[spare]}. One running master is enough.`
}

const providerExplanations = {
  none: 'LoadBalancer Services stay pending.',
  metallb: 'MetalLB gives LoadBalancer Services an address from a pool.',
  cloud: 'The provider supplies machines and load balancers.',
}

/** Explains a cluster spec's workers, zones, latency, provider and add-ons to the user. */
export function explainCluster(spec: ClusterSpec): string {
  const { masters, workers, ownWorkers, zones, latencyMicros, edgeLatencyMicros } = spec
  const ownWorkerCount = Math.min(ownWorkers, workers)
  const isUntainted = hasUntaintedMasters(spec)
  const lines = [
    isExam(spec) ? 'The terminal is on controlplane.' : '',
    isUntainted
      ? `Your pods run on the ${masters > 1 ? 'masters' : 'master'}${workers > 0 ? ', too' : ''}.`
      : '',
    isUntainted && workers <= 1 ? '' : explainWorkers(workers),
    spec.hosted || spec.etcdMachines > 0 || edgeLatencyMicros > 0
      ? ''
      : explainZones(masters, zones),
    hasApiBalancer(spec) ? explainLatency(masters, latencyMicros) : '',
    edgeLatencyMicros > 0 ? 'Workers that lose their connection keep running their pods.' : '',
    providerExplanations[spec.provider],
    spec.provider === 'cloud' && ownWorkerCount > 0
      ? `It doesn't manage ${ownWorkerCount === 1 ? 'your own worker' : `your ${ownWorkerCount} own workers`}.`
      : '',
    spec.ingress ? '' : 'Without a controller, Ingresses and Gateways get no address.',
    spec.storage || spec.localStorage
      ? ''
      : 'Without a storage driver, claims need volumes that you create.',
    spec.metrics ? '' : "Without metrics-server, kubectl top and autoscalers don't work.",
    spec.dualStack ? 'Nodes and pods have IPv6 addresses, too. Services get one on request.' : '',
  ]
  return lines.filter((line) => line !== '').join(' ')
}

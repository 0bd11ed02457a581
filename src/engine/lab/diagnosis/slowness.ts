// How slow a machine's links or its disk are, and the causes that follow from that.

import { type Micros, millis, seconds } from '../../sim/time'
import { formatList, pluralize } from '../explanations/words'
import { type CauseTable, row } from './cause-row'
import { type Names, names } from './wording'

export interface Slowness {
  readonly extraLatencyMicros?: Micros | undefined
  readonly lossPermille?: number | undefined
  readonly diskLatencyMicros?: Micros | undefined
}

/** The least slowness of each grade. One figure is enough. */
const grades = {
  /** Requests, probes and heartbeats can time out. */
  severe: { extraLatencyMicros: millis(400), lossPermille: 100, diskLatencyMicros: millis(500) },
  /** A master fails the load balancer's health checks, or can't renew a leader Lease. */
  disabling: { extraLatencyMicros: millis(500), lossPermille: 500, diskLatencyMicros: seconds(2) },
}

export function hasGrade(slowness: Slowness | undefined, grade: keyof typeof grades): boolean {
  return Object.entries(grades[grade]).some(
    ([figure, min]) => (slowness?.[figure as keyof Slowness] ?? 0) >= min,
  )
}

/** Machines with the same slowness. */
export type SlowMachines = Slowness & { readonly machines: Names }

const latencyText = (time: Micros) =>
  time < seconds(1) ? `${Math.round(time / 1000)} ms` : `${Math.round(time / 100_000) / 10} s`

/** Returns a clause such as `The network of worker-2 loses 30% of its packets`. */
function slowText(slow: SlowMachines): string {
  const { machines, extraLatencyMicros, lossPermille, diskLatencyMicros } = slow
  const [where, count] = [names(machines, 'machine'), machines.length]
  const network = [
    extraLatencyMicros && `adds ${latencyText(extraLatencyMicros)}`,
    lossPermille && `loses ${lossPermille / 10}% of packets`,
  ].flatMap((text) => text || [])
  const parts = [
    network[0] && `network of ${where} ${formatList(network)}`,
    diskLatencyMicros &&
      `${pluralize(count, 'disk')} of ${where} ${count === 1 ? 'takes' : 'take'} ${latencyText(diskLatencyMicros)} per write`,
  ]
  return `The ${parts.filter(Boolean).join(', and the ')}`
}

const shortOf = (slow: Slowness) =>
  slow.lossPermille ? 'packet loss' : slow.extraLatencyMicros ? 'slow network' : 'slow disk'

type Overload = {
  readonly workload: string
  /** The pods that are behind, each with what gives it less CPU time than it could use. */
  readonly pods: readonly { machine: string; heldBy: 'limit' | 'node' | undefined }[]
  readonly hasTimeouts: boolean
}

/** Continues “Requests wait” with what holds all of the pods back, if that is the same. */
export function queueReason(pods: Overload['pods']): string {
  if (pods.every(({ heldBy }) => heldBy === 'limit')) {
    return `because ${pods.length === 1 ? '1 pod is at its' : `${pods.length} pods are at their`} CPU limit`
  }
  if (pods.some(({ heldBy }) => heldBy !== 'node')) return 'for CPU time'
  const nodes = new Set(pods.map(({ machine }) => machine))
  return `because the CPU of ${names([...nodes].sort(), 'node')} is full`
}

export const slownessCauses = {
  /** A remark. */
  slowMachine: row({
    words: (slow: SlowMachines) => [shortOf(slow), `${slowText(slow)}.`],
    warns: 'whenNew',
    isInStatus: true,
  }),
  slowHeartbeats: (slow: SlowMachines & { node: string }) => [
    shortOf(slow),
    `${slowText(slow)}. Node ${slow.node} is NotReady until a heartbeat gets through.`,
  ],
  slowControlPlane: (slow: SlowMachines) => [
    shortOf(slow),
    `${slowText(slow)}.`,
    `That is too slow for ${slow.diskLatencyMicros ? 'etcd, so the control plane fails' : 'the control plane'}.`,
  ],
  slowApiServer: (slow: SlowMachines & { machine: string }) => [
    shortOf(slow),
    `${slowText(slow)}. The API server on ${slow.machine} isn't ready.`,
  ],
  /** A remark. `target` is such as `the API` or `Service web`. */
  slowRequests: row({
    words: (slow: SlowMachines & { target: string }) => [
      shortOf(slow),
      `Requests to ${slow.target} that depend on ${names(slow.machines, 'slow machine')} are slow, and can time out.`,
    ],
    warns: 'whenNew',
  }),
  slowTimeouts: (slow: SlowMachines & { target: string }) => [
    shortOf(slow),
    `${slowText(slow)}, so requests to ${slow.target} have timed out.`,
  ],
  /** A remark until requests time out. */
  overloaded: row({
    words: (load: Overload) => [
      'overloaded',
      `Requests to ${load.workload} wait ${queueReason(load.pods)}${load.hasTimeouts ? ', and some time out' : ''}.`,
    ],
    warns: 'always',
    isInStatus: true,
    endsByRequest: true,
  }),
} as const satisfies CauseTable

// The lab channel of a real cluster. No engine stands behind it: it is computed in the page.
import { machinesOfNodes, machinesOfPods } from '#engine/explain/inferred/machines'
import type { LabChannel } from '#engine/lab/lab'
import { type ClusterSpec, defaultSpec } from '#engine/lab/spec/spec'
import type { LabState } from '#engine/lab/state'
import { forwardCalls } from '#hosts/worker/lab-calls'
import type { ClusterStore } from '../objects/cluster-store'
import { derive } from '../sources/derive'
import { openDiagnosis } from './diagnosis'

/**
 * The `Session.spec` of a real cluster. It enables nothing that only the simulator provides. The page
 * must not show its numbers, names or addresses.
 */
export const attachedSpec: ClusterSpec = {
  ...defaultSpec,
  masters: 0,
  workers: 0,
  zones: [],
  epochMs: 0,
}

/** The part of the lab channel that Explain and the captions use. */
export type NarrationChannel = Pick<
  LabChannel,
  'story' | 'storySteps' | 'stepDetails' | 'subscribeCaptions'
>

export interface AttachedLabOptions {
  readonly cluster: ClusterStore
  /** Returns the API server's time, in milliseconds since the Unix epoch. */
  readonly nowMs: () => number
  /** Undefined for a lab without stories and captions. */
  readonly narration?: NarrationChannel
}

/** Ages and countdowns have whole seconds, so the clock needs no shorter period. */
const CLOCK_PERIOD_MS = 1000
/** A smaller correction of the clock, in microseconds, doesn't move the start of the timeline. */
const START_DRIFT_MAX = 2_000_000
const NEEDS_SIMULATOR = 'This needs the simulator. The page is attached to a real cluster.'

/** With an epoch of 0, every time of a real cluster is in microseconds since the Unix epoch. */
const CONSTANT_STATE = {
  isInferred: true,
  epochMs: 0,
  speed: 1,
  seed: 0,
  traceHash: '',
  etcd: [],
  leases: [],
  settled: true,
  activity: 'playing',
} as const

const NO_NARRATION: NarrationChannel = {
  story: async () => undefined,
  storySteps: async () => undefined,
  stepDetails: async () => undefined,
  subscribeCaptions: () => () => {},
}

/**
 * Returns a lab channel whose state has the wall clock, the machines that the API describes, and the
 * diagnosis. It publishes once a second, and when a machine changes. Every command fails.
 */
export function openAttachedLab({ cluster, nowMs, narration }: AttachedLabOptions): LabChannel {
  const { nodes, pods } = cluster
  const ofNodes = derive([nodes], () => machinesOfNodes(nodes.all()))
  const ofPods = derive([pods], () => machinesOfPods(pods.all()))
  const machines = () => (nodes.all().length > 0 ? ofNodes : ofPods).get()
  const now = () => Math.round(nowMs()) * 1000
  const openedMs = performance.now()
  const diagnose = openDiagnosis(cluster)
  let startTime = 0
  const state = (): LabState => {
    // The API server's time is known only after its first response.
    const start = now() - Math.round(performance.now() - openedMs) * 1000
    if (Math.abs(start - startTime) > START_DRIFT_MAX) startTime = start
    const time = now()
    return { ...CONSTANT_STATE, time, startTime, machines: machines(), diagnosis: diagnose(time) }
  }
  return {
    ...forwardCalls(() => Promise.reject(new Error(NEEDS_SIMULATOR))),
    ...(narration ?? NO_NARRATION),
    state: async () => state(),
    subscribe(listener) {
      let published = machines()
      const publish = () => {
        published = machines()
        listener(state())
      }
      const publishIfChanged = () => machines() !== published && publish()
      const timer = setInterval(publish, CLOCK_PERIOD_MS)
      const unsubscribers = [nodes.subscribe(publishIfChanged), pods.subscribe(publishIfChanged)]
      return () => {
        clearInterval(timer)
        for (const unsubscribe of unsubscribers) unsubscribe()
      }
    },
    command: async (commands) =>
      commands.map(() => ({ ok: false, time: now(), error: NEEDS_SIMULATOR })),
    whenReady: async () => {},
    restoreReport: async () => undefined,
    inspect: async () => undefined,
    subscribeMessages: () => () => {},
  }
}

// The one look of each state that a course teaches. The stage's cards and canvases, the list of
// symbols and the manual's picture are drawn from this table.

import type { Tone } from '../kinds/kind'
import type { BarrierType } from '../kinds/machine/node-marks'
import type { PodState, PodView } from '../kinds/pod/state'
import type { CubeLook } from './pod-cube'

export interface Look {
  readonly word: string
  readonly meaning: string
  readonly cube: CubeLook
  /** The color of the word. */
  readonly tone: Tone
  /** True if only the simulator knows the state, so that an attached cluster never has it. */
  readonly isSimulated?: true
}

export type StateLookName = PodState | 'still-runs'

/** Every pod has exactly one of these. */
// biome-ignore format: one row per state
export const STATE_LOOKS: { readonly [name in StateLookName]: Look } = {
  unscheduled: { word: 'Pending', meaning: 'has no node yet', cube: 'missing', tone: 'amber' },
  creating: { word: 'creating', meaning: 'pulls images or starts containers', cube: 'starting', tone: 'blue' },
  running: { word: 'not ready', meaning: 'runs, but gets no requests', cube: 'starting', tone: 'blue' },
  ready: { word: 'ready', meaning: "gets requests; has its workload's color", cube: 'ready', tone: 'green' },
  'backing-off': { word: 'backing off', meaning: 'failed, and waits for the next try', cube: 'failing', tone: 'red' },
  failed: { word: 'failed', meaning: "failed; won't restart", cube: 'failing', tone: 'red' },
  succeeded: { word: 'succeeded', meaning: 'has finished, and no longer runs', cube: 'done', tone: 'green' },
  terminating: { word: 'terminating', meaning: 'is deleted, and shuts down', cube: 'leaving', tone: 'grey' },
  unknown: { word: 'node lost', meaning: 'its node sends no heartbeat; it may still run', cube: 'lost', tone: 'grey' },
  'still-runs': { word: 'still runs', meaning: 'Kubernetes has lost it, but it runs', cube: 'ready', tone: 'amber', isSimulated: true },
  off: { word: 'off', meaning: 'its machine is off; the label is what the API reports', cube: 'lost', tone: 'grey', isSimulated: true },
}

/** The words that a running pod can have in place of its status. */
// biome-ignore format: one row per state
export const MARK_LOOKS = {
  old: { word: 'old', meaning: 'has an earlier revision than its workload', cube: 'old', tone: 'grey' },
  new: { word: 'new', meaning: 'has the latest revision, or was created a moment ago', cube: 'ready', tone: 'grey' },
  ownerless: { word: 'no owner', meaning: 'no controller would replace it', cube: 'ready', tone: 'grey' },
  probe: { word: 'probe fails', meaning: 'its latest probe has failed', cube: 'ready', tone: 'amber', isSimulated: true },
  'old-value': { word: 'old value', meaning: 'its ConfigMap or Secret has changed', cube: 'ready', tone: 'amber', isSimulated: true },
  budget: { word: 'eviction refused', meaning: 'a PodDisruptionBudget protects it', cube: 'ready', tone: 'amber', isSimulated: true },
} as const satisfies { readonly [name: string]: Look }

/** What a cordon or a taint does to a machine. */
export const BARRIER_MEANINGS: { readonly [type in BarrierType]: string } = {
  cordoned: 'gets no new pods',
  NoSchedule: 'gets only new pods that tolerate the taint',
  NoExecute: "also evicts the pods that don't tolerate it",
  PreferNoSchedule: 'is avoided if another node fits',
}

type StateView = Pick<PodView, 'state' | 'stillRuns'>

export const lookNameOf = (view: StateView): StateLookName =>
  view.stillRuns ? 'still-runs' : view.state

/** Returns a pod's cube. That of an earlier revision is paler while it is solid. */
export function cubeOf(view: StateView, isOld = false): CubeLook {
  const { cube } = STATE_LOOKS[lookNameOf(view)]
  return isOld && cube === 'ready' ? 'old' : cube
}

export const podToneClass = (state: PodState): string => `tone-${STATE_LOOKS[state].tone}`

// Every trial replays the user's run. A page that was left open for an hour would make that slow.
import type { Node, Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import type { RunHistory } from '#engine/lab/runs/run'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import type { LabState } from '#engine/lab/state'
import { seconds } from '#engine/sim/time'
import { changesCluster } from './cluster-changes'

/** The beginning of a run, after which no input changed the cluster. */
export interface Shortcut {
  readonly past: RunHistory
  /** The `userPodIds` of the whole run. The shortcut counts only if its replay has the same. */
  readonly pods: readonly string[]
}

/** How long the shortcut continues after the last change. */
const margin = seconds(30)

export function userPodIds(objects: readonly KubeObject[]): readonly string[] {
  return objects
    .filter(({ kind, metadata }) => kind === 'Pod' && !isSystemNamespace(metadata.namespace))
    .map(({ metadata }) => metadata.uid ?? '')
    .sort()
}

/** Undefined if the cluster isn't at rest, or has changed lately. `objects` are its Pods and Nodes. */
export function findShortcut(
  { inputs, time }: RunHistory,
  state: LabState,
  objects: readonly KubeObject[],
): Shortcut | undefined {
  if (!state.settled || state.deadlines) return undefined
  const transitions = (objects as readonly (Pod | Node)[])
    .flatMap(({ status }) => status?.conditions?.map((one) => one.lastTransitionTime) ?? [])
    .map((text) => (text ? (Date.parse(text) - state.epochMs) * 1000 : 0))
  const lastInput = inputs.findLast(changesCluster)?.at ?? 0
  const end = transitions.reduce((a, b) => Math.max(a, b), lastInput) + margin
  if (end >= time) return undefined
  const past = { inputs: inputs.filter(({ at }) => at <= end), time: end }
  return { past, pods: userPodIds(objects) }
}

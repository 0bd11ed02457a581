// A scenario for workers, as data that plays on a real cluster and on Kubarium.
import type { KubeObject, ResourceRef } from '#engine/api/object'
import { ENDPOINTSLICES, EVENTS, NODES, PODS } from '#engine/api/resources'

export type WorkerFault = 'power-off' | 'power-on' | 'cut' | 'heal'

/** A string is a shell line with `kubectl`, in the scenario's namespace. Its output is ignored. */
export type ScriptStep =
  | string
  /** A shell line whose output is compared. */
  | { readonly ask: string }
  /** A line for root's shell on `worker-2`. */
  | { readonly onNode: string }
  /** A fault of `worker-2`, or its repair. */
  | { readonly fault: WorkerFault }

/**
 * The first time that a pattern matches `SUBJECT TEXT`: a state, an event, or with the subject `step`
 * the beginning of a step. A timer's end is searched for after its start.
 */
type Moment = RegExp

export type TimerBounds = readonly [from: Moment, to: Moment, toleranceSeconds: number]

export interface WorkerScript {
  /** Whether the scenario harms `worker-2`, whose Node is then compared too. */
  readonly watchesNode?: boolean
  readonly steps: readonly ScriptStep[]
  readonly timers?: { readonly [name: string]: TimerBounds }
  /** Steps that restore a real cluster after the recording. */
  readonly cleanUp?: readonly ScriptStep[]
}

export type WorkerScripts = { readonly [name: string]: WorkerScript }

/** The node that faults and `onNode` act on. */
export const faultyNode = 'worker-2'

export const watchedResources: readonly ResourceRef[] = [PODS, NODES, EVENTS, ENDPOINTSLICES]

/** What a player has observed, at a time in seconds. */
export type WorkerObservation =
  | { readonly at: number; readonly object: KubeObject; readonly isDeleted: boolean }
  | { readonly at: number; readonly step: ScriptStep; readonly output: string }

export const stepText = (step: ScriptStep): string =>
  typeof step === 'string' ? step : (Object.values(step)[0] as string)

export const shellQuote = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`

import type { ConnectionInput } from '../client/connection'
import type { ApiRequest } from '../client/request'
import type { Micros } from '../sim/time'
import type { LabCommand } from './commands'
import type { Outcome, Pending } from './outcome'
import type { ClusterSpec } from './spec'

/** What enters a cluster from outside. Reads are not inputs, and a `speed` only sets the pace. */
export type Action =
  | { readonly request: ApiRequest }
  | { readonly command: LabCommand }
  /** Opens a shell, exec, attach or port-forward. Later inputs refer to it by its number. */
  | { readonly connection: number; readonly open: ApiRequest }
  | { readonly connection: number; readonly said: ConnectionInput }

/** An entry of a run's journal. */
export type Input = Action & {
  readonly at: Micros
  /** Undefined if nothing was unfinished, and in runs of format 1. */
  readonly pending?: Pending | undefined
}

/** What a cluster has been through. */
export interface Past {
  readonly inputs: readonly Input[]
  /** Up to this moment, with all that happened in it. */
  readonly time: Micros
  /** Undefined if this engine recorded the inputs, so that they replay exactly. */
  readonly restore?: RestoreTarget | undefined
}

/** Where a past has to lead when its inputs come from another engine, or some were left out. */
export interface RestoreTarget extends Outcome {
  /** More text with generated names that need their counterparts: the task and the selection. */
  readonly mentions: string
}

/** All that decides a run, and what it came to. Replayed on the same engine, it has the same trace. */
export interface Run extends Past, Outcome {
  readonly spec: ClusterSpec
  readonly traceHash: string
}

/** Speeds are noted once the cluster has booted, the first one too. */
export function hasBooted({ inputs }: Pick<Past, 'inputs'>): boolean {
  return inputs.some(isSpeed)
}

export function isSpeed(input: Action): boolean {
  return 'command' in input && input.command.type === 'speed'
}

/** Commands that set up machines, images and traffic. An `Outcome` covers the effects of the others. */
const setupCommands: ReadonlySet<string> = new Set([
  'addWorker',
  'removeWorker',
  'describeImage',
  'buildImage',
  'setCloudQuota',
  'startTraffic',
  'stopTraffic',
])

/** A past that reaches the same outcome in seconds, without the history that led to it. */
export function withoutHistory({ inputs }: Past, restore: RestoreTarget): Past {
  const kept = inputs.flatMap((input) =>
    'command' in input && setupCommands.has(input.command.type)
      ? { at: 0, command: input.command }
      : [],
  )
  return { inputs: kept, time: 0, restore }
}

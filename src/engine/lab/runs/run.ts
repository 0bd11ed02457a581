import type { ConnectionInput } from '../../client/connection'
import type { ApiRequest } from '../../client/request'
import type { ActionMark } from '../../sim/actions'
import type { Micros } from '../../sim/time'
import type { LabCommand } from '../commands/commands'
import type { StepChecks } from '../lessons/lesson-step'
import type { ClusterSpec } from '../spec/spec'
import type { Pending, RunOutcome } from './outcome'

/**
 * An external input to a cluster: an API request, a lab command or terminal input. Read-only
 * requests are not inputs, and a `speed` command only affects how fast the clock runs.
 *
 * Inputs are stored, so what they contain is a released format too:
 * - A download is the command `finishDownload`, whose body has one character for each byte. For an
 *   `index.yaml`, the status 304 repeats the URL's previous response, and a large body has the short
 *   form of `src/engine/std/chart-index.ts`.
 * - While explanations are hidden, typed `bytes` have a `hiddenReason`, so that a replay refuses
 *   `lab diagnose` too. Versions without that field reject it.
 * - A copy of a real cluster is requests, and the commands `addStandIns` and `addDisks`.
 * - An app is the command `writeDirectory`. Its file `.kubarium-app` has `{ kind, path }`, where
 *   `kind` is `manifests` or `kustomization`: what Apply passes to kubectl.
 */
export type UntimedInput =
  | { readonly request: ApiRequest }
  | { readonly command: LabCommand; readonly action?: ActionMark | undefined }
  /**
   * Opens a shell, exec, attach or port-forward connection. Later inputs refer to it by its
   * `connection` number.
   */
  | { readonly connection: number; readonly open: ApiRequest }
  | { readonly connection: number; readonly said: ConnectionInput }

/** An entry of a run's journal: an input and the virtual time at which it happened. */
export type RunInput = UntimedInput & {
  readonly at: Micros
  /**
   * Counts of the cluster's unfinished work at the time of the input. Undefined if there was none,
   * and in version 1 of the run file format.
   */
  readonly pending?: Pending | undefined
  /** The drawn values that the input mentions. Undefined if there are none, and outside lessons. */
  readonly drawn?: DrawnValues | undefined
}

/**
 * Values that another engine may draw differently, such as a pod's name or address, each with the
 * traits of what it stands for. A counterpart has the first trait, and as many of the others as
 * possible. Earlier traits count more.
 */
export type DrawnValues = { readonly [value: string]: readonly string[] }

/** What a learner did after a lesson's `Start`. The outcome is compared, and never restored. */
export interface Attempt extends RunOutcome {
  /** Valid inputs, of which the first begins a step. */
  readonly inputs: readonly RunInput[]
  readonly time: Micros
}

/** A cluster's history, from which it can be replayed. */
export interface RunHistory {
  readonly inputs: readonly RunInput[]
  /** The virtual time at which the history ends, including all events at that time. */
  readonly time: Micros
  /**
   * The state that the replay must restore. Undefined if this engine recorded the inputs, so that
   * they replay exactly.
   */
  readonly restore?: RestoreTarget | undefined
}

/**
 * The state that a replay must reach when its inputs come from another engine, or when some of them
 * were dropped.
 */
export interface RestoreTarget extends RunOutcome {
  /**
   * Text from the page whose generated object names must also be mapped to the restored cluster:
   * the note from a shared link, and the key of the selected object.
   */
  readonly mentions: string
}

/**
 * Everything that determines a run, together with its outcome. Replaying it on the same engine
 * produces the same trace.
 */
export interface RecordedRun extends RunHistory, RunOutcome {
  readonly spec: ClusterSpec
  readonly traceHash: string
}

/**
 * Whether the cluster finished booting in this history. Speed commands, including the initial one,
 * are recorded only after the boot.
 */
export function hasBooted({ inputs }: Pick<RunHistory, 'inputs'>): boolean {
  return inputs.some(isSpeed)
}

export function isSpeed(input: UntimedInput): boolean {
  return 'command' in input && input.command.type === 'speed'
}

/** The checks of the step that an input begins. Undefined for any other input. */
export function stepBegunBy(input: UntimedInput): StepChecks | undefined {
  return 'command' in input && input.command?.type === 'beginStep' ? input.command : undefined
}

/**
 * The lab commands that set up machines, images and traffic, which are kept when a run's history is
 * dropped. The run's `Outcome` records the effects of all other commands.
 */
const setupCommands: ReadonlySet<string> = new Set([
  'addWorker',
  'removeWorker',
  'mapPort',
  'describeImage',
  'loadImage',
  'setImageTag',
  'addStandIns',
  'addDisks',
  'buildImage',
  'setCloudQuota',
  'startTraffic',
  'stopTraffic',
])

export const isSetup = ({ type }: LabCommand): boolean => setupCommands.has(type)

/**
 * Reduces a run's history to its setup commands and the end state to restore, so that replaying it
 * takes only seconds.
 */
export function withoutHistory({ inputs }: RunHistory, restore: RestoreTarget): RunHistory {
  const commands =
    restore.state?.setup ?? inputs.flatMap((input) => ('command' in input ? input.command : []))
  const setupInputs = commands.filter(isSetup).map((command) => ({ at: 0, command }))
  return { inputs: setupInputs, time: 0, restore }
}

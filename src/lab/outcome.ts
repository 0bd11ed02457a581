import type { KubeObject } from '../api/object'
import type { LabCommand } from './commands'
import type { LinkState } from './state'

/**
 * What the user's actions came to, in terms that don't depend on the engine. It holds only what the user
 * wrote or did, never a status. A later version compares its replay with it.
 */
export interface Outcome {
  /** The objects that the user created, as manifests. */
  readonly objects: readonly KubeObject[]
  /** Undefined in runs of format 1, which recorded only `objects`. */
  readonly state?: FinalState | undefined
}

export interface FinalState {
  /**
   * JSON merge patches, each with the kind and name of its object: changes to objects that the cluster
   * created, and fields that the user removed from their own.
   */
  readonly changes: readonly KubeObject[]
  /** Kind and name of the objects that the user deleted and that haven't come back. */
  readonly deleted: readonly KubeObject[]
  /** Only the machines that the user added or removed, or that have a fault. */
  readonly machines: readonly MachineChanges[]
  /** The home folder, without hidden files and the editor's tabs. */
  readonly files: readonly HomeFile[]
  /** The commands whose last attempt failed, so that a replay can tell new failures from old ones. */
  readonly failed: readonly string[]
  readonly pending: Pending
}

export interface MachineChanges {
  readonly name: string
  readonly addedBy?: Extract<LabCommand, { type: 'addWorker' }> | undefined
  readonly isRemoved?: true | undefined
  readonly isOff?: true | undefined
  /** Faulty links that begin at this machine. */
  readonly links?: readonly LinkState[] | undefined
  /** Stopped with `systemctl stop`. */
  readonly stoppedUnits?: readonly string[] | undefined
}

export interface HomeFile {
  /** Relative to the home folder. */
  readonly path: string
  readonly mode: number
  /** One character for each byte. Undefined if the file is too large to store. */
  readonly content?: string | undefined
}

/** How much was unfinished at some moment. A replay on another engine waits until no more is. */
export interface Pending {
  /** Pods that were starting, rollouts, and machines that were joining. */
  readonly objects: number
  /** Commands and requests that were running. */
  readonly commands: number
}

/** What a replay on another engine could not bring back, and the names that changed. */
export interface RestoreReport {
  readonly problems: readonly RestoreProblem[]
  /** Generated names of the stored run, and those of their counterparts. */
  readonly renamed: { readonly [name: string]: string }
}

export interface RestoreProblem {
  /** A command, an object, a machine or a file. */
  readonly what: string
  readonly why: string
  /** The stored run doesn't record whether this command failed the first time too. */
  readonly mayBeOld?: true | undefined
}

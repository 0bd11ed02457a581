import type { KubeObject } from '../../api/object'
import type { LabCommand } from '../commands/commands'
import type { LinkState } from '../state'

/**
 * The end result of the user's actions, in terms that don't depend on the engine. It holds only
 * what the user wrote or did, never a status. A later version compares its replay with it.
 */
export interface RunOutcome {
  /** The objects that the user created, as manifests. */
  readonly objects: readonly KubeObject[]
  /**
   * The rest of the run's end state, such as machines and files. Undefined in version 1 of the run
   * file format, which recorded only `objects`.
   */
  readonly state?: FinalState | undefined
}

export interface FinalState {
  /**
   * JSON merge patches, each with the kind and name of its object: changes to objects that the cluster
   * created, and fields that the user removed from their own.
   */
  readonly changes: readonly KubeObject[]
  /** The kind and name of each object that the user deleted and that hasn't been recreated. */
  readonly deleted: readonly KubeObject[]
  /** The machines that the user added or removed, or that have a fault. All others are omitted. */
  readonly machines: readonly MachineChanges[]
  /** The files in the home directory, except for hidden files and the editor's tabs. */
  readonly files: readonly HomeFile[]
  /**
   * The commands whose last attempt failed, so that a replay can distinguish new failures from old
   * ones.
   */
  readonly failed: readonly string[]
  readonly pending: Pending
  /**
   * The run's commands that set up machines, images and traffic. Undefined unless `lab` or `docker`
   * ran one of them, because the inputs then have them all.
   */
  readonly setup?: readonly LabCommand[] | undefined
  /**
   * The lesson steps that were done. This earns no step: it shows that a replay which leaves one of
   * them open has diverged. Undefined outside lessons, and before format 3.
   */
  readonly stepsDone?: readonly number[] | undefined
  /** Undefined if there are none, in a run file, and in a run of version 1.4 or earlier. */
  readonly unread?: UnreadTexts | undefined
  /**
   * Whether a typed command failed if its program wasn't simulated. Undefined in a run of version 1.4
   * or earlier, where it succeeded.
   */
  readonly failsUnsimulated?: boolean | undefined
}

/** Where a run has texts of the user's tabs that no command and no check has read. */
export interface UnreadTexts {
  /** The positions of their `writeFile` commands among the run's inputs. */
  readonly inputs: readonly number[]
  /** Their paths among the `files` of the final state. */
  readonly files: readonly string[]
}

export interface MachineChanges {
  readonly name: string
  readonly addedBy?: Extract<LabCommand, { type: 'addWorker' }> | undefined
  readonly isRemoved?: true | undefined
  readonly isOff?: true | undefined
  /** The machine's outgoing links that have a fault. */
  readonly links?: readonly LinkState[] | undefined
  /** The systemd units that the user stopped with `systemctl stop`. */
  readonly stoppedUnits?: readonly string[] | undefined
}

export interface HomeFile {
  /** The file's path, relative to the home directory. */
  readonly path: string
  readonly mode: number
  /**
   * The file's content, with one character for each byte. Undefined if the file is too large to
   * store.
   */
  readonly content?: string | undefined
}

/**
 * Counts of the unfinished work in the cluster at one point of a recorded run. A replay on another
 * engine version waits at that point until its own counts are no higher.
 */
export interface Pending {
  /**
   * The number of pods that were starting, rollouts in progress, and machines that were joining.
   */
  readonly objects: number
  /** The number of commands and requests that were running. */
  readonly commands: number
}

/**
 * The result of restoring a run on another engine version: what could not be restored, and which
 * object names changed.
 */
export interface RestoreReport {
  readonly problems: readonly RestoreProblem[]
  /**
   * Maps each generated name in the stored run to the corresponding name in the restored cluster.
   */
  readonly renamed: { readonly [name: string]: string }
}

export interface RestoreProblem {
  /** The command, object, machine or file that could not be restored. */
  readonly what: string
  readonly why: string
  /**
   * Set for a command that failed in the replay, if the stored run doesn't record whether it also
   * failed originally.
   */
  readonly mayBeOld?: true | undefined
}

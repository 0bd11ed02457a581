// The state of a container: whether its programs are in memory, their source, and their exit.
import type { FailedCall } from '../../lab/calls/call'
import type { BadScript } from '../../userland/shell/process'
import type { ContainerComputer } from './container-computer'
import type { OomScope } from './cri'

/**
 * Whether a container's programs are in memory. To scale to thousands of identical servers, those
 * that only wait for requests are not kept in memory: they are started and fast-forwarded on
 * demand.
 */
export type ProgramState =
  | { readonly kind: 'running'; readonly computer: ContainerComputer }
  /**
   * The container's discarded programs are running their startup again. Its output was already
   * logged the first time.
   */
  | { readonly kind: 'replaying'; readonly computer: ContainerComputer }
  /**
   * The container's programs have not run yet, and its log is empty. Its ports open after the same
   * delay as those of an identical container that did run.
   */
  | { readonly kind: 'deferred'; readonly computer?: undefined; readonly arePortsOpen: boolean }
  /**
   * The container's programs started and then only waited for a first request, so they were
   * discarded to save memory.
   */
  | { readonly kind: 'idle'; readonly computer?: undefined }

/**
 * Where a container's behavior comes from when its program isn't simulated: the user's description,
 * or a generic guess.
 */
export type BehaviorSource = 'described' | 'guessed'

export interface ContainerExit {
  readonly code: number
  readonly reason?: string
  /** Why the OOM killer ended the container. Undefined if it didn't. */
  readonly oom?: OomScope
  readonly message?: string | undefined
  readonly badScript?: BadScript | undefined
  readonly skippedWork?: string | undefined
  readonly failedCalls?: readonly FailedCall[] | undefined
}

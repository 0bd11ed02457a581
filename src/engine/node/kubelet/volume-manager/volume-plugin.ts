// What the volume manager needs from the kubelet and from each type of volume: `VolumeHost` and
// `VolumePlugin` in Kubernetes' pkg/volume.
import type { Node, Pod } from '../../../api/generated/core-v1'
import type { ApiClient } from '../../../client/api-client'
import type { EventRecorder } from '../../../client/event-recorder'
import type { ProcessEnv } from '../../../sim/process'
import type { Future, Task } from '../../../sim/task'
import type { Cancellation } from './cancellation'
import type { VolumeSpec } from './volume-spec'

export interface VolumeHost {
  readonly env: ProcessEnv
  readonly client: ApiClient
  readonly recorder: EventRecorder
  readonly nodeName: string
  /** Returns the kubelet's cached copy of its Node. */
  node(): Node
  /** Resolves on the next change of the Node. */
  nextNodeUpdate(): Future<void>
  /** Syncs the node status, and resolves when a sync that began after the call has ended. */
  syncNodeStatus(): Future<void>
}

/** One volume of one pod. */
export interface VolumeToMount {
  readonly pod: Pod
  readonly spec: VolumeSpec
  /** The volume's directory on the node, below that of its pod. */
  readonly directory: string
  /** Cancelled when the pod no longer needs its volumes. */
  readonly released: Cancellation
}

/** The node path that containers mount, or the message of the FailedMount event. */
export type SetUpResult =
  { readonly ok: true; readonly path: string } | { readonly ok: false; readonly message: string }

export interface VolumePlugin {
  /** The plugin's name as it appears in paths, such as `kubernetes.io~csi`. */
  readonly name: string
  canSupport(spec: VolumeSpec): boolean
  /** Mounts a volume for a pod. Idempotent, because a restarted kubelet calls it again. */
  setUp(volume: VolumeToMount): Task<SetUpResult>
  /** Runs while a volume is mounted, until the pod releases it. */
  maintain?(volume: VolumeToMount): Task<void>
  /**
   * Unmounts what `setUp` mounted in a directory, perhaps before a restart of the kubelet. Returns
   * the error, or undefined on success.
   */
  tearDown(directory: string): Task<string | undefined>
}

/** Returns the failure of a mount step, such as `SetUp`. The operation executor's `GenerateError`. */
export function stepFailure(step: string, { name }: VolumeSpec, error: string): SetUpResult {
  return { ok: false, message: `MountVolume.${step} failed for volume "${name}" : ${error}` }
}

// What the provisioner, the attacher and the resizer share.
import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/generated/core-v1'
import type { StorageClass, VolumeAttachment } from '../../../api/generated/storage-v1'
import type { KubeObject, ResourceRef } from '../../../api/object'
import type { ApiClient } from '../../../client/api-client'
import type { Reflector } from '../../../client/reflector'
import type { Result } from '../../../client/request'
import type { StorageDriver } from '../../../lab/spec/storage-driver'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { minutes, seconds } from '../../../sim/time'
import type { Logger } from '../../in-cluster/logger'
import type { ControllerService } from './controller-service'

/** The counterpart of one kubernetes-csi sidecar container, such as external-attacher. */
export interface SidecarContext {
  readonly env: ProcessEnv
  readonly driver: StorageDriver
  /** Identifies the replica in events: the name of its pod and a UUID. */
  readonly identity: string
  readonly client: ApiClient
  readonly service: ControllerService
  readonly log: Logger
  readonly claims: Reflector<PersistentVolumeClaim>
  readonly volumes: Reflector<PersistentVolume>
  readonly classes: Reflector<StorageClass>
  /** Has the index `volumeIndex`. */
  readonly attachments: Reflector<VolumeAttachment>
}

/** The index of VolumeAttachments by the name of their PersistentVolume. */
export const volumeIndex = 'volume'

/** The sidecars' defaults for `--retry-interval-start` and `--retry-interval-max`. */
export const retryDelays = { first: seconds(1), max: minutes(5) }
/** The sidecars' `--worker-threads`. */
export const workerCount = 100

export function hasFinalizer({ metadata }: KubeObject, finalizer: string): boolean {
  return metadata.finalizers?.includes(finalizer) === true
}

/** Adds or removes one finalizer, and leaves the others as they are on the server. */
export function patchFinalizer<T extends KubeObject>(
  client: ApiClient,
  [ref, object]: readonly [ResourceRef<T>, T],
  change: { readonly add: string } | { readonly remove: string },
): Task<Result<T>> {
  const { namespace, name, uid } = object.metadata
  const finalizers =
    'add' in change
      ? { finalizers: [change.add] }
      : { '$deleteFromPrimitiveList/finalizers': [change.remove] }
  const patch = { metadata: { uid, ...finalizers } }
  return client.patch(ref, { namespace, name }, 'strategic-merge', patch)
}

import type { VolumeAttachment } from '../../../api/generated/storage-v1'
import { VOLUMEATTACHMENTS } from '../../../api/resources'
import { attachmentName } from '../../../api/storage/attachment-name'
import type { ApiClient } from '../../../client/api-client'
import { versionCause } from '../../../client/causes'
import type { Reflector } from '../../../client/reflector'
import { isAlreadyExists, isNotFound } from '../../../client/result'
import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, millis, minutes, seconds } from '../../../sim/time'
import type { VolumeState } from './volume-states'

const operationTimeout: Micros = minutes(2)
const pollDelays = { first: millis(500), factor: 1.05, max: seconds(7) }

/** Whether the external attacher has finished, or the error that it has reported. */
type Progress = boolean | string

/**
 * The CSI volume plugin's `csiAttacher`. It never calls a driver: it creates or deletes a
 * VolumeAttachment, and waits for the driver's external attacher to act on that.
 */
export class CsiAttacher {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #attachments: Reflector<VolumeAttachment>

  constructor(env: ProcessEnv, client: ApiClient, attachments: Reflector<VolumeAttachment>) {
    this.#env = env
    this.#client = client
    this.#attachments = attachments
  }

  isAttached({ volume, node }: VolumeState): boolean {
    return this.#attachments.get(attachmentName(volume, node))?.status?.attached === true
  }

  /** Returns an error, or undefined once the volume is attached. */
  *attach({ volume, node }: VolumeState): Task<string | undefined> {
    const name = attachmentName(volume, node)
    if (!this.#attachments.get(name)) {
      const source = { persistentVolumeName: volume.name }
      const spec = { attacher: volume.driver, source, nodeName: node }
      const created = yield* this.#client.create(VOLUMEATTACHMENTS, { metadata: { name }, spec })
      if (!created.ok && !isAlreadyExists(created.error)) {
        return `kubernetes.io/csi: attacher.Attach failed: ${created.error.message}`
      }
    }
    const progress = yield* this.#poll(() => {
      const attachment = this.#attachments.get(name)
      if (!attachment) return false
      if (attachment.metadata.deletionTimestamp) return 'volume attachment is being deleted'
      const { attached, attachError } = attachment.status ?? {}
      if (attached) this.#env.causes.current = versionCause(this.#env.causes, attachment)
      return attached || (attachError ? (attachError.message ?? '') : false)
    })
    if (progress !== false) return progress === true ? undefined : progress
    return `timed out waiting for external-attacher of ${volume.driver} CSI driver to attach volume ${volume.volumeHandle}`
  }

  /** Returns whether the VolumeAttachment is gone. Upstream only logs a failure to detach. */
  *detach({ volume, node }: VolumeState): Task<boolean> {
    const name = attachmentName(volume, node)
    const deleted = yield* this.#client.delete(VOLUMEATTACHMENTS, { name })
    if (!deleted.ok) return isNotFound(deleted.error)
    const progress = yield* this.#poll(() => {
      const attachment = this.#attachments.get(name)
      return !attachment || (attachment.status?.detachError?.message ?? false)
    })
    return progress === true
  }

  /** Returns false after `operationTimeout`. */
  *#poll(check: () => Progress): Task<Progress> {
    let left = operationTimeout
    for (let delay = pollDelays.first; left > 0; delay *= pollDelays.factor) {
      const pause = Math.min(Math.round(delay), pollDelays.max, left)
      yield* wait(this.#env.clock.sleep(pause, 'attachment.poll'))
      left -= pause
      const progress = check()
      if (progress !== false) return progress
    }
    return false
  }
}

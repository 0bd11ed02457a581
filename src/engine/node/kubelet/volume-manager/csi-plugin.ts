// Mounts volumes through CSI drivers: `csiMountMgr` in Kubernetes' pkg/volume/csi, with the steps
// of the operation executor's `GenerateMountVolumeFunc`.
import type { CSIPersistentVolumeSource } from '../../../api/generated/core-v1'
import type { CSIDriver } from '../../../api/generated/storage-v1'
import { CSIDRIVERS, VOLUMEATTACHMENTS } from '../../../api/resources'
import { attachmentName } from '../../../api/storage/attachment-name'
import { type CsiVolumeId, uniqueVolumeName } from '../../../api/storage/attachments'
import type { NodeStageRequest } from '../../../client/csi-node'
import { isNotFound } from '../../../client/result'
import { type Task, wait } from '../../../sim/task'
import { type Micros, minutes } from '../../../sim/time'
import { mountAt } from '../../../userland/files/mounter'
import { addJitter } from '../backoff'
import { retryUntilSuccess } from './backoff'
import { callDriver, checkRegistered } from './csi-client'
import { CsiDevice, isFinalError } from './csi-device'
import { expandIfPending } from './node-expander'
import { setVolumeOwnership } from './ownership'
import {
  childPaths,
  csiDirectory,
  loadVolumeData,
  pluginDirectory,
  podUidsOnDisk,
  removeVolumeData,
  rootFiles,
  saveVolumeData,
} from './volume-files'
import {
  type SetUpResult,
  stepFailure,
  type VolumeHost,
  type VolumePlugin,
  type VolumeToMount,
} from './volume-plugin'
import type { VolumeSpec } from './volume-spec'

/** The kubelet's `syncFrequency`. Each sync of a pod checks whether its volumes have grown. */
const resyncPeriod: Micros = minutes(1)
const readWriteOncePodError =
  'volume uses the ReadWriteOncePod access mode and is already in use by another pod'
const noClientError = (missing: string) =>
  `kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: ${missing}`
const targetOf = (directory: string) => `${directory}/mount`

export class CsiPlugin implements VolumePlugin {
  readonly name = 'kubernetes.io~csi'
  /** The Node's `status.volumesInUse`. The array is replaced whenever it changes. */
  volumesInUse: readonly string[] = []
  readonly #host: VolumeHost
  /** The volumes that pods need or that may be staged, by unique name. */
  readonly #devices = new Map<string, CsiDevice>()

  /** Reconstructs the volumes that an earlier kubelet process staged or published. */
  constructor(host: VolumeHost) {
    this.#host = host
    const { env } = host
    for (const directory of childPaths(env, csiDirectory).flatMap((path) =>
      childPaths(env, path),
    )) {
      const id = loadVolumeData(env, directory)
      if (id) this.#deviceOf(id)
    }
    for (const uid of podUidsOnDisk(env)) {
      for (const directory of childPaths(env, pluginDirectory(uid, this.name))) {
        const id = loadVolumeData(env, directory)
        const device = id && this.#deviceOf(id)
        device?.users.add(directory)
        device?.published.add(directory)
      }
    }
    this.volumesInUse = [...this.#devices.keys()].sort()
  }

  canSupport({ persistentVolume, volume }: VolumeSpec): boolean {
    return (persistentVolume?.spec ?? volume).csi !== undefined
  }

  *setUp(volume: VolumeToMount): Task<SetUpResult> {
    const { spec, directory, released } = volume
    const { env, client } = this.#host
    const source = spec.persistentVolume?.spec.csi
    if (!source) return stepFailure('SetUp', spec, this.#inlineVolumeError(spec))
    const found = yield* client.get(CSIDRIVERS, { name: source.driver }, '0')
    if (!found.ok && !isNotFound(found.error))
      return stepFailure('SetUp', spec, found.error.message)
    const driver = found.ok ? found.value : undefined
    const device = this.#deviceOf(source)
    device.users.add(directory)
    device.isAttachable = driver?.spec.attachRequired !== false
    this.#updateVolumesInUse()
    if (device.isAttachable) yield* device.waitForAttach(released)
    if (released.isCancelled) return stepFailure('SetUp', spec, 'context canceled')
    const request = yield* this.#stageRequest(device, spec, source)
    if (typeof request === 'string') return stepFailure('WaitForAttach', spec, request)
    const wasMounted = mountAt(env, targetOf(directory)) !== undefined
    const result = yield* device.serialize(this.#mount(device, volume, request))
    if (result.ok && !wasMounted && !request.isBlock && supportsFsGroup(spec, driver)) {
      setVolumeOwnership(rootFiles(env), result.path, volume.pod)
    }
    return result
  }

  *maintain(volume: VolumeToMount): Task<void> {
    const { random } = this.#host.env
    for (;;) {
      yield* wait(volume.released.sleep(addJitter(resyncPeriod, random)))
      if (volume.released.isCancelled) return
      yield* expandIfPending(this.#host, volume, targetOf(volume.directory))
    }
  }

  *tearDown(directory: string): Task<string | undefined> {
    const { env } = this.#host
    const id = loadVolumeData(env, directory)
    if (id) {
      const missing = checkRegistered(env, id.driver)
      if (missing)
        return `kubernetes.io/csi: Unmounter.TearDownAt failed to get CSI client: ${missing}`
      const request = { volumeId: id.volumeHandle, targetPath: targetOf(directory) }
      const error = yield* callDriver(env, id.driver, (node) => node.nodeUnpublishVolume(request))
      if (error) return `kubernetes.io/csi: Unmounter.TearDownAt failed: ${error}`
    }
    removeVolumeData(env, directory)
    return undefined
  }

  /** Unstages the volumes that only this pod used. The pod's volumes must be torn down. */
  releasePod(uid: string): void {
    const prefix = pluginDirectory(uid, this.name)
    for (const device of [...this.#devices.values()]) {
      const directories = [...device.users].filter((directory) => directory.startsWith(prefix))
      for (const directory of directories) {
        device.users.delete(directory)
        device.published.delete(directory)
      }
      if (directories.length > 0) this.#releaseIfUnused(device)
    }
  }

  /** Unstages the reconstructed volumes that no pod uses. */
  releaseUnused(): void {
    for (const device of [...this.#devices.values()]) this.#releaseIfUnused(device)
  }

  #deviceOf({ driver, volumeHandle }: CsiVolumeId): CsiDevice {
    const id = { driver, volumeHandle }
    const device = this.#devices.get(uniqueVolumeName(id)) ?? new CsiDevice(this.#host, id)
    this.#devices.set(device.uniqueName, device)
    return device
  }

  #updateVolumesInUse(): void {
    const attachable = [...this.#devices.values()].filter(({ isAttachable }) => isAttachable)
    this.volumesInUse = attachable.map(({ uniqueName }) => uniqueName).sort()
  }

  #releaseIfUnused(device: CsiDevice): void {
    if (device.users.size > 0) return
    const { env } = this.#host
    env.spawn(retryUntilSuccess(env, () => device.serialize(this.#unstageIfUnused(device))))
  }

  *#unstageIfUnused(device: CsiDevice): Task<string | undefined> {
    const { uniqueName, users } = device
    if (users.size > 0 || this.#devices.get(uniqueName) !== device) return undefined
    const error = yield* device.unstage()
    if (error) return `UnmountDevice failed for volume "${uniqueName}" : ${error}`
    if (users.size > 0) return undefined
    this.#devices.delete(uniqueName)
    this.#updateVolumesInUse()
    this.#host.syncNodeStatus()
    return undefined
  }

  /** No driver here supports the `Ephemeral` lifecycle mode. */
  #inlineVolumeError({ volume }: VolumeSpec): string {
    const driver = volume.csi?.driver ?? ''
    const missing = checkRegistered(this.#host.env, driver)
    if (missing) return noClientError(missing)
    const reason = `volume mode "Ephemeral" not supported by driver ${driver} (only supports ["Persistent"])`
    return `kubernetes.io/csi: mounter.SetupAt failed to check volume lifecycle mode: ${reason}`
  }

  /** Builds the request that stages a volume. Returns an error if its VolumeAttachment is not usable. */
  *#stageRequest(
    device: CsiDevice,
    { persistentVolume }: VolumeSpec,
    source: CSIPersistentVolumeSource,
  ): Task<NodeStageRequest | string> {
    const { client, nodeName } = this.#host
    const { volumeHandle: volumeId, volumeAttributes: volumeContext = {}, fsType } = source
    const mountFlags = persistentVolume?.spec.mountOptions ?? []
    const stagingTargetPath = device.stagingPath
    const isBlock = persistentVolume?.spec.volumeMode === 'Block'
    const request = { volumeId, volumeContext, fsType, mountFlags, isBlock, stagingTargetPath }
    if (!device.isAttachable) return { ...request, publishContext: {} }
    const name = attachmentName(source, nodeName)
    const found = yield* client.get(VOLUMEATTACHMENTS, { name })
    if (!found.ok) {
      return `volume ${volumeId} has GET error for volume attachment ${name}: ${found.error.message}`
    }
    const { metadata, status } = found.value
    if (metadata.deletionTimestamp) return 'volume attachment is being deleted'
    if (!status?.attached)
      return status?.attachError?.message ?? `volume ${volumeId} is not attached`
    return { ...request, publishContext: status.attachmentMetadata ?? {} }
  }

  /** Stages and publishes a volume, and grows its file system if its disk has grown. */
  *#mount(device: CsiDevice, volume: VolumeToMount, stage: NodeStageRequest): Task<SetUpResult> {
    const { spec, directory } = volume
    const { env } = this.#host
    const isMountedElsewhere = [...device.published].some((other) => other !== directory)
    if (
      isMountedElsewhere &&
      spec.persistentVolume?.spec.accessModes?.includes('ReadWriteOncePod')
    ) {
      return stepFailure('SetUp', spec, readWriteOncePodError)
    }
    const stageError = yield* device.stage(stage)
    if (stageError) return stepFailure('MountDevice', spec, stageError)
    const { driver } = device.id
    const missing = checkRegistered(env, driver)
    if (missing) return stepFailure('SetUp', spec, noClientError(missing))
    const isNew = !device.published.has(directory)
    saveVolumeData(env, directory, device.id)
    device.published.add(directory)
    const request = { ...stage, targetPath: targetOf(directory), readOnly: spec.readOnly }
    const error = yield* callDriver(env, driver, (node) => node.nodePublishVolume(request))
    if (isNew && isFinalError(error)) {
      removeVolumeData(env, directory)
      device.published.delete(directory)
    }
    if (error) return stepFailure('SetUp', spec, error)
    yield* expandIfPending(this.#host, volume, request.targetPath)
    return { ok: true, path: request.targetPath }
  }
}

/** Whether the kubelet applies a pod's `fsGroup` to a volume, by the driver's `fsGroupPolicy`. */
function supportsFsGroup({ persistentVolume, readOnly }: VolumeSpec, driver?: CSIDriver): boolean {
  const policy = driver?.spec.fsGroupPolicy
  if (readOnly || policy === 'None') return false
  if (policy === 'File') return true
  const { csi, accessModes = [] } = persistentVolume?.spec ?? {}
  return Boolean(csi?.fsType) && accessModes.some((mode) => mode.startsWith('ReadWriteOnce'))
}

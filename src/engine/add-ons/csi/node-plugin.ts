import {
  type CsiNodeInfo,
  type CsiNodeService,
  type CsiResult,
  type NodePublishRequest,
  type NodeStageRequest,
  registerCsiPlugin,
  serveCsiNode,
} from '../../client/csi-node'
import { storageDriverOf } from '../../lab/spec/storage-driver'
import type { PodProgramContext } from '../../node/runtime/pod-program'
import type { MachineProcess, ProcessEnv } from '../../sim/process'
import { Future } from '../../sim/task'
import { type Micros, millis } from '../../sim/time'
import {
  bindMount,
  findDevice,
  formatAndMount,
  growFileSystem,
  mountAt,
  mountRaw,
  unmount,
} from '../../userland/files/mounter'
import { Logger } from '../in-cluster/logger'
import { driverFlavorOf } from './flavors'
import type { DriverOptions } from './options'

const mountTime: Micros = millis(20)
/** The duration of a call that runs `mkfs`, `fsck` or `resize2fs`. */
const fileSystemTime: Micros = millis(300)

const succeeded: CsiResult = { ok: true, value: undefined }
const internal = (message: string): CsiResult => ({ ok: false, code: 'Internal', message })
const noDevice = (volumeId: string): CsiResult => ({
  ok: false,
  code: 'NotFound',
  message: `no device of volume "${volumeId}" is attached to this node`,
})

/**
 * The driver's node plugin: the CSI `Node` service, and node-driver-registrar's registration with
 * the kubelet. It runs on every node, so it has no timers and no API client.
 */
export class NodePlugin implements MachineProcess, CsiNodeService {
  readonly #env: ProcessEnv
  readonly #options: DriverOptions
  readonly #log: Logger
  readonly #isPrivileged: boolean

  constructor(env: ProcessEnv, context: PodProgramContext, options: DriverOptions) {
    this.#env = env
    this.#options = options
    this.#isPrivileged = context.container.privileged === true
    this.#log = new Logger(env, context, 'node.go')
  }

  start(): void {
    const err = this.#startupError()
    if (err) {
      this.#log.error('Failed to start the node service', { err })
      this.#env.exit(1)
      return
    }
    const { name } = storageDriverOf(this.#options.spec)
    serveCsiNode(this.#env, name, this)
    registerCsiPlugin(this.#env, name)
    this.#log.info('Registration Server started', { driver: name })
  }

  /** Undefined if the plugin can run in its container and on its machine. */
  #startupError(): string | undefined {
    if (!this.#isPrivileged) return 'mounting disks needs a privileged container'
    const { machine } = this.#env.self
    if (this.#options.metadataOf(machine)) return undefined
    return `no instance metadata: ${machine} is not an instance of the cloud provider`
  }

  nodeGetInfo(): CsiNodeInfo {
    const { spec, metadataOf } = this.#options
    const nodeId = this.#env.self.machine
    const { zoneKey } = storageDriverOf(spec)
    const zone = metadataOf(nodeId)?.zone
    const { volumesPerNode } = driverFlavorOf(spec)
    return {
      nodeId,
      ...(volumesPerNode ? { maxVolumesPerNode: volumesPerNode } : {}),
      ...(zoneKey && zone ? { accessibleTopology: { [zoneKey]: zone } } : {}),
    }
  }

  nodeStageVolume(request: NodeStageRequest): Future<CsiResult> {
    const { volumeId, stagingTargetPath: path } = request
    const call = { method: 'NodeStageVolume', volumeId, path }
    return this.#serve(call, fileSystemTime, () => this.#stage(request))
  }

  nodePublishVolume(request: NodePublishRequest): Future<CsiResult> {
    const { volumeId, stagingTargetPath, targetPath: path, readOnly } = request
    return this.#serve({ method: 'NodePublishVolume', volumeId, path }, mountTime, () => {
      // The kubelet doesn't stage a volume again after a forced detach and a new attach. Like
      // Longhorn's driver, this one then repairs the staging mount itself.
      const staged = this.#stage(request)
      if (!staged.ok) return staged
      const mounted = mountAt(this.#env, path)
      if (mounted?.device === findDevice(this.#env, volumeId)) return succeeded
      if (mounted) unmount(this.#env, path)
      const error = bindMount(this.#env, stagingTargetPath, { path, readOnly })
      return error ? internal(error) : succeeded
    })
  }

  nodeUnpublishVolume(request: { volumeId: string; targetPath: string }): Future<CsiResult> {
    return this.#unmount('NodeUnpublishVolume', request.volumeId, request.targetPath)
  }

  nodeUnstageVolume(request: { volumeId: string; stagingTargetPath: string }): Future<CsiResult> {
    return this.#unmount('NodeUnstageVolume', request.volumeId, request.stagingTargetPath)
  }

  nodeExpandVolume(request: { volumeId: string; volumePath: string }): Future<CsiResult> {
    const { volumeId, volumePath: path } = request
    return this.#serve({ method: 'NodeExpandVolume', volumeId, path }, fileSystemTime, () => {
      const device = findDevice(this.#env, volumeId)
      if (!device) return noDevice(volumeId)
      growFileSystem(device)
      return succeeded
    })
  }

  #stage(request: NodeStageRequest): CsiResult {
    const { volumeId, stagingTargetPath: path, fsType, mountFlags } = request
    const device = findDevice(this.#env, volumeId)
    if (!device) return noDevice(volumeId)
    const mounted = mountAt(this.#env, path)
    if (mounted?.device === device) return succeeded
    // The mount of an earlier attachment fails with EIO, even though the disk is back.
    if (mounted) unmount(this.#env, path)
    if (request.isBlock) {
      mountRaw(this.#env, device, path)
      return succeeded
    }
    const readOnly = mountFlags.includes('ro')
    const error = formatAndMount(this.#env, device, { path, fsType, readOnly })
    if (error) return internal(`could not format "${device.path}" and mount it: ${error}`)
    // A clone can be larger than the disk that its file system was copied from.
    if (!readOnly) growFileSystem(device)
    return succeeded
  }

  #unmount(method: string, volumeId: string, path: string): Future<CsiResult> {
    return this.#serve({ method, volumeId, path }, mountTime, () => {
      unmount(this.#env, path)
      return succeeded
    })
  }

  /** Runs a call's `work` after `duration`, and logs the result. */
  #serve(
    { method, volumeId, path }: { method: string; volumeId: string; path: string },
    duration: Micros,
    work: () => CsiResult,
  ): Future<CsiResult> {
    const response = new Future<CsiResult>()
    const respond = () => {
      const result = work()
      if (result.ok) this.#log.info(`${method} succeeded`, { volumeID: volumeId, path })
      else this.#log.error(`${method} failed`, { err: result.message, volumeID: volumeId })
      response.resolve(result)
    }
    this.#env.clock.after(duration, respond, 'csi.node')
    return response
  }
}

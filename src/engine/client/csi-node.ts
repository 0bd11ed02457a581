// The node service of the Container Storage Interface (CSI), which a driver's pod offers to the
// kubelet, and the kubelet's plugin registration. Both use Unix sockets on a real node.
import type { MachineHost, ProcessEnv } from '../sim/process'
import type { Future } from '../sim/task'

/** The result of a CSI call. A failure has a gRPC status code, such as `NotFound`. */
export type CsiResult<T = undefined> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly code: string; readonly message: string }

type StringMap = { readonly [key: string]: string }

/** The response of `NodeGetInfo`, which the kubelet publishes in the CSINode and as node labels. */
export interface CsiNodeInfo {
  readonly nodeId: string
  /** Undefined if there is no limit. */
  readonly maxVolumesPerNode?: number
  readonly accessibleTopology?: StringMap
}

export interface NodeStageRequest {
  /** The PersistentVolume's `volumeHandle`. */
  readonly volumeId: string
  /** The VolumeAttachment's `attachmentMetadata`. */
  readonly publishContext: StringMap
  /** The PersistentVolume's `volumeAttributes`. */
  readonly volumeContext: StringMap
  /** The directory on the node at which the driver mounts the volume once, for all pods. */
  readonly stagingTargetPath: string
  /** The PersistentVolume's `fsType`. Undefined for the driver's default. */
  readonly fsType: string | undefined
  readonly mountFlags: readonly string[]
  /** Whether pods get the raw device instead of a file system. */
  readonly isBlock?: boolean
}

export interface NodePublishRequest extends NodeStageRequest {
  /** The directory on the node at which the driver mounts the volume for one pod. */
  readonly targetPath: string
  readonly readOnly: boolean
}

/**
 * A driver's `Node` service. Every call is idempotent. A future never resolves if the driver's
 * process dies, and the kubelet then times out.
 */
export interface CsiNodeService {
  nodeGetInfo(): CsiNodeInfo
  nodeStageVolume(request: NodeStageRequest): Future<CsiResult>
  nodePublishVolume(request: NodePublishRequest): Future<CsiResult>
  nodeUnpublishVolume(request: { volumeId: string; targetPath: string }): Future<CsiResult>
  nodeUnstageVolume(request: { volumeId: string; stagingTargetPath: string }): Future<CsiResult>
  /** Grows the file system of a mounted volume, after the controller has grown its disk. */
  nodeExpandVolume(request: {
    volumeId: string
    volumePath: string
    requiredBytes: number
  }): Future<CsiResult>
}

const registryKey = 'csi plugins'
const socketOf = (driver: string) => `csi/${driver}`

/** The machine's `/var/lib/kubelet/plugins_registry`, which outlives a restart of the kubelet. */
export interface PluginRegistry {
  /** The names of the drivers that have a registration socket. */
  readonly drivers: Set<string>
  /** The kubelet's plugin watcher, which is called when a socket comes or goes. */
  onChange?: () => void
}

export function pluginRegistry({ kernelState }: MachineHost): PluginRegistry {
  if (!kernelState.has(registryKey)) kernelState.set(registryKey, { drivers: new Set() })
  return kernelState.get(registryKey) as PluginRegistry
}

/** Offers a driver's node service on this machine, until the calling process exits. */
export function serveCsiNode({ host }: ProcessEnv, driver: string, service: CsiNodeService): void {
  host.provide(socketOf(driver), service)
}

/** Returns a driver's node service. Undefined if no process on this machine offers it. */
export function findCsiNode(host: MachineHost, driver: string): CsiNodeService | undefined {
  return host.find<CsiNodeService>(socketOf(driver))
}

/**
 * Registers a driver with the kubelet until the calling process exits, as node-driver-registrar
 * does. The driver's node service must already be offered.
 */
export function registerCsiPlugin({ host, self }: ProcessEnv, driver: string): void {
  const registry = pluginRegistry(host)
  registry.drivers.add(driver)
  registry.onChange?.()
  const service = findCsiNode(host, driver)
  host.process(self.process)?.exited.onDone(() => {
    // After a partition, a driver's new pod can start before the kubelet has stopped the old one.
    const isReplaced = (findCsiNode(host, driver) ?? service) !== service
    if (isReplaced) return
    registry.drivers.delete(driver)
    registry.onChange?.()
  })
}

/** Formats a failed call as gRPC's Go client does. */
export function csiErrorText({ code, message }: { code: string; message: string }): string {
  return `rpc error: code = ${code} desc = ${message}`
}

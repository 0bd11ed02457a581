import type { Pod } from '../../../api/generated/core-v1'
import type { Future, Task } from '../../../sim/task'
import { makePath } from '../../../userland/files/make-path'
import type { SocketNetwork } from '../../../userland/net/network'
import { volumePluginsDirectory } from '../volumes/kubelet-directories'
import type { MountedVolume } from '../volumes/managed-volumes'
import { retryUntilSuccess } from './backoff'
import { CsiPlugin } from './csi-plugin'
import { nfsPlugin } from './nfs-plugin'
import { syncNodeInfo } from './node-info'
import { hostPathPlugin, localPlugin } from './node-plugins'
import { PodMounts } from './pod-mounts'
import { childPaths, pluginDirectory, podUidsOnDisk, rootFiles } from './volume-files'
import type { VolumeHost, VolumePlugin } from './volume-plugin'

/**
 * Mounts and unmounts the volumes that exist independently of a pod: claims, NFS and CSI. The
 * kubelet's `VolumeManager`, with a task per volume in place of its polling loops.
 */
export class VolumeManager {
  readonly #host: VolumeHost
  readonly #csi: CsiPlugin
  readonly #plugins: readonly VolumePlugin[]
  readonly #pods = new Map<string, PodMounts>()
  #isNodeInfoStale = false
  #nodeInfoSync: Future<void> | undefined

  /** `machineNetwork` returns the network as a program on the node uses it, such as `mount.nfs`. */
  constructor(host: VolumeHost, machineNetwork: () => SocketNetwork) {
    this.#host = host
    this.#csi = new CsiPlugin(host)
    const { env } = host
    this.#plugins = [
      this.#csi,
      hostPathPlugin(env),
      localPlugin(env),
      nfsPlugin(env, machineNetwork),
    ]
  }

  /** The unique names of the attachable volumes that pods need, or that are still mounted. */
  get volumesInUse(): readonly string[] {
    return this.#csi.volumesInUse
  }

  /**
   * Starts mounting a pod's volumes. Returns whether they are all mounted, and otherwise calls
   * `onMounted` when they are. The kubelet's `WaitForAttachAndMount`.
   */
  mount(pod: Pod, onMounted: () => void): boolean {
    const uid = pod.metadata.uid ?? ''
    if (!this.#pods.has(uid)) makePath(rootFiles(this.#host.env), volumePluginsDirectory)
    const mounts = this.#mountsOf(uid)
    mounts.mount(pod, onMounted)
    return mounts.isMounted
  }

  /** Returns a pod's mounted volumes, by their name in the pod. Undefined if it has none. */
  mountedVolumes(uid: string): ReadonlyMap<string, MountedVolume> | undefined {
    return this.#pods.get(uid)?.mounted
  }

  /**
   * Unmounts the volumes of a pod whose containers have stopped, and resolves when that is done.
   * The kubelet's `WaitForUnmount`.
   */
  unmount(uid: string): Future<void> {
    const unmounted = this.#mountsOf(uid).unmount()
    unmounted.onDone(() => {
      if (this.#pods.delete(uid)) this.#csi.releasePod(uid)
    })
    return unmounted
  }

  /** Returns the pods that have volumes on the node, including those of an earlier kubelet. */
  podUids(): readonly string[] {
    const { env } = this.#host
    return podUidsOnDisk(env).filter((uid) =>
      this.#plugins.some(({ name }) => childPaths(env, pluginDirectory(uid, name)).length > 0),
    )
  }

  /** Unstages the volumes that an earlier kubelet staged and that no pod uses. */
  releaseUnusedDevices(): void {
    this.#csi.releaseUnused()
  }

  /** Publishes the node's CSI drivers, after one has registered or gone. */
  onPluginChange(): void {
    this.#isNodeInfoStale = true
    if (this.#nodeInfoSync?.done === false) return
    this.#nodeInfoSync = this.#host.env.spawn(this.#syncNodeInfo())
  }

  *#syncNodeInfo(): Task<void> {
    while (this.#isNodeInfoStale) {
      this.#isNodeInfoStale = false
      yield* retryUntilSuccess(this.#host.env, () => syncNodeInfo(this.#host))
    }
  }

  #mountsOf(uid: string): PodMounts {
    const mounts = this.#pods.get(uid) ?? new PodMounts(this.#host, this.#plugins, uid)
    this.#pods.set(uid, mounts)
    return mounts
  }
}

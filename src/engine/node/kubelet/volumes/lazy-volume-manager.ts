// Decides when a kubelet needs its volume manager. Most never do, so that code loads lazily.
import { pluginRegistry } from '../../../client/csi-node'
import type { ProcessEnv } from '../../../sim/process'
import { type Micros, millis } from '../../../sim/time'
import { machineFilesIfUsed } from '../../../userland/files/machine-files'
import { root } from '../../../userland/files/user'
import type { VolumeManager } from '../volume-manager/volume-manager'
import { volumePluginsDirectory } from './kubelet-directories'

/** The delay between the change of a registration socket and the kubelet's reaction. */
const pluginEventDelay: Micros = millis(10)

/** Creates the volume manager for the first managed volume or the first CSI driver. */
export class LazyVolumeManager {
  /** Undefined while the node has had neither. */
  current: VolumeManager | undefined
  readonly #env: ProcessEnv
  readonly #create: () => VolumeManager

  constructor(env: ProcessEnv, create: () => VolumeManager) {
    this.#env = env
    this.#create = create
  }

  get(): VolumeManager {
    this.current ??= this.#create()
    return this.current
  }

  /** Takes over the volumes and drivers that the node already has, and watches for new drivers. */
  start(): void {
    const env = this.#env
    if (machineFilesIfUsed(env)?.for(root).exists(volumePluginsDirectory)) this.get()
    const registry = pluginRegistry(env.host)
    registry.onChange = () =>
      env.clock.after(pluginEventDelay, () => this.get().onPluginChange(), 'kubelet.plugins')
    if (registry.drivers.size > 0) registry.onChange()
  }
}
